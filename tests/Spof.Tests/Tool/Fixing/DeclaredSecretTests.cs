namespace Spof.Tool.Tests.Fixing;

/// <summary>Verifies that an edit next to a declared secret is made, but that no output shows the secret.</summary>
public sealed class DeclaredSecretTests
{
    private const string Stack = """
        Parameters:
          Motto: { Type: String, NoEcho: true }
          Standby: { Type: String, Default: "true" }
        Resources:
          Ledger:
            Type: AWS::RDS::DBInstance
            Properties: { Engine: postgres, MultiAZ: !Ref Standby }
        """;

    private const string Database = """
        variable "standby" {
          type = bool
        }
        resource "aws_db_instance" "ledger" {
          engine   = "postgres"
          multi_az = var.standby
        }

        """;

    private const string Plan = """

        param count int
        resource plan 'Microsoft.Web/serverfarms@2024-04-01' = { name: 'plan', sku: { name: 'S1', capacity: count } }
        resource web 'Microsoft.Web/sites@2024-04-01' = { name: 'web', properties: { serverFarmId: plan.id } }
        """;

    private const string Sensitive = "variable \"motto\" { sensitive = true }\n";
    private const string Variables = "standby = false\nmotto = \"qzx\"\n";
    private const string Parameters = "using 'main.bicep'\nparam count = 1\n";

    private static readonly Dictionary<string, (string Path, string Text)[]> FilesByCase = new()
    {
        ["NoEcho in a file of one line"] =
        [
            ("stack.yaml", Stack),
            (
                "prod.json",
                """[{"ParameterKey":"Motto","ParameterValue":"qzx"},{"ParameterKey":"Standby","ParameterValue":"false"}]"""
            ),
        ],
        ["NoEcho on the next line"] =
        [
            ("stack.yaml", Stack),
            ("prod.json", "{ \"Parameters\": {\n\"Standby\": \"false\",\n\"Motto\": \"qzx\"\n} }\n"),
        ],
        ["sensitive and unused"] = [("main.tf", Database + Sensitive), ("prod.tfvars", Variables)],
        ["ephemeral"] = [("main.tf", Database + Sensitive.Replace("sensitive", "ephemeral")), ("prod.tfvars", Variables)],
        ["sensitive and overridden"] =
        [
            ("main.tf", Database + Sensitive),
            ("terraform.tfvars", Variables),
            ("z.auto.tfvars", "motto = \"other\"\n"),
        ],
        ["sensitive in a module"] =
        [
            ("main.tf", Database + "variable \"motto\" {}\nmodule \"app\" {\n  source = \"./app\"\n  word = var.motto\n}\n"),
            ("app/main.tf", Sensitive.Replace("motto", "word")),
            ("prod.tfvars", Variables),
        ],
        ["end of a sensitive list"] =
        [
            ("main.tf", Database + Sensitive),
            ("prod.tfvars", "motto = [\n  \"a\",\n  \"qzx\"]\nstandby = false\n"),
        ],
        ["sensitive between two changes"] =
        [
            (
                "main.tf",
                Sensitive
                    + """
                    variable "least" {}
                    variable "most" {}
                    resource "azurerm_container_app" "web" {
                      template {
                        min_replicas = var.least
                        max_replicas = var.most
                      }
                      ingress { external_enabled = true }
                    }
                    """
            ),
            ("prod.tfvars.json", """{"least":1,"motto":"qzx","most":1}"""),
        ],
        ["secure"] =
        [
            ("main.bicep", "@secure()\nparam motto string" + Plan),
            ("prod.bicepparam", Parameters + "param motto = 'qzx'\n"),
        ],
        ["secure property of an imported type"] =
        [
            ("types.bicep", "@export()\ntype Login = {\n  @secure()\n  @description('A word: any')\n  motto: string\n}\n"),
            ("main.bicep", "import { Login } from 'types.bicep'\nparam entry Login" + Plan),
            ("prod.bicepparam", Parameters + "param entry = { motto: 'qzx' }\n"),
        ],
        ["secureObject"] =
        [
            (
                "main.json",
                """
                { "$schema": "deploymentTemplate.json#", "parameters": { "entry": { "type": "secureObject" }, "count": { "type": "int" } },
                  "resources": [
                    { "type": "Microsoft.Web/serverfarms", "name": "plan", "sku": { "name": "S1", "capacity": "[parameters('count')]" } },
                    { "type": "Microsoft.Web/sites", "name": "web",
                      "properties": { "serverFarmId": "[resourceId('Microsoft.Web/serverfarms', 'plan')]" } }] }
                """
            ),
            ("main.parameters.jsonc", """{"parameters":{/* prod */"entry":{"value":{"motto":"qzx"}},"count":{"value":1}}}"""),
        ],
        ["Helm value in a Secret"] =
        [
            ("web/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n"),
            ("web/values.yaml", "first: qzx-one\ncount: 1\nsecond: qzx\n"),
            (
                "web/templates/web.yaml",
                $"{FixFolder.Deployment.Replace("replicas: 1", "replicas: {{ .Values.count }}")}---\n{FixFolder.Service}---\n"
                    + "apiVersion: v1\nkind: Secret\nmetadata: { name: web }\ndata:\n  a: {{ .Values.second | b64enc | quote }}\n"
                    + "stringData:\n  b: {{ .Values.first }}/{{ .Release.Name }}\n"
            ),
        ],
        ["secret parameter of Aspire"] =
        [
            ("Host/Host.csproj", """<Project Sdk="Aspire.AppHost.Sdk/13.6.5" />"""),
            ("web/web.csproj", Commands.ShopFixture.WebProject),
            ("web/Program.cs", Commands.ShopFixture.WebProgram),
            (
                "Host/AppHost.cs",
                """
                var b = DistributedApplication.CreateBuilder(args);
                b.AddAzureContainerAppEnvironment("apps");
                b.AddProject<Projects.web>("web").WithExternalHttpEndpoints();
                b.AddParameter("motto", "qzx", false, true);
                """
            ),
        ],
    };

