using Spof.Manifests.Clouds;
using Spof.Manifests.Tests.Scanning;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Tests less common features of the cloud formats, without their real tools.</summary>
public sealed class LanguageFeatureTests
{
    [Theory]
    [InlineData("variables('sizes').web", "2")]
    [InlineData("variables('sizes')['jobs']", "1")]
    [InlineData("environment().suffixes.sqlServerHostname", "'.database.windows.net'")]
    [InlineData("subscription().subscriptionId", "'?'")]
    public void An_ARM_expression_reads_variables_and_the_environment(string expression, string expected)
    {
        var template = $$"""
            { "$schema": "https://schema.example/deploymentTemplate.json#",
              "variables": { "sizes": { "web": 2, "jobs": 1 } },
              "resources": [{ "type": "Microsoft.Web/sites", "name": "site", "properties": { "input": "[{{expression}}]" } }],
              "outputs": {
                "size": { "type": "int", "value": "[variables('sizes').web]" },
                "all": { "type": "array", "copy": { "count": 2, "input": "[copyIndex()]" } } } }
            """;

        Assert.Equal(expected, EvaluateArmInput(("main.json", template)));
    }

    [Theory]
    [InlineData("sys.toUpper('a')", "'A'")]
    [InlineData("az.environment().name", "'AzureCloud'")]
    [InlineData("store.listKeys().keys[0].value", "'?'")]
    public void A_Bicep_call_can_name_a_namespace_or_a_resource(string expression, string expected)
    {
        var template = $$"""
            resource store 'Microsoft.Storage/storageAccounts@2023-05-01' existing = { name: 'store' }
            resource site 'Microsoft.Web/sites@2023-12-01' = {
              name: 'site'
              properties: { input: {{expression}} }
            }
            """;

        Assert.Equal(expected, EvaluateArmInput(("main.bicep", template)));
    }

    [Theory]
    [InlineData("var.sizes", "{'web':2}")]
    [InlineData("slice(data.aws_availability_zones.far.names, 0, 2)", "['us-east-2a','us-east-2b']")]
    public void Terraform_converts_the_values_of_a_map_and_uses_the_region_of_an_alias(string expression, string expected)
    {
        var module = $$"""
            provider "aws" { region = "eu-west-1" }
            provider "aws" {
              alias  = "far"
              region = "us-east-2"
            }
            variable "sizes" {
              type    = map(number)
              default = { web = "2" }
            }
            data "aws_availability_zones" "far" { provider = aws.far }
            resource "terraform_data" "value" { input = {{expression}} }
            """;
        using var tree = new TempTree(("main.tf", module));

        var deployment = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Terraform);

        Assert.Equal(expected, deployment.FormatValue(deployment.Resources.Single().GetInput()).Replace('"', '\''));
    }

    [Theory]
    [InlineData("avm/res/cache/redis", "'cache'")]
    [InlineData("avm/res/insights/component", "'?'")]
    public void The_output_of_a_public_Bicep_module_is_known_only_if_its_model_has_a_resource(string module, string expected)
    {
        var template = $$"""
            targetScope = 'subscription'
            metadata owner = 'shop'
            resource group 'Microsoft.Resources/resourceGroups@2024-03-01' existing = { name: 'shop' }
            module cache 'br/public:{{module}}:0.1.0' = {
              name: 'deployment'
              scope: group
              params: { name: 'cache' }
            }
            resource site 'Microsoft.Web/sites@2023-12-01' = {
              name: 'site'
              properties: { input: cache.outputs.name }
            }
            """;

        Assert.Equal(expected, EvaluateArmInput(("main.bicep", template)));
    }

    [Fact]
    public void The_output_of_a_public_Terraform_module_without_modeled_resources_is_unknown()
    {
        const string Module = """
            module "group" { source = "terraform-aws-modules/security-group/aws" }
            resource "terraform_data" "value" {
              provider = "terraform"
              input    = module.group.security_group_id
            }
            """;
        using var tree = new TempTree(("main.tf", Module));

        var deployment = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Terraform);

        Assert.Equal("\"?\"", deployment.FormatValue(deployment.Resources.Single().GetInput()));
    }

    [Fact]
    public void A_variable_file_outside_all_roots_belongs_to_the_nearest_one()
    {
        const string Root = """
            variable "n" { default = 1 }
            resource "aws_ecs_service" "NAME" { desired_count = var.n }
            """;
        using var tree = new TempTree(
            ("shop/stack/main.tf", Root.Replace("NAME", "shop")),
            ("shop/values/prod.tfvars", "n = 3"),
            ("blog/stack/main.tf", Root.Replace("NAME", "blog"))
        );

        var workloads = tree.Read().Targets.SelectMany(target => target.Workloads);

        Assert.Equal(["blog 1", "shop 3"], workloads.Select(workload => $"{workload.Name} {workload.Instances}").Order());
    }

    [Theory]
    [InlineData("web", 1)]
    [InlineData("jobs", 0)]
    public void A_container_app_has_only_the_Dapr_components_in_its_scope(string scope, int components)
    {
        var template = $$"""
            resource apps 'Microsoft.App/managedEnvironments@2024-03-01' = { name: 'apps' }
            resource state 'Microsoft.App/managedEnvironments/daprComponents@2024-03-01' = {
              parent: apps
              name: 'state'
              properties: { componentType: 'state.redis', scopes: ['{{scope}}'] }
            }
            resource web 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'web'
              properties: {
                environmentId: apps.id
                configuration: { dapr: { enabled: true, appId: 'web' } }
                template: { containers: [{ name: 'main', image: 'web' }] }
              }
            }
            """;
        using var tree = new TempTree(("main.bicep", template));

        var web = tree.Read().Targets.Single().Workloads.Single(workload => workload.Name == "web");

        Assert.Equal(components, web.Dapr!.Components.Length);
    }

    [Theory]
    [InlineData("", "'?'")]
    [InlineData("=small", "'small'")]
    public void An_azd_parameter_without_a_variable_uses_its_fallback(string fallback, string expected)
    {
        const string Template = """
            param size string
            resource site 'Microsoft.Web/sites@2023-12-01' = {
              name: 'site'
              properties: { input: size }
            }
            """;
        var parameters = $$$"""
            { "$schema": "https://schema.example/deploymentParameters.json#",
              "parameters": { "size": { "value": "${SIZE{{{fallback}}}}" } } }
            """;

        Assert.Equal(expected, EvaluateArmInput(("main.bicep", Template), ("main.parameters.json", parameters)));
    }

    private static string EvaluateArmInput(params (string Path, string Text)[] files)
    {
        using var tree = new TempTree(files);
        var deployment = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Arm);
        var site = deployment.Resources.Single(resource => resource.Type == "Microsoft.Web/sites");
        return deployment.FormatValue(site.Properties["properties"]["input"]).Replace('"', '\'');
    }
}
