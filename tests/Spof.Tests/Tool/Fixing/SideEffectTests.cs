using static Spof.Tool.Tests.Fixing.FixFolder;

namespace Spof.Tool.Tests.Fixing;

public sealed class SideEffectTests
{
    [Fact]
    public async Task A_variable_that_also_decides_another_property_is_not_changed()
    {
        using var folder = new FixFolder(
            (
                "main.tf",
                """
                variable "large" { default = false }
                resource "aws_db_instance" "orders" {
                  engine            = "postgres"
                  instance_class    = "db.m5.large"
                  multi_az          = var.large
                  storage_encrypted = var.large
                }
                """
            ),
            ("prod.tfvars", "large = false\n")
        );

        await folder.AssertBlockedAsync("It would change multi_az, storage_encrypted");
    }

    [Fact]
    public async Task Stores_of_which_a_program_uses_an_unknown_one_can_be_fixed_and_resolve_only_their_own_findings()
    {
        const string Database = """
            resource "aws_db_instance" "NAME" {
              identifier = "NAME"
              engine     = "postgres"
              multi_az   = false
            }

            """;
        const string Web = """
            resource "aws_apprunner_service" "web" {
              service_name = "web"
            }

            """;
        using var folder = new FixFolder(
            ("main.tf", Web + Database.Replace("NAME", "orders") + Database.Replace("NAME", "users")),
            (
                "Web/Web.csproj",
                Commands.ShopFixture.WebProject.Replace(
                    "</Project>",
                    "<ItemGroup><PackageReference Include='Npgsql' Version='10.0.0' /></ItemGroup></Project>"
                )
            ),
            (
                "Web/Program.cs",
                """
                var app = Microsoft.AspNetCore.Builder.WebApplication.Create(args);
                app.MapGet("/", () => new Npgsql.NpgsqlConnection(app.Configuration["Db"]).Open());
                app.Run();
                """
            )
        );
        Assert.Contains("(orders or users)", await folder.RunAsync("scan"));

        var output = await folder.RunAsync("fix", "orders", "--write");

        Assert.Equal(1, folder.Read("main.tf").AsSpan().Count("multi_az   = true"));
        Assert.Contains("resolves SPOF7001, SPOF6002", output);
        Assert.DoesNotContain("orders or users", output);
    }

    [Fact]
    public async Task A_value_with_a_YAML_anchor_is_not_changed()
    {
        var deployment = Deployment.Replace("replicas: 1 # enough so far", "replicas: &one 1\n  revisionHistoryLimit: *one");
        using var folder = new FixFolder(("web.yaml", deployment), ("service.yaml", Service));

        await folder.AssertBlockedAsync("anchor");
    }

    [Fact]
    public async Task An_overlay_does_not_change_a_workload_of_the_same_name_in_another_namespace()
    {
        var other = Deployment
            .Replace("replicas: 1", "replicas: 5")
            .Replace("metadata:\n  name: web", "metadata:\n  name: web\n  namespace: b");
        using var folder = new FixFolder(
            ("base/web.yaml", $"{Deployment}---\n{Service}---\n{other}"),
            ("base/kustomization.yaml", "resources:\n- web.yaml\n"),
            ("overlays/prod/kustomization.yaml", "resources:\n- ../../base\n")
        );

        await folder.AssertBlockedAsync("exactly one Deployment web");
    }

    [Fact]
    public async Task A_patch_does_not_show_the_end_of_a_multiline_secret()
    {
        using var folder = new FixFolder(
            ("web/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n"),
            ("web/values.yaml", "password: >-\n  first\n  not-a-real-password\ncount: 1\n"),
            ("web/templates/web.yaml", $"{Deployment.Replace("replicas: 1", "replicas: {{ .Values.count }}")}---\n{Service}")
        );

        var patch = await folder.RunAsync("fix", "--format", "diff", "--unsafe");

        Assert.Contains("+count: 2", patch, StringComparison.Ordinal);
        Assert.DoesNotContain("not-a-real-password", patch, StringComparison.Ordinal);
    }
}
