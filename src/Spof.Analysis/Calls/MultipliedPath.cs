namespace Spof.Analysis.Calls;

/// <summary>A call path on which several layers retry, so that their attempts multiply.</summary>
/// <param name="Factor">The product of the attempts.</param>
/// <param name="IsSustained">True when no circuit breaker stops the retries.</param>
/// <param name="Hops">The calls from the first retrying call to the failing component.</param>
internal sealed record MultipliedPath(double Factor, bool IsSustained, IReadOnlyList<ComponentCall> Hops)
{
    /// <summary>
    /// The smallest factor that is reported: three attempts in each of two layers. Two attempts in each give only four requests,
    /// which a failing service can tolerate.
    /// </summary>
    private const double MinFactor = 9;

    /// <summary>
    /// Returns the worst path to each component that is called with retries and reaches the minimum factor. Paths without a
    /// circuit breaker are preferred.
    /// </summary>
    public static IEnumerable<MultipliedPath> FromWorstPaths(RequestPaths paths, WorstPaths worst)
    {
        if (!paths.Components.Any(c => worst.Multiplied(c) >= MinFactor))
        {
            yield break;
        }

        var sustained = new WorstPaths(paths, isSustained: true);
        foreach (var component in paths.Components.Where(c => worst.Multiplied(c) >= MinFactor))
        {
            var isSustained = sustained.Multiplied(component) >= MinFactor;
            var shown = isSustained ? sustained : worst;
            var hops = shown.MultipliedPathTo(component).Select(h => h.Hop).SkipWhile(h => !h.Repeats).ToArray();
            if (hops[^1].Repeats)
            {
                yield return new MultipliedPath(shown.Multiplied(component), isSustained, hops);
            }
        }
    }
}
