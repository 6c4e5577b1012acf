namespace Spof.Linking;

/// <summary>
/// Finds the entry points outside the primary function. The repository's programs perform that function, together with what they
/// require, what calls them, and the workers that share their stores.
/// </summary>
internal sealed class SideWorkloads(TargetGraph graph)
{
    private readonly ILookup<string?, ContainerDeclaration> _containersById = graph
        .Declaration.Workloads.SelectMany(
            workload => workload.Containers.Where(c => !c.IsInitContainer),
            (workload, container) => (graph.FindComponent(workload.Id)?.Id, Container: container)
        )
        .ToLookup(pair => pair.Id, pair => pair.Container);

    /// <summary>Gives the lowest tier to the entry points that only side workloads serve.</summary>
    public ImmutableArray<EntryPoint> Demote(ImmutableArray<EntryPoint> entryPoints)
    {
        if (graph.Components.Any(c => graph.GetProgram(c)?.Kind == ProjectKind.Web))
        {
            entryPoints = [.. entryPoints.Select(e => IsCommandLineTool(e) ? e with { Tier = EntryPoint.SideTier } : e)];
        }

        var sideIds = FindSideWorkloadIds(entryPoints);
        return sideIds.Count == 0
            ? entryPoints
            :
            [
                .. entryPoints.Select(e =>
                    IsSide(e) ? e with { Tier = EntryPoint.SideTier, TierBasis = PremiseBasis.Guessed } : e
                ),
            ];

        bool IsSide(EntryPoint entryPoint) =>
            entryPoint.Tier < EntryPoint.SideTier
            && GetServers(entryPoint) is [_, ..] servers
            && servers.TrueForAll(sideIds.Contains);
    }

    private static string? FindPublisher(ContainerDeclaration container) =>
        container is { Build: null, Image: { } image } && image.LastIndexOf('/') is > 0 and var end && image[..end].All(IsLiteral)
            ? image[..end]
            : null;

    private static bool IsLiteral(char c) => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_' or '/' or ':';

    /// <summary>Returns true for a console program that nothing deploys, and that has no routes and no jobs.</summary>
    private bool IsCommandLineTool(EntryPoint entryPoint) =>
        !_containersById.Contains(entryPoint.ComponentId)
        && graph.GetProgram(graph.FindComponent(entryPoint.ComponentId)!) is { Kind: ProjectKind.Console } program
        && program.Entries.All(entry => entry.Kind is EntryKind.Startup or EntryKind.Other);

    private HashSet<string> FindSideWorkloadIds(ImmutableArray<EntryPoint> entryPoints)
    {
        var programIds = graph.Components.Where(c => !c.Projects.IsEmpty).Select(c => c.Id).ToList();
        var primaryIds = GetRequiredIds(programIds);
        var ownPublishers = programIds.SelectMany(id => _containersById[id]).Select(FindPublisher).ToHashSet();
        var callsByTarget = graph
            .Dependencies.Where(d => d.Phase != UsagePhases.Startup && graph.FindComponent(d.From) is { CanFail: true })
            .SelectMany(d => d.Targets, (call, id) => (Call: call, graph.FindComponent(id)?.Id))
            .ToLookup(pair => pair.Id, pair => pair.Call);
        var rootIds = entryPoints.Where(e => e.Kind == EntryPointKind.Root).Select(e => e.ComponentId).ToHashSet();
        var servers = entryPoints.SelectMany(GetServers).Distinct();
        return [.. servers.Where(id => !primaryIds.Contains(id) && (ReceivesOnlyTelemetry(id) || IsUnrelatedProduct(id)))];

        bool ReceivesOnlyTelemetry(string id) => callsByTarget[id].Any() && callsByTarget[id].All(call => call.IsTelemetry);

        // A front end of the same team may call the programs only from the browser, which no file shows. Where no way in is
        // declared, a workload without callers may be that way, as a tunnel is.
        bool IsUnrelatedProduct(string id) =>
            programIds.Count > 0
            && !rootIds.Contains(id)
            && graph.FindComponent(id)!.Kind == ComponentKind.Workload
            && _containersById[id].Any()
            && _containersById[id].All(IsPublicImageOfOtherPublisher)
            && !GetRequiredIds([id])
                .Any(other => primaryIds.Contains(other) && !ComponentClassifier.IsInfrastructure(graph.FindComponent(other)!));

        bool IsPublicImageOfOtherPublisher(ContainerDeclaration container) =>
            FindPublisher(container) is { } publisher
            && !publisher.Contains('.')
            && !ownPublishers.Any(own => own?.Split('/').Contains(publisher) == true);
    }

    /// <summary>Returns the workloads that handle the requests of an entry point, without the proxies in front of them.</summary>
    public List<string> GetServers(EntryPoint entryPoint)
    {
        var path = ComponentReachability.GetTransitiveClosure([entryPoint.ComponentId], id =>
            graph.FindComponent(id)?.Kind == ComponentKind.Route ? GetTargets(id) : []
        );
        return
        [
            .. path.Where(id =>
                graph.FindComponent(id)
                    is { Kind: not (ComponentKind.Route or ComponentKind.Gateway or ComponentKind.LoadBalancer) }
            ),
        ];
    }

    private HashSet<string> GetRequiredIds(IEnumerable<string> ids) =>
        ComponentReachability.GetTransitiveClosure(ids, GetTargets);

    private IEnumerable<string> GetTargets(string id) =>
        graph
            .GetDependencies(id)
            .Where(d => d.Strength != DependencyStrength.Soft)
            .SelectMany(d => d.Targets)
            .Select(target => graph.FindComponent(target)?.Id)
            .OfType<string>();
}
