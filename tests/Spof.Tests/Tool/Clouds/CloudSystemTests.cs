using Spof.Model;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Clouds;

/// <summary>Tests a program together with the infrastructure that deploys it.</summary>
public sealed class CloudSystemTests
{
    private const string Database = """
        resource "aws_db_instance" "loans" {
          engine   = "postgres"
          multi_az = STANDBY
        }

        """;

    private const string Service = """
        module "network" {
          source             = "terraform-aws-modules/vpc/aws"
          azs                = ["eu-west-1a", "eu-west-1b"]
          public_subnets     = ["10.0.0.0/24", "10.0.1.0/24"]
          private_subnets    = ["10.0.2.0/24", "10.0.3.0/24", "10.0.4.0/24"]
          enable_nat_gateway = true
          single_nat_gateway = false
        }
        resource "aws_secretsmanager_secret" "all" {}
        resource "aws_secretsmanager_secret_version" "all" {
          secret_id     = aws_secretsmanager_secret.all.id
          secret_string = jsonencode({ loans = format("Host=%s;Port=%d;Password=kN7pw2Lq", aws_db_instance.loans.address, aws_db_instance.loans.port), other = "Host=other.corp" })
        }
        resource "aws_ecs_task_definition" "desk" {
          container_definitions = jsonencode([{ image = "acme/desk", secrets = [{ name = "ConnectionStrings__Loans", valueFrom = "${aws_secretsmanager_secret.all.arn}:loans::" }] }])
        }
        resource "aws_ecs_service" "desk" {
          desired_count   = 2
          task_definition = aws_ecs_task_definition.desk.arn
          network_configuration { subnets = module.network.private_subnets }
          dynamic "load_balancer" {
            for_each = module.door.target_groups
            content { target_group_arn = load_balancer.value.arn }
          }
        }
        module "door" {
          source        = "terraform-aws-modules/alb/aws"
          target_groups = { desk = {} }
        }
        """;

    private const string Azure = """
        var token = uniqueString(resourceGroup().id)
        resource plan 'Microsoft.Web/serverfarms@2023-12-01' = { name: 'plan', sku: { name: 'P1v3', capacity: 2 }, properties: { zoneRedundant: true } }
        resource db 'Microsoft.DBforPostgreSQL/flexibleServers@2024-08-01' = { name: 'loans-${token}', properties: { highAvailability: { mode: STANDBY ? 'ZoneRedundant' : 'Disabled' } } }
        resource vault 'Microsoft.KeyVault/vaults@2023-07-01' = {
          name: 'keys'
          resource text 'secrets' = { name: 'ConnectionStrings--Loans', properties: { value: 'Host=loans-${token}.postgres.database.azure.com;Password=kN7pw2Lq' } }
        }
        resource site 'Microsoft.Web/sites@2023-12-01' = {
          name: 'front'
          tags: { 'azd-service-name': 'web' }
          properties: { serverFarmId: plan.id }
          resource settings 'config' = { name: 'appsettings', properties: SETTINGS }
        }
        """;

    private static readonly Dictionary<string, (string Path, string Text)[]> Forms = new()
    {
        ["ECS with a secret in JSON"] = [("main.tf", Database + Service)],
        ["a reference to a vault"] =
        [
            (
                "infra/main.bicep",
                Azure.Replace(
                    "SETTINGS",
                    "{ ConnectionStrings__Loans: '@Microsoft.KeyVault(SecretUri=${vault::text.properties.secretUri})' }"
                )
            ),
        ],
        ["a vault as configuration"] = [("infra/main.bicep", Azure.Replace("SETTINGS", "{ Vault: vault.properties.vaultUri }"))],
        ["SAM with an import"] =
        [
            (
                "data.yaml",
                """
                Resources:
                  loans: { Type: 'AWS::RDS::DBInstance', Properties: { Engine: postgres, MultiAZ: STANDBY } }
                Outputs:
                  Host: { Value: !GetAtt loans.Endpoint.Address, Export: { Name: !Sub '${AWS::StackName}-host' } }
                """
            ),
            (
                "template.yaml",
                """
                Resources:
                  Front:
                    Type: AWS::Serverless::Function
                    Properties:
                      Handler: desk
                      Events: { All: { Type: HttpApi } }
                      Environment: { Variables: { ConnectionStrings__Loans: !Join ['', ['Host=', !ImportValue data-host, ';Password=kN7pw2Lq']] } }
                """
            ),
        ],
        ["the state of another root"] =
        [
            (
                "data/main.tf",
                Database + "terraform {\n backend \"s3\" { key = \"data\" }\n}\noutput \"db\" { value = aws_db_instance.loans }"
            ),
            (
                "app/main.tf",
                "data \"terraform_remote_state\" \"data\" { config = { key = \"data\" } }\n"
                    + Service.Replace("aws_db_instance.loans", "data.terraform_remote_state.data.outputs.db")
            ),
        ],
        ["the provider for Kubernetes"] =
        [
            (
                "main.tf",
                Database
                    + """
                    resource "kubernetes_secret_v1" "loans" {
                      metadata { name = "loans" }
                      data = { ConnectionStrings__Loans = "Host=${aws_db_instance.loans.address};Password=kN7pw2Lq" }
                    }
                    resource "kubernetes_deployment_v1" "desk" {
                      metadata { name = "desk" }
                      spec {
                        replicas = 2
                        template {
                          metadata { labels = { app_name = "desk" } }
                          spec {
                            container {
                              image = "acme/desk"
                              env_from {
                                secret_ref { name = kubernetes_secret_v1.loans.metadata[0].name }
                              }
                            }
                          }
                        }
                      }
                    }
                    resource "helm_release" "door" {
                      chart = "${path.module}/door"
                      set   = [{ name = "type", value = "LoadBalancer" }]
                    }
                    """
            ),
            ("door/Chart.yaml", "name: door"),
            (
                "door/templates/all.yaml",
                "apiVersion: v1\nkind: Service\nmetadata: { name: door }\nspec: { type: {{ .Values.type }}, selector: { app_name: desk }, ports: [{ port: 80 }] }"
            ),
        ],
    };

