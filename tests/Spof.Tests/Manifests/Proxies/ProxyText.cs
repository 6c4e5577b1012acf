using Spof.Manifests.EnvFiles;
using Spof.Manifests.Proxies;
using Spof.Model;

namespace Spof.Manifests.Tests.Proxies;

/// <summary>Parses a configuration for the proxy "web" of the project "shop".</summary>
internal static class ProxyText
{
    public static ProxyRoutes Parse(
        IProxyConfigParser parser,
        string text,
        string fileName = "proxy.conf",
        Dictionary<string, string>? environment = null,
        Dictionary<string, string>? includes = null
    ) =>
        parser.Parse(
            new ProxyConfigSource(fileName, text, new SourcePosition("proxy.conf", 1), "shop", "compose:shop/web")
            {
                GetEnvironmentVariable = name =>
                    environment?.TryGetValue(name, out var value) == true
                        ? new EnvVariable(name, value, null, CreateEvidence(name))
                        : null,
                ResolveInclude = pattern =>
                    includes?.TryGetValue(pattern, out var included) == true
                        ? [new IncludedConfig(pattern, included, new SourcePosition(pattern, 1))]
                        : [],
            }
        );

    /// <summary>Formats routes as "location -> backends". Backups have a trailing '*'.</summary>
    public static IEnumerable<string> FormatRoutes(this ProxyRoutes routes) =>
        routes.Routes.Select(r =>
            r.Id["compose:shop/web".Length..]
            + " -> "
            + string.Join(", ", r.Backends.Select(b => b.Address + (b.IsBackup ? "*" : "")))
        );

    private static Evidence CreateEvidence(string name) =>
        new(EvidenceLayer.Manifest, new SourcePosition("compose.yaml", 1), name);
}
