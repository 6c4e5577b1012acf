using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystemParts;

namespace Spof.Tool.Tests.Joins;

/// <summary>A missing part of a deployment is unknown, and a setup for developers does not replace it.</summary>
public sealed class MissingDeploymentTests
{
    private const string DevelopmentCompose =
        "services: { desk: { build: desk, environment: [ASPNETCORE_ENVIRONMENT=Development], ports: ['80:8080'] } }";

    [Theory]
    [InlineData("echo \"$SIZE\" > prod.tfvars; terraform apply -var-file prod.tfvars", null)]
    [InlineData("echo \"$SIZE\" | base64 -d > terraform.tfvars; terraform apply", null)]
    [InlineData("echo \"$SIZE\" > key.pem; terraform apply", 1)]
    public async Task A_parameter_file_from_a_secret_may_override_any_default(string script, int? replicas)
    {
        const string Module = """
            variable "size" { default = 1 }
            resource "aws_ecs_service" "desk" { desired_count = var.size }
            """;

        Assert.Equal(replicas, await GetReplicasAfterPipelineAsync(new SmallSystem().AddFile("main.tf", Module), script));
    }

    [Theory]
    [InlineData("SIZE", null)]
    [InlineData("COUNT", 1)]
    public async Task A_secret_of_the_pipeline_overrides_a_default_of_Compose(string variable, int? replicas)
    {
        var file = $$"""services: { desk: { image: desk, deploy: { replicas: "${{{variable}}:-1}" } } }""";

        Assert.Equal(
            replicas,
            await GetReplicasAfterPipelineAsync(new SmallSystem().AddFile("compose.yml", file), "docker compose up")
        );
    }

    [Theory]
    [InlineData("-f generated.yaml", null)]
    [InlineData("-f generated.yaml --set count=2", 2)]
    [InlineData("", 1)]
    public async Task A_missing_values_file_may_override_the_replicas_of_a_chart(string options, int? replicas)
    {
        const string Deployment = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec:
              replicas: {{ .Values.count }}
              template: { spec: { containers: [{ name: main, image: desk }] } }
            """;
        var system = new SmallSystem()
            .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }")
            .AddFile("chart/values.yaml", "count: 1")
            .AddFile("chart/templates/desk.yaml", Deployment);

        Assert.Equal(replicas, await GetReplicasAfterPipelineAsync(system, $"helm upgrade desk chart {options}"));
    }

    [Theory]
    [InlineData("replicas: 3", "affinity: {{- include \"common.affinity\" . | nindent 8 }}", 3, false)]
    [InlineData("replicas: 3", "  env: {{- include \"common.variables\" . | nindent 8 }}", 3, false)]
    [InlineData("replicas: {{ .Values.common.scale.count }}", "", null, false)]
    [InlineData("{{- include \"common.scale\" . | nindent 2 }}", "", null, true)]
    public async Task A_missing_chart_hides_only_its_own_fields(string spec, string pod, int? replicas, bool isIncomplete)
    {
        var template = $"""
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: desk
            spec:
              {spec}
              template:
                spec:
                  containers:
                  - name: main
                    image: desk
                  {pod}
            """;
        var assessment = await new SmallSystem()
            .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0, dependencies: [{ name: common }] }")
            .AddFile("chart/values.yaml", "{ image: desk, replicaCount: 1 }")
            .AddFile("chart/templates/desk.yaml", template)
            .ScanAsync();

        Assert.Equal(replicas, Assert.Single(assessment.System.Targets[0].Components).Instances.Min);
        Assert.Equal(isIncomplete, assessment.System.Gaps.Any(gap => gap.IsError));
    }

    [Theory]
    [InlineData("Development", true)]
    [InlineData("Staging", false)]
    public async Task A_workload_in_Development_is_a_visible_assumption(string environment, bool isAssumed)
    {
        var assessment = await new SmallSystem()
            .AddProgram("desk", "", Plain)
            .Deploy("desk", 2, SmallSystem.FormatVariable("ASPNETCORE_ENVIRONMENT", environment))
            .ScanAsync();

        Assert.Equal(isAssumed, assessment.System.GuessedAssumptions.Any());
    }

    [Theory]
    [InlineData("compose.dev.yml", false)]
    [InlineData("compose.yml", true)]
    public async Task A_Compose_file_for_developers_is_not_production(string file, bool isProduction)
    {
        var system = new SmallSystem().AddProgram("desk", "", Plain).AddFile(file, DevelopmentCompose);

        Assert.Equal(isProduction, (await system.ScanAsync()).System.HasProductionDeployment);
    }

    [Theory]
    [InlineData("-f compose.yml", true)]
    [InlineData("", false)]
    public async Task A_deployment_that_names_its_Compose_file_skips_the_override(string option, bool isProduction)
    {
        var workflow = $"on: push\njobs: {{ ship: {{ environment: prod, steps: [{{ run: docker compose {option} up }}] }} }}";
        var system = new SmallSystem()
            .AddProgram("desk", "", Plain)
            .AddFile("compose.yml", "services: { desk: { build: desk, ports: ['80:8080'] } }")
            .AddFile("compose.override.yml", "services: { blobs: { image: azurite } }")
            .AddFile(".github/workflows/ship.yml", workflow);

        Assert.Equal(isProduction, (await system.ScanAsync()).System.HasProductionDeployment);
    }

    [Theory]
    [InlineData("module site 'br:example.com/site:1' = { name: 'site' }", FindingLevel.Note)]
    [InlineData("module site 'br/acme:app-service:v1' = { name: 'site', params: { appName: 'desk' } }", FindingLevel.Note)]
    [InlineData("", FindingLevel.Warning)]
    public async Task A_missing_module_may_share_the_keys_of_a_program(string module, FindingLevel expected)
    {
        var template = $$"""
            resource cache 'Microsoft.Cache/redis@2023-08-01' = { name: 'cache', location: 'westeurope' }
            {{module}}
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddAuthentication().AddCookie();", Plain)
            .AddFile("infra/main.bicep", template);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4004"))!.Level);
    }

