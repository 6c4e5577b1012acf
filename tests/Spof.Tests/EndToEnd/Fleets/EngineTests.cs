using System.Globalization;
using System.Security.Cryptography;
using Spof.Manifests.Yaml;
using Spof.Tool.Tests;

namespace Spof.EndToEnd.Tests.Fleets;

/// <summary>
/// Verifies that the multi-repository templates match the schemas of their schedulers, and that their unmodified commands produce
/// the same result as a run without a scheduler.
/// </summary>
[EndToEnd]
public sealed class EngineTests : IAsyncLifetime
{
    private readonly RepositoryChain _chain = new("desk", "orders");

    private TemporaryFolder Folder => _chain.Folder;

    public async ValueTask InitializeAsync()
    {
        // The package tests cover the installation of the tool. Here, the SDK stub forwards to the built tool.
        await _chain.CreateStubAsync("dotnet", "[ \"$*\" = 'tool restore' ] || exec \"$@\"\n");
    }

    public ValueTask DisposeAsync()
    {
        _chain.Dispose();
        return default;
    }

    private static string GetTemplatePath(string name) => Checkout.GetPath("templates", name);

    private static YamlNode[] Read(string name) => [.. YamlReader.Read(name, File.ReadAllText(GetTemplatePath(name))).Documents];

    private static YamlNode FindStep(YamlNode job, string key, string start = "") =>
        job["steps"]!.Items.Last(step => step[key]?.Text?.StartsWith(start, StringComparison.Ordinal) == true);

    private static IEnumerable<string> GetShardNumbers(int first, YamlNode count) =>
        Enumerable
            .Range(first, int.Parse(count.Text!, CultureInfo.InvariantCulture))
            .Select(n => n.ToString(CultureInfo.InvariantCulture));

    private async Task<string> RunAsync(string folder, string[] command, params (string, string)[] variables)
    {
        var (code, output, error) = await ExternalPrograms.RunAsync(folder, command, [.. _chain.Variables, .. variables]);
        Assert.True(code == 0, output + error);
        return output;
    }

    /// <summary>Runs a pipeline job in its own checkout.</summary>
    private Task<string> RunJobAsync(string name, string script, params (string, string)[] variables) =>
        RunAsync(
            Folder.WithFile(name + "/repos.txt", File.ReadAllText(Folder["repos.txt"])).WithFile(name + "/org.yml", "")[name],
            ["bash", "-e", "-c", script],
            variables
        );

    /// <summary>Simulates an artifact download by copying the contents of one folder over another.</summary>
    private Task<string> UnpackAsync(string from, string to) =>
        RunAsync(Folder.Root, ["cp", "-R", from + "/.", Directory.CreateDirectory(Folder[to]).FullName]);

