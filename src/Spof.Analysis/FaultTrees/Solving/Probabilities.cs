namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>Computes the exact probability of the top event and the importance measures of each basic event.</summary>
internal sealed class Probabilities
{
    // When an event contributes more than this share of the top event, P - q * Birnbaum loses too many digits to cancellation.
    private const double NearlyAll = 0.999;
    private readonly TopFunction _function;
    private readonly double[] _events;

    /// <param name="tree">A tree whose events all have a probability.</param>
    /// <param name="function">The solved top event of the tree.</param>
    public Probabilities(FaultTree tree, TopFunction function)
    {
        _function = function;
        _events = [.. tree.Events.Select(e => e.Probability!.Value)];
        (Top, var birnbaum) = function.Differentiate(_events);
        Importances = [.. _events.Select((_, e) => Importance(e, birnbaum[e]))];
    }

    public double Top { get; }

    public ImmutableArray<EventImportance> Importances { get; }

    private EventImportance Importance(int e, double birnbaum)
    {
        var q = _events[e];
        if (Top == 0)
        {
            return new EventImportance(e, birnbaum, double.NaN, double.NaN, double.NaN, double.NaN);
        }

        var without = q * birnbaum > NearlyAll * Top ? WithoutEvent(e) : Top - (q * birnbaum);
        var with = Math.Min(1, Top + ((1 - q) * birnbaum));
        return new EventImportance(e, birnbaum, q * birnbaum / Top, q * with / Top, with / Top, Top / without);
    }

    private double WithoutEvent(int e)
    {
        double[] events = [.. _events];
        events[e] = 0;
        return _function.Probability(events);
    }
}
