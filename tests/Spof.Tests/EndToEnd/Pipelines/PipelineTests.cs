using System.Text.RegularExpressions;
using Spof.Manifests.Yaml;
using Spof.Tool;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Commands;

namespace Spof.EndToEnd.Tests.Pipelines;

/// <summary>
/// Runs the unmodified shell scripts of the action, the templates and the hooks on a pull request that removes an instance.
/// </summary>
[EndToEnd]
public sealed partial class PipelineTests : IAsyncLifetime
{
    private const string JobToken = "token-of-the-job";

    private readonly ShopFixture _shop = new();
    private readonly TemporaryFolder _runner = new();
    private string _base = "";

    public async ValueTask InitializeAsync()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The fake SDK is a Unix script.");
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        _shop.Write("global.json", """{ "sdk": { "version": "8.0.100" } }""");
        _base = await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write("deploy/app.yaml", ShopFixture.Manifest);

        // The pull request also adds its own result under each name of its base. No pipeline may use those files as the baseline.
        await _shop.ScanAsync([
            .. new[] { _base, "git:" + _base, "HEAD" }.SelectMany(name => new[] { "-o", "json=" + _shop.GetPath(name) }),
        ]);
        await ExternalPrograms.CommitAsync(_shop.Folder);

        // The package tests cover the installation of the tool. This stub links the built tool. Like the real SDK, it fails in
        // a folder that pins a missing version.
        _runner.WithFile(
            "bin/dotnet",
            """
            #!/bin/sh
            if [ "$1" != tool ]; then exec "$@"; fi
            [ ! -f global.json ] || exit 1
            case "$*" in *"$REQUIRED_OPTION"*) ;; *) exit 1 ;; esac
            mkdir -p "$7" && ln -s "$(command -v spof)" "$7/spof"
            """
        );
        await ExternalPrograms.RunAsync(_runner.Root, ["chmod", "+x", "bin/dotnet"]);
    }

    public ValueTask DisposeAsync()
    {
        _shop.Dispose();
        _runner.Dispose();
        return default;
    }

    private static YamlNode Read(string file) =>
        YamlReader.Read(file, File.ReadAllText(Checkout.GetPath(file))).Documents.Single();

    private Task<(int Code, string Out, string Error)> RunBashAsync(
        string script,
        string? folder,
        params (string, string)[] variables
    ) =>
        ExternalPrograms.RunAsync(
            folder ?? _shop.Folder,
            ["bash", "-e", "-c", script],
            [("PATH", $"{_runner["bin"]}:{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}"), .. variables]
        );

    /// <summary>Runs one step of the action with the default inputs.</summary>
    private Task<(int Code, string Out, string Error)> RunStepAsync(
        string script,
        string? folder,
        params (string, string)[] variables
    )
    {
        var action = Read("action.yml");
        var step = action["runs"]!["steps"]!.Items.Single(s =>
            s["run"]?.Text?.Contains(script, StringComparison.Ordinal) == true
        );
        var context = action["inputs"]!.Entries.ToDictionary(
            input => "inputs." + input.Key,
            input => input.Value["default"]!.Text!
        );
        (
            context["inputs.output-directory"],
            context["github.event.pull_request.base.sha || github.event.merge_group.base_sha"],
            context["github.event.pull_request.number"]
        ) = (_runner["reports"], _base, "7");
        context["runner.temp"] = _runner.Root;
        return RunBashAsync(
            step["run"]!.Text!,
            folder,
            [
                .. step["env"]!.Entries.Select(variable => (variable.Key, Expand(variable.Value.Text!))),
                ("GITHUB_ACTION_PATH", Checkout.Root),
                ("GITHUB_OUTPUT", _runner["outputs"]),
                ("GITHUB_STEP_SUMMARY", _runner["summary"]),
                ("GITHUB_REPOSITORY", "acme/shop"),
                .. variables,
            ]
        );

        string Expand(string text) => GetExpressionRegex().Replace(text, expression => context[expression.Groups[1].Value]);
    }

    [GeneratedRegex(@"\$\{\{ (.+?) \}\}")]
    private static partial Regex GetExpressionRegex();

    private static YamlNode[] ReadAzureSteps() => [.. Read("templates/azure/spof.yml")["jobs"]!.Items.Single()["steps"]!.Items];

    private Task<(int Code, string Out, string Error)> RunGitLabJobAsync(
        string? folder = null,
        params (string, string)[] variables
    ) =>
        RunBashAsync(
            string.Join('\n', Read("templates/gitlab/spof.yml")["spof"]!["script"]!.Items.Select(line => line.Text)),
            folder,
            [
                ("SCANNED", "."),
                ("RESTORE_PACKAGES", "false"),
                ("TOOL_VERSION", CommandLine.Version),
                ("CI_JOB_TOKEN", JobToken),
                ("CI_MERGE_REQUEST_DIFF_BASE_SHA", _base),
                .. variables,
            ]
        );

    private Task<(int Code, string Out, string Error)> RunAzureStepAsync(
        string? folder = null,
        params (string, string)[] variables
    ) =>
        RunBashAsync(
            ReadAzureSteps()[^1]["bash"]!.Text!,
            folder,
            [
                ("SPOF_CACHE", _runner["temp/spof-cache"]),
                ("SCANNED", "."),
                ("MORE_OPTIONS", ""),
                ("RESTORE_PACKAGES", "false"),
                ("TOOL_VERSION", CommandLine.Version),
                ("SYSTEM_ACCESSTOKEN", JobToken),
                ("BUILD_REASON", "PullRequest"),
                ("AGENT_HOMEDIRECTORY", _runner.Root),
                ("AGENT_WORKFOLDER", _runner.Root),
                ("AGENT_TEMPDIRECTORY", _runner["temp"]),
                .. variables,
            ]
        );

    /// <summary>Runs the scan of a host, and returns the exit code that its job would have.</summary>
    private async Task<int> RunJobAsync(string host, string? folder, params (string, string)[] variables)
    {
        if (host != "github")
        {
            return (await (host == "gitlab" ? RunGitLabJobAsync(folder, variables) : RunAzureStepAsync(folder, variables))).Code;
        }

        ExternalPrograms.Require("jq");
        await RunStepAsync("scan.sh", folder, variables);
        return int.Parse((await File.ReadAllLinesAsync(_runner["outputs"]))[0]["exit-code=".Length..]);
    }

    private async Task<string> CloneShallowAsync()
    {
        await ExternalPrograms.RunGitAsync(_runner.Root, "clone", "--quiet", "--depth=1", "file://" + _shop.Folder, "clone");
        return _runner["clone"];
    }

    [LongTheory]
    [InlineData("github")]
    [InlineData("gitlab")]
    [InlineData("azure")]
    public async Task A_job_starts_in_a_shallow_clone_that_pins_an_old_SDK_and_has_the_only_feed_with_the_tool(string host)
    {
        _shop.Write("NuGet.Config", "<configuration />");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write("README.md", "A harmless change.");
        var parent = await ExternalPrograms.RunGitAsync(_shop.Folder, "rev-parse", "--verify", "HEAD");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        var clone = await CloneShallowAsync();

        var code = await RunJobAsync(
            host,
            clone,
            ("REQUIRED_OPTION", "clone/NuGet.Config"),
            ("BASE_SHA", parent),
            ("CI_MERGE_REQUEST_DIFF_BASE_SHA", parent)
        );

        Assert.Equal(0, code);
    }

    [Theory]
    [InlineData("github", ".github/workflows/spof.yml")]
    [InlineData("gitlab", ".gitlab/spof.yml")]
    [InlineData("azure", ".azure-pipelines/spof.yml")]
    public async Task The_name_of_the_scanned_folder_stays_text(string host, string file)
    {
        const string Folder = "${{ secrets.KEY }} $(id) %24";
        const string Encoded = "%24{{ secrets.KEY }} %24(id) %2524";
        _shop.Write($"{Folder}/app.yaml", ShopFixture.Manifest);
        await ShopFixture.RunAsync("init", _shop.GetPath(Folder), "--ci", host);
        File.Delete(_shop.GetPath($"{Folder}/spof.yml"));

        Assert.Contains($": \"{Encoded}\"\n", await File.ReadAllTextAsync(_shop.GetPath(file)), StringComparison.Ordinal);
        Assert.Equal(1, await RunJobAsync(host, null, ("SCANNED", Encoded)));
    }

    [Theory]
    [InlineData("github", ".github/workflows/spof.yml", "restore: true")]
    [InlineData("gitlab", ".gitlab/spof.yml", "RESTORE_PACKAGES: \"true\"")]
    [InlineData("azure", ".azure-pipelines/spof.yml", "default: true")]
    public async Task A_pipeline_restores_only_if_init_did(string host, string file, string setting)
    {
        await ShopFixture.RunAsync("init", _shop.Folder, "--ci", host);
        var byDefault = await File.ReadAllTextAsync(_shop.GetPath(file));
        await ShopFixture.RunAsync("init", _shop.Folder, "--ci", host, "--restore", "--force");

        Assert.DoesNotContain(setting, byDefault, StringComparison.Ordinal);
        Assert.Contains(CommandLine.Version, byDefault, StringComparison.Ordinal);
        Assert.Contains(setting, await File.ReadAllTextAsync(_shop.GetPath(file)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_GitLab_job_of_a_branch_pipeline_compares_with_the_default_branch()
    {
        await ExternalPrograms.RunGitAsync(_shop.Folder, "branch", "trunk", _base);
        var head = await ExternalPrograms.RunGitAsync(_shop.Folder, "rev-parse", "--verify", "HEAD");

        var (code, _, error) = await RunGitLabJobAsync(
            await CloneShallowAsync(),
            ("CI_MERGE_REQUEST_DIFF_BASE_SHA", ""),
            ("CI_COMMIT_BRANCH", "topic"),
            ("CI_COMMIT_SHA", head),
            ("CI_DEFAULT_BRANCH", "trunk")
        );

        Assert.Equal(1, code);
        Assert.Contains("\ngate: 1 new error", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_workflow_also_scans_a_default_branch_with_another_name()
    {
        await ExternalPrograms.RunGitAsync(_shop.Folder, "branch", "--move", "develop");
        var clone = await CloneShallowAsync();

        await ShopFixture.RunAsync("init", clone, "--ci", "github");

        var workflow = await File.ReadAllTextAsync(Path.Join(clone, ".github/workflows/spof.yml"));
        Assert.Contains("branches: [main, master, 'develop']", workflow, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("gitlab")]
    [InlineData("azure")]
    public async Task A_scan_that_restores_cannot_read_the_token_of_the_job(string host)
    {
        var (probeCode, _, _) = await RunBashAsync("unshare --mount --pid --fork --mount-proc setpriv --reuid=1 true", null);
        Assert.SkipUnless(probeCode == 0, "Isolation requires root and namespaces.");
        await ExternalPrograms.RunGitAsync(_shop.Folder, "config", "http.extraheader", JobToken);
        _runner.WithFile(
            "bin/spof",
            $"""
            #!/bin/sh
            echo "$@"
            git rev-parse HEAD~
            env
            cat .git/config '{_shop.GetPath(".git/config")}' /proc/$PPID/environ
            """
        );
        await RunBashAsync($"chmod -R a+rx '{_runner.Root}' '{_shop.Folder}'", null);

        var restore = ("RESTORE_PACKAGES", "true");
        var (_, log, _) = await (host == "gitlab" ? RunGitLabJobAsync(null, restore) : RunAzureStepAsync(null, restore));

        Assert.Contains("--restore", log, StringComparison.Ordinal);
        Assert.Contains(_base, log.Split('\n'));
        Assert.DoesNotContain(JobToken, log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_action_fetches_the_base_of_a_shallow_clone_and_reports_new_findings()
    {
        ExternalPrograms.Require("jq");
        var head = await ExternalPrograms.RunGitAsync(_shop.Folder, "rev-parse", "--verify", "HEAD");

        var (code, log, error) = await RunStepAsync(
            "scan.sh",
            await CloneShallowAsync(),
            ("GITHUB_REF", "refs/pull/7/merge"),
            ("GITHUB_SHA", head),
            ("BASE_SHA", "an older one")
        );

        Assert.True(code == 0, error);
        Assert.StartsWith(
            "::error file=deploy/app.yaml,line=5,col=13,title=Single point of failure%3A web::",
            log,
            StringComparison.Ordinal
        );
        Assert.Superset(
            new HashSet<string> { "exit-code=1", "spof-count=2", "new-count=1", "html=" + _runner["reports/spof.html"] },
            (await File.ReadAllLinesAsync(_runner["outputs"])).ToHashSet()
        );
        Assert.Contains("1 new, 2 in total", await File.ReadAllTextAsync(_runner["summary"]), StringComparison.Ordinal);
        Assert.Contains(
            CommandLine.Version,
            Read("action.yml")["inputs"]!["version"]!["default"]!.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void The_action_saves_the_cache_of_the_scan_only_for_a_push()
    {
        var steps = Read("action.yml")["runs"]!["steps"]!.Items;
        var folder = steps.Single(step => step["id"]?.Text == "scan")["env"]!["SPOF_CACHE"]!.Text;
        var cacheSteps = steps
            .Where(step => step["uses"]?.Text?.StartsWith("actions/cache", StringComparison.Ordinal) == true)
            .ToArray();

        Assert.Equal(
            ["actions/cache/restore", "actions/cache/save"],
            cacheSteps.Select(step => step["uses"]!.Text!.Split('@')[0])
        );
        Assert.All(cacheSteps, step => Assert.Equal(folder, step["with"]!["path"]!.Text));
        Assert.Contains("github.event_name == 'push'", cacheSteps[1]["if"]!.Text!.Split(" && "));
    }

    [Fact]
    public async Task The_action_restores_only_without_signs_of_a_token_that_can_write()
    {
        var workflow = Read("templates/github/spof-restore.yml");
        Assert.All(workflow["permissions"]!.Entries, permission => Assert.Equal("read", permission.Value.Text));
        Assert.Null(workflow["jobs"]!["scan"]!["permissions"]);

        Assert.True(await RestoresAsync("pull_request", restore: "true", comment: "false"));
        Assert.False(await RestoresAsync("pull_request", restore: "false", comment: "false"));
        Assert.False(await RestoresAsync("pull_request", restore: "true", comment: "true"));
        Assert.False(await RestoresAsync("pull_request_target", restore: "true", comment: "false"));

        async Task<bool> RestoresAsync(string eventName, string restore, string comment)
        {
            var (_, log, _) = await RunStepAsync(
                "scan.sh",
                null,
                ("TOOL_COMMAND", "echo"),
                ("GITHUB_EVENT_NAME", eventName),
                ("RESTORE_PACKAGES", restore),
                ("COMMENT", comment),
                ("UPLOAD_SARIF", "false")
            );
            return log.Contains("--restore", StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_tool_that_does_not_start_is_a_failure_and_not_a_finding()
    {
        await RunStepAsync("scan.sh", null, ("TOOL_COMMAND", "false"));
        Assert.Equal(["exit-code=2"], await File.ReadAllLinesAsync(_runner["outputs"]));
    }

    [Fact]
    public async Task At_most_one_comment_is_posted_and_none_if_there_is_nothing_to_report()
    {
        ExternalPrograms.Require("jq", "curl");
        const string Mark = "<!-- spof:system -->\n";
        using var forge = new FakeGitHubServer();
        forge.Comments.AddRange(Enumerable.Repeat(Mark + "Looks good.", FakeGitHubServer.OfPeople));
        _runner.WithFile("reports/summary.md", Mark + "Summary");

        Assert.Empty(await CommentAsync(""));
        Assert.Equal([Mark + "\"one\" $HOME"], await CommentAsync(Mark + "\"one\" $HOME"));
        Assert.Equal([Mark + "two"], await CommentAsync(Mark + "two"));
        Assert.Contains("no longer apply", Assert.Single(await CommentAsync("")), StringComparison.Ordinal);
        forge.IsReadOnly = true;
        Assert.Contains("no longer apply", Assert.Single(await CommentAsync(Mark + "of a fork")), StringComparison.Ordinal);
        forge.IsReadOnly = false;
        _runner.WithFile("reports/summary.md", "<!--");
        Assert.Contains("no longer apply", Assert.Single(await CommentAsync("with a forged marker")), StringComparison.Ordinal);

        async Task<IEnumerable<string>> CommentAsync(string text)
        {
            _runner.WithFile("reports/comment.md", text);
            Assert.Equal(0, (await RunStepAsync("comment.sh", null, ("GITHUB_API_URL", forge.Address), ("no_proxy", "*"))).Code);
            return forge.Comments.Skip(FakeGitHubServer.OfPeople);
        }
    }

    [Fact]
    public async Task Actionlint_accepts_the_workflow_that_init_generates_with_this_action()
    {
        await ShopFixture.RunAsync("init", _shop.Folder, "--ci", "github");
        var workflow = await File.ReadAllTextAsync(_shop.GetPath(".github/workflows/spof.yml"));
        Assert.Contains($"/SpofAnalyzers@v{CommandLine.Version}\n", workflow, StringComparison.Ordinal);

        // Actionlint also checks an action in the same repository, and its inputs.
        _shop.Write("action.yml", await File.ReadAllTextAsync(Checkout.GetPath("action.yml")));
        _shop.Write(
            ".github/workflows/local.yml",
            string.Join(
                '\n',
                workflow
                    .Split('\n')
                    .Select(line => line.Contains("/SpofAnalyzers@", StringComparison.Ordinal) ? "      - uses: ./" : line)
            )
        );
        _shop.Write(".github/workflows/restore.yml", Templates.Read("github/spof-restore.yml"));
        foreach (var own in Directory.GetFiles(Checkout.GetPath(".github", "workflows")))
        {
            _shop.Write($".github/workflows/{Path.GetFileName(own)}", await File.ReadAllTextAsync(own));
        }

        var (code, said, _) = await ExternalPrograms.RunAsync(_shop.Folder, ["actionlint"]);
        Assert.True(code == 0, said);
    }

    [Fact]
    public async Task The_Azure_step_logs_new_findings_and_uploads_its_reports()
    {
        var steps = ReadAzureSteps();
        var (code, log, _) = await RunAzureStepAsync();
        var commands = Array.FindAll(log.Split('\n'), line => line.StartsWith("##vso[", StringComparison.Ordinal));

        Assert.Equal(1, code);
        Assert.Equal(
            "##vso[task.logissue type=error;sourcepath=deploy/app.yaml;linenumber=5;columnnumber=13;code=SPOF7001]'web' runs 1 instance. If it fails, the service is down. Run two instances on different hosts.",
            commands[0]
        );
        Assert.Equal(3, commands[1..].Count(upload => File.Exists(upload.Split(']')[1])));
        Assert.Equal(steps[^2]["inputs"]!["path"]!.Text, steps[^1]["env"]!["SPOF_CACHE"]!.Text);
    }

    [Fact]
    public async Task The_GitLab_job_writes_each_declared_artifact()
    {
        var job = Read("templates/gitlab/spof.yml")["spof"]!;
        var (code, _, error) = await RunGitLabJobAsync();

        Assert.Equal(1, code);
        Assert.Matches(@"^Wrote .*\ngate: 1 new error \(fail-on error\); 1 open question\n$", error);
        Assert.All(
            job["artifacts"]!["reports"]!.Entries.Select(report => report.Value).Concat(job["artifacts"]!["paths"]!.Items),
            file => Assert.True(File.Exists(_shop.GetPath(file.Text!)))
        );
    }

    [LongTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_GitLab_job_keeps_a_restored_cache_but_not_a_committed_one(bool isCommitted)
    {
        var archive = Read("templates/gitlab/spof.yml")["spof"]!["cache"]!["paths"]!.Items.Single().Text!;
        _shop.Write("Web/Web.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        _shop.Write("Web/Program.cs", "WebApplication.Create().Run();");
        _runner.WithFile("earlier-entry", "");
        await ExternalPrograms.RunAsync(_shop.Folder, ["tar", "-cf", archive, "-C", _runner.Root, "earlier-entry"]);
        if (isCommitted)
        {
            await ExternalPrograms.CommitAsync(_shop.Folder);
        }

        await RunGitLabJobAsync();

        var (_, entries, _) = await ExternalPrograms.RunAsync(_shop.Folder, ["tar", "-tf", archive]);
        Assert.Contains(".json", entries, StringComparison.Ordinal);
        Assert.Equal(!isCommitted, entries.Contains("earlier-entry", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_hooks_print_nothing_until_a_commit_causes_a_regression()
    {
        var hooks = Read(".pre-commit-hooks.yaml").Items.Select(hook => hook["entry"]!.Text!).ToArray();
        Assert.Equal((0, "", ""), await RunBashAsync(hooks[0], null));
        await ExternalPrograms.RunGitAsync(_shop.Folder, "reset", "--soft", _base, "--");
        Assert.Equal(1, (await RunBashAsync(hooks[1], null)).Code);
    }
}
