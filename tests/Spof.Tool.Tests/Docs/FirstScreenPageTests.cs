using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Scanning;
using Spof.Tool.Tests.Samples;

namespace Spof.Tool.Tests.Docs;

/// <summary>README begins with what <c>spof scan</c> prints in the folder of the sample, to the letter.</summary>
public sealed class FirstScreenPageTests
{
    private const string Begin = "<!-- first screen -->\n```\n";
    private const string End = "```\n<!-- end of first screen -->";

    [Fact]
    public async Task README_shows_the_first_screen_of_the_sample()
    {
        var assessment = await Scanned.SampleAsync("FragileShop");
        using var text = new StringWriter { NewLine = "\n" };
        text.WriteLine("$ spof scan");
        new FirstScreen(text, assessment, Screen.None, NextCommands.Default).Write();
        text.WriteLine($"gate: {Gate.JudgeAssessment(assessment, FindingLevel.Error, strict: false).Reason}");

        var path = Path.Combine(Repository.Root, "README.md");
        var page = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        var (from, to) = (
            page.IndexOf(Begin, StringComparison.Ordinal) + Begin.Length,
            page.IndexOf(End, StringComparison.Ordinal)
        );

        // Who has changed an answer sets the variable once and reads the difference.
        if (Environment.GetEnvironmentVariable("SPOF_WRITE_README") == "1")
        {
            await File.WriteAllTextAsync(path, page[..from] + text + page[to..], TestContext.Current.CancellationToken);
            return;
        }

        Assert.Equal(text.ToString(), page[from..to]);
    }
}
