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

        // Group each word and its successor by the block that they are in, such as "backend web1".
        var currentBlock = "";
        var settings = pairs.ToLookup(pair =>
        {
            if (pair.Word is "backend" or "sub" or "probe")
            {
                currentBlock = $"{pair.Word} {pair.Value}";
            }

            return currentBlock;
        });
        var valuesByPrecedingWord = pairs.ToLookup(p => p.Word, p => p.Value);
        string[] selectedNames =
        [
            .. valuesByPrecedingWord["req.backend_hint"]
                .Concat(valuesByPrecedingWord["bereq.backend"])
                .Select(name => name.Split('.')[0])
                .Distinct(),
        ];
        var declaredNames = valuesByPrecedingWord["backend"];
        var defaultName = declaredNames.Contains("default") ? "default" : declaredNames.FirstOrDefault() ?? "";
        var name = selectedNames.FirstOrDefault() ?? defaultName;
        var members = valuesByPrecedingWord[$"{name}.add_backend"]
            .DefaultIfEmpty(name)
            .Select(member => settings[$"backend {member}"].ToLookup(p => p.Word))
            .ToList();
        var isFallback = valuesByPrecedingWord[name].Contains("directors.fallback");
        var backends = members.Select((member, index) => CreateBackend(member, isBackup: isFallback && index > 0)).ToList();
        var isProbed =
            valuesByPrecedingWord["probe"].Contains("default")
            || members.SkipLast(isFallback ? 1 : 0).All(m => m.Contains(".probe"));
        string? unknownReason = null;
        if (backends.Contains(null))
        {
            unknownReason = "the address of a backend cannot be read";
        }
        else if (valuesByPrecedingWord["backend"].Count() > members.Count && selectedNames.Length > 0)
        {
            unknownReason = "the VCL program selects a backend per request";
        }

        var weakness =
            members.Count < 2 || isProbed
                ? null
                : BackendFailover.CreateNoFailoverWeakness(
                    "Varnish",
                    BackendFailover.CreateHealthCheckFix("Add a '.probe' to each backend.")
                );
        collector.AddRoute(
            port: null,
            host: null,
            path: "/",
            backends.OfType<BackendDeclaration>(),
            unknownReason,
            source.Origin,
            $"backend {name}",
            weakness: weakness
        );
        return collector.ToRoutes();

        BackendDeclaration? CreateBackend(ILookup<string, (string Word, string Value, int Line)> member, bool isBackup)
        {
            if (!member.Contains(".host"))
            {
                return null;
            }

            var host = member[".host"].First();
            var port = member[".port"].FirstOrDefault().Value;
            var address = collector.ExpandVariables($"{host.Value}:{port}").Text;
            return collector.CreateBackend(address, isBackup, source.Origin.OffsetBy(host.Line, 1));
        }
    }

    [GeneratedRegex("""#.*|//.*|"[^"]*"|[\w.-]+""")]
    private static partial Regex TokenRegex();
}
