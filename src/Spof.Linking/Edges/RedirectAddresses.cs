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
    public static void RemoveEdges(TargetGraph graph, CodeModel code)
    {
        var signIns = code
            .Projects.SelectMany(p => p.Dependencies)
            .Where(d => Libraries.Server.Named(d.Technology) == Libraries.Server.OpenId)
            .Select(d => d.Id)
            .ToHashSet(StringComparer.Ordinal);
        var providers = graph
            .Dependencies.Where(d => d.Code.Any(signIns.Contains))
            .SelectMany(d => d.Targets)
            .ToHashSet(StringComparer.Ordinal);
        if (providers.Count > 0)
        {
            graph.ReplaceDependencies(d => providers.Contains(d.From) && IsRedirect(graph, d) ? null : d);
        }
    }

    /// <summary>Returns true if an edge points to a client, that is, a program that itself depends on the provider.</summary>
    private static bool IsRedirect(TargetGraph graph, Dependency edge) =>
        edge is { Strength: Strength.Unknown, Phase: Phase.Request, Code.IsEmpty: true, Targets: [var client] }
        && graph.Find(client) is { Projects.IsEmpty: false }
        && graph.Find(edge.From) is { Projects.IsEmpty: false }
        && graph.DependenciesOf(client).Any(d => d.Targets.Contains(edge.From));
}
