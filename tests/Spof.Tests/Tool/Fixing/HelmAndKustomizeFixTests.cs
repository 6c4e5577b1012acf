using static Spof.Tool.Tests.Fixing.FixFolder;

namespace Spof.Tool.Tests.Fixing;

[EndToEnd]
public sealed class HelmAndKustomizeFixTests
{
    private const string Chart = "apiVersion: v2\nname: web\nversion: 1.0.0\n";

    private const string Helpers = """
        {{- define "web.labels" -}}
        app: web
        release: {{ .Release.Name }}
        {{- end }}
        """;

    private static readonly string Template = Deployment
        .Replace("1 # enough so far", "{{ .Values.replicaCount }}")
        .Replace("        app: web", "        {{- include \"web.labels\" . | nindent 8 }}")
        .Replace("      app: web", "      {{- include \"web.labels\" . | nindent 6 }}");

    private static FixFolder CreateChart(string folder = "chart") =>
        new FixFolder(
            ($"{folder}/Chart.yaml", Chart),
            ($"{folder}/values.yaml", "# The defaults.\nreplicaCount: 1\n"),
            ($"{folder}/templates/_helpers.tpl", Helpers),
            ($"{folder}/templates/web.yaml", Template),
            ($"{folder}/templates/service.yaml", Service)
        ).AddStatelessProgram();

    private static FixFolder CreateOverlays(string production) =>
        new FixFolder(
            ("base/kustomization.yaml", "resources:\n- web.yaml\n- service.yaml\n"),
            ("base/web.yaml", Deployment),
            ("base/service.yaml", Service),
            ("overlays/staging/kustomization.yaml", "resources:\n- ../../base\n"),
            ("overlays/prod/kustomization.yaml", "namePrefix: prod-\nresources:\n- ../../base\n" + production)
        ).AddStatelessProgram();

    private static Task<string> RenderAsync(FixFolder folder, params string[] valuesFiles) =>
        folder.RunProgramAsync([
            "helm",
            "template",
            "blue",
            "chart",
            .. valuesFiles.SelectMany(file => new[] { "-f", "chart/" + file }),
        ]);

    [ProgramTheory("helm")]
    [InlineData("replicaCount: 1\n")]
    [InlineData("# Nothing differs yet.\n")]
    [InlineData("image: web")]
    public async Task Only_the_analyzed_environment_of_a_chart_changes(string production)
    {
        using var folder = CreateChart()
            .Add("chart/values-prod.yaml", production)
            .Add("chart/values-staging.yaml", "image: test\n");
        var staging = await RenderAsync(folder, "values-staging.yaml");

        await folder.WriteAsync("--unsafe");

        var rendered = await RenderAsync(folder, "values-prod.yaml");
        Assert.Equal(["chart/templates/web.yaml", "chart/values-prod.yaml"], folder.ChangedPaths);
        Assert.Contains("replicas: 2", rendered, StringComparison.Ordinal);
        Assert.Contains(
            "labelSelector:\n            matchLabels:\n              app: web\n              release: blue",
            rendered,
            StringComparison.Ordinal
        );
        Assert.Equal(staging, await RenderAsync(folder, "values-staging.yaml"));
    }

    [Fact]
    public async Task If_the_defaults_are_production_other_environments_keep_their_value()
    {
        using var folder = CreateChart().Add("chart/values-staging.yaml", "image: test\n");
        var staging = await RenderAsync(folder, "values-staging.yaml");

        await folder.WriteAsync("--unsafe");

        Assert.Equal("# The defaults.\nreplicaCount: 2\nspreadOverHosts: true\n", folder.Read("chart/values.yaml"));
        Assert.Equal(staging, await RenderAsync(folder, "values-staging.yaml"));
    }

