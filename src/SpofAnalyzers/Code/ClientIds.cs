namespace SpofAnalyzers.Code;

/// <summary>
/// Identifies a client in both the findings of rules and the call graph. A registered client or a <c>DbContext</c> has its name
/// as an ID, and every client has the place that creates it.
/// </summary>
internal static class ClientIds
{
    public static string FromLocation(Location location) => $"{location.SourceTree?.FilePath}@{location.SourceSpan}";
}
