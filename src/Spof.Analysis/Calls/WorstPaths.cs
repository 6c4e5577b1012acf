namespace Spof.Analysis.Calls;

/// <summary>
/// Finds, for each component, the path on which retries multiply most when that component fails. A path starts at its first
/// retrying call. Every later caller must propagate the failure, because otherwise nothing upstream retries.
/// </summary>
internal sealed class WorstPaths
{
    private readonly RequestPaths _paths;

    /// <summary>The path with the largest factor to each component, separately for one retrying call and for several.</summary>
    private readonly Dictionary<(int Component, bool Several), Step> _best = [];

    /// <param name="paths">The call paths of a request.</param>
    /// <param name="isSustained">
    /// True to skip calls that may have a circuit breaker, leaving retries that last the whole outage.
    /// </param>
    public WorstPaths(RequestPaths paths, bool isSustained = false)
    {
        _paths = paths;
        foreach (var hop in paths.Hops)
        {
            if (isSustained && hop.MayEnd)
            {
                continue;
            }

            if (hop.Repeats)
            {
                Take(new Step(hop, hop.Attempts, null), several: false);
            }

            if (hop.Fails)
            {
                Extend(hop, several: false);
                Extend(hop, several: true);
            }
        }
    }

    /// <summary>Returns the largest product of attempts on any path to the component, or 1 when no call retries.</summary>
    public double Factor(int component) => Best(component)?.Factor ?? 1;

    /// <summary>
    /// Returns the largest product of attempts on paths with at least two retrying calls, or 1 if there is none.
    /// </summary>
    public double Multiplied(int component) => _best.GetValueOrDefault((component, true))?.Factor ?? 1;

    /// <summary>
    /// Returns the path from the entry point that yields <see cref="Factor"/>, with the attempts counted per call.
    /// </summary>
    public IReadOnlyList<(ComponentCall Hop, int Attempts)> PathTo(int component) => PathOf(Best(component), component);

    /// <summary>Returns the path from the entry point that yields <see cref="Multiplied"/>.</summary>
    public IReadOnlyList<(ComponentCall Hop, int Attempts)> MultipliedPathTo(int component) =>
        PathOf(_best.GetValueOrDefault((component, true)), component);

    private Step? Best(int component)
    {
        var (one, several) = (_best.GetValueOrDefault((component, false)), _best.GetValueOrDefault((component, true)));
        return one is null || several?.Factor >= one.Factor ? several : one;
    }

    private void Extend(ComponentCall hop, bool several)
    {
        if (_best.TryGetValue((hop.From, several), out var before))
        {
            Take(new Step(hop, before.Factor * hop.Attempts, before), several || hop.Repeats);
        }
    }

    private void Take(Step step, bool several)
    {
        var key = (step.Hop.To, several);
        if (!_best.TryGetValue(key, out var known) || step.Factor > known.Factor)
        {
            _best[key] = step;
        }
    }

    private List<(ComponentCall Hop, int Attempts)> PathOf(Step? last, int component)
    {
        var counted = new List<(ComponentCall, int)>();
        var start = component;
        for (var step = last; step is not null; step = step.Before)
        {
            counted.Add((step.Hop, step.Hop.Attempts));
            start = step.Hop.From;
        }

        counted.Reverse();
        return [.. _paths.WayTo(start).Select(h => (h, 1)), .. counted];
    }

    private sealed record Step(ComponentCall Hop, double Factor, Step? Before);
}