    public static TheoryData<string> Cases => [.. FilesByCase.Keys];

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task No_output_shows_a_secret_next_to_an_edit(string name)
    {
        using var folder = new FixFolder(FilesByCase[name]);
        using var reports = new TemporaryFolder();
        string[] files = ["comment=c.txt", "markdown=m.md", "sarif=s.sarif", "json=j.json", "html=h.html"];

        string[] outputs =
        [
            await folder.RunAsync([
                "scan",
                "-v",
                "detailed",
                .. files.SelectMany(f => new[] { "-o", f.Replace("=", $"={reports.Root}/") }),
            ]),
            await folder.RunAsync("fix", "--unsafe", "--format", "diff"),
            await folder.RunAsync("fix", "--unsafe", "--format", "json"),
            await folder.RunAsync("fix", "--unsafe", "--write"),
            .. Directory.GetFiles(reports.Root).Select(File.ReadAllText),
        ];

        Assert.NotEmpty(folder.ChangedPaths);
        Assert.All(outputs, output => Assert.DoesNotContain("qzx", output, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_preview_quotes_only_the_changed_value_of_a_line_with_a_secret()
    {
        using var folder = new FixFolder(FilesByCase["NoEcho in a file of one line"]);

        Assert.Contains("- …false\n+ …true\n", await folder.RunAsync("scan", "-o", "md=-"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Variables, "", true)]
    [InlineData(Variables, "sensitive = true", false)]
    [InlineData("motto = \"qzx\"\nstandby = false\n", "sensitive = true", true)]
    public async Task A_patch_is_refused_only_if_it_needs_the_line_of_a_secret(string variables, string marker, bool hasPatch)
    {
        using var folder = new FixFolder(
            ("main.tf", $"{Database}variable \"motto\" {{ {marker} }}\n"),
            ("prod.tfvars", variables)
        );

        var patch = await folder.RunAsync("fix", "--format", "diff");

        Assert.Equal(hasPatch, patch.Contains("+standby = true", StringComparison.Ordinal));
        Assert.Equal(marker == "", patch.Contains("qzx", StringComparison.Ordinal));
    }
}
