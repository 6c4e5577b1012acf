namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>Computes the exact probability of the top event and the importance measures of each basic event.</summary>
internal sealed class FaultTreeProbabilities
{
    // When an event contributes more than this share of the top event, P - q * Birnbaum loses too many digits to cancellation.
    private const double DominantEventShare = 0.999;
    private readonly TopEventFunction _function;
    private readonly double[] _eventProbabilities;

    /// <summary>Computes all results.</summary>
    /// <param name="tree">A tree whose events all have a probability.</param>
    /// <param name="function">The solved top event of the tree.</param>
    public FaultTreeProbabilities(FaultTree tree, TopEventFunction function)
    {
        _function = function;
        _eventProbabilities = [.. tree.Events.Select(e => e.Probability!.Value)];
        (TopEventProbability, var birnbaum) = function.Differentiate(_eventProbabilities);
        Importances = [.. _eventProbabilities.Select((_, e) => ComputeImportance(e, birnbaum[e]))];
    }

    public double TopEventProbability { get; }

    public ImmutableArray<EventImportance> Importances { get; }

    private EventImportance ComputeImportance(int e, double birnbaum)
    {
        var eventProbability = _eventProbabilities[e];
        if (TopEventProbability == 0)
        {
            return new EventImportance(e, birnbaum, double.NaN, double.NaN, double.NaN, double.NaN);
        }

        var topIfEventAbsent =
            eventProbability * birnbaum > DominantEventShare * TopEventProbability
                ? ComputeProbabilityWithoutEvent(e)
                : TopEventProbability - (eventProbability * birnbaum);
        var topIfEventOccurs = Math.Min(1, TopEventProbability + ((1 - eventProbability) * birnbaum));
        return new EventImportance(
            e,
            birnbaum,
            eventProbability * birnbaum / TopEventProbability,
            eventProbability * topIfEventOccurs / TopEventProbability,
            topIfEventOccurs / TopEventProbability,
            TopEventProbability / topIfEventAbsent
        );
    }

    private double ComputeProbabilityWithoutEvent(int e)
    {
        double[] events = [.. _eventProbabilities];
        events[e] = 0;
        return _function.ComputeProbability(events);
    }
}
