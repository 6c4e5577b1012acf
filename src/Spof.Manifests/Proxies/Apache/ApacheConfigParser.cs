namespace Spof.Manifests.Proxies.Apache;

/// <summary>Reads Apache httpd <c>ProxyPass</c> directives and their balancers (mod_proxy, mod_proxy_balancer).</summary>
internal sealed class ApacheConfigParser : IProxyConfigParser
{
    private const string BalancerScheme = "balancer://";

    public string Format => "apache";

    public bool CanParse(string fileName, string text) =>
        fileName.EndsWith(".conf", StringComparison.Ordinal)
        && text.Split('\n').Any(l => l.TrimStart().StartsWith("ProxyPass", StringComparison.OrdinalIgnoreCase));

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        var lines = ReadDirectives(collector).ToList();
        var (port, host) = (default(int?), default(string));
        foreach (var line in lines)
        {
            switch (line.Words)
            {
                case ["<virtualhost" or "</virtualhost", ..]:
                    (port, host) = (ProxyAddressParser.ParseListenPort(line.Words[^1]), null);
                    break;
                case ["servername", var name] when port is not null:
                    host = name;
                    break;
                case ["proxypass" or "proxypassmatch", .. var arguments]
                    when Array.FindIndex(arguments, a => a.Contains("://", StringComparison.Ordinal)) is >= 0 and var urlIndex:
                    var (path, url) = (urlIndex == 0 ? line.Section : arguments[0], arguments[urlIndex]);
                    var balancerLines = lines.FindAll(l =>
                        GetBalancerName(url) is { } balancerName && GetBalancerName(l.Section) == balancerName
                    );
                    var backends = GetBalancerName(url) is null
                        ? [collector.CreateBackend(url, isBackup: false, line.At)]
                        : balancerLines
                            .FindAll(l => l.Words is ["balancermember", _, ..])
                            .ConvertAll(l => collector.CreateBackend(l.Words[1], l.Words.Contains("status=+H"), l.At));
                    var unknownReason =
                        backends.Count == 0 || backends.Contains(null) ? "its addresses are not in this file" : null;
                    var rewrittenPathPrefix = url.Split('/', 4) is [_, _, _, var urlPath]
                        ? RewrittenPath.GetConstantPrefix("/" + urlPath)
                        : "/";
                    var settingNames = balancerLines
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
                        rewrittenPathPrefix: rewrittenPathPrefix,
                        weakness: backends.Count < 2 ? null : FindFailoverWeakness([.. settingNames])
                    );
                    break;
            }
        }

        return collector.ToRoutes();
    }

    private static Weakness? FindFailoverWeakness(HashSet<string> settings) =>
        settings.Contains("hcmethod") || settings.Contains("hctemplate")
            ? null
            : BackendFailover.CreatePartialFailoverWeakness(
                "Apache",
                settings.Contains("failontimeout"),
                settings.Contains("failonstatus"),
                BackendFailover.CreateHealthCheckFix("Set 'hcmethod=GET' and 'hcuri' on each 'BalancerMember'.")
            );

    private static string? GetBalancerName(string? url) =>
        url?.StartsWith(BalancerScheme, StringComparison.Ordinal) == true ? url[BalancerScheme.Length..].Split('/')[0] : null;

    /// <summary>Returns each directive, with a lowercase name and the argument of its <c>Proxy</c> or <c>Location</c>.</summary>
    private static IEnumerable<(string[] Words, string? Section, SourcePosition At)> ReadDirectives(RouteCollector collector)
    {
        string? section = null;
        foreach (var (number, text) in collector.Source.Text.Split('\n').Index())
        {
            var expanded = collector.ExpandVariables(text).Text;
            var words = expanded.Split([' ', '\t', '\r', '"', '>'], StringSplitOptions.RemoveEmptyEntries);
            if (words.Length > 0)
            {
                words[0] = words[0].ToLowerInvariant();
                section = words switch
                {
                    ["<proxy" or "<location", var argument, ..] => argument,
                    ["</proxy" or "</location", ..] => null,
                    _ => section,
                };
                yield return (words, section, collector.Source.Origin.OffsetBy(number + 1, 1));
            }
        }
    }
}
