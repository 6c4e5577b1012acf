using Spof.Analysis;
using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Production is what a production job applies. Names decide only without such a job.</summary>
public sealed class ProductionJobTests
{
    private const string Compose = "services: { desk: { image: acme/desk, ports: ['80:80'], restart: always } }";

    [Theory]
    [InlineData("kubectl apply -f blue", 2)]
    [InlineData("kubectl apply -f green", 3)]
    [InlineData("envsubst < green/desk.yaml | kubectl apply -f -", 3)]
    [InlineData("mkdir out && sed s/TAG/v2/ green/desk.yaml > out/all.yaml && kubectl apply -f out", 3)]
    [InlineData("cp -r blue out && kubectl apply -f out", 2)]
    public async Task What_a_production_job_applies_is_analyzed_without_a_question(string script, int replicas)
    {
        var system = CreateDesk()
            .AddFile("blue/desk.yaml", FormatDeployment("desk", 2))
            .AddFile("green/desk.yaml", FormatDeployment("desk", 3))
            .AddFile("compose.yaml", Compose)
            .AddFile(".github/workflows/ship.yml", FormatWorkflow("push", "production", script));

        var scanned = (await system.ScanAsync()).System;

        Assert.Equal(replicas, GetDesk(scanned).Instances.Min);
        Assert.Null(scanned.ProductionCandidates);
    }

    [Fact]
    public async Task A_subchart_of_an_installed_chart_is_not_analyzed_on_its_own()
    {
        const string Umbrella =
            "{ apiVersion: v2, name: all, version: 1.0.0, dependencies: [{ name: desk, repository: 'file://../desk' }] }";
        var template = FormatDeployment("desk", 1)
            .Replace("replicas: 1", "replicas: {{ .Values.count }}", StringComparison.Ordinal);
        var system = CreateDesk()
            .AddFile("charts/all/Chart.yaml", Umbrella)
            .AddFile("charts/desk/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }")
            .AddFile("charts/desk/values.yaml", "count: 1")
            .AddFile(
                "charts/desk/templates/desk.yaml",
                template.Replace("name: desk", "name: {{ .Release.Name }}-desk", StringComparison.Ordinal)
            )
            .AddFile(
                ".github/workflows/ship.yml",
                FormatWorkflow("push", "production", "helm upgrade shop charts/all --set desk.count=3")
            );

        var workloads = (await system.ScanAsync())
            .System.AnalyzedTargets.Single()
            .Components.Where(c => c.ProjectEvidence is not null);

        Assert.Equal(3, workloads.DistinctBy(c => c.Name).Single().Instances.Min);
    }

    [Theory]
    [InlineData("[{ publish: green, artifact: manifests }]", ".")]
    [InlineData(
        "[{ task: CopyFiles@2, inputs: { SourceFolder: green, TargetFolder: $(Staging) } }, { publish: $(Staging), artifact: manifests }]",
        "desk.yaml"
    )]
    public async Task A_manifest_is_followed_through_an_artifact(string steps, string path)
    {
        var pipeline = $$"""
            trigger: [main]
            jobs:
              - job: Build
                steps: {{steps}}
              - job: Production
                steps:
                  - task: Kubernetes@1
                    inputs: { command: apply, arguments: -f {{path}}, cwd: $(Pipeline.Workspace)/manifests }
            """;
        var system = CreateDesk()
            .AddFile("blue/desk.yaml", FormatDeployment("desk", 2))
            .AddFile("green/desk.yaml", FormatDeployment("desk", 3))
            .AddFile("azure-pipelines.yml", pipeline);

        Assert.Equal(3, GetDesk((await system.ScanAsync()).System).Instances.Min);
    }

    [Theory]
    [InlineData("pull_request", false)]
    [InlineData("{ pull_request: { types: [closed] } }", true)]
    [InlineData("[push, pull_request]", true)]
    public async Task What_only_pull_requests_apply_is_not_production(string trigger, bool isAnalyzed)
    {
        var system = CreateDesk()
            .Deploy("desk", 2)
            .AddFile("k8s/trial.yaml", FormatDeployment("trial", 1))
            .AddFile(".github/workflows/try.yml", FormatWorkflow(trigger, "", "kubectl apply -f k8s/trial.yaml"));

        var components = (await system.ScanAsync()).System.AnalyzedTargets.SelectMany(target => target.Components);

        Assert.Equal(isAnalyzed, components.Any(component => component.Name == "trial"));
    }

    [Theory]
    [InlineData(Compose, false)]
    [InlineData("services: { desk: { image: acme/desk, ports: ['80:80'] } }", false)]
    [InlineData("services: { desk: { build: desk, ports: ['80:80'] } }", true)]
    public async Task One_candidate_needs_a_question_only_if_it_may_be_for_developers(string compose, bool asks) =>
        Assert.Equal(
            asks,
            (await CreateDesk().AddFile("compose.yaml", compose).ScanAsync()).System.ProductionCandidates is not null
        );

    [Theory]
    [InlineData("", true)]
    [InlineData("ssh host docker compose -f compose.yaml up -d", false)]
    public async Task Two_editions_need_a_question_unless_a_job_starts_one(string script, bool asks)
    {
        var system = CreateDesk().Deploy("desk", 2).AddFile("compose.yaml", Compose);
        system.AddFile(".github/workflows/ship.yml", FormatWorkflow("push", "", script));

        var scanned = (await system.ScanAsync()).System;

        Assert.Equal(asks, scanned.ProductionCandidates is not null);
        Assert.Equal(asks ? TargetKind.Kubernetes : TargetKind.Compose, scanned.AnalyzedTargets.Single().Kind);
    }

