using System.Text;
using System.Text.RegularExpressions;
using Spof.Tool.Tests.Samples;

namespace Spof.Tool.Tests.Docs;

/// <summary>Follows <c>docs/tutorial.md</c> on copies of the samples. <c>SPOF_UPDATE=1</c> rewrites the output on the page.</summary>
[Collection(nameof(ProcessState))]
public sealed partial class TutorialTests
{
    /// <summary>The last line of a block that shows only the start of the output.</summary>
    private const string Omission = "…";

    [Fact]
    [EndToEnd]
    public async Task The_tutorial_shows_the_real_output_of_each_step()
    {
        using var shop = new SampleCopy("FragileShop");
        using var bookings = new SampleCopy("Bookings");
        var path = Checkout.GetPath("docs", "tutorial.md");
        var page = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        var steps = Step().Matches(page);
        var current = new StringBuilder();
        var position = 0;
        foreach (var body in steps.Select(step => step.Groups["body"]))
        {
            var lines = body.Value.Split('\n');
            var sample = body.Index < page.IndexOf("cd ../Bookings", StringComparison.Ordinal) ? shop : bookings;
            if (lines[0].StartsWith("--- ", StringComparison.Ordinal))
            {
                ApplyEdit(sample.Folder, lines);
                continue;
            }

            current.Append(page[position..body.Index]).AppendJoin('\n', await RunAsync(sample.Folder, lines));
            position = body.Index + body.Length;
        }

        Assert.True(steps.Count >= 5);
        DocumentationPages.AssertCurrent(path, current + page[position..]);
    }

    /// <summary>Applies a block of three lines: the file, the old line and the new line.</summary>
    private static void ApplyEdit(string folder, string[] lines)
    {
        var file = Path.Combine(folder, lines[0]["--- ".Length..]);
        var text = File.ReadAllText(file);
        Assert.Contains(lines[1][1..], text, StringComparison.Ordinal);
        File.WriteAllText(file, text.Replace(lines[1][1..], lines[2][1..], StringComparison.Ordinal));
    }

    /// <summary>Runs the command in the first line of a block, and returns the block with the real output.</summary>
    private static async Task<string[]> RunAsync(string folder, string[] shown)
    {
        var (_, output, error) = await ProcessState.RunSpofAsync(shown[0].Split(' ')[2..], workingDirectory: folder);

        // The gate line is the only line of stderr that does not depend on timing.
        string[] actual =
        [
            shown[0],
            .. output.ReplaceLineEndings("\n").TrimEnd().Split('\n'),
            .. error.ReplaceLineEndings("\n").Split('\n').Where(line => line.StartsWith("gate:", StringComparison.Ordinal)),
        ];
        return shown[^1] == Omission ? [.. actual.Take(shown.Length - 1), Omission] : actual;
    }

    [GeneratedRegex(@"```(console|diff)\n(?<body>.*?)\n```", RegexOptions.Singleline)]
    private static partial Regex Step();
}
