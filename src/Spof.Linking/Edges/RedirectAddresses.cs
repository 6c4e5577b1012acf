namespace Spof.Linking;

/// <summary>
/// An identity provider is configured with the addresses of its clients, as the redirect URIs of OpenID Connect. It sends
/// browsers there and does not call them to serve a request.
/// </summary>
internal static class RedirectAddresses
{
    /// <summary>Removes the edges from an identity provider to its clients that only an environment variable suggests.</summary>
    /// <param name="graph">The graph of the deployment target, before its programs are split into route groups.</param>
    /// <param name="code">The model of all projects.</param>
    public static void RemoveRedirectEdges(TargetGraph graph, CodeModel code)
    {
        var signIns = code
            .Projects.SelectMany(p => p.Dependencies)
            .Where(d => Libraries.Server.FindByName(d.Technology) == Libraries.Server.OpenId)
            .Select(d => d.Id)
            .ToHashSet(StringComparer.Ordinal);
        var providers = graph
            .Dependencies.Where(d => d.CodeDependencyIds.Any(signIns.Contains))
            .SelectMany(d => d.Targets)
            .ToHashSet(StringComparer.Ordinal);
        if (providers.Count > 0)
        {
            graph.ReplaceDependencies(d => providers.Contains(d.From) && IsRedirect(graph, d) ? null : d);
        }
    }

    /// <summary>Returns true if an edge points to a client, that is, a program that itself depends on the provider.</summary>
    private static bool IsRedirect(TargetGraph graph, Dependency edge) =>
        edge
            is {
                Strength: DependencyStrength.Unknown,
                Phase: UsagePhases.Request,
                CodeDependencyIds.IsEmpty: true,
                Targets: [var client]
            }
        && graph.FindComponent(client) is { Projects.IsEmpty: false }
        && graph.FindComponent(edge.From) is { Projects.IsEmpty: false }
        && graph.GetDependencies(client).Any(d => d.Targets.Contains(edge.From));
}
