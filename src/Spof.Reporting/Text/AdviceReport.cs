using System.Globalization;

namespace Spof.Reporting;

/// <summary>Writes the output of <c>spof advise</c>: the recommended changes to a target, in order of priority.</summary>
/// <param name="output">The writer to write to.</param>
/// <param name="target">The analyzed deployment.</param>
/// <param name="unit">The name of the unit of the costs.</param>
/// <param name="commands">The builder of the suggested follow-up commands.</param>
/// <param name="screen">The width and color support of the terminal.</param>
public sealed class AdviceReport(
    TextWriter output,
    DeploymentTarget target,
    string unit,
    FollowUpCommands commands,
    TerminalStyle screen
)
{
    private readonly Dictionary<string, string> _names = NamedNode
        .GetAllInTarget(target)
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name, StringComparer.Ordinal);
    private readonly ChangeEffectText _effects = new(target);

    /// <summary>Writes the recommended changes, followed by the plan if there is one.</summary>
    /// <param name="advice">All changes, best first.</param>
    /// <param name="maxChanges">The maximum number of changes to list.</param>
    /// <param name="plan">The changes to make within a budget; null if no budget was specified.</param>
    public void Write(IReadOnlyCollection<Advice> advice, int maxChanges, AdvicePlan? plan)
    {
        if (advice.Count == 0)
        {
            output.WriteLine($"Target {SafeText.MakeSafe(target.Id)}: there is no single point of failure with a known fix.");
            output.WriteLine();
            return;
        }

        output.WriteWithHangingIndent(
            "",
            $"Target {target.Id}: {Phrases.FormatCount(advice.Count, "fix", "fixes")}, the most urgent first.",
            screen.Width
        );
        output.WriteWithHangingIndent("", $"Costs are in {unit}.", screen.Width);
        output.WriteLine();
        var number = 0;
        foreach (var change in advice.Take(maxChanges))
        {
            output.WriteWithHangingIndent($"{++number, 2}. ", $"{_effects.GetName(change.NodeId)}: {change.Text}", screen.Width);
            if (!change.Services.IsEmpty)
            {
                output.WriteWrapped("protects  ", ImpactText.ListServices(change.Services, maxItems: 6));
            }

            WriteEffect(change.Effect);
            if (change.Caution.Length > 0)
            {
                output.WriteWrapped("caveat    ", change.Caution);
            }

            var failCommand = SafeText.MakeSafe(commands.FormatFailCommand(GetUniqueNodeName(change), change.Id), 2000);
            output.WriteLine($"{WrappedText.Indent}try       {screen.FormatFaint(failCommand)}");
            output.WriteLine();
        }

        if (plan is not null)
        {
            Write(plan);
        }
    }

    /// <summary>Returns the name of the node to change, or its ID if the name is ambiguous.</summary>
    private string GetUniqueNodeName(Advice advice) =>
        _names.GetValueOrDefault(advice.NodeId) is { } name && _names.Values.Count(n => n == name) == 1 ? name : advice.NodeId;

    private void Write(AdvicePlan plan)
    {
        output.WriteLine(
            plan.Chosen.IsEmpty
                ? $"With a budget of {FormatNumber(plan.Budget)}: no change is possible."
                : $"With a budget of {FormatNumber(plan.Budget)}: {Phrases.FormatCount(plan.Chosen.Length, "change", "changes")}."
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
        output.WriteWrapped("resolves  ", Phrases.FormatList(effect.Removes.Select(_effects.GetName)));
        if (!effect.Gains.IsEmpty)
        {
            output.WriteWrapped("saves     ", _effects.DescribeSavings(effect, 3));
        }

        output.WriteWrapped("costs     ", FormatNumber(effect.Cost));
        if (!effect.RemainingDoubleFailures.IsEmpty)
        {
            var count = Phrases.FormatCount(effect.RemainingDoubleFailures.Length, "double failure", "double failures");
            var examples = Phrases.FormatList(
                effect.RemainingDoubleFailures.Select(pair => DescribeDoubleFailure(pair)),
                maxShown: 3
            );
            output.WriteWrapped("remaining ", $"{count}: {examples}");
        }
    }

    private static string DescribeDoubleFailure(IReadOnlyList<string> pair) =>
        pair is [var first, var second] && first == second
            ? $"two instances of '{first}'"
            : string.Join(" with ", pair.Select(name => $"'{name}'"));

    private static string FormatNumber(double number) => number.ToString("0.##", CultureInfo.InvariantCulture);
}
