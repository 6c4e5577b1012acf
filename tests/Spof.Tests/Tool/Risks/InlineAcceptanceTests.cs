using System.Text.Json;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Risks;

/// <summary>
/// Verifies that a comment or annotation accepts the findings of one rule only for the resource that it is attached to.
/// </summary>
public sealed class InlineAcceptanceTests
{
    private const string Statement = "SPOF7001 until=2027-03-31 owner=team-orders -- moves in spring";
    private const string Database = "metadata: { name: orders-db, namespace: shop }\nspec:\n  replicas: 1";

    private const string Compose = """
        services:
          web:
            image: registry.example.com/web
            ports: ["80:80"]
            environment: { DB: "postgres://db/orders" }
          ABOVE
          db:
            image: postgres:17
            INSIDE
        """;

    private const string Terraform = """
        provider "aws" { region = "eu-west-1" }
        resource "aws_db_instance" "other" {
          engine = "postgres"
        }
        ABOVE
        resource "aws_db_instance" "db" {
          INSIDE
          engine = "postgres"
        }
        """;

    private const string Bicep = """
        resource other 'Microsoft.Cache/redis@2024-03-01' = {
          name: 'other'
          properties: { sku: { name: 'Basic' } }
        }
        ABOVE
        @description('sessions')
        resource db 'Microsoft.Cache/redis@2024-03-01' = {
          name: 'db'
          properties: { sku: { name: 'Basic' } }
        }
        """;

    private const string CloudFormation = """
        AWSTemplateFormatVersion: "2010-09-09"
        Resources:
          db:
            Type: AWS::RDS::DBInstance
            Metadata:
              INSIDE
            Properties: { Engine: postgres }
          other:
            Type: AWS::RDS::DBInstance
            Properties: { Engine: postgres }
        """;

    private const string CloudFormationJson = """
        {
          "AWSTemplateFormatVersion": "2010-09-09",
          "Resources": {
            "other": { "Type": "AWS::RDS::DBInstance", "Properties": { "Engine": "postgres" } },
            "db": {
              "Type": "AWS::RDS::DBInstance",
              "Properties": { "Engine": "postgres" },
              "Metadata": {
                INSIDE
              }
            }
          }
        }
        """;

    private static async Task<JsonElement> ScanAsync(string file, string text)
    {
        using var folder = new TemporaryFolder().WithFile(file, text);
        return JsonElement.Parse(
            (await ShopFixture.RunAsync("scan", folder.Root, "--now", "2027-01-15", "--format", "json")).Out
        );
    }

    private static string[] GetFindingsWithProperty(string member, JsonElement result) =>
        [
            .. result
                .GetProperty("findings")
                .EnumerateArray()
                .Where(f => f.TryGetProperty(member, out _))
                .Select(f => f.GetProperty("nodeName").GetString()!)
                .Distinct(),
        ];

    [Theory]
    [InlineData("apiVersion: apps/v1\nkind: StatefulSet", $"# spof:accept {Statement}\napiVersion: apps/v1\nkind: StatefulSet")]
    [InlineData(Database, $"{Database} # spof:accept {Statement}")]
    [InlineData(
        Database,
        $"metadata:\n  name: orders-db\n  namespace: shop\n  annotations:\n    spof/accept: \"{Statement}\"\nspec:\n  replicas: 1"
    )]
    [InlineData(
        "metadata: { labels: { app: orders-db } }",
        $"metadata:\n      labels: {{ app: orders-db }}\n      annotations:\n        spof/accept: |\n          {Statement}"
    )]
    public async Task An_acceptance_can_be_on_a_Kubernetes_object_or_its_pod_template(string part, string replaced) =>
        Assert.Equal(
            ["orders-db"],
            GetFindingsWithProperty(
                "acceptance",
                await ScanAsync("app.yaml", ShopFixture.Manifest.Replace(part, replaced, StringComparison.Ordinal))
            )
        );

    [Theory]
    [InlineData("compose.yaml", Compose, "ABOVE", $"# spof:accept {Statement}")]
    [InlineData("compose.yaml", Compose, "INSIDE", $"labels:\n      spof/accept: '{Statement}'")]
    [InlineData("main.tf", Terraform, "ABOVE", "# spof:accept SPOF7001 until=2027-03-31 owner=me -- test data")]
    [InlineData("main.tf", Terraform, "INSIDE", "// spof:accept SPOF7001 until=2027-03-31 owner=me -- test data")]
    [InlineData("main.bicep", Bicep, "ABOVE", "// spof:accept SPOF7001 until=2027-03-31 owner=me -- test data")]
    [InlineData("stack.yaml", CloudFormation, "INSIDE", "spof/accept: SPOF7001 until=2027-03-31 owner=me -- test data")]
    [InlineData(
        "stack.json",
        CloudFormationJson,
        "INSIDE",
        "\"spof/accept\": \"SPOF7001 until=2027-03-31 owner=me -- test data\""
    )]
    public async Task An_acceptance_can_be_on_or_above_a_resource_in_every_format(
        string file,
        string text,
        string place,
        string written
    ) =>
        Assert.Equal(
            ["db"],
            GetFindingsWithProperty(
                "acceptance",
                await ScanAsync(
                    file,
                    text.Replace(place, written, StringComparison.Ordinal)
                        .Replace("ABOVE", "", StringComparison.Ordinal)
                        .Replace("INSIDE", "", StringComparison.Ordinal)
                )
            )
        );

