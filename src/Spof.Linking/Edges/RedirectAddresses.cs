namespace Spof.Linking;

/// <summary>
/// Removes false dependencies of an identity provider. Such a provider is configured with the addresses of its clients, as the
/// redirect URIs of OpenID Connect. It only sends browsers there and never calls those addresses itself.
/// </summary>
internal static class RedirectAddresses
{
    /// <summary>Removes the edges from an identity provider to its clients that only an environment variable suggests.</summary>
    /// <param name="graph">The graph of the deployment target, before its programs are split into route groups.</param>
    /// <param name="code">The model of all projects.</param>
    public static void RemoveRedirectEdges(TargetGraph graph, CodeModel code)
    {
        var openIdDependencyIds = code
            .Projects.SelectMany(p => p.Dependencies)
            .Where(d => Libraries.Server.FindByName(d.Technology) == Libraries.Server.OpenId)
            .Select(d => d.Id)
            .ToHashSet(StringComparer.Ordinal);
        var providerIds = graph
            .Dependencies.Where(d => d.CodeDependencyIds.Any(openIdDependencyIds.Contains))
            .SelectMany(d => d.Targets)
            .ToHashSet(StringComparer.Ordinal);
        if (providerIds.Count > 0)
        {
            graph.ReplaceDependencies(d => providerIds.Contains(d.From) && IsRedirect(graph, d) ? null : d);
        }
    }

    /// <summary>Returns true if an edge points to a client, that is, a program that itself depends on the provider.</summary>
    private static bool IsRedirect(TargetGraph graph, Dependency edge)
    {
        if (edge is not { Strength: DependencyStrength.Unknown, Phase: UsagePhases.Request, CodeDependencyIds.IsEmpty: true })
        {
            return false;
        }

        if (edge.Targets is not [var client] || !IsProgram(client) || !IsProgram(edge.From))
        {
            return false;
        }

        return graph.GetDependencies(client).Any(d => d.Targets.Contains(edge.From));

        bool IsProgram(string id) => graph.FindComponent(id) is { Projects.IsEmpty: false };
    }
}
