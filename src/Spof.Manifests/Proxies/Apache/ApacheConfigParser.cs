namespace Spof.Manifests.Proxies.Apache;

/// <summary>Reads Apache httpd <c>ProxyPass</c> directives and their balancers (mod_proxy, mod_proxy_balancer).</summary>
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
                    var unknownReason =
                        backends.Count == 0 || backends.Contains(null) ? "its addresses are not in this file" : null;
                    var sentPath = url.Split('/', 4) is [_, _, _, var sent] ? RewrittenPath.Start("/" + sent) : "/";
                    var settingNames = ofBalancer
                        .Append(line)
                        .SelectMany(l => l.Words)
                        .Select(w => w.Split('=')[0].ToLowerInvariant());
                    collector.AddRoute(
                        port,
                        host,
                        path,
                        backends.OfType<BackendDeclaration>(),
                        unknownReason,
                        line.At,
                        $"ProxyPass {path}",
                        sentPath: sentPath,
                        weakness: backends.Count < 2 ? null : FailoverOf([.. settingNames])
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

    /// <summary>Returns each directive, with a lowercase name and the argument of its <c>Proxy</c> or <c>Location</c>.</summary>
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
                section = words switch
                {
                    ["<proxy" or "<location", var argument, ..] => argument,
                    ["</proxy" or "</location", ..] => null,
                    _ => section,
                };
                yield return (words, section, collector.Source.Origin.Within(number + 1, 1));
            }
        }
    }
}
