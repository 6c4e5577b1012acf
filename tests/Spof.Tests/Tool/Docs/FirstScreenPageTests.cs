using Spof.Analysis;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests.Samples;

namespace Spof.Tool.Tests.Docs;

/// <summary>Verifies that the README files show the exact output of <c>spof scan</c> for the sample.</summary>
public sealed class FirstScreenPageTests
{
    private const string Begin = "<!-- first screen -->\n```\n";
    private const string End = "```\n<!-- end of first screen -->";

    [Theory]
    [InlineData("README.md", 2)]
    [InlineData("src/Spof.Tool/README.md", null)]
    public async Task The_page_shows_the_first_screen_of_the_sample(string name, int? riskCount)
    {
        var assessment = await Scanned.ScanSampleAsync("FragileShop");
        using var screen = new StringWriter { NewLine = "\n" };
        new ScanSummaryReport(screen, assessment, TerminalStyle.Plain, FollowUpCommands.Default).Write();
        using var text = new StringWriter { NewLine = "\n" };
        text.WriteLine("$ spof scan");
        text.Write(riskCount is { } count ? Shorten(screen.ToString(), count) : screen.ToString());
        text.WriteLine($"gate: {QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false).Reason}");

        var path = Checkout.GetPath(name);
        var page = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        var from = page.IndexOf(Begin, StringComparison.Ordinal) + Begin.Length;
        DocumentationPages.AssertCurrent(path, page[..from] + text + page[page.IndexOf(End, StringComparison.Ordinal)..]);
    }

    /// <summary>Returns the headline, the first blocks and the table.</summary>
    private static string Shorten(string screen, int blockCount)
    {
        var parts = screen.Split("\n\n");
        var table = parts.Single(part => part.StartsWith("If this is down", StringComparison.Ordinal));
        return $"{string.Join("\n\n", parts.Take(1 + blockCount))}\n…\n\n{table}\n\n";
    }
}
