using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Premises;

/// <summary>Selects the premises of the findings and the rows of one deployment.</summary>
/// <param name="system">The scanned system.</param>
/// <param name="target">The deployment.</param>
public sealed class PremiseFinder(SystemModel system, DeploymentTarget target)
{
    private readonly PremiseFactory _factory = new(system, target);

    private ServiceMap Services => field ??= new(target);

    private EvidenceChainBuilder Graph => field ??= new(new TargetIndex(target));

    private ScaleOutObstacles State => field ??= new(system);

    /// <summary>The components that fail with each component. All guessed calls share one key.</summary>
    private ILookup<(bool IsGuess, string? ServerId), string> HardCalls =>
        field ??= (
            from call in target.Dependencies
            where call.Strength == DependencyStrength.Hard
            let isGuess = call.Evidence.Except([FindOwner(call.From)?.ProjectEvidence!]).GetBasis() == PremiseBasis.Guessed
            from serverId in call.Targets
            select (Key: (isGuess, isGuess ? null : serverId), call.From)
        )
            .Concat(
                target.Components.SelectMany(
                    c => new[] { c.PartOf, c.HostedBy }.OfType<string>(),
                    (c, id) => (Key: (false, (string?)id), From: c.Id)
                )
            )
            .ToLookup(pair => pair.Key, pair => pair.From);

    /// <summary>Returns all premises of a finding, with the entries of <c>spof.yml</c> that confirm or deny them.</summary>
    public static IEnumerable<Premise> List(Assessment assessment, Finding finding)
    {
        var serverUses =
            from row in assessment.FailureModes.Rows
            where row.Weaknesses.Contains(finding.Fingerprint) && finding is { Rule.Subject: RuleSubject.Client, TargetId: null }
            from premise in Create(assessment, row.TargetId)!.FindUses(row)
            select premise;
        var finder = Create(assessment, finding.TargetId);
        var others = finder?.FindAll(finding).Concat(finder.FindOtherPlacements(finding)) ?? serverUses;
        return finding.Premises.Concat(others).DistinctBy(premise => premise.Statement).Select(PremiseAnswers.AddEntries);
    }

    /// <summary>Returns all premises of a row, with the entries of <c>spof.yml</c> that confirm or deny them.</summary>
    public static IEnumerable<Premise> List(Assessment assessment, FailureModeRow row) =>
        Create(assessment, row.TargetId)!.FindAll(row).DistinctBy(premise => premise.Statement);

    /// <summary>Returns the premises about the deployment, the failed component, each call on the path from it, and the entry point.</summary>
    internal IEnumerable<Premise> FindAll(Finding finding)
    {
        var entryPoints = target.EntryPoints.Where(e =>
            e.ComponentId == finding.Witness.LastOrDefault() && finding.Stops.Contains(e.Id)
        );
        Premise[] premises = [.. FindProduction(), .. FindCauses(finding), .. FindCalls(finding), .. FindUsers(entryPoints)];
        return premises.GroupBy(premise => premise.Statement, (_, same) => same.MaxBy(premise => premise.Basis)!);
    }

    /// <summary>Returns the services that the failure of a component reaches only through a guessed dependency; null if there are none.</summary>
    internal ImmutableArray<string>? FindGuessedServices(Finding finding)
    {
        if (finding is not { Class: <= FailureClass.ThirdParty } || !HardCalls.Contains((true, null)))
        {
            return null;
        }

        List<string> reached = [finding.NodeId];
        var visited = reached.ToHashSet();
        for (var i = 0; i < reached.Count; i++)
        {
            reached.AddRange(HardCalls[(false, reached[i])].Where(visited.Add));
        }

        var guessed = finding.Services.Select(service => service.ServiceId).Except(reached.Select(Services.GetOwnerId));
        return guessed.ToImmutableArray() is [_, ..] ids ? ids : null;
    }

    internal IEnumerable<Premise> FindProduction() =>
        target is { Kind.HasManifests: true, Role: TargetRole.Analyzed } ? [_factory.CreateProduction()] : [];

