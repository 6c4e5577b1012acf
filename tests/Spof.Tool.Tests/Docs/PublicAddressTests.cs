using System.Xml.Linq;
using Spof.Reporting;

namespace Spof.Tool.Tests.Docs;

/// <summary>Links in messages, reports and packages lead to files of the repository, through the one address in <c>Directory.Build.props</c>.</summary>
public sealed class PublicAddressTests
{
    private static readonly string Properties = Path.Combine(Repository.Root, "Directory.Build.props");

    [Fact]
    public void The_page_of_every_rule_is_a_file_of_the_repository()
    {
        Assert.Equal(XDocument.Load(Properties).Descendants("RepositoryUrl").Single().Value, RuleBook.Home);
        var pages = RuleBook.Home + "/blob/HEAD/";
        Assert.All(RuleBook.All, rule =>
        {
            Assert.StartsWith(pages, RuleBook.HelpLink(rule.Id), StringComparison.Ordinal);
            Assert.True(
                File.Exists(Path.Combine(Repository.Root, RuleBook.HelpLink(rule.Id)[pages.Length..])),
                RuleBook.HelpLink(rule.Id)
            );
        });
    }

    [Fact]
    public void No_other_file_holds_the_address()
    {
        var address = new Uri(RuleBook.Home);
        var files = new[] { "src", "docs", "tests", "samples", "schema", "templates", ".github", ".ci" }
            .SelectMany(f => FilesBelow(new DirectoryInfo(Path.Combine(Repository.Root, f))))
            .Concat(Directory.GetFiles(Repository.Root))
            .ToArray();
        Assert.Contains(files, f => f.EndsWith("SPOF7001.md", StringComparison.Ordinal));
        Assert.Equal(
            [Properties],
            files.Where(f =>
                File.ReadAllText(f).Contains(address.Host + address.AbsolutePath, StringComparison.OrdinalIgnoreCase)
            )
        );
    }

    /// <summary>SPOF_WRITE_README=1 writes it.</summary>
    [Fact]
    public void The_page_of_the_tool_shows_the_screen_that_the_README_shows()
    {
        var path = Path.Combine(Repository.Root, "src", "Spof.Tool", "README.md");
        var page = File.ReadAllText(path);
        var wanted = page.Replace(
            Screen(page),
            Screen(File.ReadAllText(Path.Combine(Repository.Root, "README.md"))),
            StringComparison.Ordinal
        );
        if (Environment.GetEnvironmentVariable("SPOF_WRITE_README") == "1")
        {
            File.WriteAllText(path, wanted);
        }

        Assert.Equal(wanted, File.ReadAllText(path));
    }

    private static string Screen(string page)
    {
        const string Start = "<!-- first screen -->";
        var start = page.IndexOf(Start, StringComparison.Ordinal) + Start.Length;
        return page[start..page.IndexOf("<!-- end of first screen -->", start, StringComparison.Ordinal)];
    }

    private static IEnumerable<string> FilesBelow(DirectoryInfo folder) =>
        folder
            .EnumerateFiles()
            .Where(f => f.Extension is not (".dll" or ".png" or ".binlog"))
            .Select(f => f.FullName)
            .Concat(
                folder.EnumerateDirectories().Where(d => d.Name is not ("bin" or "obj" or "node_modules")).SelectMany(FilesBelow)
            );
}
