using System.IO.Compression;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Clouds;

/// <summary>
/// Verifies that no value derived from a sensitive input reaches a report or fragment, and that the input still affects the
/// evaluation.
/// </summary>
public sealed class DerivedSecretTests
{
    private const string Variable = """
        variable "token" {
          sensitive = true
          default   = "Quince,Jelly"
        }

        """;

    /// <summary>Returns the result, the detailed text and the fragment of a folder with one file.</summary>
    private static async Task<string> RenderAsync(string file, string text)
    {
        using var folder = new TemporaryFolder().WithFile("repo/" + file, text);
        var (_, json, detailed) = await ShopFixture.RunAsync("scan", folder["repo"], "-o", "json=-", "-v", "detailed");
        await ShopFixture.RunAsync("fragment", folder["repo"], "-o", folder["fragment"]);
        using var fragment = new StreamReader(new GZipStream(File.OpenRead(folder["fragment"]), CompressionMode.Decompress));
        return json + detailed + await fragment.ReadToEndAsync(TestContext.Current.CancellationToken);
    }

    private static string DeclareDatabase(string attributes) =>
        $$"""
            resource "aws_db_instance" "db" {
              engine = "postgres"
              {{attributes}}
            }
            resource "aws_instance" "web" { associate_public_ip_address = true }

            """;

