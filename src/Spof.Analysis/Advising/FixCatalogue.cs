using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Advising;

/// <summary>The fixes that a component or domain allows; what they are worth is not asked here.</summary>
internal sealed class FixCatalogue
{
    private readonly DeploymentTarget _target;
    private readonly TargetIndex _index;
    private readonly HashSet<string> _ambiguous;
    private readonly ProcessState _state;
    private readonly Lazy<Needs> _needs;
    private readonly Lazy<ILookup<string, Dependency>> _hardNeeds;
    private readonly ClusterMembers _members;

    /// <param name="index">The target.</param>
    /// <param name="projects">All projects, for the state that their code keeps.</param>
    public FixCatalogue(TargetIndex index, IEnumerable<CodeProject> projects)
    {
        _index = index;
        _target = index.Target;
        _ambiguous =
        [
            .. NamedNode
                .AllInTarget(_target)
                .GroupBy(n => n.Name, StringComparer.Ordinal)
                .Where(g => g.Count() > 1)
                .Select(g => g.Key),
        ];
        _state = new ProcessState(projects);
        _needs = new Lazy<Needs>(() => new Needs(index));
        _hardNeeds = new(() =>
            _target
                .Dependencies.Where(d => d.Strength == Strength.Hard)
                .SelectMany(d => d.Targets, (d, to) => (to, d))
                .ToLookup(n => n.to, n => n.d, StringComparer.Ordinal)
        );
        _members = new ClusterMembers(index);
    }

    /// <summary>Cheapest first.</summary>
    /// <param name="nodeId">Id of a component or domain.</param>
    public IEnumerable<Fix> For(string nodeId) =>
        (
            _index.IndexOf(nodeId) is >= 0 and var component
                ? ForComponent(_index.Components[component]).Select(fix => OfService(fix, _index.Components[component]))
                : ForDomain(nodeId)
        ).Select(fix => _ambiguous.Contains(fix.NodeName) ? fix with { Id = Fix.IdOf(fix.Kind, fix.NodeId) } : fix);

    /// <exception cref="ArgumentException">No component or domain of the target allows such a fix.</exception>
    public Fix Find(string id) =>
        NamedNode.AllInTarget(_target).SelectMany(n => For(n.Id)).FirstOrDefault(f => f.Id == id)
        ?? throw new ArgumentException($"There is no fix '{id}' in target '{_target.Id}'.", nameof(id));

    /// <summary>A cloud is not told to run another instance: a property of the resource is set.</summary>
    private static Fix OfService(Fix fix, Component component) =>
        fix is { StateMoves: 0, Kind: FixKind.Replica or FixKind.Standby or FixKind.Quorum or FixKind.AutomaticFailover }
        && component is { InstanceFix: { } remedy, Capacity: null }
            ? fix with
            {
                Text = $"{remedy.Change[..^1]} ('{component.Name}').",
                Caution = remedy.Caution ?? fix.Caution,
            }
            : fix;

