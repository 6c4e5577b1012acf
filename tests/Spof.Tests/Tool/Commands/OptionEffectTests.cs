namespace Spof.Tool.Tests.Commands;

/// <summary>Verifies that an option changes the result of its command.</summary>
public sealed class OptionEffectTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task Failover_stops_one_instance_instead_of_all()
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        string[] command = ["fail", "web", "--expect", "survive"];

        Assert.Equal(1, (await _shop.RunOnFolderAsync(command)).Code);
        Assert.Equal(0, (await _shop.RunOnFolderAsync([.. command, "--failover"])).Code);
    }

    [Fact]
    public async Task No_config_ignores_the_configuration_file()
    {
        _shop.Write("spof.yml", "gate: { failOn: none }");

        Assert.Equal(0, (await _shop.ScanAsync()).Code);
        Assert.Equal(1, (await _shop.ScanAsync("--no-config")).Code);
    }

    [Fact]
    public async Task Focus_leaves_out_the_components_that_are_not_connected()
    {
        _shop.Write("deploy/other.yaml", ShopFixture.Manifest.Replace("web", "desk").Replace("orders-db", "loans-db"));

        var (_, all, _) = await _shop.RunOnFolderAsync("graph");
        var (_, focused, _) = await _shop.RunOnFolderAsync("graph", "--focus", "web");

        Assert.Contains("loans-db", all, StringComparison.Ordinal);
        Assert.Contains("orders-db", focused, StringComparison.Ordinal);
        Assert.DoesNotContain("loans-db", focused, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--set", "'web' runs 1 instance")]
    [InlineData("--set-string", "'orders-db' runs 1 instance")]
    public async Task A_string_value_of_a_chart_is_true_even_if_it_says_false(string option, string expected)
    {
        File.Delete(_shop.GetPath("deploy/app.yaml"));
        _shop.Write("chart/Chart.yaml", "{ apiVersion: v2, name: shop, version: 1.0.0 }");
        _shop.Write(
            "chart/templates/app.yaml",
            ShopFixture
                .CreateManifestWithWebReplicas(9)
                .Replace("replicas: 9", "replicas: {{ if .Values.wide }}2{{ else }}1{{ end }}")
        );

        var (_, output, _) = await _shop.ScanAsync(option, "wide=false", "-v", "detailed");

        Assert.Contains(expected, output, StringComparison.Ordinal);
        Assert.Equal(option == "--set", output.Contains("'web' runs 1 instance", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_variables_file_replaces_a_default_of_Terraform()
    {
        using var folder = new TemporaryFolder()
            .WithFile("chosen.values", "standby = true")
            .WithFile(
                "main.tf",
                """
                provider "aws" { region = "eu-west-1" }
                variable "standby" { default = false }
                resource "aws_db_instance" "orders" {
                  engine   = "postgres"
                  multi_az = var.standby
                }
                """
            );
        string[] command = ["graph", "--path", folder.Root, "--format", "json"];

        var withDefault = await ShopFixture.RunAsync(command);
        var withVariable = await ShopFixture.RunAsync([.. command, "--var", "standby=true"]);
        var withFile = await ShopFixture.RunAsync([.. command, "--var-file", folder["chosen.values"]]);

        Assert.NotEqual(withDefault.Out, withFile.Out);
        Assert.Equal(withVariable.Out, withFile.Out);
    }
}
