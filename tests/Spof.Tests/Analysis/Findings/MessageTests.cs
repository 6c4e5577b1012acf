using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Model;

namespace Spof.Analysis.Tests.Findings;

public sealed class MessageTests
{
    private const string Standby = " Add a standby with automatic failover.";

    [Theory]
    [InlineData(10, 3)]
    [InlineData(40, 2)]
    [InlineData(63, 1)]
    [InlineData(150, 0)]
    public void Long_names_are_replaced_by_a_count_so_that_the_action_is_kept(int nameLength, int named)
    {
        string[] callers = [.. Enumerable.Range(0, 7).Select(i => $"web{i}".PadRight(nameLength, 'x'))];

        var finding = Analyze("db", callers);

        Assert.InRange(finding.Message.Length, 1, Finding.MaxMessageLength);
        Assert.Equal(named, callers.Count(name => finding.Message.Contains(name, StringComparison.Ordinal)));
        Assert.EndsWith((named == 0 ? "7 services" : $"and {7 - named} more") + " are down." + Standby, finding.Message);
        Assert.Equal(callers, finding.Services.Select(s => s.Name));
    }

    [Fact]
    public void The_details_of_the_action_are_omitted_before_the_action()
    {
        var details = new string('x', 150);

        Assert.Equal(
            "'db' runs 1 instance. If it fails, web is down. Add a standby.",
            Render("'db' runs 1 instance.", $"Add a standby: {details}. Test it.")
        );
    }

    [Fact]
    public void An_action_that_cannot_fit_is_replaced_by_the_command_that_shows_it()
    {
        Assert.Equal(
            "'db' runs 1 instance. If it fails, web is down. 'spof explain' shows the fix.",
            Render("'db' runs 1 instance.", $"Move {new string('x', 180)}.")
        );
    }

    [Fact]
    public void No_length_of_a_name_makes_a_message_too_long()
    {
        for (var length = 1; length <= 253; length++)
        {
            var problem = $"'{new string('d', length)}' runs 1 instance.";

            var message = Render(problem, "Add a standby.");

            Assert.InRange(message.Length, 1, Finding.MaxMessageLength);
            Assert.Equal(problem.Length <= Finding.MaxMessageLength, message.StartsWith(problem, StringComparison.Ordinal));
            Assert.Equal(problem.Length > Finding.MaxMessageLength, message.EndsWith('…'));
        }
    }

    private static string Render(string problem, string fix)
    {
        var system = new SystemBuilder()
            .AddComponent("db")
            .AddComponent("web", 3)
            .AddDependency("web", "db")
            .AddEntryPoint("web")
            .Build();
        var analysis = TargetAnalysis.AnalyzeTarget(system.Targets[0], new(), TestContext.Current.CancellationToken);
        var violation = Assert.Single(SystemFindings.FindInTarget(analysis, new(system)));
        return new FindingDecider(system, new([]), [])
            .Decide(violation with { Problem = problem, Fix = Remedy.FromText(fix) })
            .Message;
    }

    private static Finding Analyze(string database, params string[] callers)
    {
        var system = new SystemBuilder().AddComponent(database, kind: ComponentKind.Database);
        foreach (var caller in callers)
        {
            system.AddComponent(caller, 3).AddDependency(caller, database).AddEntryPoint(caller);
        }

        return Assert.Single(system.Analyze().Findings);
    }
}
