using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Tests which deployment is analyzed, and how input that cannot be evaluated is handled.</summary>
public sealed class CloudReadingTests
{
    private const string Switched =
        "variable \"env\" { default = \"dev\" }\nresource \"aws_ecs_service\" \"desk\" { desired_count = var.env == \"prod\" ? 3 : 1 }";

    private const string SwitchedBicep =
        "param stage 'Test' | 'Production' = 'Test'\nresource desk 'Microsoft.Search/searchServices@2023-11-01' = { name: 'desk', properties: { replicaCount: stage == 'Test' ? 1 : 3 } }";

    private static readonly Dictionary<string, string> Templates = new()
    {
        ["main.tf"] = "variable \"n\" { default = 1 }\nresource \"aws_ecs_service\" \"desk\" { desired_count = var.n }\n",
        ["main.bicep"] =
            "param n int = 1\nresource desk 'Microsoft.Search/searchServices@2023-11-01' = { name: 'desk', properties: { replicaCount: n } }\n",
        ["template.yaml"] =
            "Parameters: { n: { Default: 1 } }\nResources:\n  desk: { Type: 'AWS::ECS::Service', Properties: { DesiredCount: !Ref n } }\n",
    };

    [Theory]
    [InlineData("main.tf", "3", "env/prod.tfvars", "n = 3", "env/dev.tfvars", "n = 2")]
    [InlineData("main.tf", "1", "prod.tfvars", "", "dev.tfvars", "n = 2")]
    [InlineData("main.tf", "4", "prod.tfvars", "", "common.tfvars", "n = 4")]
    [InlineData("main.tf", "2, 3", "eu.tfvars", "n = 2", "us.tfvars.json", """{ "n": 3 }""")]
    [InlineData("main.tf", "5", "prod.tfvars", "n = 3", "deploy.sh", "terraform apply -var-file=prod.tfvars -var n=5")]
    [InlineData("main.tf", "3", "prod.tfvars", "n = 3", "deploy-dev.sh", "terraform apply -var n=5")]
    [InlineData("main.tf", "unknown", "deploy.sh", "terraform apply -var=\"n=$COUNT\"")]
    [InlineData(
        "main.tf",
        "3",
        "x_override.tf",
        "resource \"aws_ecs_service\" \"desk\" { desired_count = terraform.workspace == \"prod\" ? 3 : 1 }"
    )]
    [InlineData(
        "main.tf",
        "3",
        "envs/prod/main.tf",
        "module \"m\" {\nsource = \"../..\"\nn = 3\n}",
        "envs/dev/main.tf",
        "module \"m\" { source = \"../..\" }"
    )]
    [InlineData(
        "main.bicep",
        "3",
        "prod.bicepparam",
        "using 'main.bicep'\nparam n = 3",
        "main.bicepparam",
        "using 'main.bicep'\nparam n = 2"
    )]
    [InlineData(
        "main.bicep",
        "2",
        "main.parameters.json",
        """{ "$schema": "deploymentParameters.json#", "parameters": { "n": { "value": "${COUNT=2}" } } }"""
    )]
    [InlineData(
        "main.bicep",
        "1",
        "main.json",
        """{ "$schema": "deploymentTemplate.json#", "metadata": { "_generator": {} }, "resources": [{ "type": "Microsoft.Search/searchServices", "name": "old" }] }"""
    )]
    [InlineData("main.bicep", "4", "deploy.sh", "az deployment group create -f main.bicep --parameters n=4")]
    [InlineData("template.yaml", "3", "params/prod.json", """[{ "ParameterKey": "n", "ParameterValue": "3" }]""")]
    [InlineData(
        "template.yaml",
        "3",
        "samconfig.toml",
        "[default.deploy.parameters]\nparameter_overrides = \"n=2\"\n[prod.deploy.parameters]\nregion = \"x\"\nparameter_overrides = \"a=b n=\\\"3\\\"\""
    )]
    [InlineData(
        "template.yaml",
        "2, 1",
        "cdk.json",
        """{ "app": "dotnet run" }""",
        "cdk.out/Shop.template.json",
        """{ "Resources": { "A": { "Type": "AWS::ECS::Service", "Properties": { "DesiredCount": 2 } } } }"""
    )]
    [InlineData("main.tf", "2, 3", "eu.tfvars", "n = 2", "us.tfvars", "n = 3", "common.tfvars", "n = 4")]
    [InlineData("main.tf", "3", "env/prod/size.tfvars", "n = 3", "env/prod/network.tfvars", "other = 1")]
    [InlineData(
        "main.tf",
        "2",
        "prod.tfvars",
        "n = 3",
        "small.tfvars",
        "n = 2",
        "deploy.sh",
        "terraform apply -var-file prod.tfvars -var-file small.tfvars"
    )]
    [InlineData(
        "main.tf",
        "4",
        ".github/workflows/cd.yml",
        "jobs:\n  a:\n    environment: production\n    env:\n      TF_VAR_n: 4\n    steps:\n    - run: terraform apply\n  staging:\n    steps:\n    - run: terraform apply -var n=2"
    )]
    [InlineData("main.tf", "3", "prod.tfvars", "n = 3", "deploy.sh", "export TF_VAR_n=4")]
    [InlineData("main.tf", "4", "azure-pipelines.yml", "steps: [{ task: Deploy@1, env: { TF_VAR_n: 4 } }]")]
    [InlineData("main.tf", "1", "azure-pipelines.yml", "steps: [{ task: Notify@1, env: { TF_VAR_n: 4 } }]")]
    [InlineData("main.tf", "3", "prod.tfvars", "n = 3", "plan.json", """{ "format_version": "1.2", "planned_values": {} }""")]
    [InlineData(
        "main.tf",
        "1, 2",
        "p.tf",
        "provider \"aws\" {}",
        "tests/a/main.tf",
        "module \"m\" {\nsource = \"../..\"\nn = 2\n}"
    )]
    [InlineData("main.bicep", "2", "alerts.bicep", "", "alerts.parameters.json", """{ "parameters": { "n": { "value": 2 } } }""")]
    [InlineData(
        "main.bicep",
        "1, 1",
        "billing/main.bicep",
        "resource b 'Microsoft.Search/searchServices@2023-11-01' = { name: 'bills' }"
    )]
    [InlineData(
        "main.bicep",
        "4",
        "azure-pipelines.yml",
        "steps:\n- task: AzureResourceGroupDeployment@2\n  inputs:\n    csmFile: main.bicep\n    overrideParameters: '-a b -n 4'"
    )]
    [InlineData("template.yaml", "3", "prod.json", """["n=3"]""")]
    [InlineData("template.yaml", "3", "samconfig.yaml", "prod: { deploy: { parameters: { parameter_overrides: [n=3] } } }")]
    public void The_production_deployment_is_analyzed(string template, string instances, params string[] files)
    {
        using var tree = new TempTree([(template, Templates[template]), .. files.Chunk(2).Select(f => (f[0], f[1]))]);

        var model = tree.Read();

        Assert.Equal(instances, DescribeAnalyzedTarget(model));
        Assert.DoesNotContain(model.Gaps, g => g.Kind != GapKind.Note);
    }

