using Spof.Libraries;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Derives the dependencies of an entry point from its outages, that is, from the effects that the failure of each remote call
/// has on it.
/// </summary>
internal static class EntryDependencyCollector
{
    /// <summary>
    /// The maximum number of setting combinations to report for one dependency. With more, no setting is listed.
    /// </summary>
    private const int MaxConjunctions = 16;

    /// <summary>
    /// Returns the dependencies of the entry point. Returns null for a hosted service's start method that leaves no work running,
    /// and for an unreached class that has no dependencies.
    /// </summary>
    public static EntryPointAnalysisResult? Collect(ProgramEntryPoint entry, ExceptionFlow flow)
    {
        var hostCondition = entry.Scope.Graph.HostCondition;
        var candidates = new List<DependencyCandidate>();
        var unresolved = new List<(CallReason, SyntaxNode, UnresolvedTarget Target)>();
        SyntaxNode? optionalCall = null;
        var outages = flow.GetOutages(entry.Scope.Node);
        foreach (var pair in outages)
        {
            var condition = pair
                .Value.Condition.Assume(hostCondition)
                .Substitute(variable => RequestMatching.Evaluate(variable, entry));
            if (condition.IsFalse || IsIrrelevant(pair.Key, entry))
            {
                continue;
            }

            if (pair.Key.Dependency is not null)
            {
                candidates.Add(ClassifyOutage(entry, pair.Key, pair.Value with { Condition = condition }));
            }
            else if (pair.Key.MaxStrength == CallDependencyStrength.Unknown && AffectsEntry(pair.Key, entry))
            {
                unresolved.Add((pair.Value.Reason!, pair.Value.Path!.Locations.Last(), pair.Key.Target));
            }
            else
            {
                optionalCall ??= pair.Value.Path!.Locations.Last();
            }
        }

        var leavesWorkRunning = outages.Keys.Any(outage =>
            outage.Effect == Outage.Abandoned || outage.IsCrash || outage.Dependency is { IsBroker: true }
        );
        if ((entry.IsHostedServiceStart && !leavesWorkRunning) || (entry.Category == EntryKind.Other && candidates.Count == 0))
        {
            return null;
        }

        if (entry.Category == EntryKind.Consumer)
        {
            candidates = MarkDroppedWork(candidates);
        }

        var dependencies = candidates
            .GroupBy(candidate => (candidate.Dependency, candidate.Route, candidate.EndsProcess))
            .SelectMany(group => MergeCandidates(entry, [.. group]))
            .ToList();
        var alternatives = FindAlternativeStores(candidates);
        dependencies = dependencies.ConvertAll(use =>
            use with
            {
                IsAlternative = use.Strength >= CallDependencyStrength.Unknown && alternatives.Contains(use.Dependency),
            }
        );
        if (entry.AspireHealthChecks is { } checks)
        {
            dependencies.AddRange(GetAspireHealthCheckDependencies(entry, flow.GetOutages(checks), dependencies));
        }

        if (entry.LibraryUses?.Node is { } libraryUses)
        {
            dependencies.AddRange(GetLibraryUses(entry, flow.GetOutages(libraryUses)));
        }

        // Weak hints only prevent the claim that there is no dependency.
        if (dependencies.Count > 0 || unresolved.Exists(call => call.Target is UnresolvedTarget.Any or UnresolvedTarget.Package))
        {
            unresolved.RemoveAll(call => call.Target is UnresolvedTarget.PackageHelper or UnresolvedTarget.PackageSetup);
        }
        else if (unresolved.Count == 0 && optionalCall is not null)
        {
            unresolved.Add(("its target is unknown, but no result depends on it", optionalCall, UnresolvedTarget.Optional));
        }

        var strongestFirst = dependencies
            .OrderByDescending(dependency => dependency.Strength)
            .ThenBy(dependency => dependency.Dependency.Id, StringComparer.Ordinal);
        return new(entry, [.. strongestFirst], [.. unresolved.Distinct()]);
    }

    private static bool IsIrrelevant(Outage outage, ProgramEntryPoint entry) =>
        outage.Dependency is { IsPresumed: true }
            ? entry.Category != EntryKind.Startup || !outage.IsFailure
            : entry.Category == EntryKind.Startup && outage.Effect == Outage.Abandoned;

    private static bool AffectsEntry(Outage outage, ProgramEntryPoint entry) =>
        outage.IsFailure
        || outage.IsCrash
        || outage.Effect == Value.False
        || (outage.LeavesWorkUndone && entry.Category.IsBackground());

