namespace Spof.Analysis.Calls;

/// <summary>
/// For each component the path on which attempts multiply most when it fails. A path counts from its first call that repeats; between that one and
/// the component every caller must fail with what it calls, or nobody above it would try again.
/// </summary>
internal sealed class WorstPaths
{
    private readonly RequestPaths _paths;

    /// <summary>Best product that ends in a component, by whether one call on the way repeats or several.</summary>
    private readonly Dictionary<(int Component, bool Several), Step> _best = [];

    /// <param name="paths">The ways of a request.</param>
    /// <param name="isSustained">True to leave out what a circuit breaker ends, or may end: what is left goes on as long as the failure does.</param>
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

    /// <summary>Largest product of attempts that ends in the component; 1 when nothing on the way repeats.</summary>
    public double Factor(int component) => Best(component)?.Factor ?? 1;

    /// <summary>The same where at least two calls on the way repeat, which is what multiplies; 1 when there is no such way.</summary>
    public double Multiplied(int component) => _best.GetValueOrDefault((component, true))?.Factor ?? 1;

    /// <summary>The way of <see cref="Factor"/> from the entry point, with the attempts that count.</summary>
    public IReadOnlyList<(ComponentCall Hop, int Attempts)> PathTo(int component) => PathOf(Best(component), component);

    /// <summary>The way of <see cref="Multiplied"/>.</summary>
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
