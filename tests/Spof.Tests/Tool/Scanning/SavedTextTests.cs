using System.Text;
using Spof.Manifests;
using Spof.Model;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Verifies that a file as editors and Git save it gives the result of a clean one, or names the cause.</summary>
public sealed class SavedTextTests
{
    [Theory]
    [InlineData("---\n\uFEFF")]
    [InlineData("---\r\n\uFEFF")]
    [InlineData("\uFEFF---\n")]
    [InlineData("---\n\uFEFF# A comment\n")]
    [InlineData("---\n# Source: app.yaml\n\uFEFF")]
    public async Task Joined_files_with_byte_order_marks_lose_no_document(string separator)
    {
        using var shop = new ShopFixture();
        var joined = ShopFixture.Manifest.Replace("---\n", separator, StringComparison.Ordinal);
        shop.Write("deploy/app.yaml", joined.Replace("\uFEFF", "", StringComparison.Ordinal));
        var expected = await shop.ScanInFullAsync();

        shop.Write("deploy/app.yaml", "\uFEFF" + joined);

        Assert.Contains("orders-db", expected.Out, StringComparison.Ordinal);
        Assert.Equal(expected, await shop.ScanInFullAsync());
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    [InlineData("utf-32")]
    public void A_byte_order_mark_selects_the_encoding_and_is_not_text(string name)
    {
        using var folder = new TemporaryFolder();
        var encoding = Encoding.GetEncoding(name);
        File.WriteAllText(folder["compose.yaml"], "services:\n  web: { build: ., env_file: web.env }", encoding);
        File.WriteAllText(folder["Dockerfile"], "FROM alpine", encoding);
        File.WriteAllText(folder["web.env"], "NAME=Café", encoding);

        var model = ReadManifests(folder);

        Assert.Empty(model.Gaps);
        Assert.Equal(["Dockerfile", "compose.yaml", "web.env"], model.Inputs.Select(input => input.Path));
    }

    [Fact]
    public void A_proxy_configuration_in_a_YAML_string_may_start_with_a_byte_order_mark()
    {
        using var folder = new TemporaryFolder().WithFile(
            "compose.yaml",
            """
            services:
              proxy: { image: caddy, configs: [{ source: site, target: /etc/caddy/Caddyfile }] }
              web: { image: shop/web }
            configs:
              site: { content: "\uFEFF# Shop {\n:80 {\n reverse_proxy web:8080\n}\n" }
            """
        );

        Assert.Single(Assert.Single(ReadManifests(folder).Targets).Routes);
    }

    [Theory]
    [InlineData("apiversion: v1\nkind: Service\nmetadata: { name: pay }", true)]
    [InlineData("apiVersion: v1\nKind: Service\nmetadata: { name: pay }", true)]
    [InlineData("replicas: 3", false)]
    public void A_named_object_without_a_header_among_valid_ones_is_an_error(string document, bool isError)
    {
        using var folder = new TemporaryFolder().WithFile("app.yaml", $"{ShopFixture.Manifest}\n---\n{document}");

        Assert.Equal(isError, ReadManifests(folder).Gaps.Any(g => g.IsError));
    }

    [Theory]
    [InlineData("services:\n  web:\n    image: shop/web\n\trestart: always\n", 4, "a tab")]
    [InlineData("services:\n\tweb:\n\t\timage: shop/web\n", 2, "a tab")]
    [InlineData("services:\n  web:\n    image: shop/web\n\n  \trestart: always\n", 5, "a tab")]
    [InlineData("services:\n  web:\n    image: shop/web\n    \u00A0\u00A0restart: always\n", 4, "no-break")]
    [InlineData("name:\u00A0shop\nservices:\n  web: { image: shop/web }\n", 1, "no-break")]
    [InlineData("{\n\t\"services\": {\n\t\t\"web\": ]\n\t}\n}", 3, "syntax error")]
    public void A_YAML_error_names_its_cause_and_line(string text, int line, string cause)
    {
        using var folder = new TemporaryFolder().WithFile("compose.yaml", text);

        var gap = Assert.Single(ReadManifests(folder).Gaps);

        Assert.Equal((line, GapKind.Error), (gap.At.Line, gap.Kind));
        Assert.Contains(cause, gap.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("app.yaml", "apiVersion: v1\nkind: Pod\n", "spec: {}")]
    [InlineData("main.tf", "resource \"aws_db_instance\" \"db\" {}\n\n", "locals {}")]
    [InlineData("main.bicep", "param a int = 1\n\n", "param b int = 1")]
    [InlineData("web.env", "A=1\n\n", "B=2")]
    [InlineData("Dockerfile", "FROM alpine\n\n", "EXPOSE 80")]
    public void A_merge_conflict_is_an_error_at_its_marker(string path, string start, string side)
    {
        using var folder = new TemporaryFolder()
            .WithFile("compose.yaml", "services:\n  web: { build: ., env_file: web.env }")
            .WithFile("Dockerfile", "FROM alpine")
            .WithFile("web.env", "")
            .WithFile("notes.json", CreateConflict("1"))
            .WithFile(path, start + CreateConflict(side));

        var errors = ReadManifests(folder).Gaps.Where(g => g.IsError).ToList();

        Assert.NotEmpty(errors);
        Assert.All(errors, error => Assert.Equal((path, 3), (error.At.Path, error.At.Line)));
        Assert.All(errors, error => Assert.Contains("merge conflict", error.Reason, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("spof.yml", "version: 1\n", "system: shop", "")]
    [InlineData("appsettings.json", "{\n", "\"a\": 1", "}")]
    [InlineData("Web.csproj", "<Project>\n", "<PropertyGroup />", "</Project>")]
    public async Task A_merge_conflict_in_settings_or_a_project_is_named(string path, string start, string side, string end)
    {
        using var shop = new ShopFixture();
        shop.Write("Web.csproj", ShopFixture.WebProject);
        shop.Write("Program.cs", ShopFixture.WebProgram);
        shop.Write(path, start + CreateConflict(side) + end);

        var (_, output, error) = await shop.RunOnFolderAsync("doctor");

        Assert.Matches($@"(?s){path}.2\b.*merge\s+conflict", output + error);
    }

    private static string CreateConflict(string side) => $"<<<<<<< HEAD\n{side}\n=======\n{side}\n>>>>>>> topic\n";

    private static ManifestModel ReadManifests(TemporaryFolder folder) =>
        ManifestReader.Read(new() { Root = folder.Root }, TestContext.Current.CancellationToken);
}
