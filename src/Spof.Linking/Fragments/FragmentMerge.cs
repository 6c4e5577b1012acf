namespace Spof.Linking;

/// <summary>Joins the fragments of many repositories into one system with one graph. The order in which they come makes no difference.</summary>
public static class FragmentMerge
{
    /// <summary>Id of the only target of a merged system.</summary>
    public const string Target = "merged";

    /// <param name="fragments">One for each repository.</param>
    /// <param name="settings">What <c>org.yml</c> says.</param>
    /// <param name="asked">The repositories whose entry points are asked about; null for all.</param>
    public static SystemModel Merge(
        IEnumerable<Fragment> fragments,
        OrganizationSettings settings,
        IReadOnlySet<string>? asked = null
    )
    {
        Fragment[] all = [.. fragments.OrderBy(f => f.Head.Repository, StringComparer.Ordinal)];
        SystemModel[] systems = [.. all.Select(f => f.Body.System)];
        var providers = new ProviderIndex([.. all.Select(f => (f.Head.Repository, f.Body.Provides))], settings);
        var scales = new ScaleJoins(providers, all);
        var target = systems.All(s => s.Targets.IsEmpty) ? null : new MergedGraph(all, providers, scales).Join(asked);

        // A repository that was not read is missed like an average one of those that were.
        var weight = target is null
            ? 1
            : Math.Max(1, (target.Coverage.Endpoints + target.Coverage.Values) / all.Count(f => f.Head.Error is null));
        return new SystemModel
        {
            Name = settings.System ?? "the system",
            Environment = string.Join(
                ", ",
                systems.Select(s => s.Environment).Where(e => e.Length > 0).Distinct().Order(StringComparer.Ordinal)
            ),
            Targets = target is null ? [] : [target],
            Repositories = [.. all.Select(f => f.Body.System.Repositories.FirstOrDefault() ?? new(f.Head.Repository))],
            Inputs = [.. systems.SelectMany(s => s.Inputs)],
            Gaps =
            [
                .. all.SelectMany(f => f.Head.Error is null ? f.Body.System.Gaps : [NotRead(f.Head, weight)])
                    .Where(g => g.Subject != GapSubject.ScaleTarget || !scales.Applied.Contains(g.At)),
            ],
            Remarks = [.. systems.SelectMany(s => s.Remarks), .. asked is null ? providers.Unmatched : []],
            Assumptions = [.. systems.SelectMany(s => s.Assumptions).DistinctBy(a => a.Id)],
            Projects = [.. systems.SelectMany(s => s.Projects)],
            CodeFindings =
            [
                .. all.Where(f => asked?.Contains(f.Head.Repository) != false).SelectMany(f => f.Body.System.CodeFindings),
            ],
        };
    }

    /// <summary>What a change of some repositories can reach, told from the heads alone; rather one too many.</summary>
    /// <param name="heads">Of all repositories; of those that have changed, the old and the new ones.</param>
    /// <param name="changed">Names of those.</param>
    /// <param name="settings">What <c>org.yml</c> says.</param>
    /// <returns>They and all that need them in turn; and these with all that they need in turn.</returns>
    public static (IReadOnlySet<string> Affected, IReadOnlySet<string> Needed) Around(
        IReadOnlyCollection<FragmentHead> heads,
        IEnumerable<string> changed,
        OrganizationSettings settings
    )
    {
        var somewhere = new Evidence(EvidenceLayer.Manifest, new("", 1), "");
        var providers = new ProviderIndex(
            [
                .. heads.Select(h =>
                    (h.Repository, ImmutableArray.CreateRange(h.Provides, p => new SharedName(p.Kind, p.Name, "", somewhere)))
                ),
            ],
            settings
        );
        var edges = new HashSet<(string From, string To)>();
        foreach (var head in heads)
        {
            // Code that runs elsewhere looks its short names up there.
            var isShared = head.Provides.Any(p => p.Kind is NameKind.Image or NameKind.Package);
            foreach (var need in head.Needs)
            {
                var found =
                    isShared && need.Kind == NameKind.Host && !need.Name.Contains('.') ? providers.Namesakes(need.Name) : [];
                foreach (var provider in found.Concat(providers.Possible(head.Repository, need)))
                {
                    edges.Add((head.Repository, provider.Repository));
                }
            }
        }

        var (needs, neededBy) = (edges.ToLookup(e => e.From, e => e.To), edges.ToLookup(e => e.To, e => e.From));
        var affected = ReachedComponents.Follow(changed, name => neededBy[name]);
        return (affected, ReachedComponents.Follow(affected, name => needs[name]));
    }

    private static Gap NotRead(FragmentHead head, int weight) =>
        new(new(head.Repository, 1), $"The repository was not read: {head.Error!.TrimEnd('.')}.", GapKind.Error)
        {
            Subject = GapSubject.Repository,
            Files = weight,
        };
}
