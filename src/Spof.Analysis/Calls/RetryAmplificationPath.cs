namespace Spof.Analysis.Calls;

/// <summary>A call path on which several layers retry, so that their attempts multiply.</summary>
/// <param name="AmplificationFactor">The product of the attempts.</param>
/// <param name="IsSustained">True when no circuit breaker stops the retries.</param>
/// <param name="Hops">The calls from the first retrying call to the failing component.</param>
internal sealed record RetryAmplificationPath(double AmplificationFactor, bool IsSustained, IReadOnlyList<ComponentCall> Hops)
{
    /// <summary>
    /// The smallest factor that is reported: three attempts in each of two layers. Two attempts in each give only four requests,
    /// which a failing service can tolerate.
    /// </summary>
    private const double MinReportedFactor = 9;

    /// <summary>
    /// Returns the worst path to each component that is called with retries and reaches the minimum factor. Paths without a
    /// circuit breaker are preferred.
    /// </summary>
    public static IEnumerable<RetryAmplificationPath> FindReportablePaths(RequestPaths paths, WorstRetryPaths worst)
    {
        if (!paths.Components.Any(c => worst.GetMultiLayerFactor(c) >= MinReportedFactor))
        {
            yield break;
        }

        var sustained = new WorstRetryPaths(paths, isSustained: true);
        foreach (var component in paths.Components.Where(c => worst.GetMultiLayerFactor(c) >= MinReportedFactor))
        {
            var isSustained = sustained.GetMultiLayerFactor(component) >= MinReportedFactor;
            var reportedPaths = isSustained ? sustained : worst;
            var hops = reportedPaths.GetMultiLayerPath(component).Select(h => h.Hop).SkipWhile(h => !h.HasRetries).ToArray();
            if (hops[^1].HasRetries)
            {
                yield return new RetryAmplificationPath(reportedPaths.GetMultiLayerFactor(component), isSustained, hops);
            }
        }
    }
}
