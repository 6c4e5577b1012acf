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

        Assert.Equal(expected, EvaluateArmInput("main.json", template));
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

        Assert.Equal(expected, EvaluateArmInput("main.bicep", template));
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

    private static string EvaluateArmInput(string path, string template)
    {
        using var tree = new TempTree((path, template));
        var deployment = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Arm);
        return deployment.FormatValue(deployment.Resources.Single().Properties["properties"]["input"]).Replace('"', '\'');
    }
}
