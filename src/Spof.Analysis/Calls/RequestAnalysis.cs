using Spof.Analysis.Graphs;

namespace Spof.Analysis.Calls;

/// <summary>Analyzes how retries and timeouts affect a request to each entry point when a dependency fails or hangs.</summary>
internal static class RequestAnalysis
{
    /// <summary>
    /// Computes how retries multiply and timeouts nest along the calls of each entry point. The result is empty if no client
    /// has known retry or timeout settings.
    /// </summary>
    public static ImmutableArray<EntryPointCallAnalysis> AnalyzeRequests(TargetIndex index, CancellationToken cancellation)
    {
        if (!index.Target.Dependencies.Any(d => HasRetryOrTimeoutSettings(d.Client)))
        {
            return [];
        }

        var graph = new ComponentCallGraph(index);
        var analyses = ImmutableArray.CreateBuilder<EntryPointCallAnalysis>();
        foreach (var entryPoint in index.Target.EntryPoints)
        {
            cancellation.ThrowIfCancellationRequested();
            if (index.IndexOf(entryPoint.ComponentId) is >= 0 and var entryComponent)
            {
                analyses.Add(new EntryPointCallAnalysis(graph, entryPoint, entryComponent));
            }
        }

        return analyses.ToImmutable();
    }

    private static bool HasRetryOrTimeoutSettings(Resilience? client) =>
        client
            is { HasRetry: true }
                or { HasHedging: true }
                or { TimeoutSeconds: not null }
                or { TotalSeconds: not null }
                or { IsUnlimited: true };
}
