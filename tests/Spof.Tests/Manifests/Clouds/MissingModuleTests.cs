using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Tests modules and linked templates that are not part of the repository.</summary>
public sealed class MissingModuleTests
{
    private const string Repository = "git::https://git.test/acme/blocks.git";
    private const string Database = "variable \"standby\" {}\nresource \"aws_db_instance\" \"real\" { multi_az = var.standby }";

    [Theory]
    [InlineData("//aks/application", "docker_image = \"desk\"\nreplicas = 3", "Application 3")]
    [InlineData("//aks/application", "docker_image = \"desk\"\nmax_replicas = 3", "Application unknown")]
    [InlineData("//blue", "image = \"desk\"\ndesired_count = 1", "Application 1")]
    [InlineData("//container-app", "scale = { min_replicas = 2 }", "Application 2")]
    [InlineData("//ecs-service", "desired_count = 3\nmin_capacity = 1\nenable_autoscaling = false", "Application 3")]
    [InlineData("//postgres", "enable_high_availability = true", "PostgreSQL 2")]
    [InlineData("//postgres/flexible-server", "high_availability = { mode = \"Disabled\" }", "PostgreSQL 1")]
    [InlineData("//postgres", "sku = \"large\"", "PostgreSQL unknown")]
    [InlineData("//rds/instance?ref=v2", "engine = \"sqlserver-se\"\nmulti_az = false", "SQL Server 1")]
    [InlineData("//redis", "sku_name = \"Basic\"", "Redis 1")]
    [InlineData("//postgres", "enabled = false", "")]
    [InlineData("//postgres-alerts", "name = \"desk\"", "")]
    [InlineData("//blue", "image = \"desk\"", "")]
    public void The_name_and_inputs_of_a_module_show_what_it_deploys(string folder, string inputs, string expected)
    {
        using var tree = new TempTree(("main.tf", Call("desk", Repository + folder, inputs)));

        var workloads = tree.Read().Targets.SelectMany(t => t.Workloads).ToList();

        Assert.Equal(expected, string.Join(", ", workloads.Select(w => $"{w.Technology} {w.Instances}")));
        Assert.All(workloads, w => Assert.Equal(PremiseBasis.Guessed, w.InstancesAt.Basis));
    }

