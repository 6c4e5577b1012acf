namespace Spof.Text;

/// <summary>Connection strings that open a file of one machine: SPOF2005.</summary>
internal static class DatabaseFile
{
    public const string Fix =
        "Use a database server that all replicas can reach. If the service is meant to run on one node, accept the risk.";

    /// <summary>Words of what can be lost or is local by nature.</summary>
    private static readonly HashSet<string> Expendable = new(StringComparer.Ordinal)
    {
        "cache",
        "caches",
        "cached",
        "caching",
        "queue",
        "queues",
        "outbox",
        "log",
        "logs",
        "logging",
        "temp",
        "tmp",
        "buffer",
        "spool",
        "offline",
        "index",
        "metrics",
        "telemetry",
        "local",
    };

    public static ConnectionVerdict? In(string text, bool isConfigured, ConnectionUse use)
    {
        var isEmbedded = use.Driver == ConnectionDriver.Embedded;
        return (isEmbedded ? FileOf(text) : Attached(text)) is { } place && !IsExpendable(place) && !IsReadOnly(text)
            ? new(Fix, (isEmbedded || isConfigured) && !IsTemplateDefault(text), use.Name, Describe(place, isEmbedded))
            : null;
    }

    /// <summary>Returns true for the connection strings that <c>dotnet new</c> writes. Such a project has not chosen its database yet.</summary>
    public static bool IsTemplateDefault(string text) =>
        text
            is "DataSource=app.db;Cache=Shared"
                or "DataSource=Data/app.db;Cache=Shared"
                or @"DataSource=Data\app.db;Cache=Shared"
        || text.StartsWith(@"Server=(localdb)\mssqllocaldb;Database=aspnet-", StringComparison.Ordinal);

    public static bool IsExpendable(string name) => KeyWords.SplitIntoWords(name).Any(Expendable.Contains);

    /// <summary>A file that is only read ships with the application, so every instance has it.</summary>
    private static bool IsReadOnly(string text) =>
        string.Equals(ConnectionKeywords.Read(text)?["mode"], "ReadOnly", StringComparison.OrdinalIgnoreCase);

    /// <summary>Path of the file that SQLite or LiteDB opens; LiteDB also takes the path alone.</summary>
    private static string? FileOf(string text) =>
        SqliteText.IsMemory(text) || text.Trim() == ":temp:" ? null
        : text.IndexOf('=') < 0 ? (text.Trim().Length > 0 ? text.Trim() : null)
        : SqliteText.File(text) is { Length: > 0 } file && file != ":temp:" ? file
        : null;

    private static string? Attached(string text)
    {
        var keywords = ConnectionKeywords.Read(text);
        return keywords is null ? null
            : keywords
                .First("server", "datasource", "address", "addr", "networkaddress")
                ?.StartsWith("(localdb)", StringComparison.OrdinalIgnoreCase) == true
                ? "(localdb)"
            : keywords.First("attachdbfilename", "initialfilename", "extendedproperties");
    }

    private static string Describe(string place, bool isEmbedded)
    {
        if (place == "(localdb)")
        {
            return "LocalDB on one machine";
        }

        var file = place.Substring(place.LastIndexOfAny(['/', '\\', '|']) + 1);
        var kind = isEmbedded ? "a local database file" : "an attached database file";
        return file.Length is 0 or > 80 || Redaction.LooksSecret(file) ? kind : kind + " ('" + file + "')";
    }
}
