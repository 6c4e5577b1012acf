namespace Spof.Linking;

/// <summary>
/// Merges fragments into one system with one graph, regardless of their order. A fragment is the stored model of one repository.
/// </summary>
public static class FragmentMerge
{
    /// <summary>The id of the only target of a merged system.</summary>
    public const string MergedTargetId = "merged";

    /// <summary>Merges fragments into one system model.</summary>
    /// <param name="fragments">One fragment per repository.</param>
    /// <param name="settings">The settings from <c>org.yml</c>.</param>
    /// <param name="analyzedRepositories">The names of the repositories whose entry points are analyzed, or null for all.</param>
    /// <returns>The merged system. It has one target, or none if no fragment has a target.</returns>
    public static SystemModel Merge(
        IEnumerable<RepositoryFragment> fragments,
        OrganizationSettings settings,
        IReadOnlySet<string>? analyzedRepositories = null
    )
    {
        RepositoryFragment[] all = [.. fragments.OrderBy(f => f.Head.Repository, StringComparer.Ordinal)];
        SystemModel[] systems = [.. all.Select(f => f.Body.System)];
        var providers = new ProviderIndex([.. all.Select(f => (f.Head.Repository, f.Body.Provides))], settings);
        var autoscalers = new CrossRepositoryAutoscalers(providers, all);
        var target = systems.All(s => s.Targets.IsEmpty)
            ? null
            : new MergedGraphBuilder(all, providers, autoscalers).Build(analyzedRepositories);

        // A repository that could not be read reduces coverage as much as an average repository contributes.
        var unreadRepositoryWeight = target is null
            ? 1
            : Math.Max(1, (target.Coverage.Endpoints + target.Coverage.Values) / all.Count(f => f.Head.Error is null));
        var gaps = all.SelectMany(f =>
                f.Head.Error is null ? f.Body.System.Gaps : [CreateUnreadRepositoryGap(f.Head, unreadRepositoryWeight)]
            )
            .Where(g => g.Subject != GapSubject.ScaleTarget || !autoscalers.AppliedPositions.Contains(g.At));
        var unmatchedRules = analyzedRepositories is null ? providers.UnmatchedRuleRemarks : [];
        return new SystemModel
        {
            Name = settings.SystemName ?? "the system",
            Environment = string.Join(
                ", ",
                systems.Select(s => s.Environment).Where(e => e.Length > 0).Distinct().Order(StringComparer.Ordinal)
            ),
            Targets = target is null ? [] : [target],
            Repositories = [.. all.Select(f => f.Body.System.Repositories.FirstOrDefault() ?? new(f.Head.Repository))],
            Inputs = [.. systems.SelectMany(s => s.Inputs)],
            Gaps = [.. gaps],
            Remarks = [.. systems.SelectMany(s => s.Remarks), .. unmatchedRules],
            Assumptions = [.. systems.SelectMany(s => s.Assumptions).Distinct()],
            PremiseSettings =
            [
                .. all.SelectMany(
                    f => f.Body.System.PremiseSettings,
                    (f, setting) => setting with { Repository = f.Head.Repository }
                ),
            ],
            Projects = [.. systems.SelectMany(s => s.Projects)],
            CodeFindings =
            [
                .. all.Where(f => analyzedRepositories?.Contains(f.Head.Repository) != false)
                    .SelectMany(f => f.Body.System.CodeFindings),
            ],
        };
    }

    /// <summary>Finds the repositories that a change can affect, using only the fragment headers. May include too many.</summary>
    /// <param name="headers">The headers of all repositories, including both the old and the new one of each changed one.</param>
    /// <param name="changed">The names of the changed repositories.</param>
    /// <param name="settings">The settings from <c>org.yml</c>.</param>
    /// <returns>
    /// <c>Affected</c> holds the changed repositories and their transitive dependents. <c>Needed</c> holds those and their
    /// transitive dependencies.
    /// </returns>
    public static (IReadOnlySet<string> Affected, IReadOnlySet<string> Needed) FindAffectedRepositories(
        IReadOnlyCollection<FragmentHeader> headers,
        IEnumerable<string> changed,
        OrganizationSettings settings
    )
    {
        var placeholderEvidence = new Evidence(EvidenceLayer.Manifest, new("", 1), "");
        var providers = new ProviderIndex([.. headers.Select(h => (h.Repository, GetProvidedNames(h)))], settings);
        var edges = new HashSet<(string From, string To)>();
        foreach (var header in headers)
        {
            // Code that runs in another repository resolves its short host names there.
            var providesCode = header.Provides.Any(p => p.Kind is SharedNameKind.Image or SharedNameKind.Package);
            foreach (var requiredName in header.Needs)
            {
                var isShortHostName = requiredName.Kind == SharedNameKind.Host && !requiredName.Name.Contains('.');
                var found = providesCode && isShortHostName ? providers.FindHostsWithSameFirstLabel(requiredName.Name) : [];
                foreach (var provider in found.Concat(providers.FindPossibleProviders(header.Repository, requiredName)))
                {
                    edges.Add((header.Repository, provider.Repository));
                }
            }
        }

        var dependencies = edges.ToLookup(e => e.From, e => e.To);
        var dependents = edges.ToLookup(e => e.To, e => e.From);
        var affected = ComponentReachability.GetTransitiveClosure(changed, name => dependents[name]);
        return (affected, ComponentReachability.GetTransitiveClosure(affected, name => dependencies[name]));

        ImmutableArray<SharedName> GetProvidedNames(FragmentHeader header) =>
            ImmutableArray.CreateRange(header.Provides, p => new SharedName(p.Kind, p.Name, NodeId: "", placeholderEvidence));
    }

    private static Gap CreateUnreadRepositoryGap(FragmentHeader header, int weight) =>
        new(new(header.Repository, 1), $"The repository was not read: {header.Error!.TrimEnd('.')}.", GapKind.Error)
        {
            Subject = GapSubject.Repository,
            Files = weight,
        };
}
