using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis.Findings;

/// <summary>Findings about a single loss: SPOF7001, 7003, 7004, 7005 and 7006.</summary>
internal sealed class LossFindings
{
    /// <summary>Property of a finding whose cure is a setting: the kind of its <see cref="Weakness"/>.</summary>
    public const string Cause = "cause";

    /// <summary>Property of a finding about the failure of a primary alone.</summary>
    public const string OnlyPrimary = "onlyPrimary";

    /// <summary>Property of a finding about a component of which every instance is required.</summary>
    public const string OneOfSeveral = "oneOfSeveral";

    private readonly TargetAnalysis _analysis;
    private readonly DeploymentTarget _target;
    private readonly ImmutableArray<EntryPoint> _entryPoints;
    private readonly EvidenceChain _evidence;
    private readonly RedundancyFixes _redundancy;
    private readonly AffectedEntryPoints _affected;
    private readonly ILookup<int, Dependency> _needs;
    private readonly Lazy<Needs> _reasons;
    private readonly ClusterMembers _members;

    public LossFindings(TargetAnalysis analysis, EvidenceChain evidence, ProcessState state)
    {
        _analysis = analysis;
        _target = analysis.Index.Target;
        _entryPoints = _target.EntryPoints;
        _evidence = evidence;
        _redundancy = new RedundancyFixes(analysis.Index, state);
        _affected = new AffectedEntryPoints(analysis);
        _members = new ClusterMembers(analysis.Index);
        _reasons = new Lazy<Needs>(() => new Needs(analysis.Index));
        _needs = _target
            .Dependencies.Where(d => d.Strength != Strength.Soft && d.Phase != Phase.Startup)
            .ToLookup(d => analysis.Index.IndexOf(d.From));
    }

    public IEnumerable<Finding> All()
    {
        var unnamed = new Dictionary<string, List<(FailureClass Class, Impacts Impacts)>>(StringComparer.Ordinal);
        foreach (var (failureClass, nodeId, impacts) in Losses())
        {
            if (failureClass is FailureClass.Instance or FailureClass.ThirdParty)
            {
                yield return OfComponent(failureClass, nodeId, impacts);
            }
            else if (_analysis.Index.Domains.IndexOf(nodeId) >= 0)
            {
                yield return OfDomain(failureClass, nodeId, impacts);
            }
            else if (unnamed.TryGetValue(nodeId, out var classes))
            {
                classes.Add((failureClass, impacts));
            }
            else
            {
                unnamed.Add(nodeId, [(failureClass, impacts)]);
            }
        }

        foreach (var (nodeId, classes) in unnamed)
        {
            var certain = classes.Where(c => c.Impacts.Verdict == Verdict.Certain).ToArray();
            foreach (var (failureClass, impacts) in certain)
            {
                yield return OfUnnamedDomain([failureClass], nodeId, impacts);
            }

            // Where nothing constrains the instances, one note a component says so, for the smallest domain. A domain around one that
            // certainly stops the same is no question any more.
            var open = classes
                .Except(certain)
                .Where(c => certain.All(k => k.Class > c.Class) && !FallsWithNamed(nodeId, EventTable.KindOf(c.Class)))
                .OrderBy(c => c.Class)
                .ToArray();
            if (open.Length > 0)
            {
                yield return OfUnnamedDomain([.. open.Select(c => c.Class)], nodeId, open[0].Impacts);
            }
        }
    }

    /// <summary>True where a named domain of a smaller kind takes the component with it.</summary>
    private bool FallsWithNamed(string nodeId, DomainKind kind)
    {
        var index = _analysis.Index;
        var component = index.IndexOf(nodeId);
        var threshold = LeafFamilies.DomainThreshold(_analysis.Solutions[Mode.Read].Favourable.Graph, component);
        for (var smaller = DomainKind.Host; smaller < kind; smaller++)
        {
            foreach (var layout in index.Shares[component].Layouts(smaller))
            {
                if (layout.Domains.Any(d => layout.LostWith(d, -1) >= threshold))
                {
                    return true;
                }
            }
        }

        return false;
    }