    [Fact]
    public void An_app_gets_its_command_and_the_variables_of_a_settings_module_without_their_secrets()
    {
        using var tree = new TempTree(
            (
                "main.tf",
                Call("loans", Repository + "//postgres", "")
                    + Call(
                        "config",
                        Repository + "//application_configuration",
                        "secret_variables = { Db = module.loans.url, Word = \"open-sesame\" }"
                    )
                    + Call(
                        "desk",
                        Repository + "//application",
                        "image = \"desk\"\ncommand = [\"dotnet\", \"Desk.dll\"]\nconfig = module.config.name"
                    )
            )
        );

        var container = tree.Read().Targets.Single().Workloads.SelectMany(w => w.Containers).Single();

        Assert.Equal(["dotnet", "Desk.dll"], container.Arguments);
        Assert.Equal("loans", container.Environment.Single(s => s.Key == "Db").Endpoints.Single().Host);
        Assert.DoesNotContain(container.Environment, s => s.Display.Contains("sesame", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(Repository + "//blue", "terraform -chdir=infra get")]
    [InlineData("./vendor/blocks//blue", "git clone https://git.test/acme/blocks.git infra/vendor/blocks")]
    [InlineData("./elsewhere/blue", null)]
    public void The_gap_names_the_command_that_fetches_the_module(string source, string? command)
    {
        using var tree = new TempTree(
            ("infra/main.tf", Call("desk", source, "")),
            ("Makefile", "fetch:\n\tgit clone --depth=1 https://git.test/acme/blocks.git infra/vendor/blocks\n")
        );

        Assert.Equal(command, Assert.Single(tree.Read().Gaps, g => g.Deploys is not null).FetchCommand);
    }

    [Theory]
    [InlineData("infra/.terraform/modules/desk/blue", "v2", "real")]
    [InlineData("infra/.terraform/modules/desk/blue", "v1", "")]
    [InlineData("vendor/blocks/blue", "v1", "real")]
    [InlineData("vendor/others/blue", "v1", "")]
    public void A_fetched_module_is_read_if_it_is_the_one_that_is_called(string folder, string installedVersion, string expected)
    {
        using var tree = new TempTree(
            ("infra/main.tf", Call("desk", Repository + "//blue?ref=v2", "standby = true")),
            (folder + "/main.tf", Database),
            (
                "infra/.terraform/modules/modules.json",
                $$"""{"Modules":[{"Key":"desk","Source":"{{Repository}}//blue?ref={{installedVersion}}","Dir":".terraform/modules/desk/blue"}]}"""
            )
        );

        Assert.Equal(expected, string.Join(", ", tree.Read().Targets.SelectMany(t => t.Workloads, (_, w) => w.Name)));
    }

    [Theory]
    [InlineData("own", "2")]
    [InlineData("shared", "unknown")]
    public void A_linked_app_service_runs_on_the_plan_that_it_names(string plan, string instances)
    {
        using var tree = new TempTree(
            (
                "template.json",
                $$"""
                { "$schema": "deploymentTemplate.json#", "resources": [
                  { "type": "Microsoft.Resources/deployments", "name": "a", "properties": {
                    "templateLink": { "uri": "https://blocks.test/app-service-plan.json" },
                    "parameters": { "planName": { "value": "own" }, "aspInstances": { "value": 2 } } } },
                  { "type": "Microsoft.Resources/deployments", "name": "b", "properties": {
                    "templateLink": { "uri": "https://blocks.test/app-service-v2.json" },
                    "parameters": { "appServiceName": { "value": "desk" }, "appServicePlanName": { "value": "{{plan}}" } } } } ] }
                """
            )
        );

        var app = Assert.Single(tree.Read().Targets.Single().Workloads);

        Assert.Equal(("desk", instances), (app.Name, app.Instances.ToString()));
    }

    [Fact]
    public void A_module_of_a_private_Bicep_registry_is_inferred()
    {
        using var tree = new TempTree(
            ("main.bicep", "module loans 'br:acme.azurecr.io/bicep/postgres:1.2' = { params: { highAvailability: false } }")
        );

        var store = Assert.Single(tree.Read().Targets.Single().Workloads);

        Assert.Equal("loans PostgreSQL 1", $"{store.Name} {store.Technology} {store.Instances}");
    }

    [Theory]
    [InlineData("secrets = { DB_HOST = \"sesame\" }", false)]
    [InlineData("secret_environment_variables = [{ name = \"API_URL\", value = \"https://sesame.acme.io\" }]", false)]
    [InlineData("environment_variables = { API_URL = \"https://sesame.acme.io\" }", true)]
    public void A_secret_input_does_not_become_a_host_name(string input, bool isShown)
    {
        using var tree = new TempTree(("main.tf", Call("desk", Repository + "//application", "image = \"desk\"\n" + input)));

        var setting = tree.Read().Targets.Single().Workloads.Single().Containers.Single().Environment.Single();

        Assert.Equal(
            isShown,
            $"{setting.Display} {string.Concat(setting.Endpoints)}".Contains("sesame", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("https://packages.test/q7Lm2Xc9Rt4b/app.zip", "app.zip")]
    [InlineData("https://packages.test/sesame/all.zip//web/app", "all.zip//web/app")]
    [InlineData(Repository + "//app", "acme/blocks.git//app")]
    public void A_token_in_the_path_of_a_module_is_not_shown(string source, string shown)
    {
        using var tree = new TempTree(("main.tf", Call("desk", source, "image = \"desk\"\nreplicas = 1")));

        Assert.Contains($"'{shown}'", Assert.Single(tree.Read().Gaps).Reason, StringComparison.Ordinal);
    }

    private static string Call(string name, string source, string inputs) =>
        $"module \"{name}\" {{\nsource = \"{source}\"\n{inputs}\n}}\n";
}
