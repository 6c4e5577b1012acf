namespace Spof.Manifests.Proxies.PgBouncer;

/// <summary>Reads the hosts in the <c>[databases]</c> section of a PgBouncer configuration.</summary>
internal sealed class PgBouncerConfigParser : IProxyConfigParser
{
    private const int DefaultPort = 6432;

    private static readonly Weakness RoundRobinHostsWeakness = new(
        WeaknessKind.PartialFailover,
        "PgBouncer uses its hosts round-robin, ignoring which is the primary. Clients wait or fail while it tries a failed host.",
        new("Point PgBouncer at one host name that follows the primary.")
    );

    public string Format => "pgbouncer";

    public bool CanParse(string fileName, string text) =>
        fileName.EndsWith(".ini", StringComparison.Ordinal) && text.Contains("[databases]", StringComparison.Ordinal);

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        var lines = ReadLines(source);
        var port = lines.Find(line => line.Words[0] == "listen_port").Words is [_, var portText]
            ? ProxyAddressParser.ParseListenPort(portText)
            : DefaultPort;
        var databaseLines = lines
            .SkipWhile(line => line.Words[0] != "[databases]")
            .Skip(1)
            .TakeWhile(line => !line.Words[0].StartsWith('['));
        var databases = databaseLines
            .Select(line => (Hosts: collector.ExpandVariables(GetHostSetting(line.Words)).Text, line.At))
            .DistinctBy(database => database.Hosts)
            .ToList();
        var backends = databases
            .SelectMany(d => d.Hosts.Split(',').Select(host => collector.CreateBackend(host, isBackup: false, d.At)))
            .ToList();
        string? unknownReason = null;
        if (databases.Count != 1)
        {
            unknownReason = "it is unknown which of its databases a client uses";
        }
        else if (backends.Contains(null))
        {
            unknownReason = "the host cannot be read";
        }

        collector.AddRoute(
            port,
            host: null,
            path: null,
            backends.OfType<BackendDeclaration>(),
            unknownReason,
            source.Origin,
            "databases",
            weakness: unknownReason is null && backends.Count > 1 ? RoundRobinHostsWeakness : null
        );
        return collector.ToRoutes();
    }

    /// <summary>Splits each line into words, and omits blank lines and comments.</summary>
    private static List<(string[] Words, SourcePosition At)> ReadLines(ProxyConfigSource source)
    {
        var lines = new List<(string[] Words, SourcePosition At)>();
        foreach (var (index, text) in source.Text.Split('\n').Index())
        {
            var words = text.Split([' ', '\t', '\r', '=', '\''], StringSplitOptions.RemoveEmptyEntries);
            if (words.Length > 0 && words[0][0] is not (';' or '#'))
            {
                lines.Add((words, source.Origin.OffsetBy(index + 1, 1)));
            }
        }

        return lines;
    }

    private static string GetHostSetting(string[] words) => words.SkipWhile(word => word != "host").ElementAtOrDefault(1) ?? "";
}