    /// <summary>
    /// Each loss that is worth a finding. A domain is where it stops one entry point that nothing in it stops alone; starting is not asked
    /// of domains.
    /// </summary>
    private IEnumerable<(FailureClass Class, string NodeId, Impacts Impacts)> Losses()
    {
        var alreadySaid = new AlreadySaid(_analysis);
        foreach (var loss in Impact.All(_analysis, order: 1).GroupBy(i => (i.Cut.Events[0].Class, i.Cut.Events[0].NodeId)))
        {
            var isDomain = loss.Key.Class > FailureClass.ThirdParty;
            var all = Array.FindAll([.. loss], i => !isDomain || i.Mode != Mode.Start);
            var own = isDomain ? Array.FindAll(all, i => !alreadySaid.IsSaid(i)) : all;
            if (own.Length > 0 && !(loss.Key.Class == FailureClass.Instance && IsNeededForLoad(loss.Key.NodeId)))
            {
                yield return (loss.Key.Class, loss.Key.NodeId, Impacts.FromEntryPoints(_entryPoints, own, all));
            }
        }
    }

    /// <summary>True where an instance is missed only because the others cannot carry the load, which SPOF7010 says.</summary>
    private bool IsNeededForLoad(string componentId) =>
        _analysis.Solutions[Mode.Read].Favourable.Graph.Redundancy[_analysis.Index.IndexOf(componentId)].LoadDecides;

    private Finding OfComponent(FailureClass failureClass, string nodeId, Impacts impacts)
    {
        var component = _evidence.ComponentOf(nodeId)!;
        var onlyPrimary = impacts.All.All(i => i.Cut.Events[0].Role is not null);
        var isManual = onlyPrimary && component.Failover.Kind == FailoverKind.Manual;
        var causes = impacts.Own.Where(i => i.Mode != Mode.Start).Select(i => _evidence.CauseOf(i.Cut.Witness, i.Mode));
        var cause = causes.Contains(null) ? null : causes.FirstOrDefault();
        var fix = cause?.Fix ?? ChooseFix(component, impacts, onlyPrimary);
        var properties = Properties(component);
        if (cause is not null)
        {
            properties = properties.Add(Cause, cause.Kind.ToString());
        }

        if (onlyPrimary || component is { Instances.Min: > 1, Kind: not ComponentKind.ThirdParty })
        {
            properties = properties.Add(onlyPrimary ? OnlyPrimary : OneOfSeveral, "true");
        }

        var number = _analysis.Index.IndexOf(nodeId);
        return Build(
            new Lost(isManual ? "SPOF7006" : "SPOF7001", failureClass, nodeId, component.Name, impacts, fix)
            {
                Message = cause?.Reason ?? DescribeProblem(component, impacts, onlyPrimary),
                Failed = graph => onlyPrimary ? [graph.PrimaryOf[number]] : [number, graph.PrimaryOf[number]],
                WhyMinor = WhyMinor(component, impacts),
                Properties = properties,
            }
        );
    }

    private static string DescribeProblem(Component component, Impacts impacts, bool onlyPrimary)
    {
        var name = $"'{component.Name}'";
        var isPossible = impacts.Verdict == Verdict.Possible;
        var minutes = component.Failover.Seconds is { } seconds ? $" (about {Math.Ceiling(seconds / 60)} min)" : "";
        return component switch
        {
            { Failover.Kind: FailoverKind.Manual } when onlyPrimary => $"{name} needs a manual failover{minutes}.",
            { Failover.Kind: FailoverKind.Unknown } when onlyPrimary => $"The failover of {name} is unknown.",
            _ when onlyPrimary => $"{name} has no automatic failover.",
            { Kind: ComponentKind.ThirdParty } when isPossible => $"It is unknown whether the third party {name} has a fallback.",
            { Kind: ComponentKind.ThirdParty } => $"The third party {name} has no fallback.",
            { Instances.Min: null, Instances.Max: not 1 } => $"The replica count of {name} is unknown.",
            { Instances.Min: > 1, Replication: ReplicationStyle.Unknown } =>
                $"It is unknown whether the instances of {name} replicate.",
            { Replication: ReplicationStyle.Independent } => $"{name} has no standby, because its instances do not replicate.",
            { Instances.Min: > 1 and var count } => $"{name} requires all of its {count} instances.",
            _ when isPossible => $"{name} runs 1 instance, and it is unknown whether callers require it.",
            { Instances.Max: not 1 } => $"{name} can scale down to 1 instance.",
            { Repair: SelfRepair.None } => $"{name} runs 1 instance and has no restart policy.",
            _ => $"{name} runs 1 instance.",
        };
    }

