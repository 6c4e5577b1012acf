using Spof.Libraries;
using Spof.Shared;

namespace Spof.Analysis.Ranking;

/// <summary>
/// Creates one failure mode for each component, failure domain and unresolved address that a primary function depends on.
/// </summary>
internal sealed class FailureModeBuilder
{
    private readonly DeploymentTarget _target;
    private readonly PrimaryFunction _function;
    private readonly LossCalculator _losses;
    private readonly ILookup<string, Finding> _weaknesses;
    private readonly FailureModeNames _names;
    private readonly ProductionAlternatives _alternatives;
    private readonly Dictionary<string, Component> _components;
    private readonly ILookup<string, Finding> _findingsByNode;
    private readonly ILookup<string, UnlinkedEndpoint> _unresolvedByKey;
    private readonly HashSet<string> _unsharedStateNames;
    private readonly ILookup<SourcePosition?, string> _assumedServersByClient;
    private readonly HashSet<string> _tokenIssuerIds;
    private readonly ILookup<string, string?> _doubtsByServer;
    private readonly ILookup<string, Dependency> _hardCallsByServerId;

    public FailureModeBuilder(Assessment assessment, PrimaryFunction function, LossCalculator losses)
    {
        var target = function.Target;
        _target = target;
        _function = function;
        _losses = losses;
        _weaknesses = FindingsByDependency.Create(assessment, function);
        _components = target.Components.DistinctBy(c => c.Id).ToDictionary(c => c.Id);
        _findingsByNode = assessment.Findings.Where(f => f.TargetId == target.Id).ToLookup(f => f.NodeId);
        _names = new(_components);
        _alternatives = new(assessment.System);
        _unresolvedByKey = target.Unlinked.ToLookup(function.GetKey);
        var clients = assessment.System.Projects.SelectMany(project => project.Dependencies).ToLookup(client => client.Id);
        var calls = (
            from call in target.Dependencies
            from client in call.CodeDependencyIds.SelectMany(id => clients[id])
            select (Call: call, Client: client, ServerId: function.Services.GetOwnerId(call.Targets[0]))
        ).ToList();
        _assumedServersByClient = calls
            .Where(use => use.Call is { ServerBasis: >= PremiseBasis.Guessed, Strength: DependencyStrength.Unknown })
            .ToLookup(use => use.Client.Evidence.FirstOrDefault()?.At, use => use.ServerId);
        _hardCallsByServerId = target
            .Dependencies.Where(d => d is { Strength: DependencyStrength.Hard, Targets.Length: 1 })
            .ToLookup(d => d.Targets[0]);
        var calledIds = assessment
            .System.Projects.SelectMany(p => p.Entries)
            .SelectMany(e => e.Needs)
            .Select(n => n.Dependency)
            .ToHashSet();
        _doubtsByServer = target
            .Dependencies.Where(call => call.Strength != DependencyStrength.Soft && call.Phase != UsagePhases.Startup)
            .Select(call => (Key: function.Services.GetOwnerId(call.Targets[0]), call.Unknowns.FirstOrDefault()?.Reason))
            .Concat(
                from address in target.Unlinked
                let isCalled = address.CodeDependencyIds?.Any(calledIds.Contains) != false
                select (Key: function.GetKey(address), Reason: isCalled ? null : CodeDependency.UnreachedReason)
            )
            .ToLookup(pair => pair.Key, pair => pair.Reason);
        _tokenIssuerIds =
        [
            .. calls.Where(use => Server.FindByName(use.Client.Technology) == Server.OpenId).Select(use => use.ServerId),
        ];
        _unsharedStateNames =
        [
            .. assessment
                .Findings.Where(f => f is { Properties.LostContent: not null, Level: >= FindingLevel.Warning, IsAccepted: false })
                .Select(f => "the " + f.Properties.LostContent),
        ];
    }

    public IEnumerable<FailureModeRow> Build()
    {
        var failures = _findingsByNode.SelectMany(findings => findings).Where(f => f.IsAboutFailure).ToList();
        var idsOnHost = failures.Where(f => f.Level > FindingLevel.None).SelectMany(f => f.Nodes);
        var storeIdsOnHost = _function.Uses.Keys.Intersect(idsOnHost).Where(id => FindKind(id)?.IsStore() == true).ToList();
        var weakIds = _function.Uses.Keys.Where(_weaknesses.Contains).ToList();
        var programIds = _function.Uses.Keys.Where(IsProgramWithoutReplicaCount).Except(weakIds).ToList();
        var otherIds = failures
            .Where(f => f.Level >= FindingLevel.Warning || new NodeId(f.NodeId).IsFailureDomain)
            .Select(f => f.NodeId);
        var rows = _function
            .Uses.Keys.Except(idsOnHost)
            .Except(FindMereCandidateIds())
            .Except(UnusedSettings.FindHosts(_target).Select(host => host.Id))
            .Except(programIds)
            .Union(otherIds)
            .Union(weakIds)
            .Union(storeIdsOnHost)
            .Select(key => CreateRow(key, isStoreOnHost: storeIdsOnHost.Contains(key)))
            .Append(programIds.Count == 0 ? null : CreateProgramsRow(programIds))
            .Append(CreateIngressRow());
        return FailureModeNames.MakeUnique([.. rows.OfType<FailureModeRow>()]);
    }

