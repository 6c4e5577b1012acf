namespace Spof.Tool.Tests.Fixing;

public sealed class CloudFixTests
{
    private const string Database = """
        resource "aws_db_instance" "orders" {
          identifier = "orders"
          engine     = "postgres"
          multi_az   = var.multi_az
        }

        variable "multi_az" {
          type    = bool
          default = false
        }

        """;

    private const string FlexibleServer = """
        resource "azurerm_postgresql_flexible_server" "ledger" {
          location = "westeurope"
          sku_name = "GP_Standard_D2s_v3"

        """;

    private const string BicepPlan = """
        param count int = 1

        resource plan 'Microsoft.Web/serverfarms@2023-12-01' = {
          name: 'plan'
          location: 'westeurope'
          sku: {
            name: 'S1'
            capacity: count
          }
        }

        resource web 'Microsoft.Web/sites@2023-12-01' = {
          name: 'web'
          location: 'westeurope'
          properties: {
            serverFarmId: plan.id
          }
        }

        """;

    [Fact]
    public async Task A_variable_is_set_in_the_file_of_the_environment()
    {
        using var folder = new FixFolder(
            ("main.tf", Database),
            ("prod.tfvars", "# Production\n"),
            ("dev.tfvars", "# Development\n")
        );

        await folder.WriteAsync("SPOF6002");

        Assert.Equal(["prod.tfvars"], folder.ChangedPaths);
        Assert.Equal("# Production\nmulti_az = true\n", folder.Read("prod.tfvars"));
    }

    [Fact]
    public async Task The_default_changes_in_a_root_with_one_environment()
    {
        using var folder = new FixFolder(("main.tf", Database));

        await folder.WriteAsync("SPOF6002");

        Assert.Equal(Database.Replace("false", "true"), folder.Read("main.tf"));
    }

    [Fact]
    [EndToEnd]
    public async Task The_caller_of_a_module_gets_an_argument_and_the_default_stays()
    {
        const string Call = "module \"db\" {\n  source = \"../../modules/db\"\n}\n";
        using var folder = new FixFolder(
            ("modules/db/main.tf", Database),
            ("envs/prod/main.tf", Call),
            ("envs/dev/main.tf", Call)
        );

        await folder.WriteAsync("SPOF6002");

        Assert.Equal(["envs/prod/main.tf"], folder.ChangedPaths);
        Assert.Equal(Call.Replace("}", "\n  multi_az = true\n}"), folder.Read("envs/prod/main.tf"));
        await folder.RunProgramAsync("tofu", "fmt", "-check", "-recursive");
    }