    private Remedy ChooseFix(Component component, Impacts impacts, bool onlyPrimary)
    {
        if (_members.ClusterOf(component) is { } cluster)
        {
            return Fixes.GetClusterFix(component, cluster);
        }

        return component switch
        {
            _ when impacts.Modes is [Mode.Start] => Fixes.GetStartupFix(_target, component.Id),
            { Replication: ReplicationStyle.Independent } => Fixes.Replication,
            { InstanceFix: not null } => _redundancy.Describe(component),
            _ when onlyPrimary => Fixes.AutomaticFailover,
            { Kind: ComponentKind.ThirdParty, StoreBehind: null } => Fixes.Fallback,
            { Kind: ComponentKind.ThirdParty } => Fixes.ManagedStandby,
            { Replication: ReplicationStyle.Unknown, Instances.Min: > 1 } => Fixes.UnknownReplication,
            { Instances.Min: > 1 } => Fixes.EveryInstanceNeeded,
            { Instances.IsUnknown: true } => _redundancy.AddSteps(component, Fixes.UnknownInstances),
            _ when IsForeignService(component) => Fixes.Fallback,
            _ when !_reasons.Value.AreShown(_analysis.Index.IndexOf(component.Id)) => DescribeUnconfirmed(component),
            { Kind: ComponentKind.Cache } when !_redundancy.IsOnlyCopy(component) => Fixes.CacheFallback,
            _ => _redundancy.Describe(component),
        };
    }

    private Remedy DescribeUnconfirmed(Component component)
    {
        var fix = Phrases.Uncapitalize(_redundancy.Describe(component).ToString());
        return Fixes.UnconfirmedDependency with { Caution = $"{Fixes.UnconfirmedDependency.Caution} If they require it, {fix}" };
    }

    /// <summary>Why hardly anybody would run a second one, where only work of a lower tier stops and nobody has set it a target; else null.</summary>
    private string? WhyMinor(Component lost, Impacts impacts)
    {
        var stopped = impacts.All.Select(i => _entryPoints[i.EntryPoint]).Distinct().ToList();
        if (stopped.Exists(e => e.Tier <= Levels.LeastCritical || (e.TargetOf(Mode.Read) ?? e.TargetOf(Mode.Write)) is not null))
        {
            return null;
        }

        var isRestarted = lost.Repair is SelfRepair.OnExit or SelfRepair.OnExitOrUnhealthy || lost.Cloud is { IsMachine: false };
        return lost.Technology == ProductImages.TestMailServer ? "a test mail server delivers no mail"
            : isRestarted
            && stopped.TrueForAll(e =>
                e.WaitsIn is not null && (_evidence.ComponentOf(e.ComponentId)!.PartOf ?? e.ComponentId) == lost.Id
            )
                ? $"it restarts automatically, and its messages wait in '{stopped[0].WaitsIn}'"
            : null;
    }

    /// <summary>A service on a host that no manifest describes: how many instances it runs, and where, is decided elsewhere.</summary>
    public static bool IsForeignService(Component component) =>
        component is { Kind: ComponentKind.Workload, IsInOwnDomain: false }
        && component.Id.StartsWith("host:", StringComparison.Ordinal);