    private static bool IsInOneNamedDomain(Component component) =>
        component.Placements.Any(p => p is { Kind: <= FailureDomainKind.Zone, Shares.Length: 1 });

    private static bool HasUnknownRedundancy(Component? component) =>
        component is { IsRedundancyStated: false }
        && (component.IsExternal || OutcomeRelevantValues.Enumerate([component], []).Any(unknown => unknown is not null));

    private FailureModeStatus GetStatus(Finding finding, Component? component) =>
        finding switch
        {
            { IsAccepted: true } => FailureModeStatus.Accepted,
            { Level: FindingLevel.Error } => FailureModeStatus.Error,
            { Level: FindingLevel.Warning } => FailureModeStatus.Warning,
            _ when IsRare(finding, component) || component is { IsRedundancyStated: true } => FailureModeStatus.Note,
            { Basis: PremiseBasis.Unknown } => FailureModeStatus.Question,
            { Class: FailureClass.ThirdParty } when FindKind(finding.NodeId) == ComponentKind.IdentityProvider =>
                FailureModeStatus.Question,
            _ => FailureModeStatus.Note,
        };

    /// <summary>
    /// Returns true for the failure of a region, and for replicas that only an unlucky scheduler would put together.
    /// </summary>
    private static bool IsRare(Finding finding, Component? component) =>
        finding.Class > FailureClass.Zone
        || (
            finding is { Class: > FailureClass.ThirdParty, Verdict: OutageCertainty.Possible }
            && (component?.Cloud is null || !component.Kind.IsStore())
        );

    private bool IsProgramWithoutReplicaCount(string id) =>
        _components.GetValueOrDefault(id) is { Kind: ComponentKind.Workload, IsExternal: false, CanFail: true } program
        && (program.Instances.Min is null || _target.IsDevelopmentSetup)
        && FindFailure(id) is null or { Level: FindingLevel.Note, IsAccepted: false };

    private Finding? FindFailure(string id) =>
        _findingsByNode[id].Where(f => f.IsAboutFailure).MaxBy(f => (f.Level >= FindingLevel.Warning && !f.IsAccepted, f.Level));

    /// <summary>Returns the stores that are only candidates for an address, where another row represents all of them.</summary>
    private IEnumerable<string> FindMereCandidateIds() =>
        _target
            .Components.SelectMany(c => c.CandidateIds ?? [])
            .Concat(_function.Uses.Keys.SelectMany(FindCandidateIds))
            .Where(id => !_function.IsRequired(id));

    /// <summary>Returns the declared stores to which an unresolved address may lead.</summary>
    private IEnumerable<string> FindCandidateIds(string key) =>
        _unresolvedByKey[key]
            .Where(endpoint => endpoint.Kind?.IsStore() == true)
            .SelectMany(endpoint => _assumedServersByClient[endpoint.Evidence.FirstOrDefault()?.At])
            .Distinct();

    /// <summary>Combines the programs whose replica count is unknown, because one answer usually covers all of them.</summary>
    private FailureModeRow CreateProgramsRow(List<string> ids)
    {
        var uses = ids.SelectMany(id => _function.Uses[id])
            .GroupBy(use => use.Key, use => use.Value)
            .ToDictionary(g => g.Key, g => g.Max());
        var programs = ids.Select(id => _components[id])
            .OrderByDescending(c => (!c.Projects.IsEmpty, _function.Uses[c.Id].Count))
            .ToList();
        var name = FailureModeNames.GetName(programs);
        return CreateQuestion(name, _losses.Calculate(uses, ComponentKind.Workload)) with
        {
            NodeId = programs[0].Id,
            UnknownIds = [.. programs.Select(program => program.Id)],
            Kind = ComponentKind.Workload,
        };
    }