    [Fact]
    public async Task An_acceptance_on_the_last_line_of_a_block_or_document_does_not_apply_to_the_next()
    {
        var compose = Compose
            .Replace("ABOVE", $"  # spof:accept {Statement}", StringComparison.Ordinal)
            .Replace("INSIDE", "", StringComparison.Ordinal);
        Assert.Equal(["web"], GetFindingsWithProperty("acceptance", await ScanAsync("compose.yaml", compose)));
        Assert.Empty(
            GetFindingsWithProperty(
                "acceptance",
                await ScanAsync(
                    "app.yaml",
                    ShopFixture.Manifest.Replace(
                        "---\napiVersion: apps/v1",
                        $"# spof:accept {Statement}\n---\napiVersion: apps/v1",
                        StringComparison.Ordinal
                    )
                )
            )
        );
    }

    [Fact]
    public async Task An_acceptance_on_a_list_item_applies_to_the_item_and_not_to_a_host_it_references()
    {
        var items = ShopFixture
            .Manifest.Replace(
                "postgres://orders-db/orders\" }",
                "postgres://orders-db/orders\" }, { name: MAIN, value: \"postgres://db.example.org/main\" }",
                StringComparison.Ordinal
            )
            .Replace("kind: Deployment", $"kind: Deployment # spof:accept {Statement}", StringComparison.Ordinal)
            .Split("\n---\n")
            .Select(item => "- " + item.Replace("\n", "\n  ", StringComparison.Ordinal));
        Assert.Equal(
            ["web"],
            GetFindingsWithProperty(
                "acceptance",
                await ScanAsync("app.yaml", "apiVersion: v1\nkind: List\nitems:\n" + string.Join('\n', items))
            )
        );
    }

    [Theory]
    [InlineData("SPOF7001 until=2027-03-31 -- nobody's", "is invalid: 'Owner' is missing")]
    [InlineData("SPOF7001 owner=me until=2027-03-31", "is invalid: 'Reason' is missing")]
    [InlineData("SPOF7001 owner=me until=2030-01-01 -- for ever", "more than 365 days")]
    [InlineData("SPOF7004 owner=me until=2027-03-31 -- another rule", "is stale")]
    public async Task An_invalid_or_unmatched_acceptance_accepts_nothing_and_is_reported(string statement, string told)
    {
        var result = await ScanAsync(
            "app.yaml",
            ShopFixture.Manifest.Replace(Database, $"{Database} # spof:accept {statement}", StringComparison.Ordinal)
        );
        Assert.Empty(GetFindingsWithProperty("acceptance", result));
        Assert.Contains(
            told,
            Assert.Single(result.GetProperty("remarks").EnumerateArray()).GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("ignore-check.kube-linter.io/minimum-three-replicas: one is enough", true)]
    [InlineData("kube-score/ignore: container-resources, deployment-replicas", true)]
    [InlineData("ignore-check.kube-linter.io/latest-tag: about something else", false)]
    public async Task A_suppression_for_another_scanner_is_shown_but_does_not_accept_the_finding(string annotation, bool isShown)
    {
        var result = await ScanAsync(
            "app.yaml",
            ShopFixture.Manifest.Replace(
                Database,
                $"metadata:\n  name: orders-db\n  namespace: shop\n  annotations:\n    {annotation}\nspec:\n  replicas: 1",
                StringComparison.Ordinal
            )
        );
        Assert.Equal(isShown ? ["orders-db"] : [], GetFindingsWithProperty("acceptedElsewhere", result));
        Assert.Empty(GetFindingsWithProperty("acceptance", result));
    }

    [Fact]
    public async Task The_text_names_the_check_that_another_scanner_skips()
    {
        using var folder = new TemporaryFolder().WithFile(
            "main.tf",
            Terraform.Replace("ABOVE", "").Replace("INSIDE", "#checkov:skip=CKV_AWS_157:test data")
        );

        var (_, text, _) = await ShopFixture.RunAsync("scan", folder.Root, "-v", "detailed");

        Assert.Matches(@"elsewhere, as checkov:CKV_AWS_157 \(main.tf:\d+\); this does not accept", text);
    }

    [Fact]
    public async Task A_skipped_Checkov_check_is_shown_but_does_not_accept_the_finding() =>
        Assert.Equal(
            ["db"],
            GetFindingsWithProperty(
                "acceptedElsewhere",
                await ScanAsync(
                    "main.tf",
                    Terraform
                        .Replace("ABOVE", "", StringComparison.Ordinal)
                        .Replace("INSIDE", "#checkov:skip=CKV_AWS_157:test data", StringComparison.Ordinal)
                )
            )
        );
}