    private static PremiseFinder? Create(Assessment assessment, string? targetId) =>
        assessment.System.Targets.FirstOrDefault(t => t.Id == targetId) is { } target ? new(assessment.System, target) : null;

    private List<Premise> FindAll(FailureModeRow row)
    {
        List<Premise> premises = [.. FindProduction(), .. FindUses(row)];
        foreach (var component in FindComponents(row))
        {
            premises.Add(_factory.CreateRedundancy(component));
            premises.AddRange(row.Loss.BlocksRestart ? FindStartupUses(component) : []);
            premises.AddRange(FindUsers(target.EntryPoints.Where(e => FindService(e)?.Id == component.Id)));
            if (component.ProjectEvidence is not null)
            {
                premises.Add(_factory.CreateProgram(component));
            }
        }

        var outsideNames = row.IsPlatformService
            ? row.UnknownIds
            : FindAddresses(row).Select(address => address.GetSettingName());
        premises.AddRange(FindPartialUses(row));
        premises.AddRange(outsideNames.Select(PremiseFactory.CreateUnknownRedundancy));
        return premises;
    }

    private IEnumerable<Component> FindComponents(FailureModeRow row) =>
        row.UnknownIds.Prepend(row.NodeId).OfType<string>().Distinct().Select(Graph.FindComponent).OfType<Component>();

    private IEnumerable<UnlinkedEndpoint> FindAddresses(FailureModeRow row) =>
        target.Unlinked.Where(address => row.UnknownIds.Contains(address.Describe()));

    /// <summary>Returns the premises that services call the server of a row.</summary>
    private IEnumerable<Premise> FindUses(FailureModeRow row)
    {
        var calls =
            from server in FindComponents(row)
            from dependency in target.Dependencies
            where
                dependency.Strength != DependencyStrength.Soft
                && dependency.Targets.Any(id => Services.GetOwnerId(id) == server.Id)
            from premise in DescribeCall(dependency, server.Id)
            orderby premise.Basis
            select premise;
        return calls.Concat(FindAddresses(row).Select(PremiseFactory.CreateAddressUse));
    }

    /// <summary>Returns, for each service of which only some routes call the server of a row, the premise that the others do not.</summary>
    private IEnumerable<Premise> FindPartialUses(FailureModeRow row)
    {
        var linked =
            from server in FindComponents(row)
            from call in target.Dependencies
            where
                call is { Strength: DependencyStrength.Hard, Phase: UsagePhases.Request, CodeDependencyIds.IsEmpty: false }
                && call.Targets.Any(id => Services.GetOwnerId(id) == server.Id)
            select (CallerId: Services.GetOwnerId(call.From), Server: NamedNode.GetUniqueName(target, server.Id));
        var unlinked = FindAddresses(row).Select(address => (CallerId: address.From, Server: address.GetSettingName()));
        return from use in linked.Concat(unlinked).Distinct()
            let caller = FindOwner(use.CallerId)
            where caller is not null && row.Loss.Certain?.Share < 1 && !RequiresForAllRoutes(caller, row.NodeId)
            select _factory.CreatePartialUse(caller, use.Server);

        bool RequiresForAllRoutes(Component caller, string? serverId) =>
            target.Dependencies.Any(call =>
                call.From == caller.Id
                && call.Strength == DependencyStrength.Hard
                && call.Phase.HasFlag(UsagePhases.Request)
                && call.Targets.Any(id => Services.GetOwnerId(id) == serverId)
            );
    }

    private IEnumerable<Premise> FindStartupUses(Component server) =>
        from call in target.Dependencies
        where
            call.Strength == DependencyStrength.Hard
            && call.Phase.HasFlag(UsagePhases.Startup)
            && call.Targets.Contains(server.Id)
        select _factory.CreateStartupUse(FindOwner(call.From)!, server, call.Evidence.FirstOrDefault()?.At);

    /// <summary>A named zone stays a single point of failure while any component is confined to it.</summary>
    private IEnumerable<Premise> FindOtherPlacements(Finding finding) =>
        from component in target.Components
        where finding.Class == FailureClass.Zone && component.CanFail
        where component.Placements.Any(placement => placement.Shares is [var only] && only.DomainId == finding.NodeId)
        select _factory.CreatePlacement(component, FailureDomainKind.Zone, finding.Verdict);

