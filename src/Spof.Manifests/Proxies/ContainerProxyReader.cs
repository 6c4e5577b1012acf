using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies.Traefik;

namespace Spof.Manifests.Proxies;

/// <summary>Passes each configuration file in a container to the parser of the matching proxy.</summary>
/// <param name="parsers">The available parsers.</param>
/// <param name="onRead">A callback that receives the path and format of each file that a proxy reads.</param>
internal sealed class ContainerProxyReader(IEnumerable<IProxyConfigParser> parsers, Action<string, string> onRead)
{
    /// <summary>The proxies whose images route nothing without a custom configuration.</summary>
    private static readonly string[] ProxiesRequiringConfiguration =
    [
        "haproxy",
        "envoy",
        "traefik",
        "caddy",
        "varnish",
        "nginx-proxy",
    ];

    /// <summary>Returns the name of the container's proxy if it requires a configuration; otherwise, null.</summary>
    public static string? FindProxyName(ContainerView container) =>
        Array.Find(ProxiesRequiringConfiguration, p =>
            container.ImageName.Contains(p, StringComparison.OrdinalIgnoreCase) || container.StartsWithProgram(p)
        );

    /// <summary>Returns the routes of each proxy configuration in the container.</summary>
    public IEnumerable<ProxyRoutes> Read(ContainerView container, IEnumerable<ContainerView> neighbors)
    {
        if (FindProxyName(container) == "traefik" && TraefikRouteReader.Read(container, neighbors, onRead) is { } traefikRoutes)
        {
            yield return traefikRoutes;
        }

        var files = AddRenderedTemplates(container.Files);
        foreach (var parser in parsers)
        {
            foreach (var file in parser.SelectConfigurations([.. files.Where(f => parser.CanParse(f.FileName, f.Text))]))
            {
                yield return Parse(parser, container, files, file);
            }
        }
    }

    /// <summary>Adds the file that each <c>.template</c> file produces when the container starts.</summary>
    /// <remarks>The nginx image renders templates into <c>conf.d</c>; many entry point scripts render them in place.</remarks>
    private static List<IncludedConfig> AddRenderedTemplates(IReadOnlyList<IncludedConfig> files)
    {
        const string TemplateExtension = ".template";
        var rendered = files
            .Where(f => f.FileName.EndsWith(TemplateExtension, StringComparison.Ordinal))
            .Select(f =>
                f with
                {
                    FileName = f.FileName[..^TemplateExtension.Length]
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
                GetEnvironmentVariable = container.FindVariable,
                ResolveInclude = pattern =>
                {
                    var included = FindIncludedFiles(files, pattern, RepositoryPath.GetFolder(file.FileName));
                    foreach (var other in included)
                    {
                        onRead(other.Origin.Path, parser.Format);
                    }

                    return included;
                },
            }
        );
    }

    /// <summary>Returns the files that match an include path or pattern. A relative one is resolved against the folder.</summary>
    private static IReadOnlyList<IncludedConfig> FindIncludedFiles(
        IReadOnlyList<IncludedConfig> files,
        string pattern,
        string folder
    )
    {
        var path = ImagePath.Combine(folder, pattern);
        Func<string, bool> isWanted = path.AsSpan().IndexOfAny('*', '?') < 0 ? f => f == path : new PathGlobSet([path]).IsMatch;
        return [.. files.Where(f => isWanted(f.FileName))];
    }
}