    /// <summary>Returns the question about an ingress controller that the files do not describe, or null.</summary>
    private FailureModeRow? CreateIngressRow()
    {
        const string Name = DeploymentTarget.IngressControllerName;
        var bypassingIds = _target
            .EntryPoints.Where(e => e.Kind is EntryPointKind.LoadBalancer or EntryPointKind.NodePort)
            .Select(_function.Services.GetBackendId)
            .Except(
                _target
                    .EntryPoints.Where(e => e.Kind is EntryPointKind.Ingress or EntryPointKind.GatewayRoute)
                    .Select(_function.Services.GetBackendId)
            )
            .ToHashSet();
        var uses = _function
            .Routes.Where(route => !route.IsJob && !bypassingIds.Contains(route.Service.Id))
            .ToDictionary(route => route, _ => DependencyKind.Required);
        return _target.UndeclaredIngress is null || uses.Count == 0
            ? null
            : CreateQuestion(Name, _losses.Calculate(uses, ComponentKind.Gateway)) with
            {
                UnknownIds = [Name],
                IsPlatformService = true,
            };
    }

    private FailureModeRow CreateQuestion(string name, Loss loss) => new(_target.Id, name, FailureModeStatus.Question, loss);

    /// <param name="key">The ID of the component or failure domain, or the key of the address.</param>
    /// <param name="isStoreOnHost">True if the finding about its host covers the store. Its row still shows what depends on it.</param>
    private FailureModeRow? CreateRow(string key, bool isStoreOnHost)
    {
        var component = _components.GetValueOrDefault(key);
        var failure = FindFailure(key);
        var weaknesses = _weaknesses[key].ToList();
        if (failure?.Level == FindingLevel.None || FindLoss(key, failure) is not { } loss)
        {
            return null;
        }

        var status = FindStatus(key, component, failure, loss);
        var condition = FindCondition([failure, .. weaknesses]) ?? FindGuessedHostUse(component, loss);
        if (
            status is null or FailureModeStatus.Safe or FailureModeStatus.Note
            && FindVariantWithOneInstance(component) is { } variant
        )
        {
            (status, condition) = (FailureModeStatus.Question, ProductionAlternatives.Describe(variant));
            failure = null;
        }

        if (status is null && weaknesses.Count == 0 && !isStoreOnHost)
        {
            return null;
        }

        var isOutageOpen = status >= FailureModeStatus.Question;
        return new(
            _target.Id,
            _names.GetName(key, failure, _unresolvedByKey[key].FirstOrDefault()),
            status ?? FailureModeStatus.Note,
            isOutageOpen ? loss : LimitLoss(loss, weaknesses, isRedundant: component?.Instances.Min > 1)
        )
        {
            NodeId = component?.Id ?? failure?.NodeId,
            Kind = FindKind(key),
            Failure = failure?.Fingerprint,
            Condition = condition,
            HasNoKnownCaller = _doubtsByServer[key].Distinct().ToList() is [CodeDependency.UnreachedReason],
            Candidates = [.. FindCandidateIds(key).Select(id => _components[id].Name).Order(StringComparer.Ordinal)],
            Weaknesses = [.. weaknesses.Select(finding => finding.Fingerprint)],
            UnknownIds = status == FailureModeStatus.Question ? GetUnknownIds(key, component) : [],
        };
    }

    /// <summary>Returns the condition of the first error or warning, unless another of its rule has none.</summary>
    private static string? FindCondition(Finding?[] findings)
    {
        var risks = findings.OfType<Finding>().Where(f => f is { IsAccepted: false, Level: > FindingLevel.Note });
        return risks.GroupBy(f => f.RuleId).FirstOrDefault()?.MinBy(f => f.Condition is not null)?.Condition;
    }

    /// <summary>Returns the guess that a service calls an external host, if each setting that names it only suggests that.</summary>
    private string? FindGuessedHostUse(Component? server, Loss loss)
    {
        if (server is null || !loss.IsProven || !new NodeId(server.Id).IsHost)
        {
            return null;
        }

        var calls = _hardCallsByServerId[server.Id].ToList();
        return
            calls is [var first, ..]
            && calls.TrueForAll(call =>
                call.Evidence.Where(e => e.Layer == EvidenceLayer.Config).GetBasis() == PremiseBasis.Guessed
            )
            ? PremiseFactory.DescribeDependency(_components[_function.Services.GetOwnerId(first.From)], server)
            : null;
    }

    private string? FindVariantWithOneInstance(Component? component) =>
        component is { CanFail: true, IsRedundancyStated: false, Instances.Min: > 1 }
            ? _alternatives.FindVariantWithOneInstance(component.Name)
            : null;

    /// <summary>Returns the loss from the weaknesses of a component whose outage is prevented, accepted or in the row of its host.</summary>
    private static Loss LimitLoss(Loss loss, List<Finding> weaknesses, bool isRedundant) =>
        weaknesses switch
        {
            [] => loss,
            _ when weaknesses.TrueForAll(f => f.Rule.IsAboutData) => new(
                LossKind.State,
                null,
                null,
                BlocksRestart: false,
                Share: 0
            ),
            _ when !isRedundant || weaknesses.Exists(f => f.Rule.Subject == RuleSubject.Zones) || loss.Kind != LossKind.Outage =>
                loss,
            _ => loss with { Kind = LossKind.Failover, BlocksRestart = false },
        };

