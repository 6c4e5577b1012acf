using System.Globalization;

namespace Spof.Reporting;

/// <summary>Writes the output of <c>spof advise</c>: the recommended changes to a target, in order of priority.</summary>
/// <param name="output">The writer to write to.</param>
/// <param name="target">The target.</param>
/// <param name="unit">The name of the unit of the costs.</param>
/// <param name="commands">The builder of the suggested follow-up commands.</param>
/// <param name="screen">The width and color support of the terminal.</param>
public sealed class AdviceReport(TextWriter output, DeploymentTarget target, string unit, NextCommands commands, Screen screen)
{
    private readonly Dictionary<string, string> _names = NamedNode
        .AllInTarget(target)
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name, StringComparer.Ordinal);
    private readonly EffectText _effects = new(target);

    /// <summary>Writes the recommended changes, followed by the plan if there is one.</summary>
    /// <param name="advice">All changes, best first.</param>
    /// <param name="most">The maximum number of changes to list.</param>
    /// <param name="plan">The changes to make within a budget; null if no budget was specified.</param>
    public void Write(IReadOnlyCollection<Advice> advice, int most, AdvicePlan? plan)
    {
        if (advice.Count == 0)
        {
            output.WriteLine($"Target {SafeText.MakeSafe(target.Id)}: there is no single point of failure with a known fix.");
            output.WriteLine();
            return;
        }

        output.WriteFilled(
            "",
            $"Target {target.Id}: {Phrases.Count(advice.Count, "fix", "fixes")}, the most urgent first.",
            screen.Width
        );
        output.WriteFilled("", $"Costs are in {unit}.", screen.Width);
        output.WriteLine();
        var place = 0;
        foreach (var one in advice.Take(most))
        {
            output.WriteFilled($"{++place, 2}. ", $"{_effects.GetName(one.NodeId)}: {one.Text}", screen.Width);
            if (!one.Services.IsEmpty)
            {
                output.WriteWrapped("protects  ", ImpactText.List(one.Services, most: 6));
            }

            WriteEffect(one.Effect);
            if (one.Caution.Length > 0)
            {
                output.WriteWrapped("caveat    ", one.Caution);
            }

            output.WriteLine(
                $"{WrappedText.Indent}try       {screen.Faint(SafeText.MakeSafe(commands.Fail(NameOf(one), one.Id), 2000))}"
            );
            output.WriteLine();
        }

        if (plan is not null)
        {
            Write(plan);
        }
    }

    /// <summary>Returns the name of the node to change, or its ID if the name is ambiguous.</summary>
    private string NameOf(Advice advice) =>
        _names.GetValueOrDefault(advice.NodeId) is { } name && _names.Values.Count(n => n == name) == 1 ? name : advice.NodeId;

    private void Write(AdvicePlan plan)
    {
        output.WriteLine(
            plan.Chosen.IsEmpty
                ? $"With a budget of {Number(plan.Budget)}: no change is possible."
                : $"With a budget of {Number(plan.Budget)}: {Phrases.Count(plan.Chosen.Length, "change", "changes")}."
        );
        foreach (var id in plan.Chosen)
        {
            output.WriteWrapped("apply     ", id);
        }

        if (!plan.Chosen.IsEmpty)
        {
            WriteEffect(plan.Effect);
        }

        output.WriteLine();
    }

    private void WriteEffect(ChangeEffect effect)
    {
        output.WriteWrapped("resolves  ", Phrases.List(effect.Removes.Select(_effects.GetName)));
        if (!effect.Gains.IsEmpty)
        {
            output.WriteWrapped("saves     ", _effects.DescribeSavings(effect, 3));
        }

        output.WriteWrapped("costs     ", Number(effect.Cost));
        if (!effect.LeavesPairs.IsEmpty)
        {
            output.WriteWrapped(
                "remaining ",
                $"{Phrases.Count(effect.LeavesPairs.Length, "double failure", "double failures")}: {Phrases.List(effect.LeavesPairs.Select(p => Pair(p)), 3)}"
            );
        }
    }

    private static string Pair(IReadOnlyList<string> pair) =>
        pair[0] == pair[1] ? $"two instances of '{pair[0]}'" : $"'{pair[0]}' with '{pair[1]}'";

    private static string Number(double number) => number.ToString("0.##", CultureInfo.InvariantCulture);
}