    private IEnumerable<Premise> FindCauses(Finding finding)
    {
        var domain = finding switch
        {
            { Class: FailureClass.Host, Nodes.IsEmpty: true } => FailureDomainKind.Host,
            { Class: FailureClass.Zone } or { Rule.Subject: RuleSubject.Zones } => FailureDomainKind.Zone,
            _ => (FailureDomainKind?)null,
        };
        var causeId = domain is null ? finding.NodeId : finding.Witness.FirstOrDefault(finding.NodeId);
        if (Graph.FindComponent(causeId) is not { CanFail: true } component)
        {
            yield break;
        }

        if (domain is { } kind)
        {
            yield return _factory.CreatePlacement(component, kind, finding.Verdict);
        }
        else if (finding.Class <= FailureClass.ThirdParty)
        {
            yield return _factory.CreateRedundancy(component);
        }

        if (component.ProjectEvidence is { } join && finding.Chain.Contains(join))
        {
            yield return _factory.CreateProgram(component);
        }

        if (finding.Class == FailureClass.Instance)
        {
            foreach (var premise in State.GetBlockers(component).Select(blocker => blocker.Premise).OfType<Premise>())
            {
                yield return premise;
            }
        }
    }

    private IEnumerable<Premise> FindCalls(Finding finding)
    {
        // A failure spreads from the server to its callers, but a request runs the other way.
        var isCallPath = finding.Properties.ContainsKey(CallFindingFactory.EntryPointCountProperty);
        var path = isCallPath ? finding.Witness.Reverse() : finding.Witness;
        return from hop in path.Zip(path.Skip(1), (serverId, callerId) => (ServerId: serverId, CallerId: callerId))
            let dependency = finding
                .Modes.DefaultIfEmpty(OperationMode.Start)
                .Select(mode => Graph.FindStrongestDependency(hop.CallerId, hop.ServerId, mode))
                .OfType<Dependency>()
                .MinBy(candidate => candidate.Evidence.GetBasis())
            where dependency is not null
            from premise in DescribeCall(dependency, hop.ServerId)
            select premise;
    }

    private IEnumerable<Premise> DescribeCall(Dependency dependency, string serverId)
    {
        var (caller, server) = (FindOwner(dependency.From), FindOwner(serverId));
        if (caller is null || server is null || caller.Id == server.Id)
        {
            yield break;
        }

        // An ingress has a copy for each group of routes, which spof.yml cannot name.
        if (caller.Kind == ComponentKind.Route && dependency.Evidence.All(step => step.Layer == EvidenceLayer.Manifest))
        {
            yield break;
        }

        var evidence = dependency.Evidence;
        if (caller.ProjectEvidence is { } join && evidence.Contains(join) && evidence.GetBasis() != PremiseBasis.Confirmed)
        {
            evidence = evidence.Remove(join);
            yield return _factory.CreateProgram(caller);
        }

        var isUnknown = dependency.Strength == DependencyStrength.Unknown && evidence.GetBasis() != PremiseBasis.Confirmed;
        var basis = isUnknown ? PremiseBasis.Unknown : evidence.GetBasis();
        yield return _factory.CreateDependency(caller, server, basis, evidence.MaxBy(step => step.Basis)?.At);
    }

    private IEnumerable<Premise> FindUsers(IEnumerable<EntryPoint> entryPoints)
    {
        if (entryPoints.MinBy(e => (e.Tier, e.Evidence.GetBasis())) is { } entryPoint && FindService(entryPoint) is { } service)
        {
            var isOnlyService = target.EntryPoints.All(other => FindService(other)?.Id == service.Id);
            yield return _factory.CreateUsers(service, entryPoint, isOnlyService);
        }
    }

    private Component? FindService(EntryPoint entryPoint) => FindOwner(Services.GetBackendId(entryPoint));

    private Component? FindOwner(string id) => Graph.FindComponent(Services.GetOwnerId(id));
}
