using Spof.Manifests.Containers;

namespace Spof.Manifests.Proxies.Caddy;

/// <summary>Reads the <c>reverse_proxy</c> directives of a Caddyfile, with their site, path matcher and upstreams.</summary>
internal sealed class CaddyConfigParser : IProxyConfigParser
{
    private const int MaxDepth = 32;

    public string Format => "caddy";

    public bool Claims(string fileName, string text)
    {
        var name = RootedPath.FileName(fileName);
        return name.StartsWith("Caddyfile", StringComparison.OrdinalIgnoreCase)
            || name.EndsWith(".caddy", StringComparison.OrdinalIgnoreCase);
    }

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        new Reading(collector, CaddyLine.Split(source.Text, source.Origin)).Run();
        return collector.ToRoutes();
    }

    private sealed class Reading(RouteCollector collector, IReadOnlyList<CaddyLine> lines)
    {
        private readonly Dictionary<string, string> _matchers = new(StringComparer.Ordinal);
        private int _at;
        private string? _host;
        private int? _port;

        public void Run()
        {
            while (_at < lines.Count)
            {
                var line = lines[_at++];
                if (!line.Opens || _host is not null || _port is not null)
                {
                    // A file with a single site can omit the braces. Its first line is then the site address.
                    if (_host is null && _port is null && line.Words.Length > 0 && !IsDirective(line.Words[0]))
                    {
                        Site(line.Words);
                    }
                    else
                    {
                        Directive(line, null, 0);
                    }

                    continue;
                }

                if (line.Words.Length == 0 || line.Words[0].StartsWith('('))
                {
                    SkipBlock();
                    continue;
                }

                _matchers.Clear();
                Site(line.Words);
                Block(null, 1);
                if (_at >= lines.Count && !lines[^1].Closes)
                {
                    collector.AddGap(new Gap(line.At, "caddy: block has no closing brace", GapKind.Error));
                }

                _host = null;
                _port = null;
            }
        }

        private void Site(string[] addresses)
        {
            var address = BackendAddress.Parse(addresses[0].TrimEnd(','));
            var text = collector.Expand(addresses[0].TrimEnd(',')).Text;
            var isPortOnly = text.StartsWith(':');
            _host = isPortOnly || addresses.Length > 1 ? null : address?.Host;
            if (isPortOnly)
            {
                _port = BackendAddress.ListenPort(text);
            }
            else if (addresses.Length > 1 || address is null)
            {
                _port = null;
            }
            else
            {
                _port = address.Port ?? (address.Scheme == "http" ? 80 : 443);
            }
        }

        private void Block(string? path, int depth)
        {
            while (_at < lines.Count)
            {
                var line = lines[_at++];
                if (line.Closes)
                {
                    return;
                }

                if (depth > MaxDepth)
                {
                    collector.AddGap(new Gap(line.At, $"caddy: blocks nest deeper than {MaxDepth} levels", GapKind.Error));
                    _at = lines.Count;
                    return;
                }

                Directive(line, path, depth);
            }
        }

        private void Directive(CaddyLine line, string? path, int depth)
        {
            switch (line.Words)
            {
                case [['@', ..] name, "path", .. var patterns] when !line.Opens && patterns.Length > 0:
                    _matchers[name] = patterns[0];
                    break;
                case [['@', ..] name] when line.Opens:
                    Matcher(name);
                    break;
                case ["reverse_proxy", .. var arguments]:
                    ReverseProxy(line, arguments, path);
                    break;
                case ["handle" or "handle_path" or "route", .. var arguments] when line.Opens:
                    Block(Matched(arguments, out _) ?? path, depth + 1);
                    break;
                case ["file_server" or "respond" or "redir", ..]:
                    collector.AddOwnPort(_port);
                    if (line.Opens)
                    {
                        SkipBlock();
                    }

                    break;
                default:
                    if (line.Opens)
                    {
                        SkipBlock();
                    }

                    break;
            }
        }

        private void Matcher(string name)
        {
            while (_at < lines.Count && !lines[_at].Closes)
            {
                if (lines[_at].Words is ["path", var pattern, ..])
                {
                    _matchers[name] = pattern;
                }

                if (lines[_at++].Opens)
                {
                    SkipBlock();
                }
            }

            _at++;
        }

        private void ReverseProxy(CaddyLine line, string[] arguments, string? outer)
        {
            var path = Matched(arguments, out var taken) ?? outer;
            var upstreams = arguments[taken..].ToList();
            string? reason = null;
            var first = _at;
            if (line.Opens)
            {
                while (_at < lines.Count && !lines[_at].Closes)
                {
                    var inner = lines[_at++];
                    if (inner.Words is ["to", .. var more])
                    {
                        upstreams.AddRange(more);
                    }
                    else if (inner.Words is ["dynamic", ..])
                    {
                        reason = "the upstreams are discovered at run time";
                    }

                    if (inner.Opens)
                    {
                        SkipBlock();
                    }
                }

                _at++;
            }

            var backends = new List<BackendDeclaration>();
            foreach (var upstream in upstreams)
            {
                var address = collector.Expand(CaddyLine.ShellStyle(upstream));
                if (collector.Backend(address.Text, isBackup: false, line.At) is { } backend)
                {
                    backends.Add(backend);
                }
                else
                {
                    reason ??= address.UnknownReason ?? "the address of an upstream cannot be read";
                }
            }

            var settings = lines
                .Take(first.._at)
                .Select(l => l.Words)
                .Where(words => words.Length > 0)
                .ToLookup(words => words[0], StringComparer.Ordinal);
            var weakness = backends.Count < 2 ? null : FailoverOf(settings);
            var asksFirstAlone =
                weakness?.Kind == WeaknessKind.NoFailover && settings["lb_policy"].Any(words => words is [_, "first", ..]);
            collector.AddRoute(
                _port,
                _host,
                path,
                asksFirstAlone ? backends[..1] : backends,
                reason,
                line.At,
                "reverse_proxy",
                weakness: weakness
            );
        }

        private static Weakness? FailoverOf(ILookup<string, string[]> settings)
        {
            var fix = BackendFailover.HealthCheck("Add 'health_uri' and 'lb_try_duration' to 'reverse_proxy'.");
            var remembers = settings.Contains("fail_duration");

            // Each retry selects again. A sticky policy picks the same upstream, and a few random picks can all hit the failed
            // one.
            var policy = settings["lb_policy"].FirstOrDefault()?.ElementAtOrDefault(1) ?? "random";
            var triesAnother = policy.EndsWith("round_robin", StringComparison.Ordinal)
                ? settings.Contains("lb_try_duration") || settings.Contains("lb_retries")
                : policy is "random" or "random_choose" or "least_conn" && settings.Contains("lb_try_duration");
            if (
                settings.Contains("health_uri")
                || settings.Contains("health_path")
                || settings.Contains("health_port")
                || settings.Contains("import")
            )
            {
                return null;
            }

            if (!remembers && !triesAnother)
            {
                return BackendFailover.None("Caddy", fix);
            }

            return BackendFailover.Partial(
                "Caddy",
                remembers && settings.Contains("response_header_timeout"),
                remembers && settings.Contains("unhealthy_status"),
                fix
            );
        }

        private string? Matched(string[] arguments, out int taken)
        {
            taken = 0;
            if (arguments is not [var first, ..] || first.Length == 0 || (first[0] is not ('/' or '@') && first != "*"))
            {
                return null;
            }

            taken = 1;
            return first switch
            {
                ['@', ..] => _matchers.GetValueOrDefault(first),
                "*" => null,
                _ => first,
            };
        }

        private void SkipBlock()
        {
            for (var depth = 1; _at < lines.Count && depth > 0; _at++)
            {
                if (lines[_at].Opens)
                {
                    depth++;
                }

                if (lines[_at].Closes)
                {
                    depth--;
                }
            }
        }

        private static bool IsDirective(string word) =>
            word
                is "reverse_proxy"
                    or "file_server"
                    or "respond"
                    or "redir"
                    or "handle"
                    or "route"
                    or "import"
                    or "root"
                    or "encode";
    }
}
