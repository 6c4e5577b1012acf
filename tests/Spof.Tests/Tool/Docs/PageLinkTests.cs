using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Docs;

/// <summary>
/// Verifies that every link between documentation pages resolves to a file, and to a heading if it has an anchor.
/// </summary>
public sealed partial class PageLinkTests
{
    [Fact]
    public void Every_link_between_pages_resolves()
    {
        var links = DocumentationPages
            .All.SelectMany(page =>
                GetLinkRegex()
                    .Matches(RemoveCode(page))
                    .Select(m => (Page: page, Path: m.Groups["path"].Value, Anchor: m.Groups["anchor"].Value))
            )
            .ToArray();
        Assert.True(links.Length > 100 && links.Count(l => l.Anchor.Length > 0) > 5);
        Assert.All(links, link =>
        {
            var target =
                link.Path.Length == 0 ? link.Page : Path.GetFullPath(Path.Combine(Path.GetDirectoryName(link.Page)!, link.Path));
            Assert.True(
                File.Exists(target) || Directory.Exists(target),
                $"{DocumentationPages.GetName(link.Page)} → {link.Path}"
            );
            Assert.True(
                link.Anchor.Length == 0 || GetAnchors(target).Contains(link.Anchor),
                $"{DocumentationPages.GetName(link.Page)} → {link.Path}#{link.Anchor}, which has {string.Join(", ", GetAnchors(target))}"
            );
        });
    }

    [Fact]
    public void The_README_links_to_every_page()
    {
        var linked = GetLinkRegex().Matches(RemoveCode(Checkout.GetPath("README.md"))).Select(m => m.Groups["path"].Value);
        var pages = Directory.GetFiles(Checkout.GetPath("docs"), "*.md").Select(page => $"docs/{Path.GetFileName(page)}");

        Assert.Empty(pages.Except(linked));
    }

    [Theory]
    [InlineData("## Accepting a risk", "accepting-a-risk")]
    [InlineData("### `spof.yml`", "spofyml")]
    [InlineData("## 6. In continuous integration", "6-in-continuous-integration")]
    public void Heading_anchors_are_generated_as_on_Git_hosts(string heading, string anchor) =>
        Assert.Equal(anchor, ToAnchor(heading));

    private static HashSet<string> GetAnchors(string page) =>
        [.. RemoveCode(page).Split('\n').Where(l => l.StartsWith('#')).Select(ToAnchor)];

    /// <summary>Converts a heading to lowercase, replaces spaces with hyphens and removes punctuation.</summary>
    private static string ToAnchor(string heading) =>
        GetPunctuationRegex().Replace(heading.TrimStart('#').Trim().ToLowerInvariant(), "").Replace(' ', '-');

    private static string RemoveCode(string page) => GetFencedCodeRegex().Replace(File.ReadAllText(page), "");

    [GeneratedRegex(@"\]\((?!https?:)(?<path>[^)#\s]*)(#(?<anchor>[^)\s]*))?\)")]
    private static partial Regex GetLinkRegex();

    [GeneratedRegex(@"^```.*?^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex GetFencedCodeRegex();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex GetPunctuationRegex();
}
