namespace Spof.Shared;

/// <summary>Determines which database a SQLite connection string opens.</summary>
internal static class SqliteConnectionString
{
    /// <summary>
    /// Returns true for <c>:memory:</c>, <c>Mode=Memory</c>, and an empty data source, which opens a temporary file.
    /// </summary>
    public static bool IsInMemory(string text)
    {
        var keywords = ConnectionKeywords.Parse(text);
        var source = GetDataSource(keywords);
        if (text.Trim() == ":memory:" || string.Equals(keywords?["mode"], "Memory", StringComparison.OrdinalIgnoreCase))
        {
            return true;
        }

        if (source is null)
        {
            return false;
        }

        return source.Split('?')[0] is ":memory:" or "file::memory:" or ""
            || source.IndexOf("mode=memory", StringComparison.OrdinalIgnoreCase) >= 0;
    }

    /// <summary>Returns the path of the database file, or null if the connection string does not specify one.</summary>
    public static string? GetFilePath(string text) => IsInMemory(text) ? null : GetDataSource(ConnectionKeywords.Parse(text));

    private static string? GetDataSource(ConnectionKeywords? keywords) => keywords?.GetFirstValue("datasource", "filename");
}
