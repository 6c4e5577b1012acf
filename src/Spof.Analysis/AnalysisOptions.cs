namespace Spof.Analysis;

/// <summary>Options for <see cref="SystemAnalyzer"/>.</summary>
public sealed record AnalysisOptions
{
    public static AnalysisOptions Default { get; } = new();

    /// <summary>
    /// The largest number of failures in a cut set: 1 for single points of failure only, 2 to include double failures.
    /// Larger sets of instances and third parties are counted and listed separately.
    /// </summary>
    public int MaxOrder { get; init; } = 2;

    /// <summary>Whether to estimate the availability of entry points, which takes longer than finding the cut sets.</summary>
    public bool ShouldEstimateAvailability { get; init; } = true;

    /// <summary>Whether to recommend fixes. The analysis is repeated once for each candidate fix.</summary>
    public bool ShouldRecommendFixes { get; init; } = true;

    /// <summary>
    /// The largest number of components for which fixes are evaluated, because each fix needs all cut sets and availabilities.
    /// For a larger target, the assessment notes that advice is omitted. <see cref="SystemAnalyzer.RecommendFixes"/> has no such limit.
    /// </summary>
    public int MaxComponentsForAdvice { get; init; } = 2000;

    /// <summary>The factor applied to every load. For example, 0.8 analyzes 80% of the declared load.</summary>
    public decimal LoadFactor { get; init; } = 1;
}