    private Finding OfDomain(FailureClass failureClass, string nodeId, Impacts impacts)
    {
        var domain = _target.Domains.FirstOrDefault(d => d.Id == nodeId);
        var name = domain?.Name ?? nodeId[(nodeId.LastIndexOf('/') + 1)..];
        string[] deciding = [.. impacts.Told.Select(i => i.Cut.Witness[0]).Distinct()];
        var components = deciding.Select(c => $"'{_evidence.ComponentOf(c)!.Name}'").ToArray();
        var subject = components is [var first, var second] ? $"{first} and {second}" : Phrases.List(components, most: 1);
        var verb = components.Length == 1 ? "depends" : "depend";
        return Build(
            new Lost(RuleOf(failureClass), failureClass, nodeId, name, impacts, FixOfDomain(failureClass, deciding))
            {
                Message = $"{subject} {verb} on {WordOf(failureClass)} '{name}'.",
                Failed = LostNodes.FromNodes(_analysis.Index, [new LostNode(nodeId)]).DownIn,
                Placed = impact => PlacementEvidence(impact.Cut.Witness[0], failureClass),
                Chain = PinnedTo(nodeId, deciding, impacts.Stopped),
            }
        );
    }

    private Finding OfUnnamedDomain(ImmutableArray<FailureClass> classes, string nodeId, Impacts impacts)
    {
        var component = _evidence.ComponentOf(nodeId)!;
        var word = string.Join(" or ", classes.Select(WordOf));
        var certain = impacts.Verdict == Verdict.Certain;
        var placement = component.Placements.First(p => p.Kind == EventTable.KindOf(classes[0]) && p.Shares.IsEmpty);
        var problem = (certain, component.Cloud) switch
        {
            (true, { IsManaged: true }) => $"'{component.Name}' runs in one {word}.",
            (true, _) => $"One {word} holds {placement.Together.Min} of {component.Instances} instances of '{component.Name}'.",
            (false, not null) => $"It is unknown whether '{component.Name}' is spread over zones.",
            _ => $"No rule keeps the instances of '{component.Name}' from sharing a {word}.",
        };
        var number = _analysis.Index.IndexOf(nodeId);
        var fix =
            certain && classes[0] == FailureClass.Host && component.Relocation is Relocation.WithVolume or Relocation.None
                ? Fixes.VolumeOfOneHost
                : FixOfDomain(classes[0], nodeId);
        return Build(
            new Lost(RuleOf(classes[0]), classes[0], nodeId, component.Name, impacts, fix)
            {
                Message = problem,
                Failed = graph => impacts.Modes is [Mode.Write] ? [graph.PrimaryOf[number]] : [number, graph.PrimaryOf[number]],
                Placed = _ => placement.Evidence,
                Properties = Properties(component),
            }
        );
    }

    private Remedy FixOfDomain(FailureClass failureClass, params string[] components)
    {
        var own = components.Select(id => _evidence.ComponentOf(id)!.Cloud?.ZoneFix).Distinct().ToList();
        return failureClass == FailureClass.Zone && !own.Contains(null)
            ? new(string.Join(' ', own))
            : Fixes.GetDomainFix(failureClass, _target.RunsAs);
    }

    private Finding Build(Lost draft)
    {
        var impacts = draft.Impacts;
        var (impact, level, confidence) = impacts.Leading(
            i => _evidence.ConfidenceOf(i.Cut.Witness, i.Mode, _entryPoints[i.EntryPoint], draft.Placed(i)),
            (i, tier, c) => Levels.OfSingle(draft.Class, i.Cut.Verdict, i.Mode, tier, c)
        );
        var unknowns = impacts.Told.SelectMany(i => i.Cut.Unknowns).Distinct().ToImmutableArray();
        return new FindingDraft
        {
            RuleId = draft.RuleId,
            Level = level.Level > FindingLevel.Note && draft.WhyMinor is { } reason ? JudgedLevel.Note(reason) : level,
            Message = draft.Message,
            NodeId = draft.NodeId,
            NodeName = draft.NodeName,
            Class = draft.Class,
            Modes = impacts.Modes,
            EntryPoints = impacts.StoppedEntryPoints,
            DownComponents = _affected.FindDownComponents(draft.Failed, impacts.Verdict, impacts.Modes),
            Hit = impacts.Hit,
            Chain = draft.Chain
                ?? _evidence.ChainOfEvidence(
                    impact.Cut.Witness,
                    impact.Mode,
                    _entryPoints[impact.EntryPoint],
                    draft.Placed(impact)
                ),
            Witness = impact.Cut.Witness,
            Confidence = confidence,
            Verdict = impacts.Verdict,
            Fix = draft.Fix.ToString(),
            Unknowns = unknowns,
            Properties = draft.Properties.SetItem("tier", impacts.Tier.ToString()),
        }.In(_analysis);
    }