    public static TheoryData<string> Names => [.. Forms.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_database_is_an_error_without_a_standby_and_passes_with_one_in_every_format(string form)
    {
        var weak = await CreateDeskSystem(false, Forms[form]).ScanAsync();

        Assert.Equal("Error SPOF7001 loans", DescribeResult(weak));
        Assert.Equal(EvidenceLayer.Code, weak.Findings[0].Chain[0].Layer);
        Assert.Equal("", DescribeResult(await CreateDeskSystem(true, Forms[form]).ScanAsync()));
    }

    [Theory]
    [InlineData("desired_count   = 2", "desired_count = 1", "Error SPOF7001 desk")]
    [InlineData(
        "module.network.private_subnets",
        "[module.network.private_subnets[0], module.network.private_subnets[2]]",
        "Warning SPOF7004 eu-west-1a"
    )]
    [InlineData("single_nat_gateway = false", "single_nat_gateway = true", "")]
    public async Task The_task_count_and_zones_affect_the_result(string written, string changed, string verdict) =>
        Assert.Equal(
            verdict,
            DescribeResult(await CreateDeskSystem(true, ("main.tf", Database + Service.Replace(written, changed))).ScanAsync())
        );

    [Theory]
    [InlineData("true", "Error SPOF7001 api.stripe.com, Warning SPOF7004 eu-west-1a")]
    [InlineData("false", "Error SPOF7001 api.stripe.com")]
    public async Task A_single_NAT_gateway_is_reported_if_a_third_party_is_called(string isSingle, string verdict) =>
        Assert.Equal(
            verdict,
            DescribeResult(
                await CreateDeskSystem(
                        true,
                        ("main.tf", Database + Service.Replace("single_nat_gateway = false", "single_nat_gateway = " + isSingle))
                    )
                    .AddProgram(
                        "desk",
                        "",
                        """app.MapGet("/", () => new HttpClient().GetStringAsync("https://api.stripe.com/v1"));"""
                    )
                    .ScanAsync()
            )
        );

    [Theory]
    [InlineData("zoneRedundant: true", "zoneRedundant: false", "Warning SPOF6002 front")]
    [InlineData("'ZoneRedundant'", "'SameZone'", "Warning SPOF7004 loans")]
    [InlineData("name: 'loans-${token}'", "name: 'loans-${token}', location: 'ukwest'", "Warning SPOF7004 ukwest")]
    public async Task A_zone_is_reported_once(string written, string changed, string verdict) =>
        Assert.Equal(
            verdict,
            DescribeResult(
                await CreateDeskSystem(
                        true,
                        ("infra/main.bicep", Forms["a reference to a vault"][0].Text.Replace(written, changed))
                    )
                    .ScanAsync()
            )
        );

    [Theory]
    [InlineData("postgres", "Warning SPOF7001 loans")]
    [InlineData("mysql", "")]
    public async Task A_client_without_an_address_is_assumed_to_use_the_only_store_of_its_product(
        string engine,
        string verdict
    ) =>
        Assert.Equal(
            verdict,
            DescribeResult(
                await CreateDeskSystem(false, ("main.tf", Database.Replace("postgres", engine))).Deploy("desk", 2).ScanAsync()
            )
        );

    [Theory]
    [InlineData(1, "Warning SPOF7001 nodes")]
    [InlineData(3, "")]
    public async Task Pods_require_the_nodes_of_their_cluster(int count, string verdict) =>
        Assert.Equal(
            verdict,
            DescribeResult(
                await CreateDeskSystem(
                        true,
                        (
                            "main.tf",
                            $"resource \"azurerm_kubernetes_cluster\" \"nodes\" {{\n default_node_pool {{\n node_count = {count}\n zones = [1, 2, 3]\n }}\n}}"
                        )
                    )
                    .Deploy("desk", 2)
                    .ScanAsync()
            )
        );

    [Theory]
    [InlineData(1, "tolerations: [{ key: use, operator: Exists }]", "")]
    [InlineData(1, "tolerations: [{ key: use, value: other }]", "Warning SPOF7001 nodes")]
    [InlineData(
        3,
        "tolerations: [{ key: use, value: batch, effect: NoSchedule }], nodeSelector: { agentpool: batch, kubernetes.io/os: linux }",
        "Warning SPOF7001 nodes-batch"
    )]
    public async Task Pods_run_on_the_pools_that_match_their_tolerations_and_selectors(int count, string pod, string verdict) =>
        Assert.Equal(
            verdict,
            DescribeResult(
                await CreateDeskSystem(
                        true,
                        (
                            "main.tf",
                            $$"""
                            resource "azurerm_kubernetes_cluster" "nodes" { default_node_pool = { node_count = {{count}}, zones = [1, 2, 3] } }
                            resource "azurerm_kubernetes_cluster_node_pool" "more" {
                              kubernetes_cluster_id = azurerm_kubernetes_cluster.nodes.id
                              name                  = "batch"
                              node_count            = 1
                              node_taints           = ["use=batch:NoSchedule"]
                            }
                            """
                        )
                    )
                    .Deploy("desk", 2, pod: pod)
                    .ScanAsync()
            )
        );

    [Theory]
    [InlineData(
        """HttpTrigger(AuthorizationLevel.Anonymous, "get", Route = "loans")""",
        "GET /api/loans",
        "Error SPOF7001 loans"
    )]
    [InlineData("""TimerTrigger("0 0 * * * *")""", "job Loans", "")]
    public async Task The_trigger_of_a_function_determines_whether_a_caller_waits_for_it(
        string trigger,
        string entry,
        string verdict
    )
    {
        var scan = await CreateDeskSystem(
                false,
                (
                    "infra/main.bicep",
                    Forms["a reference to a vault"][0].Text.Replace("name: 'front'", "name: 'front', kind: 'functionapp'")
                )
            )
            .AddFile(
                "desk/desk.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><AzureFunctionsVersion>v4</AzureFunctionsVersion></PropertyGroup>
                  <ItemGroup><PackageReference Include="Npgsql" Version="10.0.3" /></ItemGroup>
                </Project>
                """
            )
            .AddFile(
                "desk/Program.cs",
                $$"""
                public static class Functions
                {
                    [Function("Loans")]
                    public static object Run([{{trigger}}] object call) => Npgsql.NpgsqlDataSource.Create(System.Environment.GetEnvironmentVariable("ConnectionStrings__Loans")).OpenConnection();
                }
                """
            )
            .ScanAsync();

        Assert.Contains(scan.System.Projects[0].Entries, e => e.Name == entry);
        Assert.Equal(verdict, DescribeResult(scan));
    }

    [Theory]
    [InlineData("host.containerapp", "other.txt", "desk loans")]
    [InlineData("host.appservice", "other.txt", "desk loans")]
    [InlineData("host.containerapp", "infra/main.bicep", "")]
    public async Task The_resources_of_azure_yaml_are_deployed_unless_there_are_templates(string host, string file, string points)
    {
        var system = new SmallSystem()
            .AddFile(file, "")
            .AddFile(
                "azure.yaml",
                $$"""
                services: { desk: { project: ./desk } }
                resources:
                  desk: { type: {{host}}, port: 80, uses: [loans] }
                  loans: { type: db.postgres }
                  hot: { type: db.redis }
                """
            )
            .AddProgram(
                "desk",
                "",
                """app.MapGet("/", () => Npgsql.NpgsqlDataSource.Create(builder.Configuration["POSTGRES_URL"]!).OpenConnection());""",
                "",
                "Npgsql@10.0.3"
            );

        Assert.Equal(points, string.Join(' ', (await system.GetSinglePointsAsync()).Select(f => f.NodeName)));
    }

    private static SmallSystem CreateDeskSystem(bool hasStandby, params (string Path, string Text)[] files) =>
        files.Aggregate(
            new SmallSystem()
                .AddFile(
                    "azure.yaml",
                    files[0].Path.EndsWith(".bicep", StringComparison.Ordinal) ? "services: { web: { project: ./desk } }" : ""
                )
                .AddProgram(
                    "desk",
                    "",
                    """app.MapGet("/", () => Npgsql.NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Loans")!).OpenConnection());""",
                    "",
                    "Npgsql@10.0.3"
                ),
            (system, file) => system.AddFile(file.Path, file.Text.Replace("STANDBY", hasStandby ? "true" : "false"))
        );

    private static string DescribeResult(Assessment scan)
    {
        Assert.Empty(scan.System.Gaps);
        Assert.DoesNotContain(scan.Findings.SelectMany(f => f.Chain), e => e.Text.Contains("kN7pw2Lq", StringComparison.Ordinal));
        return string.Join(
            ", ",
            scan.Findings.Where(f => f is { Level: > FindingLevel.Note, RuleId: [_, _, _, _, '6' or '7', ..] })
                .Select(f => $"{f.Level} {f.RuleId} {f.NodeName}")
        );
    }

    [Theory]
    [InlineData("standby=true", 0)]
    [InlineData("standby=false", 1)]
    [InlineData("standby", 2)]
    public async Task A_Terraform_variable_is_set_on_the_command_line(string assignment, int exitCode)
    {
        using var folder = new TemporaryFolder()
            .WithFile("main.tf", Database.Replace("STANDBY", "var.standby"))
            .WithFile("variables.tf", """variable "standby" { type = bool }""");

        var (code, output, error) = await ShopFixture.RunAsync("scan", folder.Root, "--var", assignment, "--fail-on", "warning");

        Assert.True(code == exitCode, output + error);
    }

    [Theory]
    [InlineData("mode=ZoneRedundant", 0)]
    [InlineData("mode=Disabled", 1)]
    [InlineData("FOLDER/eu.bicepparam", 0)]
    [InlineData("FOLDER/us.bicepparam", 1)]
    [InlineData("FOLDER/missing.bicepparam", 2)]
    public async Task A_Bicep_parameter_is_set_on_the_command_line_or_by_a_file(string value, int exitCode)
    {
        const string Template = """
            param mode string = 'Disabled'
            resource db 'Microsoft.DBforPostgreSQL/flexibleServers@2024-08-01' = {
              name: 'loans'
              properties: { highAvailability: { mode: mode } }
            }
            """;
        using var folder = new TemporaryFolder()
            .WithFile("main.bicep", Template)
            .WithFile("eu.bicepparam", "using 'main.bicep'\nparam mode = 'ZoneRedundant'")
            .WithFile("us.bicepparam", "using 'main.bicep'\nparam mode = 'Disabled'");

        var (code, output, error) = await ShopFixture.RunAsync(
            "scan",
            folder.Root,
            "--parameters",
            value.Replace("FOLDER", folder.Root),
            "--fail-on",
            "warning"
        );

        Assert.True(code == exitCode, output + error);
    }

    [Theory]
    [InlineData("${aws_rds_cluster_instance.loans[0].endpoint}", "loans-0")]
    [InlineData("loans-1.c7x.eu-west-1.rds.amazonaws.com", "loans-1")]
    [InlineData("${join(\",\", aws_rds_cluster_instance.loans[*].endpoint)}", "")]
    [InlineData("${aws_rds_cluster.loans.endpoint}", "")]
    public async Task The_address_of_one_cluster_instance_does_not_follow_a_failover(string host, string needed)
    {
        var found = await new SmallSystem()
            .AddFile(
                "main.tf",
                $$"""
                resource "aws_rds_cluster" "loans" { engine = "aurora-postgresql" }
                resource "aws_rds_cluster_instance" "loans" {
                  count              = 2
                  identifier         = "loans-${count.index}"
                  cluster_identifier = aws_rds_cluster.loans.id
                }
                resource "aws_ecs_task_definition" "desk" {
                  container_definitions = jsonencode([{ image = "acme/desk", environment = [{ name = "ConnectionStrings__Loans", value = "Host={{host}};Database=loans" }] }])
                }
                resource "aws_ecs_service" "desk" {
                  desired_count   = 2
                  task_definition = aws_ecs_task_definition.desk.arn
                }
                """
            )
            .GetSinglePointsAsync();
        Assert.Equal(needed, string.Join(' ', found.Select(f => f.NodeName)));
    }
}
