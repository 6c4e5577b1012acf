using Spof.Model;
using Spof.Tool.Tests.Fixing;

namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies that a container on App Service shares its Data Protection keys only with persistent storage.</summary>
public sealed class AppServiceKeyTests
{
    private const string Storage = "WEBSITES_ENABLE_APP_SERVICE_STORAGE";
    private const string Image = """docker_image_name = "acme/desk" """;
    private const string Code = """dotnet_version = "10.0" """;

    [Theory]
    [InlineData(Image, $"{Storage} = false", FindingLevel.Warning)]
    [InlineData(Image, $"{Storage} = true", null)]
    [InlineData(Image, $"{Storage} = var.open", FindingLevel.Note)]
    [InlineData(Image, "", FindingLevel.Note)]
    [InlineData("docker_image_name = var.open", "", FindingLevel.Note)]
    [InlineData(Code, "Other = var.open", null)]
    [InlineData(Code, $"{Storage} = false", FindingLevel.Note)]
    public async Task The_app_setting_decides_in_Terraform(string stack, string setting, FindingLevel? level)
    {
        var template = $$"""
            variable "open" {}
            resource "azurerm_service_plan" "plan" { worker_count = 2 }
            resource "azurerm_linux_web_app" "desk" {
              name            = "desk"
              service_plan_id = azurerm_service_plan.plan.id
              app_settings    = { {{setting}} }
              site_config {
                application_stack { {{stack}} }
              }
            }
            """;

        Assert.Equal(level, (await CreateDesk().AddFile("main.tf", template).GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData("DOCKER|acme/desk:${open}", $"{Storage}: 'false'", FindingLevel.Warning)]
    [InlineData("DOCKER|acme/desk", $"{Storage}: 'True'", null)]
    [InlineData("sitecontainers", "", FindingLevel.Note)]
    [InlineData("DOTNETCORE|${open}", "", null)]
    public async Task The_app_setting_decides_in_Bicep(string stack, string setting, FindingLevel? level)
    {
        var template = $$"""
            param open string
            resource desk 'Microsoft.Web/sites@2024-04-01' = {
              name: 'desk'
              properties: { siteConfig: { linuxFxVersion: '{{stack}}' } }
              resource settings 'config' = { name: 'appsettings', properties: { {{setting}} } }
            }
            """;

        Assert.Equal(level, (await CreateDesk().AddFile("main.bicep", template).GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData("AppService", "", FindingLevel.Note)]
    [InlineData("AppService", $""".WithEnvironment("{Storage}", "false")""", FindingLevel.Warning)]
    [InlineData("AppService", $""".WithEnvironment("{Storage}", "true")""", null)]
    [InlineData(
        "AppService",
        $$""".PublishAsAzureAppServiceWebsite((_, site) => site.SiteConfig.AppSettings.Add(new AppServiceNameValuePair { Name = "{{Storage}}", Value = "true" }))""",
        null
    )]
    [InlineData("ContainerApp", "", null)]
    public async Task The_app_setting_decides_in_an_AppHost(string environment, string setting, FindingLevel? level)
    {
        var host = $"""
            var b = DistributedApplication.CreateBuilder(args);
            b.AddAzure{environment}Environment("cloud");
            b.AddProject<Projects.desk>("desk").WithExternalHttpEndpoints(){setting};
            """;
        var system = CreateDesk()
            .AddFile("Host/Host.csproj", """<Project Sdk="Aspire.AppHost.Sdk/13.6.5" />""")
            .AddFile("Host/AppHost.cs", host);

        Assert.Equal(level, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData("false", FindingLevel.Warning)]
    [InlineData("true", FindingLevel.Note)]
    public async Task The_app_setting_counts_as_an_input_of_a_missing_module(string value, FindingLevel level)
    {
        var template = $$"""
            module "desk" {
              source       = "acme/web-app/azurerm"
              name         = "desk"
              app_settings = { {{Storage}} = {{value}} }
            }
            """;

        Assert.Equal(level, (await CreateDesk().AddFile("main.tf", template).GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData("", $"may not share the Data Protection keys: {Storage} is not set", false)]
    [InlineData($"{Storage} = false", "would not share the Data Protection keys", false)]
    [InlineData($"{Storage} = true", "worker_count = 2", true)]
    public async Task A_second_instance_requires_keys_that_are_known_to_be_shared(string setting, string text, bool isChecked)
    {
        var template = $$"""
            resource "azurerm_service_plan" "plan" {
              sku_name = "P1v3"
            }
            resource "azurerm_app_service" "desk" {
              name                = "desk"
              app_service_plan_id = azurerm_service_plan.plan.id
              app_settings        = { {{setting}} }
              site_config { linux_fx_version = "DOCKER|acme/desk" }
            }
            """;
        using var folder = new FixFolder(("main.tf", template));
        CreateDesk().WriteTo((path, content) => folder.Add(path, content));

        var output = await folder.RunAsync("fix", "SPOF7001", "--unsafe");
        output = string.Join(' ', output.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries));

        Assert.Contains(text, output, StringComparison.Ordinal);
        Assert.Equal(isChecked, output.Contains("was searched for", StringComparison.Ordinal));
    }

    private static SmallSystem CreateDesk() =>
        new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddAuthentication().AddCookie();",
            """app.MapGet("/", () => "open");"""
        );
}
