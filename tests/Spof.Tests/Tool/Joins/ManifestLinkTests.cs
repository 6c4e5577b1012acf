using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests how a scan classifies, links and selects what manifests declare, without code.</summary>
public sealed class ManifestLinkTests
{
    private const string Compose = "services: { desk: { image: acme/desk, restart: always, ports: ['80:80'] } }";

    [Theory]
    [InlineData(3306, "MySQL")]
    [InlineData(1433, "SQL Server")]
    [InlineData(27017, "MongoDB")]
    [InlineData(8080, null)]
    public async Task The_port_of_an_unknown_image_identifies_its_database(int port, string? technology)
    {
        var target = await ScanAsync(new SmallSystem().Deploy("vendor", 1, $"ports: [{{ containerPort: {port} }}]"));

        Assert.Equal(technology, target.Components.Single(component => component.Id.Contains("Deployment/vendor")).Technology);
    }

    [Theory]
    [InlineData("http://0.0.0.0:9000", 0)]
    [InlineData("http://localhost:9000", 1)]
    public async Task An_address_to_listen_on_is_no_unresolved_call(string address, int unresolved)
    {
        var target = await ScanAsync(new SmallSystem().Deploy("desk", 2, SmallSystem.FormatVariable("PRICES_URL", address)));

        Assert.Equal(unresolved, target.Unlinked.Length);
    }

    [Theory]
    [InlineData(5001, true)]
    [InlineData(8080, false)]
    public async Task A_container_cannot_call_the_port_that_another_publishes_on_the_host(int port, bool isWrong)
    {
        var compose = $$"""
            services:
              desk: { image: acme/desk, ports: ['80:80'], environment: { PRICES_URL: 'http://prices:{{port}}' } }
              prices: { image: acme/prices, ports: ['5001:8080'] }
            """;

        var target = await ScanAsync(new SmallSystem().AddFile("compose.yaml", compose));

        var desk = target.Components.Single(component => component.Name == "desk");
        Assert.Equal(isWrong, desk.Checks.Any(check => check.Kind == CheckKind.WrongPort));
    }

    [Fact]
    public async Task A_Compose_file_for_tests_is_not_analyzed_beside_the_main_one()
    {
        var system = new SmallSystem()
            .AddFile("compose.yaml", Compose)
            .AddFile("compose.e2e.yaml", "services: { runner: { image: acme/runner } }");

        Assert.DoesNotContain((await ScanAsync(system)).Components, component => component.Name == "runner");
    }

    [Fact]
    public async Task Containers_on_a_managed_platform_take_precedence_over_Compose()
    {
        const string App = """
            resource desk 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'desk'
              properties: {
                configuration: { ingress: { external: true } }
                template: { containers: [{ name: 'main', image: 'acme/desk' }] }
              }
            }
            """;

        var target = await ScanAsync(new SmallSystem().AddFile("compose.yaml", Compose).AddFile("infra/main.bicep", App));

        Assert.Equal(TargetKind.Arm, target.Kind);
    }

    [Theory]
    [InlineData("aws_db_instance", true)]
    [InlineData("google_sql_database_instance", false)]
    public async Task A_service_is_assumed_to_use_the_database_of_another_stack_only_in_its_cloud(string type, bool isMerged)
    {
        var scan = await new SmallSystem()
            .AddFile("app/main.tf", """resource "aws_lambda_function" "desk" { function_name = "desk" }""")
            .AddFile("data/main.tf", $$"""resource "{{type}}" "orders" {}""")
            .ScanAsync();

        Assert.Equal(isMerged ? 1 : 2, scan.System.Targets.Length);
    }

    [Fact]
    public async Task Plain_manifests_are_analyzed_if_the_chart_of_the_same_workload_cannot_be_rendered_completely()
    {
        const string Template = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec: { replicas: 5, template: { spec: { containers: [{ name: main, image: acme/desk }] } } }
            """;
        const string Dependency = "dependencies: [{ name: ledger, version: 1.0.0, repository: 'https://charts.example.com' }]";
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }")
            .AddFile("chart/templates/desk.yaml", Template);

        var complete = await ScanAsync(system);
        var incomplete = await ScanAsync(
            system.AddFile("chart/Chart.yaml", $"{{ apiVersion: v2, name: desk, version: 1.0.0, {Dependency} }}")
        );

        Assert.Equal((5, 2), (GetReplicas(complete), GetReplicas(incomplete)));

        static int? GetReplicas(DeploymentTarget target) =>
            target.Components.Single(component => component.Id.Contains("Deployment/desk")).Instances.Min;
    }

    [Theory]
    [InlineData("files/Dockerfile", true)]
    [InlineData("files/notes.txt", false)]
    public async Task A_proxy_has_the_routes_of_its_image_only_if_the_Dockerfile_of_its_build_exists(string path, bool isRouted)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2, image: "acme/edge")
            .Deploy("prices", 1)
            .AddFile(".gitlab-ci.yml", "build: { script: [docker build -t acme/edge files] }")
            .AddFile(path, "FROM nginx\nCOPY site.conf /etc/nginx/conf.d/\n")
            .AddFile("files/site.conf", "server { listen 80; location / { proxy_pass http://prices; } }");

        var target = await ScanAsync(system);

        Assert.Equal(isRouted, target.Dependencies.Any(call => call.From.Contains("desk") && call.Targets[0].Contains("prices")));
    }

    private static async Task<DeploymentTarget> ScanAsync(SmallSystem system) =>
        Assert.Single((await system.ScanAsync()).System.AnalyzedTargets);
}
