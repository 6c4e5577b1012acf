namespace SpofAnalyzers.EntryPoints;

/// <summary>Derives the dependencies of an entry point from the outages that affect it.</summary>
internal static class EntryDependencyCollector
{
    private const int MaxConjunctions = 16;

    /// <summary>Returns the dependencies of the entry point, or null if it turns out to do no work of its own.</summary>
    public static EntryPointAnalysisResult? Collect(ProgramEntryPoint entry, ExceptionFlow flow)
    {
        var host = entry.Scope.Graph.HostCondition;
        var found = new List<DependencyCandidate>();
        var unresolved = new List<(string, SyntaxNode)>();
        var outages = flow.GetOutages(entry.Scope.Node);
        foreach (var pair in outages)
        {
            var condition = pair.Value.Condition.Assume(host).Substitute(variable => RequestMatching.Evaluate(variable, entry));
            if (condition.IsFalse || (entry.Category == EntryCategory.Startup && pair.Key.Effect == Outage.Abandoned))
            {
                continue;
            }

            if (pair.Key.Dependency is not null)
            {
                found.Add(ClassifyOutage(entry, pair.Key, pair.Value with { Condition = condition }));
            }
            else if (pair.Key.MaxStrength == CallDependencyStrength.Unknown && pair.Key.IsFailure)
            {
                unresolved.Add((pair.Value.Reason!, pair.Value.Path!.Locations.Last()));
            }
        }

        var leavesWork = outages.Keys.Any(outage => outage.Effect == Outage.Abandoned || outage.Dependency is { IsBroker: true });
        if ((entry.IsHostedServiceStart && !leavesWork) || (entry.Category == EntryCategory.Other && found.Count == 0))
        {
            return null;
        }

        var dependencies = found
            .GroupBy(finding => (finding.Dependency, finding.Route))
            .SelectMany(group => MergeCandidates(entry, [.. group]))
            .ToList();
        if (entry.AspireHealthChecks is { } checks)
        {
            dependencies.AddRange(GetAspireHealthCheckDependencies(entry, flow.GetOutages(checks), dependencies));
        }

        return new(
            entry,
            [
                .. dependencies
                    .OrderByDescending(dependency => dependency.Strength)
                    .ThenBy(dependency => dependency.Dependency.Id, StringComparer.Ordinal),
            ],
            [.. unresolved.Distinct()]
        );
    }

    private static List<EntryDependency> GetAspireHealthCheckDependencies(
        ProgramEntryPoint entry,
        IReadOnlyDictionary<Outage, OutageDetails> outages,
        List<EntryDependency> others
    ) =>
        [
            .. outages
                .Where(pair =>
                    pair.Key.Dependency is { } checkedServer
                    && !others.Exists(other =>
                        other.Strength == CallDependencyStrength.Hard && other.Dependency.Equals(checkedServer)
                    )
                )
                .Select(pair =>
                    ClassifyOutage(
                        entry,
                        pair.Key,
                        pair.Value with
                        {
                            Condition = pair.Value.Condition.Assume(entry.Scope.Graph.HostCondition),
                        }
                    )
                )
                .SelectMany(finding => MergeCandidates(entry, [finding]))
                .Select(dependency => dependency with { IsOnlyInAspireHealthCheck = true }),
        ];

    private static DependencyCandidate ClassifyOutage(ProgramEntryPoint entry, Outage outage, OutageDetails details)
    {
        var (need, reason) = GetStrength(entry, outage);
        if (outage.MaxStrength <= need && outage.MaxStrength != CallDependencyStrength.Hard)
        {
            return new(outage.Dependency!, outage.Route, outage.MaxStrength, details);
        }

        return new(outage.Dependency!, outage.Route, need, details with { Reason = reason });
    }

    private static (CallDependencyStrength Strength, string? Reason) GetStrength(ProgramEntryPoint entry, Outage outage)
    {
        var isWorker = entry.Category is EntryCategory.Background or EntryCategory.Job or EntryCategory.Consumer;
        if (
            outage.IsFailure
            || (outage.Effect == Outage.Abandoned && (isWorker || outage.MaxStrength == CallDependencyStrength.Unknown))
        )
        {
            return (CallDependencyStrength.Hard, null);
        }

        if (outage.Effect == Value.False)
        {
            return (CallDependencyStrength.Unknown, "a handler returns false, which can report a failure");
        }

        var exitsWithError = entry.Category == EntryCategory.Startup && outage.Effect is Constant { Content: int and not 0 };
        return exitsWithError ? (CallDependencyStrength.Hard, null) : (CallDependencyStrength.Soft, ExceptionFlow.HandledReason);
    }

    /// <summary>
    /// Merges the candidates for one dependency, strongest first. Omits a candidate if stronger ones cover all its settings.
    /// </summary>
    private static IEnumerable<EntryDependency> MergeCandidates(ProgramEntryPoint entry, List<DependencyCandidate> findings)
    {
        // Join the conditions of equal strength first: together they may cover every case, which makes the dependency certain.
        var candidates = new List<DependencyCandidate>();
        foreach (var group in findings.GroupBy(finding => finding.Strength))
        {
            var condition = group.Aggregate(Condition.False, (any, finding) => any.Or(finding.Details.Condition));
            var best = group.OrderByDescending(finding => finding.Details.Condition.IsTrue).First();
            var reason = condition.GetVariables().FirstOrDefault(variable => variable.Kind != VariableKind.Setting)?.Reason
                ?? ExceptionFlow.FallbackCallReason;
            candidates.Add(best.WithCondition(condition.GetCertainSettings()));
            candidates.Add(
                group.Key == CallDependencyStrength.Hard
                    ? best.WithCondition(condition.GetPossibleSettings()).WithUnknownStrength(reason)
                    : best.WithCondition(condition.GetPossibleSettings())
            );
        }

        var covered = Condition.False;
        foreach (var finding in candidates.OrderByDescending(candidate => candidate.Strength))
        {
            if (!finding.Details.Condition.And(covered.Not()).IsFalse)
            {
                covered = covered.Or(finding.Details.Condition);
                foreach (var dependency in ExpandByCondition(entry, finding))
                {
                    yield return dependency;
                }
            }
        }
    }

    private static IEnumerable<EntryDependency> ExpandByCondition(ProgramEntryPoint entry, DependencyCandidate finding)
    {
        var conjunctions = finding.Details.Condition.GetConjunctions().Take(MaxConjunctions + 1).ToList();
        if (conjunctions.Count > MaxConjunctions)
        {
            finding =
                finding.Strength == CallDependencyStrength.Hard
                    ? finding.WithUnknownStrength("it depends on many settings")
                    : finding;
            conjunctions =
            [
                [],
            ];
        }

        IReadOnlyList<SyntaxNode> path = [entry.Location, .. finding.Details.Path!.Locations];
        return conjunctions.Select(terms => new EntryDependency(
            finding.Dependency,
            finding.Strength,
            finding.Details.Reason,
            path
        )
        {
            RequiredSettings = terms,
            Route = finding.Route,
        });
    }

    private sealed record DependencyCandidate(
        RemoteDependency Dependency,
        string? Route,
        CallDependencyStrength Strength,
        OutageDetails Details
    )
    {
        public DependencyCandidate WithCondition(Condition condition) =>
            this with
            {
                Details = Details with { Condition = condition },
            };

        public DependencyCandidate WithUnknownStrength(string reason) =>
            this with
            {
                Strength = CallDependencyStrength.Unknown,
                Details = Details with { Reason = reason },
            };
    }
}
