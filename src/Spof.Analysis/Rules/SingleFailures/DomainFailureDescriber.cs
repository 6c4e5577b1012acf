using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Chooses the message, the fix and the evidence for the failure of a host (SPOF7003), a zone (SPOF7004) or a region (SPOF7005).
/// </summary>
internal sealed class DomainFailureDescriber(TargetAnalysis analysis, EvidenceChainBuilder evidence, RedundancyFixBuilder fixes)
{
    private readonly TargetIndex _index = analysis.Index;

    /// <summary>The dependencies that may be required after startup, by the index of the dependent component.</summary>
    private readonly ILookup<int, Dependency> _runtimeDependencies = analysis
        .Index.Target.Dependencies.Where(d => d.Strength != DependencyStrength.Soft && d.Phase != UsagePhases.Startup)
        .ToLookup(d => analysis.Index.IndexOf(d.From));

    /// <summary>Describes the failure of a domain that the inputs identify by name.</summary>
    public SingleFailureDescription DescribeNamedDomain(FailureClass failureClass, string domainId, FailureImpacts impacts)
    {
        var domain = _index.Target.Domains.FirstOrDefault(d => d.Id == domainId);
        var name = domain?.Name ?? new NodeId(domainId).Name;

        // A witness is the path from a failed component to the entry point, so its first element is the component in the domain.
        string[] causeIds = [.. impacts.ReportedImpacts.Select(impact => impact.Cut.Path.ComponentId).Distinct()];
        var causeNames = causeIds.Select(id => $"'{evidence.FindComponent(id)!.Name}'").ToArray();
        var subject = causeNames is [var first, var second]
            ? $"{first} and {second}"
            : Phrases.FormatList(causeNames, maxShown: 1);
        var isForeignRegion = failureClass == FailureClass.Region && IsForeignRegion(domainId);
        var verb = causeNames.Length == 1 ? "depends" : "depend";
        return new SingleFailureDescription
        {
            RuleId = GetRuleId(failureClass),
            Class = failureClass,
            NodeId = domainId,
            NodeName = name,
            Impacts = impacts,
            IsForeignRegion = isForeignRegion,
            Fix = domain switch
            {
                _ when isForeignRegion => new("Use your own region: take it from the configuration."),
                { Kind: FailureDomainKind.Host or FailureDomainKind.Zone } when impacts.Verdict == OutageCertainty.Certain =>
                    fixes.CreateSpreadFix(domain),
                _ => ChooseFix(failureClass, causeIds),
            },
            Problem = $"{subject} {verb} on {FormatFailureClass(failureClass)} '{name}'.",
            GetFailedFunctions = FailedNodeSet.FromNodes(_index, [new FailedNode(domainId)]).GetFailedFunctions,
            GetPlacementEvidence = impact => GetPlacementEvidence(impact.Cut.Path.ComponentId, failureClass),
            EvidenceOverride = CollectDomainEvidence(domainId, causeIds, impacts.DownEntryPointIndexes),
        };
    }

    /// <summary>
    /// Describes the failure of an unnamed domain that holds, or may hold, too many instances of one component.
    /// </summary>
    /// <param name="failureClasses">The kinds of domain to mention, smallest first. The first one determines the rule.</param>
    /// <param name="componentId">The id of the component, which also identifies the finding.</param>
    /// <param name="impacts">The impacts of the failure of the smallest domain.</param>
    public SingleFailureDescription DescribeUnnamedDomain(
        ImmutableArray<FailureClass> failureClasses,
        string componentId,
        FailureImpacts impacts
    )
    {
        var component = evidence.FindComponent(componentId)!;
        var componentIndex = _index.IndexOf(componentId);
        var smallestClass = failureClasses[0];
        var isCertain = impacts.Verdict == OutageCertainty.Certain;
        var placement = component.Placements.First(p =>
            p.Kind == FailureEventTable.GetDomainKind(smallestClass) && p.Shares.IsEmpty
        );
        var domainKinds = string.Join(" or ", failureClasses.Select(FormatFailureClass));
        var unevenAfter = component
            .Placements.Where(p => failureClasses.Select(FailureEventTable.GetDomainKind).Contains(p.Kind))
            .Select(p => p.UnevenAfter)
            .FirstOrDefault(cause => cause is not null);
        var message = (isCertain, component.Cloud) switch
        {
            (true, { IsManaged: true }) => $"'{component.Name}' runs in one {domainKinds}.",
            (true, _) =>
                $"One {domainKinds} holds {placement.Together.Min} of {component.Instances} instances of '{component.Name}'.",
            (false, not null) when component.IsInOneZone() =>
                $"'{component.Name}' runs in one zone, and it is unknown whether callers require it.",
            (false, not null) => $"It is unknown whether '{component.Name}' is spread over zones.",
            _ when unevenAfter is not null =>
                $"After {unevenAfter}, the instances of '{component.Name}' can share a {domainKinds} despite their spread constraint.",
            _ => $"No rule keeps the instances of '{component.Name}' from sharing a {domainKinds}.",
        };
        var spreadFix =
            unevenAfter is null || isCertain ? ChooseFix(smallestClass, componentId) : Fixes.GetLastingSpreadFix(component);
        var isBoundToHost =
            isCertain
            && smallestClass == FailureClass.Host
            && component.Relocation is RelocationPolicy.WithVolume or RelocationPolicy.None;
        return new SingleFailureDescription
        {
            RuleId = GetRuleId(smallestClass),
            Class = smallestClass,
            NodeId = componentId,
            NodeName = component.Name,
            Impacts = impacts,
            Fix = isBoundToHost ? Fixes.MoveDataOffVolume : spreadFix,
            Problem = message,
            GetFailedFunctions = GetFailedFunctions,
            GetPlacementEvidence = _ => placement.Evidence,
            Properties = SingleFailureDescription.CreateComponentProperties(component),
        };

        IEnumerable<int> GetFailedFunctions(FunctionGraph graph) =>
            impacts.Modes is [OperationMode.Write]
                ? [graph.PrimaryFunctionByComponent[componentIndex]]
                : [componentIndex, graph.PrimaryFunctionByComponent[componentIndex]];
    }

