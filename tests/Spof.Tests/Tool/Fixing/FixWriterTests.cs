using System.Text;
using Spof.Fixing;
using Spof.Model;
using static Spof.Tool.Tests.Fixing.FixFolder;

namespace Spof.Tool.Tests.Fixing;

public sealed class FixWriterTests
{
    [Fact]
    public void No_file_is_written_if_one_has_changed_since_it_was_read()
    {
        using var folder = new FixFolder(("a.yaml", "a"), ("b.yaml", "edited meanwhile"));

        var error = Assert.Throws<IOException>(() => Write(folder, new("a.yaml", "a", "A"), new("b.yaml", "b", "B")));

        Assert.Contains("'b.yaml' has changed", error.Message, StringComparison.Ordinal);
        Assert.Empty(folder.ChangedPaths);
        Assert.Equal(["a.yaml", "b.yaml"], ListFiles(folder));
    }

    [Fact]
    public void No_file_is_replaced_until_all_are_stored()
    {
        // This name is allowed, but that of its temporary file is too long.
        var name = new string('z', 240) + ".yaml";
        using var folder = new FixFolder(("a.yaml", "a"), (name, "z"));
        var written = new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        File.SetLastWriteTimeUtc(Path.Join(folder.Root, "a.yaml"), written);

        var error = Assert.Throws<IOException>(() => Write(folder, new("a.yaml", "a", "A"), new(name, "z", "Z")));

        Assert.StartsWith($"Nothing was written, because '{name}' cannot be written", error.Message, StringComparison.Ordinal);
        Assert.Equal(written, File.GetLastWriteTimeUtc(Path.Join(folder.Root, "a.yaml")));
        Assert.Equal(["a.yaml", name], ListFiles(folder));
    }

    [Fact]
    public void Each_file_is_renamed_after_those_that_it_needs_and_the_count_last()
    {
        var code = new ProposedEdit("lock")
        {
            ChangesCode = true,
            Changes =
            [
                new("src/App.cs", "", "a"),
                new("src/Lock.cs", "", "a") { IsNewFile = true },
                new("src/Web.csproj", "", "a"),
                new("src/z.props", "", "a"),
            ],
        };
        var affinity = new ProposedEdit("enable affinity") { Changes = [new("ingress.yaml", "", "a")] };
        var count = new ProposedEdit("run 2") { AddsInstance = true, Changes = [new("deployment.yaml", "", "a")] };

        var order = FixWriter.OrderForWriting(CreatePlan(code, affinity, count)).Select(change => change.Path);

        Assert.Equal(["src/z.props", "src/Web.csproj", "src/Lock.cs", "src/App.cs", "ingress.yaml", "deployment.yaml"], order);
    }

    [Theory]
    [InlineData("web.yaml", "iso-8859-1", "SPOF7001")]
    [InlineData("web.yaml", "utf-16", "SPOF7001")]
    [InlineData("Web/Program.cs", "iso-8859-1", "SPOF3001")]
    [InlineData("Web/Program.cs", "utf-16", "SPOF3001")]
    public async Task A_file_that_is_not_UTF8_is_named_and_keeps_its_bytes(string path, string encoding, string rule)
    {
        const string Program = """
            // Café
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient("a", c => c.BaseAddress = new Uri("https://api.stripe.com"));
            var app = builder.Build();
            app.MapGet("/", (IHttpClientFactory f) => f.CreateClient("a").GetStringAsync("/"));
            app.Run();
            """;
        using var folder = new FixFolder(("web.yaml", "# Café\n" + Deployment), ("service.yaml", FixFolder.Service))
            .AddStatelessProgram()
            .Add("Web/Program.cs", Program);
        var fullPath = Path.Join(folder.Root, path);
        File.WriteAllText(fullPath, folder.Read(path), Encoding.GetEncoding(encoding));
        var bytes = File.ReadAllBytes(fullPath);

        var fixes = await folder.WriteAsync(rule, "--unsafe");

        Assert.Contains(fixes, fix => $"{fix!["reason"]}".Contains("is not UTF-8") && $"{fix["at"]}".Contains(path));
        Assert.Equal(bytes, File.ReadAllBytes(fullPath));
    }

    private static FixPlan CreatePlan(params ProposedEdit[] steps) =>
        new(System: null!, [new(Finding: null!, FixStatus.Fixable) { Steps = [.. steps] }]);

    private static void Write(FixFolder folder, params FileChange[] changes) =>
        new FixWriter(new(new(folder.Root), IgnoredFiles.None)).Write(
            CreatePlan(new ProposedEdit("edit") { Changes = [.. changes] })
        );

    private static IEnumerable<string?> ListFiles(FixFolder folder) =>
        Directory.GetFiles(folder.Root).Select(Path.GetFileName).Order(StringComparer.Ordinal);
}
