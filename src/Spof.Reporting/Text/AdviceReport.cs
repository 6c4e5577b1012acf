using System.Globalization;

namespace Spof.Reporting;

/// <summary>What could be changed in a target, in the order in which to do it.</summary>
/// <param name="output">Where it is written.</param>
/// <param name="target">The target.</param>
/// <param name="unit">Unit of the prices, in words.</param>
/// <param name="commands">The commands that it names.</param>
public sealed class AdviceReport(TextWriter output, DeploymentTarget target, string unit, NextCommands commands)
{
    private readonly Dictionary<string, string> _names = NamedNode
        .AllInTarget(target)
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name, StringComparer.Ordinal);
    private readonly EffectText _effects = new(target);

    /// <param name="advice">All changes, best first.</param>
    /// <param name="most">How many are listed.</param>
    /// <param name="plan">Which ones to make with a budget; null when none was asked for.</param>
    public void Write(IReadOnlyCollection<Advice> advice, int most, AdvicePlan? plan)
    {
        if (advice.Count == 0)
        {
            output.WriteLine(
                $"Target {SafeText.MakeSafe(target.Id)}: no single point of failure that a change known here removes."
            );
            output.WriteLine();
            return;
        }

        output.WriteLine(
            $"Target {SafeText.MakeSafe(target.Id)}: {Words.Count(advice.Count, "change removes", "changes remove")} single points of failure. Cost in {SafeText.MakeSafe(unit)}."
        );
        output.WriteLine();
        var place = 0;
        foreach (var one in advice.Take(most))
        {
            output.WriteLine($"{++place, 2}. {SafeText.MakeSafe(one.Text, 500)}");
            if (_effects.Keeps(one) is { Length: > 0 } keeps)
            {
                output.WriteWrapped("cures     ", keeps);
            }

            WriteEffect(one.Effect);
            output.WriteWrapped("mind      ", one.Caution);
            output.WriteWrapped("try       ", commands.Fail(NameOf(one), one.Id));
            output.WriteLine();
        }

        if (plan is not null)
        {
            Write(plan);
        }
    }

    /// <summary>The name, unless another node has the same one.</summary>
    private string NameOf(Advice advice) =>
        _names.GetValueOrDefault(advice.NodeId) is { } name && _names.Values.Count(n => n == name) == 1 ? name : advice.NodeId;

    private void Write(AdvicePlan plan)
    {
        output.WriteLine(
            plan.Chosen.IsEmpty
                ? $"With a budget of {Number(plan.Budget)}: no change is possible."
                : $"With a budget of {Number(plan.Budget)}: {Words.Count(plan.Chosen.Length, "change", "changes")}."
        );
        foreach (var id in plan.Chosen)
        {
            output.WriteWrapped("make      ", id);
        }

        if (!plan.Chosen.IsEmpty)
        {
            WriteEffect(plan.Effect);
        }

        output.WriteLine();
    }

    private void WriteEffect(ChangeEffect effect)
    {
        output.WriteWrapped("removes   ", _effects.Names(effect.Removes));
        if (!effect.Gains.IsEmpty)
        {
            output.WriteWrapped("wins      ", _effects.Wins(effect, 3));
        }

        output.WriteWrapped("costs     ", Number(effect.Cost));
        if (!effect.LeavesPairs.IsEmpty)
        {
            output.WriteWrapped(
                "leaves    ",
                $"{Words.Count(effect.LeavesPairs.Length, "weak pair", "weak pairs")}: {Words.List(effect.LeavesPairs.Select(p => Pair(p)), 3)}"
            );
        }
    }

    private static string Pair(IReadOnlyList<string> pair) =>
        pair[0] == pair[1] ? $"two of '{pair[0]}'" : $"'{pair[0]}' with '{pair[1]}'";

    private static string Number(double number) => number.ToString("0.##", CultureInfo.InvariantCulture);
}