    private IEnumerable<Fix> ForComponent(Component component)
    {
        var (id, name) = (component.Id, component.Name);
        var needs = _hardNeeds.Value[id];
        if (needs.FirstOrDefault() is { Weakness: { } cause } first && needs.All(d => d.Weakness is { IsCause: true }))
        {
            // One change cures all backends of a proxy. A backup that is never asked is not in the graph, and counts as a second instance.
            var hasBackup = cause.Kind == WeaknessKind.NoFailover && first.Targets.Length == 1;
            yield return new(FixKind.Setting, id, name, cause.Fix.Change, cause.Fix.Caution ?? cause.Reason, target =>
                hasBackup ? ModelChanges.RunAtLeast(2, target, id) : ModelChanges.ChangeSetting(target, id)
            )
            {
                Id = Fix.IdOf(FixKind.Setting, _index.Components[_index.IndexOf(first.Targets[0])].Name),
            };
            yield break;
        }

        if (IsNeeded(component, Phase.Startup) && _members.ClusterOf(component) is null)
        {
            var outside = Fixes.OfStartOutsideOfCode(_target, id);
            yield return new(
                FixKind.StartWithout,
                id,
                name,
                outside is not null
                    ? $"{outside.Change[..^1]} ('{name}')."
                    : $"Let services start without '{name}': connect on first use and retry with a delay.",
                outside?.Caution ?? "A start that goes on without its data must not answer as if it had it.",
                target => ModelChanges.GoOnWithout(target, id, atStartOnly: true)
            );
        }

        if (!component.CanFail)
        {
            yield break;
        }

        if (_members.ClusterOf(component) is { } cluster)
        {
            yield return new(
                FixKind.WholeCluster,
                id,
                name,
                $"Name the address of '{cluster.Name}' or all its members in the connection of each caller, so that another one is asked when '{name}' is away.",
                component.Technology == Libraries.Server.MongoDb.Product
                        ? "Remove 'directConnection' first: with it the driver takes one host only."
                    : cluster.Kind == ComponentKind.Cache ? Fixes.AskSentinels
                    : "A client that asks the first member at every connection waits for its time limit each time: keep that short.",
                target => ModelChanges.NameWholeCluster(target, id, cluster.Id)
            );
            yield break;
        }

        if (
            component is { Replication: ReplicationStyle.PrimaryReplica, Failover.Kind: FailoverKind.None or FailoverKind.Manual }
        )
        {
            yield return new(
                FixKind.AutomaticFailover,
                id,
                name,
                $"Let the standby of '{name}' take over without a person (an operator, a managed service, a quorum that elects the primary).",
                "Without a quorum both copies may take writes after a network split, and an asynchronous standby lacks the last of them.",
                target => ModelChanges.FailOverByItself(target, id)
            );
            yield break;
        }

        var kind = component.StoreBehind
            ?? (LossFindings.IsForeignService(component) ? ComponentKind.ThirdParty : component.Kind);
        if (
            kind is ComponentKind.ThirdParty or ComponentKind.Cache
            && IsNeeded(component, Phase.Request | Phase.Background)
            && !IsOnlyCopy(component)
        )
        {
            yield return new(
                FixKind.Fallback,
                id,
                name,
                kind == ComponentKind.Cache
                    ? $"Let callers go on without '{name}': a short timeout, and an error counts as a miss."
                    : $"Give callers of '{name}' an answer that does not need it: a queue that is worked off later, a cached or a reduced answer.",
                kind == ComponentKind.Cache
                    ? "The store behind the cache then carries the full load: check that it can."
                    : "A queue must not repeat payments, and a fallback that is never exercised tends not to work.",
                target => ModelChanges.GoOnWithout(target, id)
            );
        }

        if ((component.Instances.Min ?? 1) > 1)
        {
            if (
                component.Relocation is Relocation.WithVolume or Relocation.None
                && component.Placements.Any(p => p is { Kind: DomainKind.Host, Shares.IsEmpty: true, Together.Min: > 1 })
            )
            {
                yield return new(
                    FixKind.Spread,
                    id,
                    name,
                    $"Move the data of '{name}' to a store or a volume that several hosts can reach, and then keep its instances on different hosts.",
                    "A file system over the network is slower, and one more thing that can be lost.",
                    target => ModelChanges.RunAtLeast(2, target, id)
                );
            }

            if (
                component.Capacity is { } capacity
                && Redundancy.OfComponent(component, Reading.Favourable)
                    is { LoadDecides: true, Threshold: 1, Instances: var instances }
            )
            {
                var enough = capacity.NeededFor(capacity.Load) + 1;
                yield return Replica(
                    component,
                    enough,
                    $"run {enough} instances of '{name}' instead of {instances}, so that the others carry the load without one."
                );
            }

            yield break;
        }

        switch (kind)
        {
            case ComponentKind.ThirdParty:
                yield return new(
                    FixKind.SecondProvider,
                    id,
                    name,
                    $"Ask a second provider when '{name}' is away.",
                    "The two differ in limits and semantics: send the second one a share of the traffic.",
                    target => ModelChanges.AddProvider(target, id)
                );
                break;
            case var foreign when foreign.IsStore() && component.Kind == ComponentKind.ThirdParty:
                yield return new(
                    FixKind.Standby,
                    id,
                    name,
                    $"Ask the provider of '{name}' for a standby in a second zone that takes over by itself (multi-AZ, zone-redundant), and connect to the address that follows the primary.",
                    "A restored backup is repair, not redundancy, and an asynchronous standby lacks the last writes.",
                    target => ModelChanges.AddStandby(target, id)
                );
                break;
            case ComponentKind.Broker or ComponentKind.SearchEngine or ComponentKind.Coordination:
                yield return new(
                    FixKind.Quorum,
                    id,
                    name,
                    WithVolume(
                        component,
                        $"run three members of '{name}' with replicated data, and list them all in the connection."
                    ),
                    "Queues, topics and indices that are not replicated are still lost with their member.",
                    target => ModelChanges.MakeQuorum(target, id)
                );
                break;
            case ComponentKind.Cache when IsOnlyCopy(component):
                yield return new(
                    FixKind.Standby,
                    id,
                    name,
                    $"Add a standby with automatic failover to '{name}', and let both write their data to a persistent volume: who uses it has no other place to read from.",
                    "An asynchronous standby lacks the last writes, and data on disk is as old as its last snapshot.",
                    target => ModelChanges.AddStandby(target, id)
                );
                break;
            case var store when store.IsStore():
                yield return new(
                    FixKind.Standby,
                    id,
                    name,
                    WithVolume(
                        component,
                        $"add a standby with automatic failover to '{name}', and a connection string that follows it."
                    ),
                    "A standby on the same host or volume adds nothing, and an asynchronous one lacks the last writes.",
                    target => ModelChanges.AddStandby(target, id)
                );
                break;
            default:
                yield return Replica(
                    component,
                    2,
                    component.Instances.Max > 1
                        ? $"let '{name}' never run fewer than two instances: the autoscaler's minimum, or the variant that asks for one."
                        : $"run two instances of '{name}' {(_target.RunsAs == TargetKind.Compose ? "behind one address" : "on different hosts")}."
                );
                break;
        }
    }