    [Theory]
    [InlineData("3 prod", "main.tf", Switched)]
    [InlineData("1 ", "main.tf", Switched, "terraform.tfvars", "env = \"dev\"")]
    [InlineData("1 dev", "dev/main.tf", Switched)]
    [InlineData(
        "1 ",
        "main.tf",
        "variable \"env\" { default = \"dev\" }\nresource \"aws_ecs_service\" \"desk\" { desired_count = var.env == \"dev\" ? 1 : 3 }"
    )]
    [InlineData("3 Production", "main.bicep", SwitchedBicep)]
    [InlineData(
        "3 Production",
        "main.bicep",
        SwitchedBicep,
        "main.parameters.json",
        """{ "parameters": { "stage": { "value": "${STAGE=Test}" } } }"""
    )]
    [InlineData("1 ", "main.bicep", SwitchedBicep, "main.bicepparam", "using 'main.bicep'\nparam stage = 'Test'")]
    [InlineData(
        "3 prod",
        "template.yaml",
        """
            Parameters: { Env: { Default: dev, AllowedValues: [dev, prod] } }
            Mappings: { Size: { dev: { n: 1 }, prod: { n: 3 } } }
            Resources:
              desk: { Type: 'AWS::ECS::Service', Properties: { DesiredCount: !FindInMap [Size, !Ref Env, n] } }
            """
    )]
    public void Production_overrides_a_default_that_selects_another_environment(string judged, params string[] files)
    {
        using var tree = new TempTree([.. files.Chunk(2).Select(f => (f[0], f[1]))]);

        var model = tree.Read();

        Assert.Equal(judged, $"{DescribeAnalyzedTarget(model)} {model.Targets[0].Variant}");
    }

