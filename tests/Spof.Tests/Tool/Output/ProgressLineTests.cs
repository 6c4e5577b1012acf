using Spof.Code;
using Spof.Tool.Output;

namespace Spof.Tool.Tests.Output;

public sealed class ProgressLineTests
{
    private static readonly CodeProgress Step = new(3, 12, "Catalogue/Catalogue.csproj", "Orders/Orders.csproj");

    private static string RenderProgress(bool isTerminal, bool enabled, params (int Seconds, CodeProgress Progress)[] steps)
    {
        var clock = new ManualClock();
        using var output = new StringWriter { NewLine = "\n" };
        using var line = new ProgressLine(output, enabled, everyStep: false, isTerminal, clock);
        using var started = isTerminal ? null : line.Start();
        foreach (var (seconds, progress) in steps)
        {
            clock.Advance(seconds);
            line.Report(progress);
        }

        return output.ToString();
    }

    [Fact]
    public void A_terminal_shows_the_elapsed_time_without_reports_until_the_line_is_cleared()
    {
        var clock = new ManualClock();
        using var output = new StringWriter();
        using var line = new ProgressLine(output, enabled: true, everyStep: false, isTerminal: true, clock).Start();

        clock.Advance(2);
        line.Clear();
        clock.Advance(1);

        Assert.Equal("\r\u001b[K2 s  Reading the files\r\u001b[K", output.ToString());
    }

    [Fact]
    public void A_terminal_shows_the_completed_count_and_the_slowest_project_on_one_line() =>
        Assert.Equal(
            "\r\u001b[K1 s  Reading C#: 3 of 12 projects, waiting for Orders/Orders.csproj",
            RenderProgress(true, true, (1, Step))
        );

    [Fact]
    public void No_pending_project_is_shown_after_the_last_one_completes() =>
        Assert.Equal(
            "\r\u001b[K1 s  Building call graphs",
            RenderProgress(true, true, (1, new CodeProgress(12, 12, "A.csproj")))
        );

    [Fact]
    public void A_line_does_not_exceed_the_terminal_width()
    {
        var shown = RenderProgress(true, true, (1, Step with { Slowest = new string('x', 200) }));
        Assert.Equal(79, shown.Length - "\r\u001b[K".Length);
        Assert.EndsWith("x…", shown, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_terminal_a_plain_line_is_printed_after_five_seconds_and_then_every_ten()
    {
        var shown = RenderProgress(
            false,
            true,
            [.. Enumerable.Range(1, 29).Select(i => (1, new CodeProgress(i, 30, "A.csproj", "B.csproj")))]
        );
        Assert.Equal(
            string.Concat(
                Enumerable
                    .Range(0, 3)
                    .Select(i => $"{5 + (10 * i)} s  Reading C#: {4 + (10 * i)} of 30 projects, waiting for B.csproj\n")
            ),
            shown
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void No_progress_is_shown_if_it_is_disabled_or_the_scan_is_fast(bool isTerminal)
    {
        Assert.Equal("", RenderProgress(isTerminal, enabled: false, (60, Step)));
        Assert.Equal("", RenderProgress(isTerminal, enabled: true, (0, Step)));
    }

    [Fact]
    public void A_name_from_the_repository_cannot_inject_escape_sequences() =>
        Assert.DoesNotContain(
            "\u001b[31m",
            RenderProgress(true, true, (10, Step with { Slowest = "\u001b[31mred.csproj" })),
            StringComparison.Ordinal
        );
}
