namespace Spof.Text;

/// <summary>Determines which database a SQLite connection string opens.</summary>
internal static class SqliteText
{
    /// <summary>
    /// Returns true for <c>:memory:</c>, <c>Mode=Memory</c>, and an empty data source, which opens a temporary file.
    /// </summary>
    public static bool IsMemory(string text)
    {
        var keywords = ConnectionKeywords.Read(text);
        var source = Source(keywords);
        return text.Trim() == ":memory:"
            || string.Equals(keywords?["mode"], "Memory", StringComparison.OrdinalIgnoreCase)
            || source is ":memory:"
            || (source is not null && source.Length == 0)
            || (source is not null && source.IndexOf("mode=memory", StringComparison.OrdinalIgnoreCase) >= 0);
    }

    /// <summary>Returns the path of the database file, or null if the connection string does not specify one.</summary>
    public static string? File(string text) => IsMemory(text) ? null : Source(ConnectionKeywords.Read(text));

    private static string? Source(ConnectionKeywords? keywords) => keywords?.First("datasource", "filename");
}