    [Fact]
    public void A_configured_value_wins_and_the_evidence_includes_both_lines()
    {
        using var tree = new TempTree(("main.tf", Templates["main.tf"]), ("prod.tfvars", "n = 3"), ("dev.tfvars", "\n\nn = 2"));

        var at = tree.Read(o => o with { ConfiguredDeployments = new() { VariableFiles = ["dev.tfvars"] } })
            .Targets.Single(t => !t.IsVariant)
            .Workloads[0]
            .InstancesAt.At;

        Assert.Equal("main.tf:2 dev.tfvars:3", $"{at} {at.ValuePosition}");
        Assert.Equal(["nn"], tree.Read(o => o with { ConfiguredDeployments = new() { Variables = ["nn=7"] } }).UnusedArguments);
        Assert.Equal(
            "7",
            DescribeAnalyzedTarget(tree.Read(o => o with { ConfiguredDeployments = new() { Variables = ["n=7"] } }))
        );
        Assert.Contains(
            tree.Read(o =>
                o with
                {
                    ConfiguredDeployments = new() { Modules = [new(".", ["none.tfvars"], null, new("spof.yml", 1))] },
                }
            ).Gaps,
            g => g.IsError
        );
    }

    [Theory]
    [InlineData("main.tf", "locals { a = (1 + }", 3, "an expression is expected")]
    [InlineData("main.tf", "module \"m\" { source = \"./\" }", 3, "calls itself")]
    [InlineData("main.tf", "module \"m\" { source = \"../outside\" }", 3, "'../outside' is not in the scanned files")]
    [InlineData(
        "main.tf",
        "module \"m\" { source = \"git::https://me:kN7pw2Lq@git.corp/infra/db.git?ref=1\" }",
        3,
        "module 'infra/db.git' is not"
    )]
    [InlineData("main.tf", "resource \"aws_instance\" \"many\" { count = 5000 }", 3, "a count from 0 to 2000")]
    [InlineData("main.tf", "resource \"hcloud_server\" \"one\" {}", 3, "'hcloud_server' are not supported")]
    [InlineData(
        "main.tf",
        "locals { a = local.a }\nresource \"terraform_data\" \"x\" { count = local.a }",
        3,
        "depends on itself"
    )]
    [InlineData("main.bicep", "var a = 'open", 3, "the end of the string")]
    [InlineData("main.bicep", "module m 'main.bicep' = { name: 'm' }", 3, "calls itself")]
    [InlineData("main.bicep", "module m 'br/own:db:1' = { name: 'm' }", 3, "is not in the scanned files")]
    [InlineData(
        "template.yaml",
        "  Inner: { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: template.yaml } }",
        4,
        "contains itself"
    )]
    [InlineData("template.yaml", "Rules: { Two: { Assertions: [{ Assert: !Equals [!Ref n, 2] }] } }", 4, "violate this rule")]
    public void An_expression_that_cannot_be_evaluated_is_a_gap_at_its_line_and_evaluation_continues(
        string template,
        string more,
        int line,
        string reason
    )
    {
        using var tree = new TempTree((template, Templates[template] + more));

        var model = tree.Read();

        Assert.Equal("1", DescribeAnalyzedTarget(model));
        Assert.Equal($"{template}:{line}", $"{Assert.Single(model.Gaps).At}");
        Assert.Contains(reason, model.Gaps[0].Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{}", "")]
    [InlineData("[{ type: 'a/b' }]", "Bicep: the module 'inner' is not in the scanned files.")]
    public void A_nested_deployment_without_resources_is_not_a_gap(string resources, string gap)
    {
        using var tree = new TempTree(
            (
                "main.bicep",
                $"resource d 'Microsoft.Resources/deployments@2021-04-01' = {{ name: 'inner', properties: {{ template: {{ resources: {resources} }} }} }}"
            )
        );

        Assert.Equal(gap, string.Concat(tree.Read().Gaps.Select(g => g.Reason)));
    }

    [Fact]
    public void An_evaluation_that_exceeds_its_step_budget_is_an_error()
    {
        using var tree = new TempTree(
            (
                "main.tf",
                "resource \"aws_ecs_service\" \"desk\" { desired_count = length([for a in range(1000) : [for b in range(1000) : range(1000)[0]]]) }"
            )
        );

        Assert.Contains(tree.Read().Gaps, g =>
            g.IsError && g.Reason.Contains("limit on evaluation steps", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void No_part_of_a_sensitive_value_is_shown()
    {
        using var tree = new TempTree(
            ("terraform.tfvars", "word = \"marmalade\""),
            (
                "main.tf",
                """
                variable "word" { sensitive = true }
                resource "aws_lambda_function" "desk" {
                  function_name = "desk-${var.word}"
                  environment { variables = { HOOK_URL = "https://hooks.corp/${var.word}", DB_HOST = var.word } }
                }
                """
            )
        );

        var desk = tree.Read().Targets[0].Workloads[0];

        Assert.Equal("desk", desk.Name);
        Assert.Equal(["https://hooks.corp/not-shown", "(unknown)"], desk.Containers[0].Environment.Select(s => s.Display));
    }

    [Theory]
    [InlineData(
        "main.bicep",
        """
            @secure()
            param hook object = { word: 'marmalade' }
            resource s 'Microsoft.Web/sites@2023-12-01' = { name: 'desk', properties: { siteConfig: { appSettings: [{ name: 'HOOK_URL', value: 'https://hooks.corp/${hook.word}' }] } } }
            """
    )]
    [InlineData(
        "template.yaml",
        """
            Parameters: { Words: { Type: CommaDelimitedList, NoEcho: true, Default: 'marmalade,quince' } }
            Resources:
              desk: { Type: 'AWS::Lambda::Function', Properties: { Environment: { Variables: { HOOK_URL: !Join [/, ['https://hooks.corp', !Select [0, !Ref Words]]] } } } }
            """
    )]
    [InlineData(
        "plan.json",
        """
            { "format_version": "1.2", "planned_values": {}, "resource_changes": [{ "address": "aws_lambda_function.desk", "mode": "managed", "type": "aws_lambda_function", "name": "desk", "change": {
              "after": { "environment": [{ "variables": { "HOOK_URL": "https://hooks.corp/marmalade" } }] }, "after_sensitive": { "environment": [{ "variables": { "HOOK_URL": true } }] } } }] }
            """
    )]
    public void A_sensitive_value_in_a_collection_is_not_shown(string path, string text)
    {
        using var tree = new TempTree((path, text));

        Assert.DoesNotContain(
            "marmalade",
            Assert.Single(tree.Read().Targets[0].Workloads[0].Containers[0].Environment).Display,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("@secure()", "https://hooks.corp/not-shown https://desk.corp/not-shown https://other.corp/api")]
    [InlineData("", "https://hooks.corp/marmalade https://desk.corp/quince https://other.corp/api")]
    public void Only_hosts_and_names_are_shown_for_an_object_that_only_a_module_marks_as_secure(string decorator, string shown)
    {
        using var tree = new TempTree(
            (
                "main.bicep",
                "module m 'site.bicep' = { params: { all: { name: 'desk', word: 'marmalade', url: 'https://desk.corp/quince' } } }"
            ),
            (
                "site.bicep",
                $$"""
                {{decorator}}
                param all object
                resource s 'Microsoft.Web/sites@2023-12-01' = {
                  name: all.name
                  resource c 'config' = { name: 'appsettings', properties: { A_URL: 'https://hooks.corp/${all.word}', B_URL: all.url, C_URL: 'https://other.corp/api' } }
                }
                """
            )
        );

        var desk = tree.Read().Targets[0].Workloads[0];

        Assert.Equal(("desk", shown), (desk.Name, string.Join(' ', desk.Containers[0].Environment.Select(s => s.Display))));
    }

    [Theory]
    [InlineData("desired_count = 2", "", false)]
    [InlineData("desired_count = 1", "", true)]
    [InlineData("wait_for_steady_state = true", "", false)]
    [InlineData("desired_count = 1\nlifecycle { ignore_changes = [desired_count] }", "", false)]
    [InlineData("desired_count = terraform.workspace == \"eu\" ? 2 : 1", "", false)]
    [InlineData("desired_count = 2", "resource \"aws_db_instance\" \"loans\" {}", true)]
    [InlineData("desired_count = 2", "module \"loans\" { source = \"terraform-aws-modules/rds/aws\" }", false)]
    public void A_plan_that_no_longer_matches_its_source_is_an_error(string service, string more, bool isOld)
    {
        using var tree = new TempTree(
            ("main.tf", $"resource \"aws_ecs_service\" \"desk\" {{\n{service}\n}}\n{more}"),
            (
                "plan.json",
                """
                { "format_version": "1.2", "planned_values": {}, "resource_changes": [
                  { "address": "aws_ecs_service.desk", "mode": "managed", "type": "aws_ecs_service", "name": "desk", "change": { "after": { "desired_count": 2, "wait_for_steady_state": false } } }] }
                """
            )
        );

        var model = tree.Read();

        Assert.Equal(("2", isOld), (DescribeAnalyzedTarget(model), model.Gaps.Any(g => g.IsError)));
    }

    [Theory]
    [InlineData(false, "terraform.tfvars", "n = 2\ntag = \"other\"")]
    [InlineData(true, "terraform.tfvars", "n = 1")]
    [InlineData(true, "terraform.tfvars", "tag = \"a\"")]
    [InlineData(false, "README.md", "")]
    [InlineData(true, "prod.tfvars", "n = 1", "dev.tfvars", "n = 2")]
    [InlineData(false, "prod.tfvars", "n = 2", "dev.tfvars", "n = 1", "terraform.tfvars", "n = 1")]
    [InlineData(false, "terraform.tfvars", "n = 1", "deploy.sh", "terraform apply -var=\"n=$COUNT\"")]
    public void A_plan_that_no_longer_matches_its_variables_is_an_error(bool isOld, params string[] files)
    {
        const string Source = """
            variable "n" { default = 1 }
            variable "tag" {}
            module "loans" {
              source   = "terraform-aws-modules/rds/aws"
              multi_az = var.n > 1
              tags     = { version = var.tag }
            }
            """;
        const string Plan =
            """{ "format_version": "1.2", "planned_values": {}, "variables": { "n": { "value": 2 }, "tag": { "value": "a" } } }""";
        using var tree = new TempTree([
            ("main.tf", Source),
            ("prod.plan.json", Plan),
            .. files.Chunk(2).Select(f => (f[0], f[1])),
        ]);

        Assert.Equal(isOld ? ["main.tf:3"] : [], tree.Read().Gaps.Select(g => $"{g.At}"));
    }

    [Theory]
    [InlineData("tags = {}", "", "")]
    [InlineData("multi_az = true", "", "multi_az")]
    [InlineData("multi_az = true", "multi_az = false", "multi_az")]
    [InlineData("count = 2", "count = 1", "count")]
    [InlineData("mode = \"ZoneRedundant\"", "", "mode")]
    [InlineData("high_availability { mode = \"ZoneRedundant\" }", "", "high_availability")]
    [InlineData("high_availability { mode = \"ZoneRedundant\" }", "dynamic \"high_availability\" { for_each = [] }", "")]
    [InlineData("\"desk\"", "\"other\"", "module.desk")]
    public void A_plan_that_contains_a_deleted_resource_is_an_error(string written, string changed, string name)
    {
        const string Root =
            "module \"desk\" {\nsource = \"./m\"\ncount = 2\ntags = {}\n}\nmodule \"loans\" {\nsource = \"terraform-aws-modules/rds/aws\"\nmulti_az = true\n}";
        const string Inner =
            "resource \"azurerm_mysql_flexible_server\" \"db\" {\nhigh_availability { mode = \"ZoneRedundant\" }\n}";
        using var tree = new TempTree(
            ("main.tf", Root.Replace(written, changed)),
            ("m/main.tf", Inner.Replace(written, changed)),
            (
                "plan.json",
                """
                { "format_version": "1.2", "planned_values": {},
                  "resource_changes": [{ "address": "module.desk[0].azurerm_mysql_flexible_server.db", "mode": "managed", "type": "azurerm_mysql_flexible_server", "name": "db", "change": { "after": {} } },
                    { "address": "module.desk[1].azurerm_mysql_flexible_server.db", "mode": "managed", "type": "azurerm_mysql_flexible_server", "name": "db", "change": { "after": {} } }],
                  "configuration": { "root_module": { "module_calls": {
                    "loans": { "expressions": { "multi_az": { "constant_value": true } } },
                    "desk": { "count_expression": { "constant_value": 2 }, "module": { "resources": [{ "address": "azurerm_mysql_flexible_server.db", "mode": "managed", "type": "azurerm_mysql_flexible_server",
                      "expressions": { "high_availability": [{ "mode": { "constant_value": "ZoneRedundant" } }] } }] } } } } } }
                """
            )
        );

        Assert.Equal(
            name,
            tree.Read().Gaps.Where(g => g.IsError).Select(g => g.Reason.Split('\'')).FirstOrDefault(parts => parts.Length > 3)?[3]
                ?? ""
        );
    }

    [Fact]
    public void Each_public_module_is_read_with_minimal_input()
    {
        var terraform = ResourceCatalog
            .ParseEmbeddedFiles("modules.hcl")
            .Blocks.Where(m => m.Blocks.Count > 0)
            .Select(m => m.Labels[0])
            .ToList();
        var bicep = ResourceCatalog
            .ReadEmbeddedFile("modules.avm")
            .Split("// module ")
            .Skip(1)
            .Select(part => part.Split(' ', '\n')[0]);
        using var tree = new TempTree(
            ("main.tf", string.Concat(terraform.Select((name, i) => $"module \"m{i}\" {{ source = \"{name}\" }}\n"))),
            (
                "main.bicep",
                string.Concat(
                    bicep.Select(
                        (name, i) =>
                            $"module m{i} 'br/public:{name}:1' = {{ params: {{ name: 'm{i}', primaryAgentPoolProfiles: [] }} }}\n"
                    )
                )
            )
        );

        var model = tree.Read();

        Assert.Empty(model.Gaps);
        Assert.All(model.Targets, target => Assert.InRange(target.Workloads.Length, 17, 24));
    }

    private static string DescribeAnalyzedTarget(ManifestModel model) =>
        string.Join(", ", model.Targets.Where(t => !t.IsVariant).SelectMany(t => t.Workloads, (_, w) => w.Instances));
}
