namespace Spof.Analysis.Calls;

/// <summary>
/// Finds, for each component, the path on which retries multiply most when that component fails. A path starts at its first
/// retrying call. Every later caller must propagate the failure, because otherwise nothing upstream retries.
/// </summary>
internal sealed class WorstRetryPaths
{
    private readonly RequestPaths _paths;

    /// <summary>The path with the largest factor to each component, separately for one retrying call and for several.</summary>
    private readonly Dictionary<(int Component, bool Several), RetryPathStep> _largestSteps = [];

    /// <summary>Computes the worst path to every component that a request reaches.</summary>
    /// <param name="paths">The call paths of a request.</param>
    /// <param name="isSustained">
    /// True to skip calls that may have a circuit breaker, leaving retries that last the whole outage.
    /// </param>
    public WorstRetryPaths(RequestPaths paths, bool isSustained = false)
    {
        _paths = paths;
        foreach (var hop in paths.Calls)
        {
            if (isSustained && hop.CanHaveCircuitBreaker)
            {
                continue;
            }

            if (hop.HasRetries)
            {
                RecordIfLarger(new RetryPathStep(hop, hop.Attempts, null), isMultiLayer: false);
            }

            if (hop.IsFailurePropagated)
            {
                ExtendPath(hop, isMultiLayer: false);
                ExtendPath(hop, isMultiLayer: true);
            }
        }
    }

    /// <summary>Returns the largest product of attempts on any path to the component, or 1 when no call retries.</summary>
    public double GetMaxFactor(int component) => FindLargestStep(component)?.CumulativeFactor ?? 1;

    /// <summary>
    /// Returns the largest product of attempts on paths with at least two retrying calls, or 1 if there is none.
    /// </summary>
    public double GetMultiLayerFactor(int component) => _largestSteps.GetValueOrDefault((component, true))?.CumulativeFactor ?? 1;

    /// <summary>
    /// Returns the path from the entry point that yields <see cref="GetMaxFactor"/>, with the attempts counted per call.
    /// </summary>
    public IReadOnlyList<(ComponentCall Hop, int Attempts)> GetMaxFactorPath(int component) =>
        BuildPath(FindLargestStep(component), component);

    /// <summary>Returns the path from the entry point that yields <see cref="GetMultiLayerFactor"/>.</summary>
    public IReadOnlyList<(ComponentCall Hop, int Attempts)> GetMultiLayerPath(int component) =>
        BuildPath(_largestSteps.GetValueOrDefault((component, true)), component);

    private RetryPathStep? FindLargestStep(int component)
    {
        var (one, several) = (
            _largestSteps.GetValueOrDefault((component, false)),
            _largestSteps.GetValueOrDefault((component, true))
        );
        return one is null || several?.CumulativeFactor >= one.CumulativeFactor ? several : one;
    }

    private void ExtendPath(ComponentCall hop, bool isMultiLayer)
    {
        if (_largestSteps.TryGetValue((hop.From, isMultiLayer), out var before))
        {
            RecordIfLarger(
                new RetryPathStep(hop, before.CumulativeFactor * hop.Attempts, before),
                isMultiLayer || hop.HasRetries
            );
        }
    }

    private void RecordIfLarger(RetryPathStep step, bool isMultiLayer)
    {
        var key = (step.Call.To, isMultiLayer);
        if (!_largestSteps.TryGetValue(key, out var largest) || step.CumulativeFactor > largest.CumulativeFactor)
        {
            _largestSteps[key] = step;
        }
    }

    private List<(ComponentCall Hop, int Attempts)> BuildPath(RetryPathStep? last, int component)
    {
        var counted = new List<(ComponentCall, int)>();
        var start = component;
        for (var step = last; step is not null; step = step.Previous)
        {
            counted.Add((step.Call, step.Call.Attempts));
            start = step.Call.From;
        }

        counted.Reverse();
        return [.. _paths.GetShortestPath(start).Select(h => (h, 1)), .. counted];
    }

    private sealed record RetryPathStep(ComponentCall Call, double CumulativeFactor, RetryPathStep? Previous);
}