    private bool IsForeignRegion(string domainId)
    {
        var ownRegions = _index
            .Components.Where(c => !c.IsExternal)
            .SelectMany(c => c.Placements)
            .Where(p => p.Kind == FailureDomainKind.Region)
            .SelectMany(p => p.Shares)
            .ToList();
        return ownRegions.Count > 0 && !ownRegions.Exists(share => share.DomainId == domainId);
    }

    /// <summary>Returns the cloud-specific zone fixes if every component has one, and the general fix otherwise.</summary>
    private Remedy ChooseFix(FailureClass failureClass, params string[] componentIds)
    {
        var zoneFixes = componentIds.Select(id => evidence.FindComponent(id)!.Cloud?.ZoneFix).Distinct().ToList();
        return failureClass == FailureClass.Zone && !zoneFixes.Contains(null)
            ? new(string.Join(' ', zoneFixes))
            : Fixes.GetDomainFix(failureClass, _index.Target.EffectivePlatform);
    }

    /// <summary>Returns the evidence of the component's widest named placement that is no wider than the failed domain.</summary>
    private ImmutableArray<Evidence> GetPlacementEvidence(string componentId, FailureClass failureClass)
    {
        var kind = FailureEventTable.GetDomainKind(failureClass);
        var placements = evidence.FindComponent(componentId)!.Placements.Where(p => !p.Shares.IsEmpty && p.Kind <= kind);
        return placements.MaxBy(p => p.Kind)?.Evidence ?? [];
    }

    /// <summary>
    /// Returns the evidence that places components in the failed domain. The components that cause the outage come first,
    /// followed by the other components that fail with the domain and that the entry points depend on.
    /// </summary>
    private ImmutableArray<Evidence> CollectDomainEvidence(string domainId, string[] causeIds, IEnumerable<int> entryPoints)
    {
        var failedIds = FindComponentsFailingWith(domainId);
        var otherIds = FindRequiredComponents(entryPoints)
            .Select(c => c.Id)
            .Where(failedIds.Contains)
            .Order(StringComparer.Ordinal);
        var placementsInDomain = causeIds
            .Concat(otherIds)
            .Distinct()
            .SelectMany(id => evidence.FindComponent(id)!.Placements)
            .Where(placement => placement.Shares.Any(share => share.DomainId == domainId));
        return [.. placementsInDomain.SelectMany(placement => placement.Evidence).Distinct()];
    }

    /// <summary>Returns the ids of the components that fail directly with the domain, even in the best case.</summary>
    private HashSet<string> FindComponentsFailingWith(string domainId)
    {
        var graph = analysis.Solutions[OperationMode.Write].Optimistic.Graph;
        return FailedNodeSet
            .FromNodes(_index, [new FailedNode(domainId)])
            .GetFailedFunctions(graph)
            .Select(function => _index.Components[graph.ComponentByFunction[function]].Id)
            .ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Returns the components of the entry points and their transitive run-time dependencies.</summary>
    private IEnumerable<Component> FindRequiredComponents(IEnumerable<int> entryPoints)
    {
        var required = new HashSet<int>();
        var pending = new Stack<int>(entryPoints.Select(e => _index.IndexOf(_index.Target.EntryPoints[e].ComponentId)));
        while (pending.TryPop(out var component))
        {
            if (component < 0 || !required.Add(component))
            {
                continue;
            }

            foreach (var dependency in _runtimeDependencies[component])
            {
                foreach (var target in dependency.Targets)
                {
                    pending.Push(_index.IndexOf(target));
                }
            }
        }

        return required.Select(component => _index.Components[component]);
    }

    private static string GetRuleId(FailureClass failureClass) =>
        failureClass switch
        {
            FailureClass.Host => RuleIds.SingleHost,
            FailureClass.Zone => RuleIds.SingleZone,
            _ => RuleIds.SingleRegion,
        };

    private static string FormatFailureClass(FailureClass failureClass) => failureClass.ToString().ToLowerInvariant();
}