    /// <summary>
    /// Makes the only server of a consumer a possible requirement, although a helper handles its failure: nothing else does the
    /// work.
    /// </summary>
    private static List<DependencyCandidate> MarkDroppedWork(List<DependencyCandidate> candidates)
    {
        var work = candidates.FindAll(candidate =>
            !candidate.Dependency.IsBroker || candidate.Details.Reason?.Kind == ReasonKind.FallbackCall
        );
        var isDropped = work.TrueForAll(candidate =>
            candidate.Details.Reason?.Kind == ReasonKind.Handled && candidate.Dependency.Equals(work[0].Dependency)
        );
        return isDropped
            ?
            [
                .. candidates.Except(work),
                .. work.Select(candidate =>
                    candidate.WithUnknownStrength("its failure is caught, but the message may be dropped")
                ),
            ]
            : candidates;
    }

    /// <summary>
    /// Returns the required stores that exclude another store of their kind, as the providers of one database do.
    /// </summary>
    private static HashSet<RemoteDependency> FindAlternativeStores(List<DependencyCandidate> candidates)
    {
        var stores = candidates.FindAll(candidate =>
            candidate
                is {
                    Strength: CallDependencyStrength.Hard,
                    Details.Condition.IsTrue: false,
                    Dependency.Server.Kind: not ServerKind.Service
                }
        );
        var choices = stores
            .Where(store => stores.Exists(other => AreAlternatives(store, other)))
            .GroupBy(store => store.Dependency.Server.Kind);

        // Production may do without a cache or a broker, but it rarely uses the local provider of a database.
        return
        [
            .. choices
                .Where(choice => choice.Key == ServerKind.Database || IsExhaustive(choice))
                .SelectMany(choice => choice)
                .Select(store => store.Dependency),
            .. from candidate in candidates
            where candidate.IsOneOfSeveral && !candidate.Details.Condition.GetCertainSettings().IsFalse
            select candidate.Dependency,
        ];

        static bool IsExhaustive(IEnumerable<DependencyCandidate> choice) =>
            choice.Aggregate(Condition.False, (any, store) => any.Or(store.Details.Condition)).IsTrue;

        static bool AreAlternatives(DependencyCandidate one, DependencyCandidate other) =>
            one.Dependency.Id != other.Dependency.Id
            && one.Dependency.Server.Kind == other.Dependency.Server.Kind
            && one.Details.Condition.And(other.Details.Condition).IsFalse;
    }

    private static IEnumerable<EntryDependency> GetLibraryUses(
        ProgramEntryPoint entry,
        IReadOnlyDictionary<Outage, OutageDetails> outages
    ) =>
        from pair in outages
        let condition = pair.Value.Condition.Assume(entry.Scope.Graph.HostCondition).GetPossibleSettings()
        from dependency in ExpandByCondition(entry, ClassifyOutage(entry, pair.Key, pair.Value).WithCondition(condition))
        select dependency with
        {
            IsLibraryUse = true,
        };

    private static List<EntryDependency> GetAspireHealthCheckDependencies(
        ProgramEntryPoint entry,
        IReadOnlyDictionary<Outage, OutageDetails> outages,
        List<EntryDependency> others
    )
    {
        var dependencies = new List<EntryDependency>();
        foreach (var pair in outages)
        {
            if (pair.Key.Dependency is not { } checkedServer || IsAlreadyHardDependency(checkedServer))
            {
                continue;
            }

            var details = pair.Value with { Condition = pair.Value.Condition.Assume(entry.Scope.Graph.HostCondition) };
            var candidate = ClassifyOutage(entry, pair.Key, details);
            foreach (var dependency in MergeCandidates(entry, [candidate]))
            {
                dependencies.Add(dependency with { IsOnlyInAspireHealthCheck = true });
            }
        }

        return dependencies;

        bool IsAlreadyHardDependency(RemoteDependency server) =>
            others.Exists(other => other.Strength == CallDependencyStrength.Hard && other.Dependency.Equals(server));
    }

    private static DependencyCandidate ClassifyOutage(ProgramEntryPoint entry, Outage outage, OutageDetails details)
    {
        var (strength, reason) = GetStrength(entry, outage);
        if (entry.Category == EntryKind.Other && strength == CallDependencyStrength.Hard)
        {
            strength = CallDependencyStrength.Unknown;
            reason = $"the callers of {entry.Name} are unknown";
        }

        if (outage.MaxStrength <= strength && outage.MaxStrength != CallDependencyStrength.Hard)
        {
            return new(outage, outage.MaxStrength, details);
        }

        return (strength, outage.ChoiceReason) is (CallDependencyStrength.Hard, { } choiceReason)
            ? new(outage, CallDependencyStrength.Unknown, details with { Reason = choiceReason }) { IsOneOfSeveral = true }
            : new(outage, strength, details with { Reason = reason });
    }

