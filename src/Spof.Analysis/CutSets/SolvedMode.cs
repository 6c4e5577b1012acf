using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// The solutions of one mode under optimistic and pessimistic assumptions. Both are the same object when no unknown value
/// affects the result.
/// </summary>
internal sealed record SolvedMode(ModeSolution Favourable, ModeSolution Unfavourable)
{
    /// <param name="index">The target.</param>
    /// <param name="events">One event table per failure scope.</param>
    /// <param name="mode">The mode to solve.</param>
    /// <param name="maxOrder">The largest cut set size: 1 or 2.</param>
    /// <param name="earlier">Solutions of other modes to reuse. The new solutions are added to this list.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public static SolvedMode Solve(
        TargetIndex index,
        EventTable[] events,
        Mode mode,
        int maxOrder,
        List<ModeSolution> earlier,
        CancellationToken cancellation
    )
    {
        var favourable = Solve(Reading.Favourable);
        earlier.Insert(0, favourable);
        var unfavourable = Solve(Reading.Unfavourable);
        if (unfavourable.Families.AsSpan().SequenceEqual(favourable.Families))
        {
            return new(favourable, favourable);
        }

        earlier.Add(unfavourable);
        return new(favourable, unfavourable);

        ModeSolution Solve(Reading reading) =>
            ModeSolution.Solve(FunctionGraphBuilder.Build(index, mode, reading), events, maxOrder, earlier, cancellation);
    }

    /// <summary>Returns the optimistic solution for a certain cut set, and the pessimistic solution for a possible one.</summary>
    public ModeSolution For(Verdict verdict) => verdict == Verdict.Certain ? Favourable : Unfavourable;
}
