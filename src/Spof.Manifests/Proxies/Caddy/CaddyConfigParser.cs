using Spof.Manifests.Containers;

namespace Spof.Manifests.Proxies.Caddy;

/// <summary>Reads the <c>reverse_proxy</c> directives of a Caddyfile, with their site, path matcher and upstreams.</summary>
internal sealed class CaddyConfigParser : IProxyConfigParser
{
    private const int MaxDepth = 32;

    public string Format => "caddy";

    public bool CanParse(string fileName, string text)
    {
        var name = RepositoryPath.GetFileName(fileName);
        return name.StartsWith("Caddyfile", StringComparison.OrdinalIgnoreCase)
            || name.EndsWith(".caddy", StringComparison.OrdinalIgnoreCase);
    }

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        new CaddyfileReader(collector, CaddyLine.ParseLines(source.Text, source.Origin)).ReadSites();
        return collector.ToRoutes();
    }

    private sealed class CaddyfileReader(RouteCollector collector, IReadOnlyList<CaddyLine> lines)
    {
        private readonly Dictionary<string, string> _pathsByMatcherName = new(StringComparer.Ordinal);
        private int _lineIndex;
        private string? _host;
        private int? _port;

        public void ReadSites()
        {
            while (_lineIndex < lines.Count)
            {
                var line = lines[_lineIndex++];
                if (!line.IsBlockStart || _host is not null || _port is not null)
                {
                    // A file with a single site can omit the braces. Its first line is then the site address.
                    if (_host is null && _port is null && line.Words.Length > 0 && !IsDirective(line.Words[0]))
                    {
                        ReadSiteAddress(line.Words);
                    }
                    else
                    {
                        ReadDirective(line, path: null, depth: 0);
                    }

                    continue;
                }

                if (line.Words.Length == 0 || line.Words[0].StartsWith('('))
                {
                    SkipBlock();
                    continue;
                }

                _pathsByMatcherName.Clear();
                ReadSiteAddress(line.Words);
                ReadBlock(path: null, depth: 1);
                if (_lineIndex >= lines.Count && !lines[^1].IsBlockEnd)
                {
                    collector.AddGap(new Gap(line.At, "caddy: block has no closing brace", GapKind.Error));
                }

                _host = null;
                _port = null;
            }
        }

        private void ReadSiteAddress(string[] addresses)
        {
            var address = ProxyAddressParser.Parse(addresses[0].TrimEnd(','));
            var text = collector.ExpandVariables(addresses[0].TrimEnd(',')).Text;
            var isPortOnly = text.StartsWith(':');
            _host = isPortOnly || addresses.Length > 1 ? null : address?.Host;
            if (isPortOnly)
            {
                _port = ProxyAddressParser.ParseListenPort(text);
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

        private void ReadBlock(string? path, int depth)
        {
            while (_lineIndex < lines.Count)
            {
                var line = lines[_lineIndex++];
                if (line.IsBlockEnd)
                {
                    return;
                }

                if (depth > MaxDepth)
                {
                    collector.AddGap(new Gap(line.At, $"caddy: blocks nest deeper than {MaxDepth} levels", GapKind.Error));
                    _lineIndex = lines.Count;
                    return;
                }

                ReadDirective(line, path, depth);
            }
        }

        private void ReadDirective(CaddyLine line, string? path, int depth)
        {
            switch (line.Words)
            {
                case [['@', ..] name, "path", .. var patterns] when !line.IsBlockStart && patterns.Length > 0:
                    _pathsByMatcherName[name] = patterns[0];
                    break;
                case [['@', ..] name] when line.IsBlockStart:
                    ReadNamedMatcher(name);
                    break;
                case ["reverse_proxy", .. var arguments]:
                    ReadReverseProxy(line, arguments, path);
                    break;
                case ["handle" or "handle_path" or "route", .. var arguments] when line.IsBlockStart:
                    ReadBlock(ResolvePathMatcher(arguments, out _) ?? path, depth + 1);
                    break;
                case ["file_server" or "respond" or "redir", ..]:
                    collector.AddSelfServedPort(_port);
                    if (line.IsBlockStart)
                    {
                        SkipBlock();
                    }

                    break;
                default:
                    if (line.IsBlockStart)
                    {
                        SkipBlock();
                    }

                    break;
            }
        }

        private void ReadNamedMatcher(string name)
        {
            while (_lineIndex < lines.Count && !lines[_lineIndex].IsBlockEnd)
            {
                if (lines[_lineIndex].Words is ["path", var pattern, ..])
                {
                    _pathsByMatcherName[name] = pattern;
                }

                if (lines[_lineIndex++].IsBlockStart)
                {
                    SkipBlock();
                }
            }

            _lineIndex++;
        }

        private void ReadReverseProxy(CaddyLine line, string[] arguments, string? enclosingPath)
        {
            var path = ResolvePathMatcher(arguments, out var consumedCount) ?? enclosingPath;
            var upstreams = arguments[consumedCount..].ToList();
            string? unknownReason = null;
            var firstBlockLineIndex = _lineIndex;
            if (line.IsBlockStart)
            {
                while (_lineIndex < lines.Count && !lines[_lineIndex].IsBlockEnd)
                {
                    var inner = lines[_lineIndex++];
                    if (inner.Words is ["to", .. var moreUpstreams])
                    {
                        upstreams.AddRange(moreUpstreams);
                    }
                    else if (inner.Words is ["dynamic", ..])
                    {
                        unknownReason = "the upstreams are discovered at run time";
                    }

                    if (inner.IsBlockStart)
                    {
                        SkipBlock();
                    }
                }

                _lineIndex++;
            }

            var backends = new List<BackendDeclaration>();
            foreach (var upstream in upstreams)
            {
                var address = collector.ExpandVariables(CaddyLine.ToShellVariables(upstream));
                if (collector.CreateBackend(address.Text, isBackup: false, line.At) is { } backend)
                {
                    backends.Add(backend);
                }
                else
                {
                    unknownReason ??= address.UnknownReason ?? "the address of an upstream cannot be read";
                }
            }

            var settings = lines
                .Take(firstBlockLineIndex.._lineIndex)
                .Select(l => l.Words)
                .Where(words => words.Length > 0)
                .ToLookup(words => words[0], StringComparer.Ordinal);
            var weakness = backends.Count < 2 ? null : FindFailoverWeakness(settings);
            var usesOnlyFirstBackend =
                weakness?.Kind == WeaknessKind.NoFailover && settings["lb_policy"].Any(words => words is [_, "first", ..]);
            collector.AddRoute(
                _port,
                _host,
                path,
                usesOnlyFirstBackend ? backends[..1] : backends,
                unknownReason,
                line.At,
                "reverse_proxy",
                weakness: weakness
            );
        }

        private static Weakness? FindFailoverWeakness(ILookup<string, string[]> settings)
        {
            var fix = BackendFailover.CreateHealthCheckFix("Add 'health_uri' and 'lb_try_duration' to 'reverse_proxy'.");
            var remembersFailures = settings.Contains("fail_duration");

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

            if (!remembersFailures && !triesAnother)
            {
                return BackendFailover.CreateNoFailoverWeakness("Caddy", fix);
            }

            return BackendFailover.CreatePartialFailoverWeakness(
                "Caddy",
                remembersFailures && settings.Contains("response_header_timeout"),
                remembersFailures && settings.Contains("unhealthy_status"),
                fix
            );
        }

        private string? ResolvePathMatcher(string[] arguments, out int consumedCount)
        {
            consumedCount = 0;
            if (arguments is not [var first, ..] || first.Length == 0 || (first[0] is not ('/' or '@') && first != "*"))
            {
                return null;
            }

            consumedCount = 1;
            return first switch
            {
                ['@', ..] => _pathsByMatcherName.GetValueOrDefault(first),
                "*" => null,
                _ => first,
            };
        }

        private void SkipBlock()
        {
            for (var depth = 1; _lineIndex < lines.Count && depth > 0; _lineIndex++)
            {
                if (lines[_lineIndex].IsBlockStart)
                {
                    depth++;
                }

                if (lines[_lineIndex].IsBlockEnd)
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
