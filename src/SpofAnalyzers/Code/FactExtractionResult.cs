namespace SpofAnalyzers.Code;

/// <summary>The facts that an extractor found, with statistics on how many calls could be bound.</summary>
/// <param name="Facts">The extracted facts.</param>
/// <param name="CandidateCount">The number of calls that were examined because of their name.</param>
/// <param name="BoundCount">The number of candidates that were bound to a symbol.</param>
/// <param name="MatchedByNameCount">The number of unbound candidates that were recognized by their name and context.</param>
internal sealed record FactExtractionResult<T>(
    IReadOnlyList<T> Facts,
    int CandidateCount,
    int BoundCount,
    int MatchedByNameCount
);