    [Theory]
    [InlineData("sqlserver-se", "", false)]
    [InlineData("sqlserver-se", "backup_retention_period = 0", false)]
    [InlineData("sqlserver-se", "backup_retention_period = 7", true)]
    [InlineData("postgres", "", true)]
    public async Task SQL_Server_gets_a_standby_only_with_backups(string engine, string backups, bool isFixed)
    {
        using var folder = new FixFolder(("main.tf", Database.Replace("\"postgres\"", $"\"{engine}\"\n  {backups}")));

        var fix = Assert.Single(await folder.WriteAsync("SPOF6002"))!;

        Assert.Equal(isFixed ? ["main.tf"] : [], folder.ChangedPaths);
        Assert.Equal(!isFixed, $"{fix["reason"]}".Contains("requires automated backups", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("BackupRetentionPeriod: 0", false)]
    public async Task CloudFormation_keeps_backups_of_SQL_Server_by_default(string backups, bool isFixed)
    {
        var template = $"""
            Resources:
              Orders:
                Type: AWS::RDS::DBInstance
                Properties:
                  Engine: sqlserver-se
                  {backups}

            """;
        using var folder = new FixFolder(("template.yaml", template));

        await folder.WriteAsync("SPOF6002");

        Assert.Equal(isFixed, folder.Read("template.yaml").Contains("MultiAZ: true", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", "num_cache_clusters +?= 2", "replicas_per_node_group")]
    [InlineData("num_node_groups = 3", "replicas_per_node_group +?= 1", "num_cache_clusters")]
    [InlineData("number_cache_clusters = 1", "number_cache_clusters +?= 2", "num_cache_clusters")]
    public async Task A_cache_gets_its_replica_from_the_argument_that_fits_its_others(string size, string added, string conflict)
    {
        var group = $$"""
            resource "aws_elasticache_replication_group" "carts" {
              replication_group_id = "carts"
              {{size}}
            }

            """;
        using var folder = new FixFolder(("main.tf", group));

        await folder.WriteAsync("--notes");

        Assert.Matches(added, folder.Read("main.tf"));
        Assert.DoesNotContain(conflict, folder.Read("main.tf"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_literal_that_all_environments_share_becomes_a_variable()
    {
        using var folder = new FixFolder(
            ("main.tf", Database.Replace("var.multi_az", "false")),
            ("prod.tfvars", "multi_az = false\n"),
            ("dev.tfvars", "multi_az = false\n")
        );

        await folder.WriteAsync("SPOF6002");

        Assert.Equal(["main.tf", "prod.tfvars"], folder.ChangedPaths);
        Assert.EndsWith("_multi_az = true\n", folder.Read("prod.tfvars"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shared_minimum_and_maximum_in_a_module_rise_only_in_production()
    {
        const string Module = """
            param name string

            resource app 'Microsoft.App/containerApps@2024-03-01' = {
              name: name
              properties: {
                configuration: { ingress: { external: true } }
                template: {
                  containers: [{ name: 'main', image: 'desk' }]
                  scale: {
                    minReplicas: 1
                    maxReplicas: 1
                  }
                }
              }
            }

            """;
        using var folder = new FixFolder(
            ("app.bicep", Module),
            (
                "main.bicep",
                "param name string\n\nmodule desk 'app.bicep' = {\n  name: 'desk'\n  params: {\n    name: name\n  }\n}\n"
            ),
            ("prod.bicepparam", "using 'main.bicep'\nparam name = 'desk'\n"),
            ("dev.bicepparam", "using 'main.bicep'\nparam name = 'desk'\n")
        );

        await folder.WriteAsync("SPOF7001", "--unsafe");

        Assert.Equal(["app.bicep", "main.bicep", "prod.bicepparam"], folder.ChangedPaths);
        Assert.EndsWith(
            "param containerAppsMinReplicas = 2\nparam containerAppsMaxReplicas = 2\n",
            folder.Read("prod.bicepparam"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_branch_of_the_analyzed_environment_changes()
    {
        var main = Database.Replace("var.multi_az", "var.env != \"prod\" ? false : false") + "variable \"env\" {}\n";
        using var folder = new FixFolder(
            ("main.tf", main),
            ("prod.tfvars", "env = \"prod\"\n"),
            ("dev.tfvars", "env = \"dev\"\n")
        );

        await folder.WriteAsync("SPOF6002");

        Assert.Equal(main.Replace("false : false", "false : true"), folder.Read("main.tf"));
    }

    [Theory]
    [InlineData("", "[zone, high_availability[0].standby_availability_zone]")]
    [InlineData("prevent_destroy = true", "[zone, high_availability[0].standby_availability_zone]")]
    [InlineData("ignore_changes = [zone]", "[high_availability[0].standby_availability_zone, zone]")]
    [InlineData(
        "ignore_changes = [\n      tags,\n    ]",
        "[\n      zone,\n      high_availability[0].standby_availability_zone,\n      tags,"
    )]
    public async Task Terraform_ignores_the_zones_that_Azure_chooses_for_a_standby(string lifecycle, string expected)
    {
        var block = lifecycle == "" ? "" : $"  lifecycle {{\n    {lifecycle}\n  }}\n";
        using var folder = new FixFolder(("main.tf", $"{FlexibleServer}{block}}}\n"));

        await folder.WriteAsync();

        Assert.Contains("mode = \"ZoneRedundant\"", folder.Read("main.tf"), StringComparison.Ordinal);
        Assert.Contains("    ignore_changes = " + expected, folder.Read("main.tf"), StringComparison.Ordinal);
        Assert.Equal(2, folder.Read("main.tf").Split("lifecycle").Length);
    }

    [Fact]
    public async Task A_standby_is_unsafe_if_the_zones_cannot_be_ignored()
    {
        using var folder = new FixFolder(("main.tf", FlexibleServer + "  lifecycle { prevent_destroy = true }\n}\n"));

        await folder.AssertBlockedAsync("ignores changes of zone");
    }

    [Theory]
    [InlineData("main.tf", "sku_name = \"GP_DC_2\"", false)]
    [InlineData("main.tf", "sku_name = \"GP_S_Gen5_2\"", true)]
    [InlineData("main.tf", "sku_name = \"BC_Gen5_2\"", true)]
    [InlineData("main.bicep", "sku: { name: 'GP_Fsv2', family: 'Fsv2' }", false)]
    [InlineData("main.bicep", "sku: { name: 'GP_Gen5' }", true)]
    public async Task A_General_Purpose_database_needs_Gen5_for_zones(string file, string sku, bool isEdited)
    {
        var header =
            file == "main.tf"
                ? "resource \"azurerm_mssql_database\" \"ledger\" {"
                : "resource ledger 'Microsoft.Sql/servers/databases@2023-08-01' = {\n  name: 'sql/ledger'\n  location: 'westeurope'";
        using var folder = new FixFolder((file, $"{header}\n  {sku}\n}}\n"));

        var fixes = await folder.WriteAsync("--notes", "--unsafe");

        Assert.Equal(isEdited, folder.ChangedPaths.Length > 0);
        Assert.Equal(isEdited, !fixes.ToJsonString().Contains("only Gen5", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("~> 5.16", "", "starts a migration")]
    [InlineData(">= 4.0, < 6.0", "5.4.0", "starts a migration")]
    [InlineData(">= 4.0, < 6.0", "5.3.0", "replaces the account")]
    [InlineData(">= 4.0, < 6.0", "", "replaces the account")]
    public async Task The_provider_version_decides_whether_an_account_is_replaced(string constraint, string locked, string reason)
    {
        using var folder = new FixFolder(
            ("main.tf", "resource \"azurerm_storage_account\" \"files\" {\n  account_replication_type = \"LRS\"\n}\n"),
            ("versions.tf", $$"""terraform { required_providers { azurerm = { version = "{{constraint}}" } } }"""),
            (".terraform.lock.hcl", $$"""provider "registry.terraform.io/hashicorp/azurerm" { version = "{{locked}}" }""")
        );

        await folder.AssertBlockedAsync(reason, "--notes");
    }

    [Fact]
    public async Task An_edit_that_replaces_a_resource_needs_consent()
    {
        const string Account = """
            resource "azurerm_storage_account" "files" {
              name                     = "files"
              location                 = "westeurope"
              account_replication_type = "GRS"
            }
            """;
        using var folder = new FixFolder(("main.tf", Account));

        await folder.AssertBlockedAsync("replaces the account", "--notes");
        await folder.WriteAsync("--notes", "--unsafe");

        Assert.Equal(Account.Replace("GRS", "GZRS"), folder.Read("main.tf"));
    }

    [Fact]
    [EndToEnd]
    public async Task A_Bicep_parameter_is_set_in_the_parameter_file()
    {
        const string Using = "using 'main.bicep'\n";
        using var folder = new FixFolder(("main.bicep", BicepPlan), ("prod.bicepparam", Using), ("dev.bicepparam", Using));

        await folder.WriteAsync("--unsafe");

        Assert.Equal(["prod.bicepparam"], folder.ChangedPaths);
        Assert.Equal(Using + "param count = 2\n", folder.Read("prod.bicepparam"));
        await folder.RunProgramAsync("bicep", "build-params", "prod.bicepparam", "--stdout");
    }

    [Fact]
    [EndToEnd]
    public async Task A_Bicep_module_gets_a_parameter_from_its_caller()
    {
        const string Main = "module app 'app.bicep' = {\n  name: 'app'\n}\n";
        using var folder = new FixFolder(("main.bicep", Main), ("app.bicep", BicepPlan));

        await folder.WriteAsync("--unsafe");

        Assert.Equal(["main.bicep"], folder.ChangedPaths);
        Assert.Equal(Main.Replace("}", "  params: {\n    count: 2\n  }\n}"), folder.Read("main.bicep"));
        await folder.RunProgramAsync("bicep", "build", "main.bicep", "--stdout");
    }

    [Fact]
    public async Task A_tier_without_scale_out_blocks_the_fix()
    {
        using var folder = new FixFolder(("main.bicep", BicepPlan.Replace("S1", "F1")));

        await folder.AssertBlockedAsync("Free and Shared tiers", "--unsafe");
    }

    [Fact]
    public async Task A_missing_property_is_added_to_an_ARM_template()
    {
        const string Template = """
            {
              "$schema": "https://schema.management.azure.com/schemas/2019-04-01/deploymentTemplate.json#",
              "resources": [
                {
                  "type": "Microsoft.Web/serverfarms",
                  "name": "plan",
                  "sku": {
                    "name": "S1"
                  }
                },
                {
                  "type": "Microsoft.Web/sites",
                  "name": "web",
                  "properties": { "serverFarmId": "[resourceId('Microsoft.Web/serverfarms', 'plan')]" }
                }
              ]
            }
            """;
        using var folder = new FixFolder(("azuredeploy.json", Template));

        await folder.WriteAsync("--unsafe");

        Assert.Equal(
            Template.Replace("\"name\": \"S1\"", "\"capacity\": 2,\n        \"name\": \"S1\""),
            folder.Read("azuredeploy.json")
        );
    }

    [Fact]
    public async Task A_count_that_environments_share_becomes_a_parameter_of_a_CloudFormation_template()
    {
        const string Template = """
            AWSTemplateFormatVersion: "2010-09-09"
            Parameters:
              Tag:
                Type: String
            Resources:
              Task:
                Type: AWS::ECS::TaskDefinition
                Properties:
                  ContainerDefinitions:
                    - Name: web
                      Image: !Sub acme/web:${Tag}
              Web:
                Type: AWS::ECS::Service
                Properties:
                  TaskDefinition: !Ref Task
                  DesiredCount: 1

            """;
        const string Parameters = """
            [
              { "ParameterKey": "Tag", "ParameterValue": "1" }
            ]
            """;
        using var folder = new FixFolder(
            ("template.yaml", Template),
            ("parameters.prod.json", Parameters),
            ("parameters.dev.json", Parameters)
        );

        await folder.WriteAsync("SPOF7001", "--unsafe");

        Assert.Equal(["parameters.prod.json", "template.yaml"], folder.ChangedPaths);
        Assert.Matches(
            @"(?s)webDesiredCount:\s+Type: Number\s+Default: 1.*""Ref"": ""webDesiredCount""",
            folder.Read("template.yaml")
        );
        Assert.Matches(@"""webDesiredCount"",\s+""ParameterValue"": ""2""", folder.Read("parameters.prod.json"));
    }

    [Fact]
    public async Task A_count_that_environments_share_becomes_a_parameter_of_an_ARM_template()
    {
        const string Template = """
            {
              "$schema": "https://schema.management.azure.com/schemas/2019-04-01/deploymentTemplate.json#",
              "parameters": {
                "tier": { "type": "string" }
              },
              "resources": [
                {
                  "type": "Microsoft.Web/serverfarms",
                  "name": "plan",
                  "sku": { "name": "[parameters('tier')]", "capacity": 1 }
                },
                {
                  "type": "Microsoft.Web/sites",
                  "name": "web",
                  "properties": { "serverFarmId": "[resourceId('Microsoft.Web/serverfarms', 'plan')]" }
                }
              ]
            }
            """;
        const string Parameters = """
            {
              "$schema": "https://schema.management.azure.com/schemas/2019-04-01/deploymentParameters.json#",
              "parameters": {
                "tier": { "value": "S1" }
              }
            }
            """;
        using var folder = new FixFolder(
            ("azuredeploy.json", Template),
            ("azuredeploy.parameters.prod.json", Parameters),
            ("azuredeploy.parameters.dev.json", Parameters)
        );

        await folder.WriteAsync("SPOF7001", "--unsafe");

        Assert.Equal(["azuredeploy.json", "azuredeploy.parameters.prod.json"], folder.ChangedPaths);
        Assert.Matches(@"""defaultValue"": 1[\s\S]*""capacity"": ""\[parameters\(", folder.Read("azuredeploy.json"));
        Assert.Contains("\"value\": 2", folder.Read("azuredeploy.parameters.prod.json"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_property_is_added_to_a_CloudFormation_template()
    {
        const string Template = """
            Resources:
              Orders:
                Type: AWS::RDS::DBInstance
                Properties:
                  Engine: postgres # 17

            """;
        using var folder = new FixFolder(("template.yaml", Template));

        await folder.WriteAsync("SPOF6002");

        Assert.Equal(Template + "      MultiAZ: true\n", folder.Read("template.yaml"));
    }
}
