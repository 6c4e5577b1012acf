namespace Spof.Shared;

/// <summary>Detects connection strings that open a database file on a single machine (SPOF2005).</summary>
internal static class LocalDatabaseFileCheck
{
    public const string Fix =
        "Use a database server that all replicas can reach. If the service is meant to run on one node, accept the risk.";

    public static ConnectionStringIssue? Analyze(string connectionString, bool isFromConfiguration, ConnectionUse use)
    {
        var isEmbedded = use.Driver == ConnectionDriver.Embedded;
        var path = isEmbedded ? GetEmbeddedDatabasePath(connectionString) : GetAttachedDatabasePath(connectionString);
        if (path is null || IsReadOnly(connectionString))
        {
            return null;
        }

        var isDeliberate = (isEmbedded || isFromConfiguration) && !IsTemplateDefault(connectionString);
        return new(
            Fix,
            isDeliberate ? null : "it may be a default that production replaces",
            use.Name,
            DescribeDatabaseFile(path, isEmbedded)
        );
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

    /// <summary>
    /// Returns true for a read-only database. Such a file ships with the application, so every instance has a copy.
    /// </summary>
    private static bool IsReadOnly(string text) =>
        string.Equals(ConnectionKeywords.Parse(text)?["mode"], "ReadOnly", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the path of the file that SQLite or LiteDB opens, or null. LiteDB also accepts a bare path.</summary>
    private static string? GetEmbeddedDatabasePath(string text)
    {
        var trimmed = text.Trim();
        if (SqliteConnectionString.IsInMemory(text) || trimmed == ":temp:")
        {
            return null;
        }

        if (text.IndexOf('=') < 0)
        {
            return trimmed.Length > 0 ? trimmed : null;
        }

        return SqliteConnectionString.GetFilePath(text) is { Length: > 0 } file && file != ":temp:" ? file : null;
    }

    /// <summary>Returns the path of the file that SQL Server attaches, "(localdb)" for LocalDB, or null.</summary>
    private static string? GetAttachedDatabasePath(string text)
    {
        if (ConnectionKeywords.Parse(text) is not { } keywords)
        {
            return null;
        }

        var server = keywords.GetFirstValue("server", "datasource", "address", "addr", "networkaddress");
        return server?.StartsWith("(localdb)", StringComparison.OrdinalIgnoreCase) == true
            ? "(localdb)"
            : keywords.GetFirstValue("attachdbfilename", "initialfilename", "extendedproperties");
    }

    private static string DescribeDatabaseFile(string path, bool isEmbedded)
    {
        if (path == "(localdb)")
        {
            return "LocalDB on one machine";
        }

        var file = path.Substring(path.LastIndexOfAny(['/', '\\', '|']) + 1);
        var kind = isEmbedded ? "a local database file" : "an attached database file";
        return file.Length is 0 or > 80 || Redaction.IsLikelySecret(file) ? kind : kind + " ('" + file + "')";
    }
}
