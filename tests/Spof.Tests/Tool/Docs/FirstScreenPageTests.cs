using Spof.Analysis;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests.Samples;

namespace Spof.Tool.Tests.Docs;

/// <summary>Verifies that the README begins with the exact output of <c>spof scan</c> for the sample.</summary>
public sealed class FirstScreenPageTests
{
    private const string Begin = "<!-- first screen -->\n```\n";
    private const string End = "```\n<!-- end of first screen -->";

    [Fact]
    public async Task The_tool_page_shows_the_first_screen_of_the_sample()
    {
        var assessment = await Scanned.ScanSampleAsync("FragileShop");
        using var text = new StringWriter { NewLine = "\n" };
        text.WriteLine("$ spof scan");
        new ScanSummaryReport(text, assessment, TerminalStyle.Plain, FollowUpCommands.Default).Write();
        text.WriteLine($"gate: {QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false).Reason}");

        var path = Checkout.GetPath("src", "Spof.Tool", "README.md");
        var page = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        var (from, to) = (
            page.IndexOf(Begin, StringComparison.Ordinal) + Begin.Length,
            page.IndexOf(End, StringComparison.Ordinal)
        );

        // After you change the output, set the variable once and review the diff.
        if (Environment.GetEnvironmentVariable("SPOF_UPDATE") == "1")
        {
            await File.WriteAllTextAsync(path, page[..from] + text + page[to..], TestContext.Current.CancellationToken);
            return;
        }

        Assert.Equal(text.ToString(), page[from..to]);
    }
}
