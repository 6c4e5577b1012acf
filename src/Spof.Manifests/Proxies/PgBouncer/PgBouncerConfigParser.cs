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
        var lines = source
            .Text.Split('\n')
            .Select(
                (text, i) =>
                    (
                        Words: text.Split([' ', '\t', '\r', '=', '\''], StringSplitOptions.RemoveEmptyEntries),
                        At: source.Origin.OffsetBy(i + 1, 1)
                    )
            )
            .Where(l => l.Words is [[not (';' or '#'), ..], ..])
            .ToList();
        var port = lines.Find(l => l.Words[0] == "listen_port").Words is [_, var stated]
            ? ProxyAddressParser.ParseListenPort(stated)
            : DefaultPort;
        var databases = lines
            .SkipWhile(l => l.Words[0] != "[databases]")
            .Skip(1)
            .TakeWhile(l => l.Words[0][0] != '[')
            .Select(l =>
                (Hosts: collector.ExpandVariables(l.Words.SkipWhile(w => w != "host").ElementAtOrDefault(1) ?? "").Text, l.At)
            )
            .DistinctBy(d => d.Hosts)
            .ToList();
        var backends = databases
            .SelectMany(d => d.Hosts.Split(',').Select(host => collector.CreateBackend(host, isBackup: false, d.At)))
            .ToList();
        string? reason = null;
        if (databases.Count != 1)
        {
            reason = "it is unknown which of its databases a client uses";
        }
        else if (backends.Contains(null))
        {
            reason = "the host cannot be read";
        }
        collector.AddRoute(
            port,
            null,
            null,
            backends.OfType<BackendDeclaration>(),
            reason,
            source.Origin,
            "databases",
            weakness: reason is null && backends.Count > 1 ? RoundRobinHostsWeakness : null
        );
        return collector.ToRoutes();
    }
}
