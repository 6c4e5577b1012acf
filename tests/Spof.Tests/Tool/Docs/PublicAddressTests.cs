using System.Xml.Linq;
using Spof.Reporting;

namespace Spof.Tool.Tests.Docs;

/// <summary>
/// Verifies that links in messages, reports and packages resolve to repository files through the single URL in
/// <c>Directory.Build.props</c>.
/// </summary>
public sealed class PublicAddressTests
{
    private static readonly string Properties = Checkout.GetPath("Directory.Build.props");

    [Fact]
    public void The_page_of_every_rule_is_a_file_of_the_repository()
    {
        Assert.Equal(XDocument.Load(Properties).Descendants("RepositoryUrl").Single().Value, RuleBook.RepositoryUrl);
        var pages = RuleBook.RepositoryUrl + "/blob/HEAD/";
        Assert.All(RuleBook.All, rule =>
        {
            Assert.StartsWith(pages, RuleBook.GetHelpLink(rule.Id), StringComparison.Ordinal);
            Assert.True(
                File.Exists(Checkout.GetPath(RuleBook.GetHelpLink(rule.Id)[pages.Length..])),
                RuleBook.GetHelpLink(rule.Id)
            );
        });
    }

    [Fact]
    public void No_other_file_contains_the_repository_URL()
    {
        var address = new Uri(RuleBook.RepositoryUrl);
        var files = new[] { "src", "docs", "tests", "samples", "schema", "templates", ".github", ".ci" }
            .SelectMany(f => EnumerateFiles(new DirectoryInfo(Checkout.GetPath(f))))
            .Concat(Directory.GetFiles(Checkout.Root))
            .ToArray();
        Assert.Contains(files, f => f.EndsWith("SPOF7001.md", StringComparison.Ordinal));
        Assert.Equal(
            [Properties],
            files
                .Where(f => !f.Contains("Fixtures", StringComparison.Ordinal))
                .Where(f => File.ReadAllText(f).Contains(address.Host + address.AbsolutePath, StringComparison.OrdinalIgnoreCase))
        );
    }

    private static IEnumerable<string> EnumerateFiles(DirectoryInfo folder) =>
        folder
            .EnumerateFiles()
            .Where(f => f.Extension is not (".dll" or ".png" or ".binlog"))
            .Select(f => f.FullName)
            .Concat(
                folder
                    .EnumerateDirectories()
                    .Where(d => d.Name is not ("bin" or "obj" or "node_modules"))
                    .SelectMany(EnumerateFiles)
            );
}