    private bool IsOnlyCopy(Component component) =>
        component.Kind == ComponentKind.Cache && _needs.Value.AreForOnlyCopy(_index.IndexOf(component.Id));

    private bool IsNeeded(Component component, Phase phase) =>
        _target.Dependencies.Any(d =>
            (d.Phase & phase) != 0
            && d.Strength == Strength.Hard
            && d.Targets.Any(t => _index.IndexOf(t) == _index.IndexOf(component.Id))
        );

    /// <summary>Data that ends with its instance needs a volume before a copy of it is worth anything.</summary>
    private static string WithVolume(Component store, string text) =>
        store.LosesItsData()
            ? $"Give '{store.Name}' a persistent volume, without which its data ends with the container; then {text}"
            : Sentence(text);

    private static string Sentence(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>State in the process comes first: a second instance would not see it.</summary>
    private Fix Replica(Component component, int instances, string text)
    {
        var state = _state.StateNames(component);
        return new Fix(
            FixKind.Replica,
            component.Id,
            component.Name,
            state is null ? Sentence(text) : $"{Fixes.MoveState(state)} and then {text}",
            state is not null ? Fixes.StateMovesFirst
                : component.Kind is ComponentKind.LoadBalancer or ComponentKind.Gateway
                    ? "Both take the same configuration: roll a change out to one first."
                : (_target.RunsAs == TargetKind.Compose ? Fixes.OneComposeHost : "")
                    + "Check that two at once do no harm (timers, migrations, locks).",
            target => ModelChanges.RunAtLeast(instances, target, component.Id)
        )
        {
            StateMoves = state is null ? 0 : 1,
        };
    }

    private IEnumerable<Fix> ForDomain(string domainId)
    {
        if (_target.Domains.FirstOrDefault(d => d.Id == domainId) is not { Kind: DomainKind.Host or DomainKind.Zone } domain)
        {
            yield break;
        }

        var word = domain.Kind.ToString().ToLowerInvariant();
        var inside = _index
            .ComponentsIn(_index.Domains.IndexOf(domainId))
            .Select(c => _index.Components[c])
            .Where(c => c.CanFail)
            .ToArray();
        string[] stateful = [.. inside.Where(c => _state.StateNames(c) is not null).Select(c => $"'{c.Name}'")];
        yield return new(
            FixKind.Spread,
            domainId,
            domain.Name,
            _target.RunsAs == TargetKind.Compose
                    ? "Run the system where several hosts share it (Kubernetes, Docker Swarm), two instances of each service and a standby of each store."
                : inside
                    .Where(c => c.Placements.Any(p => p.Shares is [var only] && only.DomainId == domainId))
                    .Select(c => domain.Kind == DomainKind.Zone ? c.Cloud?.ZoneFix ?? c.InstanceFix : c.InstanceFix)
                    .Distinct()
                    .ToList()
                    is [_, ..] remedies
                && !remedies.Contains(null)
                    ? string.Join(' ', remedies.Select(r => r!.Change))
                : $"Run what lies in {word} '{domain.Name}' in a second {word} too: two instances of each service, kept apart by required anti-affinity, a standby of each store, three members of a quorum.",
            (
                stateful.Length == 0
                    ? ""
                    : $"First move to a shared store what {Messages.Names(stateful)} {(stateful.Length == 1 ? "keeps" : "keep")} in the process. "
            ) + "Volumes and load balancers must be able to follow; traffic between zones costs money and adds latency.",
            target => Spread(target, domain.Kind, inside)
        )
        {
            StateMoves = stateful.Length,
        };
    }

    private DeploymentTarget Spread(DeploymentTarget target, DomainKind kind, Component[] inside)
    {
        foreach (var single in inside)
        {
            target = For(single.Id)
                .FirstOrDefault(f => f.Kind is FixKind.Replica or FixKind.Standby or FixKind.Quorum or FixKind.AutomaticFailover)
                ?.Apply(target)
                ?? target;
        }

        return ModelChanges.Spread(target, kind, inside.Select(c => c.Id).ToHashSet(StringComparer.Ordinal));
    }
}
