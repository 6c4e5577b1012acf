using Spof.Files;
using Spof.Tool.Output;

namespace Spof.Tool.Tests.Output;

public sealed class PhaseTimeTests
{
    [Fact]
    public void The_units_of_a_phase_are_summed_and_running_units_do_not_count()
    {
        var clock = new ManualClock();
        var timer = new PhaseTimer(clock);
        var endReading = timer.Start("reading");
        Action[] endProjects = [timer.Start("compiling"), timer.Start("compiling")];
        timer.Start("linking");
        clock.Advance(2);
        Array.ForEach(endProjects, end => end());
        clock.Advance(1);
        endReading();
        using var error = new StringWriter { NewLine = "\n" };

        PhaseTimeReport.Write(error, timer.GetTimes());

        Assert.Equal("phase:   3.00 s  reading\nphase:   4.00 s  compiling (sum of 2)\n", error.ToString());
    }

    [Fact]
    public void A_stopped_command_names_the_longest_phases_of_all_its_scans()
    {
        var clock = new ManualClock();
        var command = new PhaseTimer(clock);
        var (first, second) = (new PhaseTimer(clock, command), new PhaseTimer(clock, command));
        var endLinking = first.Start("linking");
        Assert.Equal("", command.DescribeLongest());
        clock.Advance(2);
        endLinking();
        second.Start(PhaseTimer.ReadingPhase);
        second.Start("compiling");
        clock.Advance(7);

        Assert.Equal("The time went to compiling (7 s) and linking (2 s).", command.DescribeLongest());
    }
}