    private ImmutableArray<string> GetUnknownIds(string key, Component? component) =>
        component switch
        {
            null => [.. _unresolvedByKey[key].Select(endpoint => endpoint.Describe()).Distinct()],
            _ when HasUnknownRedundancy(component) => [key],
            _ => [],
        };

    /// <summary>Returns the conclusion about a component, a failure domain or an address; null if it needs no row of its own.</summary>
    private FailureModeStatus? FindStatus(string key, Component? component, Finding? failure, Loss loss)
    {
        if (component is null && failure is null)
        {
            var isAnonymous = _unresolvedByKey[key]
                .All(endpoint =>
                    endpoint.IsNamedAfterLocation()
                    || IsLoopback(endpoint)
                    || UnusedSettings.IsUnused(endpoint, _components.GetValueOrDefault(endpoint.From))
                );
            return isAnonymous && !loss.IsProven ? null : FailureModeStatus.Question;
        }

        // A development setup shows what the programs require, but not how production runs it.
        var isProductionUnknown =
            _target.IsDevelopmentSetup
            && failure is null or { Class: not FailureClass.ThirdParty, Level: FindingLevel.Note, IsAccepted: false };
        if (isProductionUnknown || IsProgramWithoutReplicaCount(key))
        {
            return component is { CanFail: true } ? FailureModeStatus.Question : null;
        }

        if (failure is not null)
        {
            return GetStatus(failure, component);
        }

        return IsSafe(component!) ? FailureModeStatus.Safe : null;
    }

    private static bool IsLoopback(UnlinkedEndpoint endpoint) =>
        endpoint.Key is null && HostClassifier.Classify(endpoint.Text, HostClassifierOptions.Empty).Class == HostClass.Loopback;

    private bool IsSafe(Component component)
    {
        var hasOtherProblem =
            IsInOneNamedDomain(component)
            || _findingsByNode[component.Id].Any(f => f.Level >= FindingLevel.Warning)
            || component.ScaleOutBlockers.Any(blocker => _unsharedStateNames.Contains(blocker.Name))
            || FailsWithDomain(component);
        return component is { CanFail: true, Instances.Min: > 1 }
            && !hasOtherProblem
            && (_target.Kind.HasManifests || component.IsRedundancyStated);
    }

    private bool FailsWithDomain(Component component) =>
        component
            .Placements.Where(placement => placement.Kind <= FailureDomainKind.Zone)
            .SelectMany(placement => placement.Shares)
            .Any(share =>
                _findingsByNode[share.DomainId]
                    .Any(finding =>
                        finding.Witness.FirstOrDefault() == component.Id
                        || component.Instances.Min - share.Instances < component.Required.Min
                    )
            );

    private Loss? FindLoss(string key, Finding? failure)
    {
        var uses = _function.Uses.GetValueOrDefault(key);

        // An overload, or the loss of a primary, affects other routes than the loss of the whole component.
        var isPartialFailure =
            failure is { Level: >= FindingLevel.Warning, Modes: not [OperationMode.Read, ..] } or { Class: null }
            && _components.GetValueOrDefault(key)?.Instances.Min > 1;
        if (failure is not null && (uses is null || isPartialFailure))
        {
            var kind = failure switch
            {
                { Modes: [OperationMode.Start] } => DependencyKind.Startup,
                { Verdict: OutageCertainty.Possible } => DependencyKind.Possible,
                _ => DependencyKind.Required,
            };
            uses = failure.Services.SelectMany(_function.GetRoutes).Distinct().ToDictionary(route => route, _ => kind);
        }

        if (uses is not { Count: > 0 })
        {
            return null;
        }

        var loss = _losses.Calculate(uses, FindKind(key), _function.BlocksRestart(key));
        return failure is { Modes: [OperationMode.Write, ..] } && loss.Kind == LossKind.Outage
            ? loss with
            {
                Kind = LossKind.Writes,
            }
            : loss;
    }

    private ComponentKind? FindKind(string id)
    {
        if (_components.TryGetValue(id, out var component))
        {
            var isOwnIssuer = _tokenIssuerIds.Contains(id) && _function.BlocksRestart(id);
            return isOwnIssuer || component.IsIdentityProvider
                ? ComponentKind.IdentityProvider
                : component.BackingStore ?? component.Kind;
        }

        var endpoint = _unresolvedByKey[id].FirstOrDefault();
        return Server.FindByName(endpoint?.Technology ?? "") == Server.OpenId ? ComponentKind.IdentityProvider : endpoint?.Kind;
    }
}
