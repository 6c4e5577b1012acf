namespace Spof.Manifests.Proxies.Apache;

/// <summary>Reads <c>ProxyPass</c> of Apache httpd, and the balancers that it names (mod_proxy, mod_proxy_balancer).</summary>
internal sealed class ApacheConfigParser : IProxyConfigParser
{
    private const string Balancer = "balancer://";

    public string Format => "apache";

    public bool Claims(string fileName, string text) =>
        fileName.EndsWith(".conf", StringComparison.Ordinal)
        && text.Split('\n').Any(l => l.TrimStart().StartsWith("ProxyPass", StringComparison.OrdinalIgnoreCase));

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        var lines = LinesOf(collector).ToList();
        var (port, host) = (default(int?), default(string));
        foreach (var line in lines)
        {
            switch (line.Words)
            {
                case ["<virtualhost" or "</virtualhost", ..]:
                    (port, host) = (BackendAddress.ListenPort(line.Words[^1]), null);
                    break;
                case ["servername", var name] when port is not null:
                    host = name;
                    break;
                case ["proxypass" or "proxypassmatch", .. var arguments]
                    when Array.FindIndex(arguments, a => a.Contains("://", StringComparison.Ordinal)) is >= 0 and var to:
                    var (path, url) = (to == 0 ? line.Section : arguments[0], arguments[to]);
                    var ofBalancer = lines.FindAll(l => BalancerOf(url) is { } named && BalancerOf(l.Section) == named);
                    var backends = BalancerOf(url) is null
                        ? [collector.Backend(url, isBackup: false, line.At)]
                        : ofBalancer
                            .FindAll(l => l.Words is ["balancermember", _, ..])
                            .ConvertAll(l => collector.Backend(l.Words[1], l.Words.Contains("status=+H"), l.At));
                    collector.AddRoute(
                        port,
                        host,
                        path,
                        backends.OfType<BackendDeclaration>(),
                        backends.Count == 0 || backends.Contains(null) ? "its addresses are not in this file" : null,
                        line.At,
                        $"ProxyPass {path}",
                        sentPath: url.Split('/', 4) is [_, _, _, var sent] ? RewrittenPath.Start("/" + sent) : "/",
                        weakness: backends.Count < 2
                            ? null
                            : FailoverOf([
                                .. ofBalancer
                                    .Append(line)
                                    .SelectMany(l => l.Words)
                                    .Select(w => w.Split('=')[0].ToLowerInvariant()),
                            ])
                    );
                    break;
            }
        }

        return collector.ToRoutes();
    }

    private static Weakness? FailoverOf(HashSet<string> settings) =>
        settings.Contains("hcmethod") || settings.Contains("hctemplate")
            ? null
            : BackendFailover.Partial(
                "Apache",
                settings.Contains("failontimeout"),
                settings.Contains("failonstatus"),
                BackendFailover.HealthCheck("Set 'hcmethod=GET' and 'hcuri' on each 'BalancerMember'.")
            );

    private static string? BalancerOf(string? url) =>
        url?.StartsWith(Balancer, StringComparison.Ordinal) == true ? url[Balancer.Length..].Split('/')[0] : null;

    /// <summary>Each directive, its name in lower case, with the argument of the section <c>Proxy</c> or <c>Location</c> around it.</summary>
    private static IEnumerable<(string[] Words, string? Section, SourcePosition At)> LinesOf(RouteCollector collector)
    {
        string? section = null;
        foreach (var (number, text) in collector.Source.Text.Split('\n').Index())
        {
            if (
                collector.Expand(text).Text.Split([' ', '\t', '\r', '"', '>'], StringSplitOptions.RemoveEmptyEntries)
                is [_, ..] words
            )
            {
                words[0] = words[0].ToLowerInvariant();
                section =
                    words is ["<proxy" or "<location", var argument, ..] ? argument
                    : words[0] is "</proxy" or "</location" ? null
                    : section;
                yield return (words, section, collector.Source.Origin.Within(number + 1, 1));
            }
        }
    }
}
