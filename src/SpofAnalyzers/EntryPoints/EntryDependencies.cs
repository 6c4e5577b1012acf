namespace SpofAnalyzers.EntryPoints;

/// <summary>Derives the dependencies of an entry point from the outages that affect it.</summary>
internal static class EntryDependencies
{
    private const int MaxConjunctions = 16;

    /// <summary>Returns the dependencies of the entry point, or null if it turns out to do no work of its own.</summary>
    public static EntryResult? Collect(Entry entry, ExceptionFlow flow)
    {
        var host = entry.Scope.Graph.HostCondition;
        var found = new List<Finding>();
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
                found.Add(Classify(entry, pair.Key, pair.Value with { Condition = condition }));
            }
            else if (pair.Key.Limit == Need.Unknown && pair.Key.IsFailure)
            {
                unresolved.Add((pair.Value.Reason!, pair.Value.Path!.Locations.Last()));
            }
        }

        var leavesWork = outages.Keys.Any(outage => outage.Effect == Outage.Abandoned || outage.Dependency is { IsBroker: true });
        if ((entry.IsHostedStart && !leavesWork) || (entry.Category == EntryCategory.Other && found.Count == 0))
        {
            return null;
        }

        var dependencies = found
            .GroupBy(finding => (finding.Dependency, finding.Route))
            .SelectMany(group => Merge(entry, [.. group]))
            .ToList();
        if (entry.IntegrationChecks is { } checks)
        {
            dependencies.AddRange(GetIntegrationChecks(entry, flow.GetOutages(checks), dependencies));
        }

        return new(
            entry,
            [
                .. dependencies
                    .OrderByDescending(dependency => dependency.Need)
                    .ThenBy(dependency => dependency.Dependency.Id, StringComparer.Ordinal),
            ],
            [.. unresolved.Distinct()]
        );
    }

    private static List<EntryDependency> GetIntegrationChecks(
        Entry entry,
        IReadOnlyDictionary<Outage, OutageDetails> outages,
        List<EntryDependency> others
    ) =>
        [
            .. outages
                .Where(pair =>
                    pair.Key.Dependency is { } checkedServer
                    && !others.Exists(other => other.Need == Need.Hard && other.Dependency.Equals(checkedServer))
                )
                .Select(pair =>
                    Classify(
                        entry,
                        pair.Key,
                        pair.Value with
                        {
                            Condition = pair.Value.Condition.Assume(entry.Scope.Graph.HostCondition),
                        }
                    )
                )
                .SelectMany(finding => Merge(entry, [finding]))
                .Select(dependency => dependency with { IsOfIntegration = true }),
        ];

    private static Finding Classify(Entry entry, Outage outage, OutageDetails details)
    {
        var (need, reason) = GetStrength(entry, outage);
        return outage.Limit <= need && outage.Limit != Need.Hard
            ? new(outage.Dependency!, outage.Route, outage.Limit, details)
            : new(outage.Dependency!, outage.Route, need, details with { Reason = reason });
    }

    private static (Need Strength, string? Reason) GetStrength(Entry entry, Outage outage)
    {
        var isWorker = entry.Category is EntryCategory.Background or EntryCategory.Job or EntryCategory.Consumer;
        if (outage.IsFailure || (outage.Effect == Outage.Abandoned && (isWorker || outage.Limit == Need.Unknown)))
        {
            return (Need.Hard, null);
        }

        if (outage.Effect == Value.False)
        {
            return (Need.Unknown, "a handler returns false, which can report a failure");
        }

        var exitsWithError = entry.Category == EntryCategory.Startup && outage.Effect is Constant { Content: int and not 0 };
        return exitsWithError ? (Need.Hard, null) : (Need.Soft, ExceptionFlow.HandledReason);
    }

    /// <summary>
    /// Merges the candidates for one dependency, strongest first. Omits a candidate if stronger ones cover all its settings.
    /// </summary>
    private static IEnumerable<EntryDependency> Merge(Entry entry, List<Finding> findings)
    {
        // Join the conditions of equal strength first: together they may cover every case, which makes the dependency certain.
        var candidates = new List<Finding>();
        foreach (var group in findings.GroupBy(finding => finding.Need))
        {
            var condition = group.Aggregate(Condition.False, (any, finding) => any.Or(finding.Details.Condition));
            var best = group.OrderByDescending(finding => finding.Details.Condition.IsTrue).First();
            var reason = condition.GetVariables().FirstOrDefault(variable => variable.Kind != VariableKind.Setting)?.Reason
                ?? ExceptionFlow.FallbackReason;
            candidates.Add(best.With(condition.GetCertainSettings()));
            candidates.Add(
                group.Key == Need.Hard
                    ? best.With(condition.GetPossibleSettings()).AsUnknown(reason)
                    : best.With(condition.GetPossibleSettings())
            );
        }

        var covered = Condition.False;
        foreach (var finding in candidates.OrderByDescending(candidate => candidate.Need))
        {
            if (!finding.Details.Condition.And(covered.Not()).IsFalse)
            {
                covered = covered.Or(finding.Details.Condition);
                foreach (var dependency in Expand(entry, finding))
                {
                    yield return dependency;
                }
            }
        }
    }

    private static IEnumerable<EntryDependency> Expand(Entry entry, Finding finding)
    {
        var conjunctions = finding.Details.Condition.GetConjunctions().Take(MaxConjunctions + 1).ToList();
        if (conjunctions.Count > MaxConjunctions)
        {
            finding = finding.Need == Need.Hard ? finding.AsUnknown("it depends on many settings") : finding;
            conjunctions =
            [
                [],
            ];
        }

        IReadOnlyList<SyntaxNode> path = [entry.Location, .. finding.Details.Path!.Locations];
        return conjunctions.Select(terms => new EntryDependency(finding.Dependency, finding.Need, finding.Details.Reason, path)
        {
            When = terms,
            Route = finding.Route,
        });
    }

    private sealed record Finding(RemoteDependency Dependency, string? Route, Need Need, OutageDetails Details)
    {
        public Finding With(Condition condition) => this with { Details = Details with { Condition = condition } };

        public Finding AsUnknown(string reason) => this with { Need = Need.Unknown, Details = Details with { Reason = reason } };
    }
}
