using System.Diagnostics;
using System.Text.Json;
using Spof.Model;

namespace Spof.Manifests.Tests.Scanning;

public sealed class ManifestReaderTests
{
    private static string CreatePod(string name) =>
        $"apiVersion: v1\nkind: Pod\nmetadata: {{ name: {name} }}\nspec: {{ containers: [ {{ name: m, image: i }} ] }}\n";

    private static string[] GetPodNames(Model.ManifestModel model) =>
        [.. model.Targets.SelectMany(t => t.Workloads).Select(w => w.Name)];

    [Fact]
    public void Manifests_are_found_in_every_folder_and_listed_as_inputs()
    {
        using var tree = new TempTree(
            ("deploy/a.yaml", CreatePod("a")),
            ("b.yml", CreatePod("b")),
            (
                "c.json",
                """{ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "c" }, "spec": { "containers": [ { "image": "i" } ] } }"""
            ),
            ("readme.md", CreatePod("d"))
        );

        var model = tree.Read();

        Assert.Equal(["a", "b", "c"], GetPodNames(model));
        Assert.Equal(["b.yml", "c.json", "deploy/a.yaml"], model.Inputs.Select(i => i.Path));
        Assert.Empty(model.Gaps);
    }

    [Theory]
    [InlineData(".git/a.yaml", null)]
    [InlineData("web/node_modules/x/a.yaml", null)]
    [InlineData("src/bin/a.yaml", "src/bin/Shop.dll")]
    [InlineData("src/bin/Debug/net11.0/a.yaml", "src/bin/Debug/net11.0/Shop.deps.json")]
    [InlineData("src/bin/Debug/net11.0/data/a.yaml", "src/bin/Debug/net11.0/Shop.dll")]
    [InlineData("src/obj/a.yaml", "src/obj/project.assets.json")]
    [InlineData("src/obj/Docker/docker-compose.vs.debug.g.yml", "src/obj/project.assets.json")]
    [InlineData("packages/Some.Library.1.2.3/a.yaml", null)]
    [InlineData("packages/some.library/1.2.3/tools/a.yaml", "packages/some.library/1.2.3/.nupkg.metadata")]
    public void Generated_folders_are_skipped(string path, string? beside)
    {
        using var tree = new TempTree((path, CreatePod("a")), (beside ?? "readme.md", ""));

        Assert.Empty(tree.Read().Targets);
    }

    [Theory]
    [InlineData("bin/a.yaml", "bin/deploy.sh")]
    [InlineData("obj/shop/a.yaml", "obj/shop/Shop.csproj")]
    [InlineData("packages/a.yaml", "packages/Some.Library.1.2.3/lib/Some.Library.dll")]
    [InlineData("packages/shop/a.yaml", "packages/shop/Shop.csproj")]
    [InlineData("packages/api-1.2.3/a.yaml", "packages/api-1.2.3/readme.md")]
    [InlineData("bin/shop/a.yaml", "bin/tool.exe")]
    [InlineData("bin/shop/a.yaml", "bin/shop/Shop.csproj")]
    [InlineData("packages/shop/deploy/a.yaml", "packages/shop/Shop.csproj")]
    [InlineData("libraries/a.yaml", "libraries/Some.dll")]
    public void A_source_folder_with_the_name_of_a_generated_folder_is_read(string path, string beside)
    {
        using var tree = new TempTree((path, CreatePod("a")), (beside, ""));

        Assert.Equal(["a"], GetPodNames(tree.Read()));
    }

