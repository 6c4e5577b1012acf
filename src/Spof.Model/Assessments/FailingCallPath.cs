namespace Spof.Model;

/// <summary>The evidence from the call graph that confirms a code finding.</summary>
/// <param name="Entry">The name of one route, consumer or job that fails.</param>
/// <param name="EntryCount">The number of all that fail; at least 1.</param>
/// <param name="Steps">The path from <paramref name="Entry"/> to the remote call, with one location for each method.</param>
public sealed record FailingCallPath(string Entry, int EntryCount, ImmutableArray<Evidence> Steps)
{
    /// <summary>Returns a sentence without a period, such as "GET /orders and 11 more fail".</summary>
    public string Describe() => EntryCount == 1 ? $"{Entry} fails" : $"{Entry} and {EntryCount - 1} more fail";
}
