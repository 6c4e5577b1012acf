namespace Spof.Reporting;

/// <summary>Writes the number of minimal cut sets of each entry point by order, if orders above two were requested.</summary>
internal sealed class CutSetCountTable(TextWriter output, Assessment assessment)
{
    private const int NameWidth = 32;
    private const int CountWidth = 7;

    public void Write()
    {
        var cutSetsByTarget = assessment.System.AnalyzedTargets.Join(
            assessment.Targets,
            t => t.Id,
            a => a.TargetId,
            (t, a) => (t, a.HigherOrders)
        );
        foreach (var (target, cutSets) in cutSetsByTarget)
        {
            if (!cutSets.IsEmpty)
            {
                Write(target, cutSets);
            }
        }
    }

    private void Write(DeploymentTarget target, IEnumerable<HigherOrderCutSets> cutSets)
    {
        var names = target.EntryPoints.ToDictionary(e => e.Id, e => e.Describe(), StringComparer.Ordinal);
        var counted = cutSets.ToArray();
        var maxOrder = counted.Max(a => a.Counts.Length);
        output.WriteLine("Minimal cut sets of instances and third parties, by size");
        output.WriteLine(
            "  " + "".PadRight(NameWidth) + string.Concat(Enumerable.Range(1, maxOrder).Select(o => $"{o, CountWidth}"))
        );
        foreach (var cutSetsOfEntryPoint in counted)
        {
            var name =
                $"{SafeText.MakeSafe(names[cutSetsOfEntryPoint.EntryPointId])} ({DisplayText.Describe(cutSetsOfEntryPoint.Mode)})".PadRight(
                    NameWidth
                );
            output.WriteLine(
                cutSetsOfEntryPoint.NotComputedReason is { } reason
                    ? $"  {name} not computed: {SafeText.MakeSafe(reason)}"
                    : $"  {name}{string.Concat(cutSetsOfEntryPoint.Counts.Select(c => $"{c.Sets, CountWidth}"))}"
            );
        }

        output.WriteLine();
    }
}
