using System.Text.RegularExpressions;

namespace Spof.Manifests.Proxies.Varnish;

/// <summary>Reads the backends and the director of a Varnish VCL program. Request conditions are not evaluated.</summary>
internal sealed partial class VarnishConfigParser : IProxyConfigParser
{
    public string Format => "varnish";

    public bool CanParse(string fileName, string text) =>
        fileName.EndsWith(".vcl", StringComparison.Ordinal) && text.Contains(".host", StringComparison.Ordinal);

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        var tokens = source
            .Text.Split('\n')
            .SelectMany((line, i) => TokenRegex().Matches(line).Select(m => (Text: m.Value, Line: i + 1)))
            .Where(t => t.Text[0] is not ('#' or '/'))
            .ToArray();
        var pairs = tokens.Zip(tokens.Skip(1), (one, next) => (Word: one.Text, Value: next.Text.Trim('"'), one.Line)).ToArray();
        var currentBlock = "";
        var settings = pairs.ToLookup(p =>
            currentBlock = p.Word is "backend" or "sub" or "probe" ? $"{p.Word} {p.Value}" : currentBlock
        );
        var valuesByPrecedingWord = pairs.ToLookup(p => p.Word, p => p.Value);
        string[] selectedNames =
        [
            .. valuesByPrecedingWord["req.backend_hint"]
                .Concat(valuesByPrecedingWord["bereq.backend"])
                .Select(name => name.Split('.')[0])
                .Distinct(),
        ];
        var name = selectedNames.FirstOrDefault()
            ?? (
                valuesByPrecedingWord["backend"].Contains("default")
                    ? "default"
                    : valuesByPrecedingWord["backend"].FirstOrDefault() ?? ""
            );
        var members = valuesByPrecedingWord[$"{name}.add_backend"]
            .DefaultIfEmpty(name)
            .Select(member => settings[$"backend {member}"].ToLookup(p => p.Word))
            .ToList();
        var isFallback = valuesByPrecedingWord[name].Contains("directors.fallback");
        var backends = members
            .Select(
                (m, i) =>
                    m[".host"]
                        .Select(host =>
                            collector.CreateBackend(
                                collector.ExpandVariables($"{host.Value}:{m[".port"].FirstOrDefault().Value}").Text,
                                isFallback && i > 0,
                                source.Origin.OffsetBy(host.Line, 1)
                            )
                        )
                        .FirstOrDefault()
            )
            .ToList();
        var isProbed =
            valuesByPrecedingWord["probe"].Contains("default")
            || members.SkipLast(isFallback ? 1 : 0).All(m => m.Contains(".probe"));
        string? reason = null;
        if (backends.Contains(null))
        {
            reason = "the address of a backend cannot be read";
        }
        else if (valuesByPrecedingWord["backend"].Count() > members.Count && selectedNames.Length > 0)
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
                : BackendFailover.CreateNoFailoverWeakness(
                    "Varnish",
                    BackendFailover.CreateHealthCheckFix("Add a '.probe' to each backend.")
                )
        );
        return collector.ToRoutes();
    }

    [GeneratedRegex("""#.*|//.*|"[^"]*"|[\w.-]+""")]
    private static partial Regex TokenRegex();
}