    [Fact]
    public async Task A_spread_uses_the_value_that_the_chart_offers_without_the_name_of_the_release()
    {
        const string Option = """
                  {{- with .Values.topologySpreadConstraints }}
                  topologySpreadConstraints:
                    {{- toYaml . | nindent 8 }}
                  {{- end }}
                  containers:
            """;
        using var folder = CreateChart()
            .Add("chart/Chart.yaml", Chart.Replace("web", "shop"))
            .Add("chart/templates/web.yaml", Template.Replace("      containers:", Option))
            .Add("chart/values.yaml", "replicaCount: 1\ntopologySpreadConstraints: [] # optional\n");

        await folder.WriteAsync("--unsafe");

        Assert.Equal(["chart/values.yaml"], folder.ChangedPaths);
        Assert.Contains(
            "topologySpreadConstraints: # optional\n  - topologyKey:",
            folder.Read("chart/values.yaml"),
            StringComparison.Ordinal
        );
        Assert.EndsWith("matchLabels:\n        app: web\n", folder.Read("chart/values.yaml"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_value_of_a_subchart_is_set_in_its_parent()
    {
        using var folder = CreateChart("chart/charts/web")
            .Add(
                "chart/Chart.yaml",
                Chart.Replace("web", "shop") + "dependencies:\n  - { name: web, version: 1.0.0, alias: front }\n"
            )
            .Add("chart/values.yaml", "front:\n  image: web\n");

        await folder.WriteAsync("--unsafe");

        Assert.Equal("front:\n  image: web\n  replicaCount: 2\n  spreadOverHosts: true\n", folder.Read("chart/values.yaml"));
        Assert.DoesNotContain("chart/charts/web/values.yaml", folder.ChangedPaths);
    }

    [Fact]
    public async Task A_value_that_two_workloads_share_is_not_changed()
    {
        using var folder = CreateChart()
            .Add(
                "chart/templates/worker.yaml",
                Template.Replace("name: web", "name: worker").Replace("{{- include \"web.labels\" .", "{{- \"app: worker\"")
            );

        await folder.AssertBlockedAsync("would also change Deployment worker", "web");
    }

    [Fact]
    public async Task A_value_that_a_pipeline_sets_is_named_and_not_changed()
    {
        const string Workflow = """
            on: push
            jobs:
              deploy:
                runs-on: ubuntu-latest
                environment: production
                steps:
                  - run: helm upgrade --install web ./chart --set replicaCount=1
            """;
        using var folder = CreateChart().Add(".github/workflows/deploy.yml", Workflow);

        var fix = Assert.Single(await folder.WriteAsync())!;

        Assert.Equal(("blocked", ".github/workflows/deploy.yml:7"), ((string?)fix["status"], (string?)fix["at"]));
        Assert.Empty(folder.ChangedPaths);
    }

    [ProgramTheory("kustomize")]
    [InlineData("")]
    [InlineData("replicas:\n- name: web\n  count: 1\n")]
    [InlineData(
        "patches:\n- target: { kind: Deployment }\n  patch: |-\n    - op: replace\n      path: /spec/replicas\n      value: 1\n"
    )]
    public async Task The_overlay_changes_and_the_base_does_not(string production)
    {
        using var folder = CreateOverlays(production);
        var before = await folder.RunProgramAsync("kustomize", "build", "overlays/prod");

        await folder.WriteAsync("--unsafe");

        var after = await folder.RunProgramAsync("kustomize", "build", "overlays/prod");
        Assert.Equal(["overlays/prod/kustomization.yaml"], folder.ChangedPaths);
        Assert.Equal(["  replicas: 1"], before.Split('\n').Except(after.Split('\n')));
        Assert.Contains("  replicas: 2\n", after, StringComparison.Ordinal);
        Assert.Contains("minDomains: 2", after, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("FragileShop")]
    [InlineData("FragileShopChart")]
    public async Task Only_decisions_remain_in_the_sample(string sample)
    {
        using var folder = CopySample(sample);

        var fixes = await folder.WriteAsync("--unsafe");

        var fixedNames = fixes
            .Where(fix => (string?)fix!["status"] == "fixable")
            .Select(fix => $"{fix!["finding"]!["name"]}")
            .ToList();
        Assert.Contains("edge", fixedNames);
        Assert.Contains("inventory", fixedNames);
        Assert.DoesNotContain("orders-db", fixedNames);
    }
}
