using Spof.Model;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Clouds;

/// <summary>Verifies the defaults of Azure services that depend on a tier, a version or the tool that deploys them.</summary>
public sealed class AzureDefaultTests
{
    private const string SqlServer = """b.AddAzureSqlServer("sql")""";
    private const string Database = """.AddDatabase("loans")""";
    private const string Change = ".ConfigureInfrastructure(i => i.GetProvisionableResources().OfType<SqlDatabase>().Single().";

    [Theory]
    [InlineData("13.6.5", SqlServer + Database, FindingLevel.Warning)]
    [InlineData("9.2.1", SqlServer + Database, FindingLevel.Note)]
    [InlineData("13.6.5", SqlServer, null)]
    [InlineData("13.6.5", SqlServer + Database + ".WithDefaultAzureSku()", null)]
    [InlineData("13.6.5", SqlServer + Change + "FreeLimitExhaustionBehavior = Behaviors.BillOverUsage)" + Database, null)]
    [InlineData("13.6.5", SqlServer + Change + """Sku = new SqlSku { Name = "S1" })""" + Database, null)]
    [InlineData("13.6.5", """b.AddSqlServer("sql").PublishAsAzureSqlDatabase()""" + Database, null)]
    public async Task The_default_SQL_database_of_Aspire_pauses_after_its_quota(string sdk, string store, FindingLevel? level)
    {
        var host = $"""
            var b = DistributedApplication.CreateBuilder(args);
            b.AddAzureContainerAppEnvironment("apps");
            b.AddProject<Projects.desk>("desk").WithExternalHttpEndpoints().WithReference({store});
            """;
        var system = new SmallSystem()
            .AddFile("Host/Host.csproj", $"""<Project Sdk="Aspire.AppHost.Sdk/{sdk}" />""")
            .AddFile("Host/AppHost.cs", host)
            .AddProgram(
                "desk",
                "",
                """app.MapGet("/", () => new SqlConnection(app.Configuration.GetConnectionString("loans")).OpenAsync());""",
                "",
                "Microsoft.Data.SqlClient"
            )
            .AddUsings("desk", "Microsoft.Data.SqlClient");

        Assert.Equal(level, (await system.GetFindingAsync("SPOF6008"))?.Level);
    }

    [Theory]
    [InlineData("true", true)]
    [InlineData("false", false)]
    public async Task The_verified_module_for_SQL_passes_on_the_free_offer(string isFree, bool isReported)
    {
        var template = $$"""
            module sql 'br/public:avm/res/sql/server:0.20.0' = {
              params: { name: 'sql', databases: [{ name: 'loans', useFreeLimit: {{isFree}} }] }
            }
            """;

        var finding = await new SmallSystem().AddFile("main.bicep", template).GetFindingAsync("SPOF6008");

        Assert.Equal(isReported, finding is not null);
    }

    [Theory]
    [InlineData("2023-08-01", "", OutageCertainty.Possible)]
    [InlineData("2024-04-01-preview", "", OutageCertainty.Possible)]
    [InlineData("2024-04-01-preview", "zonalAllocationPolicy: 'Automatic'", null)]
    [InlineData("2024-11-01", "", null)]
    [InlineData("2024-11-01", "zonalAllocationPolicy: 'NoZones'", OutageCertainty.Certain)]
    public async Task A_cache_is_spread_over_zones_by_default_only_in_a_newer_API(
        string version,
        string policy,
        OutageCertainty? verdict
    )
    {
        var template = $$"""
            resource hot 'Microsoft.Cache/redis@{{version}}' = {
              name: 'hot'
              properties: {
                sku: { name: 'Premium' }
                {{policy}}
              }
            }
            """;

        var finding = await new SmallSystem().AddFile("main.bicep", template).GetFindingAsync("SPOF6002");

        Assert.Equal(verdict, finding?.Verdict);
    }

    [Theory]
    [InlineData("main.tf", """resource "azurerm_redis_cache" "hot" { sku_name = "Standard" }""", OutageCertainty.Possible)]
    [InlineData("main.tf", """resource "azurerm_redis_cache" "hot" { zones = ["1", "2"] }""", null)]
    [InlineData(
        "main.json",
        """{ "$schema": "deploymentTemplate.json#", "resources": [{ "type": "Microsoft.Cache/redis", "apiVersion": "2024-11-01", "name": "hot" }] }""",
        null
    )]
    public async Task The_zones_of_a_cache_are_unknown_without_an_API_version(string file, string text, OutageCertainty? verdict)
    {
        var scan = await new SmallSystem().AddFile(file, text).ScanAsync();

        Assert.Contains(scan.System.Targets[0].Components, component => component.Name == "hot");
        Assert.Equal(verdict, scan.Findings.SingleOrDefault(finding => finding.RuleId == "SPOF6002")?.Verdict);
    }

    [Theory]
    [InlineData("EP1", 3)]
    [InlineData("P1v3", 1)]
    public async Task Always_ready_instances_count_as_an_input_of_a_missing_module(string sku, int instances)
    {
        var template = $$"""
            resource "azurerm_service_plan" "plan" { sku_name = "{{sku}}" }
            module "jobs" {
              source                   = "acme/function-app/azurerm"
              name                     = "jobs"
              service_plan_id          = azurerm_service_plan.plan.id
              elastic_instance_minimum = 3
            }
            """;

        var scan = await new SmallSystem().AddFile("main.tf", template).ScanAsync();

        Assert.Equal(instances, scan.System.Targets[0].Components.Single(app => app.Name == "jobs").Instances.Min);
    }

    [Fact]
    public async Task Always_ready_instances_count_only_for_their_own_app()
    {
        const string Template = """
            resource "azurerm_service_plan" "plan" { sku_name = "EP1" }
            resource "azurerm_linux_function_app" "apps" {
              for_each        = { busy = 3, idle = 1 }
              name            = each.key
              service_plan_id = azurerm_service_plan.plan.id
              site_config { elastic_instance_minimum = each.value }
            }
            """;

        var scan = await new SmallSystem().AddFile("main.tf", Template).ScanAsync();

        var counts = scan.System.Targets[0].Components.ToDictionary(app => app.Name, app => app.Instances.Min);
        Assert.Equal((3, 1), (counts["busy"], counts["idle"]));
        Assert.DoesNotContain(scan.Findings, finding => finding is { RuleId: "SPOF7001" or "SPOF6001", NodeName: not "idle" });
    }
}