    private ImmutableArray<Evidence> PlacementEvidence(string componentId, FailureClass failureClass)
    {
        var kind = EventTable.KindOf(failureClass);
        var placements = _evidence.ComponentOf(componentId)!.Placements.Where(p => !p.Shares.IsEmpty && p.Kind <= kind);
        return placements.MaxBy(p => p.Kind)?.Evidence ?? [];
    }

    /// <summary>
    /// What puts the instances into the domain whose loss stops the entry points: first those that decide, then the others that fall with
    /// the domain by themselves and that the entry points need.
    /// </summary>
    private ImmutableArray<Evidence> PinnedTo(string domainId, IEnumerable<string> deciding, IEnumerable<int> entryPoints)
    {
        var index = _analysis.Index;
        var graph = _analysis.Solutions[Mode.Write].Favourable.Graph;
        var down = LostNodes
            .FromNodes(index, [new LostNode(domainId)])
            .DownIn(graph)
            .Select(f => index.Components[graph.ComponentOf[f]].Id)
            .ToHashSet(StringComparer.Ordinal);
        return
        [
            .. deciding
                .Concat(NeededBy(entryPoints).Select(c => c.Id).Where(down.Contains).Order(StringComparer.Ordinal))
                .Distinct()
                .SelectMany(id => _evidence.ComponentOf(id)!.Placements)
                .Where(p => p.Shares.Any(s => s.DomainId == domainId))
                .SelectMany(p => p.Evidence)
                .Distinct(),
        ];
    }

    /// <summary>The components that answer, and what they need in turn to serve.</summary>
    private IEnumerable<Component> NeededBy(IEnumerable<int> entryPoints)
    {
        var index = _analysis.Index;
        var needed = new HashSet<int>();
        var open = new Stack<int>(entryPoints.Select(e => index.IndexOf(_entryPoints[e].ComponentId)));
        while (open.TryPop(out var component))
        {
            if (component < 0 || !needed.Add(component))
            {
                continue;
            }

            foreach (var dependency in _needs[component])
            {
                foreach (var target in dependency.Targets)
                {
                    open.Push(index.IndexOf(target));
                }
            }
        }

        return needed.Select(c => index.Components[c]);
    }

    private static ImmutableSortedDictionary<string, string> Properties(Component component)
    {
        var properties = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        properties.Add("componentKind", component.Kind.ToString());
        properties.Add("instances", component.Instances.ToString());
        if (component.Technology is { } technology)
        {
            properties.Add("technology", technology);
        }

        if (component.Failover.Seconds is { } seconds)
        {
            properties.Add("recoverySeconds", seconds.ToString(System.Globalization.CultureInfo.InvariantCulture));
        }

        return properties.ToImmutable();
    }

    private static string RuleOf(FailureClass failureClass) =>
        failureClass switch
        {
            FailureClass.Host => "SPOF7003",
            FailureClass.Zone => "SPOF7004",
            _ => "SPOF7005",
        };

    private static string WordOf(FailureClass failureClass) => failureClass.ToString().ToLowerInvariant();

    /// <summary>What differs between a component, a named and an unnamed domain.</summary>
    private sealed record Lost(string RuleId, FailureClass Class, string NodeId, string NodeName, Impacts Impacts, Remedy Fix)
    {
        public required string Message { get; init; }

        /// <summary>Returns the functions of a graph that fail by themselves.</summary>
        public required Func<FunctionGraph, IEnumerable<int>> Failed { get; init; }

        public Func<Impact, ImmutableArray<Evidence>> Placed { get; init; } = _ => [];

        /// <summary>Why it is a note at most; null where nothing says so.</summary>
        public string? WhyMinor { get; init; }

        /// <summary>The chain where it is not that of the witness.</summary>
        public ImmutableArray<Evidence>? Chain { get; init; }

        public ImmutableSortedDictionary<string, string> Properties { get; init; } =
            ImmutableSortedDictionary<string, string>.Empty;
    }
}