    [Theory]
    [InlineData("k8s", false)]
    [InlineData("k8s -f extra", true)]
    public async Task A_broken_file_counts_only_if_production_uses_it(string applied, bool isError)
    {
        var system = CreateDesk()
            .Deploy("desk", 2)
            .AddFile("extra/cache.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: cache\nspec: [")
            .AddFile(".github/workflows/ship.yml", FormatWorkflow("push", "production", $"kubectl apply -f {applied}"));

        using var folder = system.WriteTo(new TemporaryFolder(), "");

        var (_, output, _) = await Commands.ShopFixture.RunAsync("scan", folder.Root);

        Assert.Equal(isError, output.Contains("Invalid input", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("az webapp deploy -n desk --src-path out.zip", false)]
    [InlineData("az webapp config container set -n desk -i acme/desk", true)]
    [InlineData("echo done", true)]
    public async Task A_package_that_is_pushed_to_App_Service_shares_its_keys(string script, bool isReported)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddAuthentication().AddCookie();", SmallSystemParts.Plain)
            .AddFile(".github/workflows/ship.yml", FormatWorkflow("push", "production", script));

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF4004") is not null);
    }

    [Theory]
    [InlineData("kubectl apply -f $RENDERED", true)]
    [InlineData("echo done", false)]
    public async Task Manifests_that_a_production_job_may_apply_are_not_dropped_without_a_question(string script, bool asks)
    {
        var system = CreateDesk()
            .Deploy("desk", 2)
            .AddFile("site/main.tf", """resource "azurerm_linux_web_app" "desk" { name = "desk" }""")
            .AddFile(
                ".github/workflows/ship.yml",
                FormatWorkflow("push", "production", $"terraform -chdir=site apply && {script}")
            );

        Assert.Equal(asks, (await system.ScanAsync()).System.ProductionCandidates is not null);
    }

    [Fact]
    public async Task A_site_runs_its_own_program_and_its_WebJobs()
    {
        const string Site = """
            resource "azurerm_service_plan" "plan" { worker_count = 2 }
            resource "azurerm_windows_web_app" "site" {
              name            = "front"
              service_plan_id = azurerm_service_plan.plan.id
            }
            """;
        const string Script =
            "dotnet publish desk -o site && dotnet publish till -o site/App_Data/jobs/continuous/Billing"
            + " && zip -r site.zip site && az webapp deploy -n front --src-path site.zip";
        var system = CreateDesk()
            .AddProgram("till", "", "")
            .AddFile("main.tf", Site)
            .AddFile(".github/workflows/ship.yml", FormatWorkflow("push", "production", Script));

        var programs = (await system.ScanAsync())
            .System.AnalyzedTargets.Single()
            .Components.Where(c => c.ProjectEvidence is not null);

        Assert.Equal(["Billing", "front"], programs.Select(c => c.Name).Distinct().Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("azurerm_linux_function_app", false)]
    [InlineData("aws_ecs_service", true)]
    public async Task A_function_app_does_not_run_the_web_program_whose_name_it_has(string type, bool runsIt)
    {
        var scanned = await CreateDesk().AddFile("main.tf", $$"""resource "{{type}}" "desk" { name = "desk" }""").ScanAsync();

        Assert.Equal(runsIt, !scanned.System.UnjoinedPrograms.Any());
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public async Task Programs_without_a_workload_leave_a_verdict_unless_they_are_the_majority(int count, bool isInconclusive)
    {
        var system = CreateDesk().Deploy("desk", 2);
        foreach (var name in ((string[])["till", "yard"]).Take(count))
        {
            system.AddProgram(name, "", SmallSystemParts.Plain);
        }

        var assessment = await system.ScanAsync();

        Assert.Equal(count, assessment.System.UnjoinedPrograms.Count());
        Assert.Equal(isInconclusive, QualityGate.IsInconclusive(assessment));
    }

    [Theory]
    [InlineData("{{tag}}", true)]
    [InlineData("{{ .Values.tag }}", false)]
    public async Task A_token_in_double_braces_is_an_unknown_value(string tag, bool isRead)
    {
        var manifest = FormatDeployment("desk", 2).Replace("acme/desk", "{{registry}}/desk:" + tag, StringComparison.Ordinal);

        var scanned = (await CreateDesk().AddFile("k8s/desk.yaml", manifest).ScanAsync()).System;

        Assert.Equal(isRead, scanned.HasProductionDeployment);
    }

    private static SmallSystem CreateDesk() => new SmallSystem().AddProgram("desk", "", SmallSystemParts.Plain);

    private static Component GetDesk(SystemModel system) =>
        system.AnalyzedTargets.Single().Components.First(c => c.Name == "desk");

    private static string FormatWorkflow(string trigger, string environment, string script) =>
        $"on: {trigger}\njobs:\n  ship:\n    environment: {environment}\n    steps:\n      - run: {script}\n";

    private static string FormatDeployment(string name, int replicas) =>
        $"""
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: {name}
            spec:
              replicas: {replicas}
              template:
                spec:
                  containers:
                    - name: main
                      image: acme/desk
            """;
}
