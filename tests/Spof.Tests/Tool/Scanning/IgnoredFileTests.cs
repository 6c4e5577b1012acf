using Spof.Model;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Fixing;

namespace Spof.Tool.Tests.Scanning;

/// <summary>A file that Git ignores is read, but is neither quoted nor edited.</summary>
public sealed class IgnoredFileTests
{
    private const string Code = "new HttpClient().GetStringAsync(\"https://api.stripe.com/v1\"); // walnut";

    [Theory]
    [InlineData("Local.cs", false)]
    [InlineData("/web/private/", false)]
    [InlineData("Local.cs.bak", true)]
    [InlineData("/web/priv", true)]
    public async Task No_output_quotes_an_ignored_file(string pattern, bool isQuoted)
    {
        using var folder = new TemporaryFolder()
            .WithFile(".gitignore", pattern)
            .WithFile(
                "web/web.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .WithFile("web/Program.cs", """var app = WebApplication.Create(); app.MapGet("/", Local.Pay); app.Run();""")
            .WithFile("web/private/Local.cs", $"static class Local {{\n public static Task<string> Pay() =>\n {Code}\n}}");
        await ExternalPrograms.CommitAsync(folder.Root);

        foreach (var format in new[] { "text", "json", "sarif" })
        {
            var (_, output, _) = await ShopFixture.RunAsync("scan", folder["web"], "--format", format, "-v", "detailed");

            Assert.Contains("private/Local.cs", output, StringComparison.Ordinal);
            Assert.Equal(isQuoted, output.Contains("new HttpClient()", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task An_ignored_file_is_not_edited()
    {
        using var folder = new FixFolder(
            (".gitignore", "*.tf"),
            ("db.tf", "resource \"aws_db_instance\" \"db\" {\n  engine = \"postgres\"\n  multi_az = false\n}\n")
        );
        await ExternalPrograms.CommitAsync(folder.Root);

        var output = await folder.RunAsync("fix", "--unsafe", "--write");

        Assert.Contains("is ignored by Git", output, StringComparison.Ordinal);
        Assert.DoesNotContain("engine", output, StringComparison.Ordinal);
        Assert.Contains("multi_az = false", folder.Read("db.tf"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("submodule")]
    [InlineData("clone in a plain folder")]
    [InlineData("refused")]
    public async Task An_ignored_file_is_not_edited_in_any_kind_of_checkout(string kind)
    {
        const string Database = "resource \"aws_db_instance\" \"db\" {\n  engine = \"postgres\"\n  multi_az = false\n}\n";
        using var folder = new FixFolder(
            ("ops/.gitignore", "# local\n/db/[Ll]ocal.*\n"),
            ("ops/db/local.tf", Database),
            ("ops/db/main.tf", Database.Replace("\"db\"", "\"other\"", StringComparison.Ordinal))
        );
        await ExternalPrograms.CommitAsync(Path.Join(folder.Root, "ops"));
        if (kind == "submodule")
        {
            await ExternalPrograms.CommitAsync(folder.Add(".gitmodules", "[submodule \"ops\"]\npath = ops\n").Root);
        }
        else if (kind == "refused")
        {
            File.AppendAllText(Path.Join(folder.Root, "ops/.git/config"), "[");
        }

        var (_, output, error) = await ShopFixture.RunAsync("fix", "--unsafe", "--write", "--path", folder.Root);

        Assert.Contains("is ignored by Git", output, StringComparison.Ordinal);
        Assert.Equal(kind == "refused", error.Contains("bad config", StringComparison.Ordinal));
        Assert.Equal(Database, folder.Read("ops/db/local.tf"));
        Assert.Contains("multi_az = true", folder.Read("ops/db/main.tf"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_comparison_names_the_cause_if_Git_refuses_the_checkout()
    {
        using var shop = new ShopFixture();
        await ExternalPrograms.CommitAsync(shop.Folder);
        File.AppendAllText(shop.GetPath(".git/config"), "[");

        var (code, _, error) = await shop.ScanAsync("--since", "main");

        Assert.Equal(2, code);
        Assert.Matches("Git refuses this checkout: .*bad config.*\n$", error);
    }

    [Fact]
    public async Task An_ignored_folder_that_the_user_scans_is_quoted()
    {
        using var folder = new TemporaryFolder()
            .WithFile(".gitignore", "build/")
            .WithFile("build/k8s/app.yaml", ShopFixture.Manifest);
        await ExternalPrograms.CommitAsync(folder.Root);

        var (_, output, _) = await ShopFixture.RunAsync("scan", folder["build/k8s"]);

        Assert.Contains("app.yaml:", output, StringComparison.Ordinal);
        Assert.DoesNotContain(IgnoredFiles.Placeholder, output, StringComparison.Ordinal);
    }
}