    private static (CallDependencyStrength Strength, CallReason? Reason) GetStrength(ProgramEntryPoint entry, Outage outage)
    {
        var isWorker = entry.Category is EntryKind.Background or EntryKind.Job or EntryKind.Consumer;
        if (
            outage.IsFailure
            || outage.IsCrash
            || (outage.Effect == Outage.MessageDropped && isWorker)
            || (outage.Effect == Outage.Abandoned && (isWorker || outage.MaxStrength == CallDependencyStrength.Unknown))
        )
        {
            return (CallDependencyStrength.Hard, null);
        }

        if (outage.Effect == Value.False)
        {
            return (CallDependencyStrength.Unknown, "a handler returns false, which can report a failure");
        }

        if (outage.Effect == Outage.Abandoned)
        {
            return (CallDependencyStrength.Soft, CallReason.NotAwaited);
        }

        if (entry.HasErrorResultFilter)
        {
            return (CallDependencyStrength.Unknown, "a filter may replace the fallback result with an error");
        }

        var exitsWithError = entry.Category == EntryKind.Startup && outage.Effect is Constant { Content: int and not 0 };
        return exitsWithError ? (CallDependencyStrength.Hard, null) : (CallDependencyStrength.Soft, CallReason.Handled);
    }

    /// <summary>
    /// Merges the candidates for one dependency, strongest first. A candidate is omitted if stronger ones already apply under
    /// every combination of settings under which it applies.
    /// </summary>
    private static IEnumerable<EntryDependency> MergeCandidates(
        ProgramEntryPoint entry,
        List<DependencyCandidate> unmergedCandidates
    )
    {
        // Join the conditions of equal strength first: together they may cover every case, which makes the dependency certain.
        var mergedCandidates = new List<DependencyCandidate>();
        foreach (var group in unmergedCandidates.GroupBy(current => current.Strength))
        {
            var condition = group.Aggregate(Condition.False, (combined, current) => combined.Or(current.Details.Condition));
            var best = group.OrderByDescending(current => current.Details.Condition.IsTrue).First();
            var reason = condition.GetVariables().FirstOrDefault(variable => variable.Kind != VariableKind.Setting)?.Reason
                ?? CallReason.FallbackCall;
            mergedCandidates.Add(best.WithCondition(condition.GetCertainSettings()));
            var possible = best.WithCondition(condition.GetPossibleSettings());
            mergedCandidates.Add(group.Key == CallDependencyStrength.Hard ? possible.WithUnknownStrength(reason) : possible);
        }

        var operation = unmergedCandidates.Max(candidate => candidate.Outage.Operation);
        var covered = Condition.False;
        foreach (var current in mergedCandidates.OrderByDescending(candidate => candidate.Strength))
        {
            var uncovered = current.Details.Condition.And(covered.Not());
            if (!uncovered.IsFalse)
            {
                covered = covered.Or(current.Details.Condition);
                foreach (var dependency in ExpandByCondition(entry, current))
                {
                    yield return dependency with
                    {
                        Operation = operation,
                    };
                }
            }
        }
    }

    /// <summary>Returns one dependency for each combination of settings under which the candidate applies.</summary>
    private static IEnumerable<EntryDependency> ExpandByCondition(ProgramEntryPoint entry, DependencyCandidate candidate)
    {
        var conjunctions = candidate.Details.Condition.GetConjunctions().Take(MaxConjunctions + 1).ToList();
        if (conjunctions.Count > MaxConjunctions)
        {
            candidate =
                candidate.Strength == CallDependencyStrength.Hard
                    ? candidate.WithUnknownStrength("it depends on many settings")
                    : candidate;

            // One empty conjunction: the dependency is reported once, without required settings.
            conjunctions =
            [
                [],
            ];
        }

        IReadOnlyList<SyntaxNode> path = [entry.Location, .. candidate.Details.Path!.Locations];
        return conjunctions.Select(terms => new EntryDependency(
            candidate.Dependency,
            candidate.Strength,
            candidate.Details.Reason,
            path
        )
        {
            RequiredSettings = terms,
            Route = candidate.Route,
            EndsProcess = candidate is { EndsProcess: true, Strength: CallDependencyStrength.Hard },
        });
    }

    private sealed record DependencyCandidate(Outage Outage, CallDependencyStrength Strength, OutageDetails Details)
    {
        public RemoteDependency Dependency => Outage.Dependency!;

        /// <summary>True if the entry requires either this store or another that its client may connect to.</summary>
        public bool IsOneOfSeveral { get; init; }

        public string? Route => Outage.Route;

        public bool EndsProcess => Outage.IsCrash;

        public DependencyCandidate WithCondition(Condition condition) =>
            this with
            {
                Details = Details with { Condition = condition },
            };

        public DependencyCandidate WithUnknownStrength(CallReason reason) =>
            this with
            {
                Strength = CallDependencyStrength.Unknown,
                Details = Details with { Reason = reason },
            };
    }
}