    [Fact]
    public async Task An_unread_resource_of_another_platform_does_not_share_the_keys()
    {
        const string Module = """
            resource "aws_sqs_queue" "letters" { name = "letters" }
            resource "cloudfoundry_app" "site" { name = "site" }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddAuthentication().AddCookie();", Plain)
            .AddFile("infra/main.tf", Module);

        Assert.Equal(FindingLevel.Warning, (await system.GetFindingAsync("SPOF4004"))!.Level);
    }

    [Theory]
    [InlineData("prod", "k6 run smoke.js", false)]
    [InlineData("prod", "docker compose up -d", true)]
    [InlineData("github-pages", "k6 run smoke.js", true)]
    public async Task A_job_in_production_shows_that_a_development_setup_is_not_it(string name, string command, bool isProduction)
    {
        var workflow = $"on: push\njobs: {{ check: {{ environment: {name}, steps: [{{ run: {command} }}] }} }}";
        var system = new SmallSystem()
            .AddProgram("desk", "", Plain)
            .AddFile("compose.yml", DevelopmentCompose)
            .AddFile(".github/workflows/check.yml", workflow);

        Assert.Equal(isProduction, (await system.ScanAsync()).System.HasProductionDeployment);
    }

    [Theory]
    [InlineData("", "3", 3)]
    [InlineData(", \"capacity\": 2", "3", 2)]
    public async Task A_plan_without_a_capacity_has_its_number_of_workers(string sku, string workers, int expected)
    {
        var template = $$"""
            {
              "$schema": "https://schema.management.azure.com/schemas/2019-04-01/deploymentTemplate.json#",
              "resources": [
                { "type": "Microsoft.Web/serverfarms", "name": "plan", "sku": { "name": "S1"{{sku}} }, "properties": { "numberOfWorkers": "{{workers}}" } },
                { "type": "Microsoft.Web/sites", "name": "desk", "properties": { "serverFarmId": "[resourceId('Microsoft.Web/serverfarms', 'plan')]" } }
              ]
            }
            """;
        var assessment = await new SmallSystem().AddFile("main.json", template).ScanAsync();

        Assert.Equal(expected, assessment.System.Targets[0].Components.Single(item => item.Name == "desk").Instances.Min);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("""{{ include "common.autoscaler" . }}""", null)]
    public async Task A_missing_template_may_be_the_autoscaler(string template, int? replicas)
    {
        const string Deployment = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec: { template: { spec: { containers: [{ name: main, image: desk }] } } }
            """;
        var assessment = await new SmallSystem()
            .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0, dependencies: [{ name: common }] }")
            .AddFile("chart/templates/desk.yaml", Deployment)
            .AddFile("chart/templates/scale.yaml", template)
            .ScanAsync();

        Assert.Equal(replicas, Assert.Single(assessment.System.Targets[0].Components).Instances.Min);
    }

    [Theory]
    [InlineData("postgres", false)]
    [InlineData("acme/site", true)]
    public async Task A_Compose_file_with_only_emulators_and_their_stores_is_not_production(string image, bool isAnalyzed)
    {
        var compose = $$"""services: { bus: { image: servicebus-emulator }, other: { image: {{image}}, ports: ['80:80'] } }""";

        var assessment = await new SmallSystem().AddProgram("desk", "", Plain).AddFile("compose.yml", compose).ScanAsync();

        Assert.Equal(isAnalyzed, assessment.System.AnalyzedTargets.Any(target => target.Kind == TargetKind.Compose));
    }

    private static async Task<int?> GetReplicasAfterPipelineAsync(SmallSystem system, string script)
    {
        var workflow = $$$"""
            on: push
            jobs:
              production:
                steps:
                - run: {{{script}}}
                  env:
                    SIZE: ${{ secrets.SIZE }}
            """;
        var assessment = await system.AddFile(".github/workflows/release.yml", workflow).ScanAsync();
        return assessment.System.AnalyzedTargets.Single().Components.Single().Instances.Min;
    }
}