    [Theory]
    [InlineData("\"orders-${var.token}\"", "quince")]
    [InlineData("\"orders-${substr(var.token, 0, 6)}\"", "quince")]
    [InlineData("\"orders-${strrev(var.token)}\"", "ecniuq")]
    [InlineData("\"orders-${split(\",\", var.token)[1]}\"", "jelly")]
    [InlineData("\"orders-${regex(\"J[a-z]+\", var.token)}\"", "jelly")]
    [InlineData("\"orders-${base64decode(base64encode(var.token))}\"", "quince")]
    [InlineData("\"orders-${keys(zipmap(split(\",\", var.token), [1, 2]))[0]}\"", "jelly")]
    [InlineData("\"orders-${join(\"\", [for c in split(\"\", var.token) : lower(c)])}\"", "quince")]
    [InlineData("\"orders-${jsondecode(sensitive(\"{\\\"a\\\": \\\"Damson\\\"}\")).a}\"", "damson")]
    [InlineData("\"orders-${sensitive(90817263)}\"", "90817263")]
    [InlineData("\"orders-${sensitive(\"qzx\")}\"", "qzx")]
    [InlineData("\"orders-${sensitive(4711)}\"", "orders-4711")]
    [InlineData("lower(\"ORDERS-${var.token}\")", "quince")]
    [InlineData("replace(\"orders-${var.token}\", \",\", \"\")", "jelly")]
    [InlineData("format(\"%s-%.6s\", \"orders\", var.token)", "quince")]
    public async Task A_Terraform_name_keeps_only_its_public_part(string name, string secret)
    {
        var outputs = await RenderAsync("main.tf", Variable + DeclareDatabase("identifier = " + name));

        Assert.DoesNotContain(secret, outputs, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("\"name\": \"orders\"", outputs, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "main.bicep",
        """
            @secure()
            param token string = 'Quince,Jelly'
            resource db 'Microsoft.DBforPostgreSQL/flexibleServers@2022-12-01' = { name: 'orders${toLower(take(token, 6))}', location: 'westeurope' }
            """
    )]
    [InlineData(
        "azuredeploy.json",
        """
            { "$schema": "https://schema.management.azure.com/schemas/2019-04-01/deploymentTemplate.json#", "contentVersion": "1.0.0.0",
              "parameters": { "token": { "type": "securestring", "defaultValue": "Quince,Jelly" } },
              "resources": [{ "type": "Microsoft.DBforPostgreSQL/flexibleServers", "apiVersion": "2022-12-01", "location": "westeurope",
                "name": "[concat('orders', first(split(parameters('token'), ',')))]" }] }
            """
    )]
    [InlineData(
        "stack.yaml",
        """
            Parameters: { Token: { Type: String, NoEcho: true, Default: 'Quince,Jelly' } }
            Resources:
              Db:
                Type: AWS::RDS::DBInstance
                Properties: { Engine: postgres, DBInstanceIdentifier: !Join ['-', [orders, !Select [0, !Split [',', !Sub '${Token}']]]] }
            """
    )]
    public async Task A_name_in_another_format_keeps_only_its_public_part(string file, string text)
    {
        var outputs = await RenderAsync(file, text);

        Assert.DoesNotContain("quince", outputs, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("\"name\": \"orders\"", outputs, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("var.token == \"Quince,Jelly\"", "yes")]
    [InlineData("var.token == \"\"", "no")]
    [InlineData("length(var.token) == 12", "yes")]
    [InlineData("startswith(lower(var.token), \"quince\")", "yes")]
    [InlineData("contains(split(\",\", var.token), \"Plum\")", "no")]
    public async Task A_condition_on_a_secret_is_known(string condition, string expected) =>
        Assert.Contains(
            $"\"name\": \"orders-{expected}\"",
            await RenderAsync(
                "main.tf",
                Variable + DeclareDatabase($"identifier = {condition} ? \"orders-yes\" : \"orders-no\"")
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("'orders'", "connection", "Host=orders.postgres.database.azure.com;Password=Quince")]
    [InlineData("'orders'", "trim(replace(connection, '#', '.'))", "Host=orders#postgres#database#azure#com;Password=Quince")]
    [InlineData("'orders'", "'Host=${db.properties.fullyQualifiedDomainName};Password=${connection}'", "Quince")]
    [InlineData("'orders${connection}'", "'Host=orders${connection}.postgres.database.azure.com'", "quince")]
    public async Task A_host_in_a_secret_still_links(string name, string setting, string secret)
    {
        using var folder = new TemporaryFolder().WithFile(
            "main.bicep",
            $$"""
            @secure()
            param connection string = '{{secret}}'
            resource db 'Microsoft.DBforPostgreSQL/flexibleServers@2022-12-01' = { name: {{name}}, location: 'westeurope' }
            resource web 'Microsoft.Web/sites@2023-12-01' = {
              name: 'web'
              properties: { siteConfig: { appSettings: [{ name: 'ConnectionStrings__Orders', value: {{setting}} }] } }
            }
            """
        );

        var (_, text, _) = await ShopFixture.RunAsync("scan", folder.Root, "-v", "detailed");

        Assert.Matches("web .*requires orders", text);
        Assert.DoesNotContain("quince", text, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("postgres://app:quince jelly@db.acme.io/x")]
    [InlineData("postgres://app:1234 quince@db.acme.io/x")]
    [InlineData("postgres://app:a@b (quince)'s@db.acme.io/x")]
    [InlineData("Host=db.acme.io;Database=x Password=quince")]
    [InlineData("Host=db.acme.io;Database=x,Pwd = jelly quince;Port=5432")]
    [InlineData("Host=db.acme.io;Database=x User ID=app Password=quince")]
    public async Task A_password_in_a_malformed_address_is_neither_shown_nor_stored(string address)
    {
        using var folder = new TemporaryFolder();
        new Joins.SmallSystem()
            .AddProgram(
                "desk",
                "",
                $$"""app.MapGet("/", () => new Npgsql.NpgsqlConnection("{{address}}").OpenAsync());""",
                "",
                "Npgsql"
            )
            .WriteTo(folder, "repo");

        var (_, json, detailed) = await ShopFixture.RunAsync("scan", folder["repo"], "-o", "json=-", "-v", "detailed");

        Assert.Contains("db.acme.io", json, StringComparison.Ordinal);
        Assert.DoesNotContain("quince", json + detailed, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Secret", "stringData", "secretKeyRef", false)]
    [InlineData("ConfigMap", "data", "configMapKeyRef", true)]
    public async Task The_path_of_a_URL_is_not_shown_if_it_comes_from_a_Secret(
        string kind,
        string data,
        string reference,
        bool isShown
    )
    {
        var variables =
            $$"""{ name: WORD, valueFrom: { {{reference}}: { name: keys, key: word } } }, { name: PAY_URL, value: "https://pay.acme.io/$(WORD)" }, """;
        var outputs = await RenderAsync(
            "app.yaml",
            ShopFixture.Manifest.Replace("env: [", "env: [" + variables, StringComparison.Ordinal)
                + $$"""

                ---
                { apiVersion: v1, kind: {{kind}}, metadata: { name: keys, namespace: shop }, {{data}}: { word: quince } }
                """
        );

        Assert.Contains("pay.acme.io", outputs, StringComparison.Ordinal);
        Assert.Equal(isShown, outputs.Contains("quince", StringComparison.Ordinal));
    }
}