    private async Task AssertMatchesReferenceAsync(string[] shards, string reports)
    {
        var result = await File.ReadAllTextAsync(Path.Join(Folder[reports], "org.json"), TestContext.Current.CancellationToken);
        Assert.True(File.Exists(Path.Join(Folder[reports], "org.html")));
        Assert.Equal(_chain.Names, RepositoryChain.GetRepositoriesWithOutcome("scanned", string.Concat(shards)));
        Assert.Equal(await _chain.GetReferenceResultAsync(), result);
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task GNU_parallel_runs_the_shards_and_then_the_merge()
    {
        ExternalPrograms.Require("parallel");
        await AssertMatchesReferenceAsync(
            [await RunAsync(Folder.Root, ["bash", GetTemplatePath("parallel/fleet.sh"), "2"], ("PARALLEL_HOME", Folder.Root))],
            ""
        );
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task The_pods_of_an_indexed_job_share_a_volume()
    {
        var jobs = Read("k8s/indexed-job.yml");
        var containers = Array.ConvertAll(jobs, job => job["spec"]!["template"]!["spec"]!["containers"]!.Items.Single());
        var commands = Array.ConvertAll(containers, container =>
            container["command"]!.Items.Concat(container["args"]!.Items).Select(word => word.Text!).ToArray()
        );

        var shards = await Task.WhenAll(
            GetShardNumbers(0, jobs[0]["spec"]!["completions"]!)
                .Select(index => RunAsync(Folder.Root, commands[0], ("JOB_COMPLETION_INDEX", index)))
        );
        await RunAsync(Folder.Root, commands[1]);

        await AssertMatchesReferenceAsync(shards, "");
        Assert.Contains($" --shards {shards.Length} ", commands[0][^1], StringComparison.Ordinal);
        Assert.All(containers, container =>
            Assert.Equal(container["workingDir"]!.Text, container["volumeMounts"]!.Items.Single()["mountPath"]!.Text)
        );
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task The_GitHub_matrix_passes_its_artifacts_to_the_merge()
    {
        var jobs = Read("github/fleet.yml").Single()["jobs"]!;
        var (scan, merge) = (jobs["scan"]!, jobs["merge"]!);
        string[] matrix = [.. scan["strategy"]!["matrix"]!["shard"]!.Items.Select(shard => shard.Text!)];
        string Filled(YamlNode text, string shard) =>
            text.Text!.Replace("${{ matrix.shard }}", shard)
                .Replace("${{ strategy.job-total }}", matrix.Length.ToString(CultureInfo.InvariantCulture));

        var shards = await Task.WhenAll(
            matrix.Select(shard =>
                RunJobAsync(
                    shard,
                    FindStep(scan, "run")["run"]!.Text!,
                    [.. FindStep(scan, "run")["env"]!.Entries.Select(v => (v.Key, Filled(v.Value, shard)))]
                )
            )
        );
        var (upload, download) = (
            FindStep(scan, "uses", "actions/upload")["with"]!,
            FindStep(merge, "uses", "actions/download")["with"]!
        );
        foreach (
            var shard in matrix.Where(shard =>
                System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(
                    download["pattern"]!.Text,
                    Filled(upload["name"]!, shard)
                )
            )
        )
        {
            await UnpackAsync($"{shard}/{upload["path"]!.Text}", $"merge/{download["path"]!.Text}");
        }

        await RunJobAsync("merge", FindStep(merge, "run")["run"]!.Text!);
        await AssertMatchesReferenceAsync(shards, $"merge/{FindStep(merge, "uses", "actions/upload")["with"]!["path"]!.Text}");
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task The_GitLab_parallel_job_passes_its_artifacts_to_the_merge()
    {
        var jobs = Read("gitlab/fleet.yml").Single();
        var (scan, merge) = (jobs["spof-scan"]!, jobs["spof-merge"]!);
        string Script(YamlNode job) =>
            string.Join(
                '\n',
                jobs[job["extends"]!.Text!]!["before_script"]!.Items.Concat(job["script"]!.Items).Select(line => line.Text)
            );
        static string Artifact(YamlNode job) => job["artifacts"]!["paths"]!.Items.Single().Text!;

        var shards = await Task.WhenAll(
            GetShardNumbers(1, scan["parallel"]!)
                .Select(index =>
                    RunJobAsync(index, Script(scan), ("CI_NODE_INDEX", index), ("CI_NODE_TOTAL", scan["parallel"]!.Text!))
                )
        );
        foreach (var index in GetShardNumbers(1, scan["parallel"]!))
        {
            await UnpackAsync($"{index}/{Artifact(scan)}", $"merge/{Artifact(scan)}");
        }

        await RunJobAsync("merge", Script(merge));
        await AssertMatchesReferenceAsync(shards, $"merge/{Artifact(merge)}");
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task The_Azure_slices_pass_their_artifacts_to_the_merge_in_sibling_folders()
    {
        var jobs = Read("azure/fleet.yml").Single()["jobs"]!.Items;
        var (count, publish) = (jobs[0]["strategy"]!["parallel"]!, FindStep(jobs[0], "publish"));

        var shards = await Task.WhenAll(
            GetShardNumbers(1, count)
                .Select(position =>
                    RunJobAsync(
                        position,
                        FindStep(jobs[0], "bash")["bash"]!.Text!,
                        ("SYSTEM_JOBPOSITIONINPHASE", position),
                        ("SYSTEM_TOTALJOBSINPHASE", count.Text!)
                    )
                )
        );
        foreach (var position in GetShardNumbers(1, count))
        {
            await UnpackAsync(
                $"{position}/{publish["publish"]!.Text}",
                $"workspace/{publish["artifact"]!.Text!.Replace("$(System.JobPositionInPhase)", position)}"
            );
        }

        var log = await RunJobAsync(
            "merge",
            FindStep(jobs[1], "bash")["bash"]!.Text!,
            ("PIPELINE_WORKSPACE", Folder["workspace"])
        );
        await AssertMatchesReferenceAsync(shards, "merge/spof-report");
        Assert.Equal(
            2,
            log.Split('\n')
                .Count(line =>
                    line.StartsWith("##vso[artifact.upload", StringComparison.Ordinal) && File.Exists(line.Split(']')[1])
                )
        );
    }

    [OptInTheory("SPOF_TEST_ENGINES")]
    [InlineData("github", "fail-fast", "actionlint")]
    [InlineData("gitlab", "expire_in", "check-jsonschema", "--builtin-schema", "vendor.gitlab-ci")]
    [InlineData(
        "azure",
        "dependsOn",
        "check-jsonschema",
        "--builtin-schema",
        "vendor.azure-pipelines",
        "--regex-variant",
        "nonunicode",
        "--data-transform",
        "azure-pipelines"
    )]
    public async Task A_pipeline_matches_its_schema_unless_a_key_is_misspelled(string engine, string key, params string[] check)
    {
        var text = await File.ReadAllTextAsync(GetTemplatePath(engine + "/fleet.yml"), TestContext.Current.CancellationToken);
        Folder.WithFile("as-written.yml", text).WithFile("misspelt.yml", text.Replace(key, key + "x"));

        var (_, said, error) = await ExternalPrograms.RunAsync(Folder.Root, [.. check, "as-written.yml", "misspelt.yml"]);

        Assert.Contains("misspelt.yml", said + error, StringComparison.Ordinal);
        Assert.False(said.Contains("as-written.yml", StringComparison.Ordinal), said);
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task A_real_API_server_accepts_the_jobs_with_the_documented_commands_and_rejects_a_misspelled_key()
    {
        ExternalPrograms.Require("etcd", "kube-apiserver", "kubectl", "envsubst");
        using var key = RSA.Create();
        var (ports, token) = (Daemon.GetFreePorts(3), RandomNumberGenerator.GetHexString(32));
        var (store, text) = (
            $"http://127.0.0.1:{ports[0]}",
            await File.ReadAllTextAsync(GetTemplatePath("k8s/indexed-job.yml"), TestContext.Current.CancellationToken)
        );
        Folder
            .WithFile("key.pem", key.ExportRSAPrivateKeyPem())
            .WithFile("tokens.csv", $"{token},test,test,system:masters")
            .WithFile("indexed-job.yml", text)
            .WithFile("misspelt.yml", text.Replace("parallelism", "paralelism"));
        await _chain.CreateStubAsync(
            "kubectl",
            $"exec '{ProgramLocator.Find("kubectl")}' --kubeconfig=/dev/null --cache-dir=cache --server=https://127.0.0.1:{ports[2]} --certificate-authority=apiserver.crt --token={token} \"$@\"\n"
        );
        using var etcd = new Daemon(
            Folder["etcd.log"],
            [
                ProgramLocator.Find("etcd")!,
                "--data-dir",
                Folder["etcd"],
                "--listen-client-urls",
                store,
                "--advertise-client-urls",
                store,
                "--listen-peer-urls",
                $"http://127.0.0.1:{ports[1]}",
            ]
        );
        using var server = new Daemon(
            Folder["server.log"],
            [
                ProgramLocator.Find("kube-apiserver")!,
                "--etcd-servers",
                store,
                "--bind-address=127.0.0.1",
                "--advertise-address=192.0.2.1",
                $"--secure-port={ports[2]}",
                "--cert-dir",
                Folder.Root,
                "--token-auth-file",
                Folder["tokens.csv"],
                "--service-account-issuer=test",
                "--service-account-key-file",
                Folder["key.pem"],
                "--service-account-signing-key-file",
                Folder["key.pem"],
            ]
        );
        await Daemon.WaitUntilAsync(async () => (await ShellAsync("kubectl get namespace default")).Code == 0, Folder.Root);
        string[] commands =
        [
            .. text.Split('\n')
                .Where(line => line.StartsWith("#   ", StringComparison.Ordinal))
                .SelectMany(line => line[1..].Split("&&")),
        ];

        // There is no node, so the wait is skipped. The second run must suspend the merge again.
        var (_, said, error) = await ShellAsync(
            string.Join(
                " && ",
                commands[0],
                commands[2],
                commands[0],
                "kubectl get job/spof-merge --output='jsonpath={.spec.suspend}'"
            )
        );

        Assert.Equal(("", "true"), (error, said.Split('\n')[^1]));
        Assert.Contains(
            "unknown field \"spec.paralelism\"",
            (await ShellAsync("kubectl replace --dry-run=server --validate=strict --filename misspelt.yml")).Error,
            StringComparison.Ordinal
        );

        Task<(int Code, string Out, string Error)> ShellAsync(string script) =>
            ExternalPrograms.RunAsync(
                Folder.Root,
                ["sh", "-c", script],
                [.. _chain.Variables, ("DOTNET_SDK_IMAGE", "dotnet/sdk:10.0")]
            );
    }
}
