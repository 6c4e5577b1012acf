using System.Text.Json;
using Spof.Reporting;

namespace Spof.Tool.Tests.Commands;

/// <summary>Tests <c>spof rules</c> and <c>spof explain RULE</c>.</summary>
public sealed class RulesTests
{
    [Fact]
    public async Task Every_rule_is_listed_as_text_and_as_JSON()
    {
        var (code, text, _) = await ShopFixture.RunAsync("rules");
        var rules = JsonElement
            .Parse((await ShopFixture.RunAsync("rules", "--format", "json")).Out)
            .GetProperty("rules")
            .EnumerateArray()
            .ToDictionary(rule => rule.GetProperty("id").GetString()!);

        Assert.Equal(0, code);
        Assert.Equal(RuleBook.All.Select(page => page.Id), rules.Keys);
        Assert.All(rules.Keys, id => Assert.Matches($@"\n  {id}  (error|warning|info|note|none|depends on impact) ", text));
        Assert.Equal("warning", rules["SPOF3001"].GetProperty("severity").GetString());
        Assert.True(rules["SPOF3001"].GetProperty("hasCodeFix").GetBoolean());
        Assert.False(rules["SPOF7001"].TryGetProperty("severity", out _));
        Assert.False(rules["SPOF7001"].GetProperty("hasCodeFix").GetBoolean());
    }

    [Fact]
    public void No_rule_page_shows_Markdown_syntax()
    {
        foreach (var page in RuleBook.All)
        {
            var text = Render(page.Markdown, 100);
            Assert.StartsWith($"{page.Id}: ", text, StringComparison.Ordinal);
            Assert.DoesNotMatch(@"(?m)^#|^\||```|\]\(\S+\.md|<!--", text);
        }
    }

    [Fact]
    public void A_page_is_laid_out_for_the_width_of_the_terminal()
    {
        const string Page = """
            # Title

            Use **two** `List<T>` replicas, see [the guide](../guide.md)
            or [this](https://example.com/a).

            <!-- hidden -->

            ## Steps

            1. Add a replica in another zone of the region.
               - nested
            2. Done

            ```csharp
            var product = a * b * c; // `code` is never wrapped
            ```

            | Key | Meaning |
            |---|---|
            | `replicas` | The number of instances that run at once |
            """;

        Assert.Equal(
            """
            Title
            ═════

            Use two List<T> replicas, see the guide
            or this (https://example.com/a).

            Steps
            ─────

              1. Add a replica in another zone of
                 the region.
                   • nested
              2. Done

                var product = a * b * c; // `code` is never wrapped

              Key       Meaning
              ────────  ────────────────────────────
              replicas  The number of instances that
                        run at once

            """,
            Render(Page, 40)
        );
    }

    [Fact]
    public async Task Headings_are_bold_only_with_color()
    {
        Assert.StartsWith(
            "\e[1mSPOF7001: ",
            (await ShopFixture.RunAsync("explain", "SPOF7001", "--color", "always")).Out,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain('\e', (await ShopFixture.RunAsync("explain", "SPOF7001", "--color", "never")).Out);
    }

    private static string Render(string markdown, int width)
    {
        using var text = new StringWriter { NewLine = "\n" };
        new RulePageRenderer(text, new TerminalStyle(width, HasColor: false)).Write(markdown);
        return text.ToString();
    }
}
