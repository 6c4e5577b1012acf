namespace Spof.Text;

/// <summary>Detects connection strings that open a database file on a single machine (SPOF2005).</summary>
internal static class DatabaseFile
{
    public const string Fix =
        "Use a database server that all replicas can reach. If the service is meant to run on one node, accept the risk.";

    /// <summary>Words that suggest data which is safe to lose or is local by design.</summary>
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
        var path = isEmbedded ? FileOf(text) : Attached(text);
        if (path is null || IsExpendable(path) || IsReadOnly(text))
        {
            return null;
        }

        var isWarning = (isEmbedded || isConfigured) && !IsTemplateDefault(text);
        return new(Fix, isWarning, use.Name, Describe(path, isEmbedded));
    }

    /// <summary>
    /// Returns true for a connection string from a <c>dotnet new</c> template, where no database has been chosen yet.
    /// </summary>
    public static bool IsTemplateDefault(string text) =>
        text
            is "DataSource=app.db;Cache=Shared"
                or "DataSource=Data/app.db;Cache=Shared"
                or @"DataSource=Data\app.db;Cache=Shared"
        || text.StartsWith(@"Server=(localdb)\mssqllocaldb;Database=aspnet-", StringComparison.Ordinal);

    public static bool IsExpendable(string name) => KeyWords.SplitIntoWords(name).Any(Expendable.Contains);

    /// <summary>
    /// Returns true for a read-only database. Such a file ships with the application, so every instance has a copy.
    /// </summary>
    private static bool IsReadOnly(string text) =>
        string.Equals(ConnectionKeywords.Read(text)?["mode"], "ReadOnly", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the path of the file that SQLite or LiteDB opens, or null. LiteDB also accepts a bare path.</summary>
    private static string? FileOf(string text)
    {
        var trimmed = text.Trim();
        if (SqliteText.IsMemory(text) || trimmed == ":temp:")
        {
            return null;
        }

        if (text.IndexOf('=') < 0)
        {
            return trimmed.Length > 0 ? trimmed : null;
        }

        return SqliteText.File(text) is { Length: > 0 } file && file != ":temp:" ? file : null;
    }

    /// <summary>Returns the path of the file that SQL Server attaches, "(localdb)" for LocalDB, or null.</summary>
    private static string? Attached(string text)
    {
        if (ConnectionKeywords.Read(text) is not { } keywords)
        {
            return null;
        }

        var server = keywords.First("server", "datasource", "address", "addr", "networkaddress");
        return server?.StartsWith("(localdb)", StringComparison.OrdinalIgnoreCase) == true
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
