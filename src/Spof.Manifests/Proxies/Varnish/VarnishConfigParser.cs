using System.Text.RegularExpressions;

namespace Spof.Manifests.Proxies.Varnish;

/// <summary>Reads the backends and the director of a Varnish VCL program. Request conditions are not evaluated.</summary>
internal sealed partial class VarnishConfigParser : IProxyConfigParser
{
    public string Format => "varnish";

    public bool Claims(string fileName, string text) =>
        fileName.EndsWith(".vcl", StringComparison.Ordinal) && text.Contains(".host", StringComparison.Ordinal);

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        var tokens = source
            .Text.Split('\n')
            .SelectMany((line, i) => Token().Matches(line).Select(m => (Text: m.Value, Line: i + 1)))
            .Where(t => t.Text[0] is not ('#' or '/'))
            .ToArray();
        var pairs = tokens.Zip(tokens.Skip(1), (one, next) => (Word: one.Text, Value: next.Text.Trim('"'), one.Line)).ToArray();
        var owner = "";
        var settings = pairs.ToLookup(p => owner = p.Word is "backend" or "sub" or "probe" ? $"{p.Word} {p.Value}" : owner);
        var after = pairs.ToLookup(p => p.Word, p => p.Value);
        string[] chosen =
        [
            .. after["req.backend_hint"].Concat(after["bereq.backend"]).Select(name => name.Split('.')[0]).Distinct(),
        ];
        var name = chosen.FirstOrDefault()
            ?? (after["backend"].Contains("default") ? "default" : after["backend"].FirstOrDefault() ?? "");
        var members = after[$"{name}.add_backend"]
            .DefaultIfEmpty(name)
            .Select(member => settings[$"backend {member}"].ToLookup(p => p.Word))
            .ToList();
        var isFallback = after[name].Contains("directors.fallback");
        var backends = members
            .Select(
                (m, i) =>
                    m[".host"]
                        .Select(host =>
                            collector.Backend(
                                collector.Expand($"{host.Value}:{m[".port"].FirstOrDefault().Value}").Text,
                                isFallback && i > 0,
                                source.Origin.Within(host.Line, 1)
                            )
                        )
                        .FirstOrDefault()
            )
            .ToList();
        var isProbed = after["probe"].Contains("default") || members.SkipLast(isFallback ? 1 : 0).All(m => m.Contains(".probe"));
        string? reason = null;
        if (backends.Contains(null))
        {
            reason = "the address of a backend cannot be read";
        }
        else if (after["backend"].Count() > members.Count && chosen.Length > 0)
        {
            reason = "the VCL program selects a backend per request";
        }
        collector.AddRoute(
            null,
            null,
            "/",
            backends.OfType<BackendDeclaration>(),
            reason,
            source.Origin,
            $"backend {name}",
            weakness: members.Count < 2 || isProbed
                ? null
                : BackendFailover.None("Varnish", BackendFailover.HealthCheck("Add a '.probe' to each backend."))
        );
        return collector.ToRoutes();
    }

    [GeneratedRegex("""#.*|//.*|"[^"]*"|[\w.-]+""")]
    private static partial Regex Token();
}
