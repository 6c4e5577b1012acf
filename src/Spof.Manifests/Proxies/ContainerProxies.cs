using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies.Traefik;

namespace Spof.Manifests.Proxies;

/// <summary>Hands the configuration files that a container sees to the parser of the proxy that they belong to.</summary>
/// <param name="parsers">The parsers.</param>
/// <param name="onRead">Told of each file that a proxy reads, with the format.</param>
internal sealed class ContainerProxies(IEnumerable<IProxyConfigParser> parsers, Action<string, string> onRead)
{
    /// <summary>Proxies whose image routes nothing without a configuration of its own.</summary>
    private static readonly string[] Proxies = ["haproxy", "envoy", "traefik", "caddy", "varnish", "nginx-proxy"];

    /// <summary>The proxy that the container runs and that needs a configuration; null for everything else.</summary>
    public static string? ProxyIn(ContainerView container) =>
        Array.Find(Proxies, p => container.ImageName.Contains(p, StringComparison.OrdinalIgnoreCase) || container.Starts(p));

    /// <summary>What each proxy in the container forwards; empty where it has no configuration of one.</summary>
    public IEnumerable<ProxyRoutes> Read(ContainerView container, IEnumerable<ContainerView> neighbours)
    {
        if (ProxyIn(container) == "traefik" && TraefikRoutes.Read(container, neighbours, onRead) is { } routers)
        {
            yield return routers;
        }

        var files = WithRendered(container.Files);
        foreach (var parser in parsers)
        {
            foreach (var file in parser.Configurations([.. files.Where(f => parser.Claims(f.FileName, f.Text))]))
            {
                yield return Parse(parser, container, files, file);
            }
        }
    }

    /// <summary>The image of nginx renders its templates when it starts, and many entry point scripts do the same beside the template.</summary>
    private static List<IncludedConfig> WithRendered(IReadOnlyList<IncludedConfig> files)
    {
        const string Ending = ".template";
        var rendered = files
            .Where(f => f.FileName.EndsWith(Ending, StringComparison.Ordinal))
            .Select(f =>
                f with
                {
                    FileName = f.FileName[..^Ending.Length]
                        .Replace("/etc/nginx/templates/", "/etc/nginx/conf.d/", StringComparison.Ordinal),
                }
            );
        return [.. files.Concat(rendered).DistinctBy(f => f.FileName)];
    }

    private ProxyRoutes Parse(
        IProxyConfigParser parser,
        ContainerView container,
        IReadOnlyList<IncludedConfig> files,
        IncludedConfig file
    )
    {
        onRead(file.Origin.Path, parser.Format);
        return parser.Parse(
            new ProxyConfigSource(file.FileName, file.Text, file.Origin, container.Scope, container.WorkloadId)
            {
                Environment = container.Variable,
                Include = pattern =>
                {
                    var included = Included(files, pattern, RootedPath.Folder(file.FileName));
                    foreach (var other in included)
                    {
                        onRead(other.Origin.Path, parser.Format);
                    }

                    return included;
                },
            }
        );
    }

    /// <summary>Files that a path or pattern of an include directive means; a relative one is taken from a folder.</summary>
    private static IReadOnlyList<IncludedConfig> Included(IReadOnlyList<IncludedConfig> files, string pattern, string folder)
    {
        var path = ImagePath.Combine(folder, pattern);
        Func<string, bool> isWanted = path.AsSpan().IndexOfAny('*', '?') < 0 ? f => f == path : new PathPatterns([path]).Match;
        return [.. files.Where(f => isWanted(f.FileName))];
    }
}