    [Fact]
    public void A_manifest_in_build_output_gets_a_note()
    {
        using var tree = new TempTree(
            ("src/bin/Release/Shop.dll", ""),
            ("src/bin/Release/docker-compose.yml", "services: { web: { image: nginx } }\n"),
            ("x/bin/x.dll", "")
        );

        var gap = Assert.Single(tree.Read().Gaps);

        Assert.Equal(("src/bin/Release", GapKind.Note), (gap.At.Path, gap.Kind));
        Assert.Contains("'docker-compose.yml'", gap.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Patterns_choose_the_files()
    {
        using var tree = new TempTree(
            ("prod/a.yaml", CreatePod("a")),
            ("dev/b.yaml", CreatePod("b")),
            ("dev/keep/c.yaml", CreatePod("c"))
        );

        Assert.Equal(["a"], GetPodNames(tree.Read(o => o with { Exclude = ["dev/"] })));
        Assert.Equal(["b", "c"], GetPodNames(tree.Read(o => o with { Include = ["dev/**"] })));
        Assert.Equal(["a", "b"], GetPodNames(tree.Read(o => o with { Exclude = ["c.yaml"] })));
        Assert.Equal(["b"], GetPodNames(tree.Read(o => o with { Include = ["*/b.y?ml"] })));
        Assert.Equal(["a", "b", "c"], GetPodNames(tree.Read(o => o with { Exclude = ["d"] })));
    }

    [Fact]
    public void The_same_tree_gives_the_same_model_byte_for_byte()
    {
        using var tree = new TempTree([.. Enumerable.Range(0, 40).Select(i => ($"d{i % 7}/{i}.yaml", CreatePod("p" + i % 20)))]);

        Assert.Equal(JsonSerializer.Serialize(tree.Read()), JsonSerializer.Serialize(tree.Read()));
    }

    [Fact]
    public void A_symbolic_link_outside_the_root_is_reported_and_not_followed()
    {
        using var tree = new TempTree(("a.yaml", CreatePod("a")));
        TempTree.Write(Path.Combine(tree.Outside, "b.yaml"), CreatePod("b"));
        SymbolicLinks.CreateToFile(Path.Combine(tree.Root, "file.yaml"), Path.Combine(tree.Outside, "b.yaml"));
        SymbolicLinks.CreateToFolder(Path.Combine(tree.Root, "folder"), tree.Outside);

        var model = tree.Read();

        Assert.Equal(["a"], GetPodNames(model));
        Assert.Equal(["file.yaml", "folder"], model.Gaps.Select(g => g.At.Path));
    }

    [Fact]
    public void A_named_pipe_is_reported_and_not_opened()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no pipes in the file system.");
        using var tree = new TempTree(("a.yaml", CreatePod("a")), ("empty.yaml", ""));
        Process.Start("mkfifo", Path.Combine(tree.Root, "pipe.yaml")).WaitForExit();
        SymbolicLinks.CreateToFile(Path.Combine(tree.Root, "link.yaml"), Path.Combine(tree.Root, "pipe.yaml"));

        var model = tree.Read();

        Assert.Equal(["a"], GetPodNames(model));
        Assert.Equal(
            [
                ("link.yaml", "File cannot be read: it cannot be opened."),
                ("pipe.yaml", "File cannot be read: it cannot be opened."),
            ],
            model.Gaps.Select(g => (g.At.Path, g.Reason))
        );
    }

    [Fact]
    public void A_symbolic_link_to_the_parent_folder_does_not_cause_an_endless_scan()
    {
        using var tree = new TempTree(("x/a.yaml", CreatePod("a")));
        SymbolicLinks.CreateToFolder(Path.Combine(tree.Root, "x", "loop"), tree.Root);

        Assert.Equal(["a"], GetPodNames(tree.Read()));
    }

    [Fact]
    public void Binary_and_large_files_are_gaps()
    {
        using var tree = new TempTree(
            ("a.yaml", "apiVersion: v1\0"),
            ("b.yaml", CreatePod("b") + new string('#', 2000)),
            ("c.png", "\0\0")
        );

        var model = tree.Read(o => o with { MaxFileSize = 1000 });

        Assert.Empty(model.Targets);
        Assert.Equal(["a.yaml", "b.yaml"], model.Gaps.Select(g => g.At.Path));
    }

    [Fact]
    public void A_broken_document_is_an_error_and_the_others_are_read()
    {
        using var tree = new TempTree(("a.yaml", CreatePod("a") + "---\nkind: [\n---\n" + CreatePod("b")));

        var model = tree.Read();

        Assert.Equal(["a", "b"], GetPodNames(model));
        Assert.True(Assert.Single(model.Gaps).IsError);
    }

    [Fact]
    public void A_manifest_that_is_broken_from_the_start_is_an_error()
    {
        using var tree = new TempTree(("a.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {\n"));

        Assert.True(Assert.Single(tree.Read().Gaps).IsError);
    }

    [Theory]
    [InlineData("alias")]
    [InlineData("deep")]
    [InlineData("duplicate")]
    [InlineData("tab")]
    public void Malicious_manifests_are_errors_and_do_not_crash_the_scan(string attack)
    {
        var text = attack switch
        {
            "alias" => "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n"
                + string.Concat(
                    Enumerable
                        .Range(1, 11)
                        .Select(i => $"a{i}: &a{i} [{string.Join(", ", Enumerable.Repeat($"*a{i - 1}", 10))}]\n")
                ),
            "deep" => "x: " + new string('[', 100_000) + "\n",
            "duplicate" => "metadata: { name: a, name: b }\n",
            _ => "metadata:\n\tname: a\n",
        };
        using var tree = new TempTree(("a.yaml", "apiVersion: v1\nkind: Pod\n" + text));

        Assert.Contains(tree.Read().Gaps, g => g.IsError);
    }

    [Theory]
    [InlineData("a.yaml", "apiVersion: v1\nkind: Pod\nmetadata: { name: \"{{ .Release.Name }}\" }\n", "a.yaml", "Helm template")]
    public void Formats_that_are_not_read_are_listed(string path, string text, string at, string format)
    {
        using var tree = new TempTree((path, text));

        var gap = Assert.Single(tree.Read().Gaps);
        Assert.Equal(at, gap.At.Path);
        Assert.StartsWith("not read by this version: " + format, gap.Reason, StringComparison.Ordinal);
        Assert.False(gap.IsError);
    }

    [Fact]
    public void A_project_of_the_Azure_Developer_CLI_is_listed()
    {
        using var tree = new TempTree(
            ("azure.yaml", "name: todo\nservices: { api: { project: src/api } }\n"),
            ("other/azure.yaml", "color: azure\n")
        );

        Assert.Equal("azure.yaml", Assert.Single(tree.Read().Gaps).At.Path);
    }

    [Fact]
    public void A_proxy_configuration_that_no_container_uses_is_listed_and_one_that_is_mounted_is_not()
    {
        const string Site = "server { listen 80; location / { proxy_pass http://api; } }\n";
        using var tree = new TempTree(
            (
                "compose.yaml",
                "services:\n  web: { image: nginx, volumes: [ './used.conf:/etc/nginx/conf.d/default.conf' ] }\n  api: { image: api }\n"
            ),
            ("used.conf", Site),
            ("web/default.conf.template", Site),
            ("lb/haproxy.cfg", "listen a\n  bind *:80\n  server b b:80\n"),
            ("app.conf", "colour = blue\n"),
            ("letter.template", "Dear customer")
        );

        Assert.Equal(
            [
                ("lb/haproxy.cfg", "no container that uses this haproxy configuration was found in the scanned manifests"),
                (
                    "web/default.conf.template",
                    "no container that uses this nginx configuration was found in the scanned manifests"
                ),
            ],
            tree.Read().Gaps.Select(g => (g.At.Path, g.Reason))
        );
    }

    [Fact]
    public void Templates_of_a_chart_are_read_once_and_rendered()
    {
        using var tree = new TempTree(
            ("chart/Chart.yaml", "apiVersion: v2\nname: x\n"),
            ("chart/templates/plain.yaml", CreatePod("a")),
            ("chart/templates/sub/x.yaml", CreatePod("b")),
            ("chart/templates/t.yaml", "{{- if .Values.x }}\napiVersion: v1\nkind: Pod\n{{- end }}\n"),
            ("chartered/templates/c.yaml", CreatePod("c"))
        );

        var model = tree.Read();

        Assert.Equal(["a", "b", "c"], GetPodNames(model));
        Assert.Empty(model.Gaps);
    }

    [Fact]
    public void Files_inside_a_chart_are_not_gaps()
    {
        const string Chart = "apiVersion: v2\nname: x\n";
        const string Envoy = "static_resources:\n  clusters: []\n";
        using var tree = new TempTree(
            ("shop/Chart.yaml", Chart),
            ("shop/envoy.yaml", Envoy),
            ("shop/charts/orders/Chart.yaml", Chart),
            ("shopping/envoy.yaml", Envoy)
        );

        Assert.Equal(["shopping/envoy.yaml"], tree.Read().Gaps.Select(g => g.At.Path).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Patches_of_a_kustomization_are_not_read_as_second_definitions()
    {
        using var tree = new TempTree(
            ("base/a.yaml", CreatePod("a")),
            ("overlay/patch.yaml", CreatePod("a")),
            (
                "overlay/kustomization.yaml",
                "resources: [ ../base ]\npatches: [ { path: ./patch.yaml } ]\npatchesStrategicMerge: [ ../outside/none.yaml ]\n"
            )
        );

        Assert.Empty(Assert.Single(tree.Read().Targets[0].Workloads).Variants);
    }

    [Theory]
    [InlineData("annotations: { summary: \"{{ $labels.instance }} is down\" }")]
    [InlineData("x: \"{{ inputs.parameters.name }}\"")]
    public void Template_syntax_in_data_does_not_make_a_file_a_template(string field)
    {
        using var tree = new TempTree(
            (
                "a.yaml",
                $"apiVersion: v1\nkind: Pod\nmetadata: {{ name: a, {field} }}\nspec: {{ containers: [ {{ name: m, image: i, args: [ '--format={{{{.Name}}}}' ] }} ] }}\n"
            )
        );

        var model = tree.Read();

        Assert.Equal(["a"], GetPodNames(model));
        Assert.Empty(model.Gaps);
    }

    [Theory]
    [InlineData("apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  replicas: {{ .Values.replicas }}\n")]
    [InlineData("apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n  {{- include \"labels\" . | nindent 2 }}\n")]
    [InlineData(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: a }\nspec: { template: { spec: { containers: [ { image: \"{{ .Values.image }}\" } ] } } }\n"
    )]
    public void Unrendered_values_make_a_file_a_template(string text)
    {
        using var tree = new TempTree(("a.yaml", text));

        var model = tree.Read();

        Assert.Empty(model.Targets);
        Assert.Equal("not read by this version: Helm template, not rendered", Assert.Single(model.Gaps).Reason);
    }

    [Theory]
    [InlineData(".github/workflows/ci.yml", "on: push\njobs: { build: { runs-on: x } }\n")]
    [InlineData("azure-pipelines.yml", "trigger: [ main ]\n")]
    [InlineData("data.json", "{ \"kind\": \"x\" }")]
    [InlineData("azds.yaml", "kind: helm-release\napiVersion: 1.1\n")]
    public void Other_files_are_skipped(string path, string text)
    {
        using var tree = new TempTree((path, text));

        var model = tree.Read();

        Assert.Empty(model.Gaps);
        Assert.Empty(model.Inputs);
    }

    [Fact]
    public void A_folder_that_does_not_exist_is_an_error_of_the_caller() =>
        Assert.Throws<DirectoryNotFoundException>(() =>
            ManifestReader.Read(new ManifestReaderOptions { Root = "no-such-folder" })
        );

    [Fact]
    public void A_scan_can_be_cancelled()
    {
        using var tree = new TempTree(("a.yaml", CreatePod("a")));

        Assert.ThrowsAny<OperationCanceledException>(() =>
            ManifestReader.Read(new ManifestReaderOptions { Root = tree.Root }, new CancellationToken(canceled: true))
        );
    }
}
