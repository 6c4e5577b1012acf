namespace Spof.Linking;

/// <summary>A name with the repository that provides it.</summary>
internal sealed record Provider(string Repository, SharedName Name)
{
    /// <summary>The rule of <c>org.yml</c> by which it answers; null where the names are the same.</summary>
    public JoinRule? Rule { get; init; }

    /// <summary>What shows that it answers.</summary>
    public Evidence[] Evidence =>
        [
            .. Rule is null ? (Evidence[])[] : [new(EvidenceLayer.Config, Rule.At, $"joins: {Rule.Need} → {Rule.Provider}")],
            Name.At with
            {
                How = Certainty.Resolved,
            },
        ];
}

/// <summary>Finds who provides a name: by the same name, and where that gives none or several, by the rules of <c>org.yml</c>. Nothing is guessed.</summary>
internal sealed class ProviderIndex
{
    private const string NoNamespace = ".default";

    private readonly OrganizationSettings _settings;
    private readonly Dictionary<string, string?> _namespaces;
    private readonly Dictionary<string, Provider[]> _byRepository;
    private readonly ILookup<(NameKind, string), Provider> _byName;
    private readonly ILookup<string, Provider> _hostsByFirstLabel;
    private readonly ILookup<string, Provider> _patternsByFirstLabel;
    private readonly HashSet<string> _spaces;
    private readonly HashSet<JoinRule> _used = [];

    public ProviderIndex(
        IReadOnlyCollection<(string Repository, ImmutableArray<SharedName> Provides)> repositories,
        OrganizationSettings settings
    )
    {
        _settings = settings;
        _namespaces = repositories
            .DistinctBy(h => h.Repository)
            .ToDictionary(
                h => h.Repository,
                h => settings.Namespaces.FirstOrDefault(r => IdPattern.Matches(r.Match, h.Repository))?.Namespace,
                StringComparer.Ordinal
            );
        Provider[] all =
        [
            .. repositories.SelectMany(
                h => h.Provides,
                (h, name) => new Provider(h.Repository, name with { Name = Spelled(h.Repository, name.Kind, name.Name) })
            ),
        ];
        _byRepository = all.GroupBy(p => p.Repository).ToDictionary(g => g.Key, g => g.ToArray(), StringComparer.Ordinal);
        _byName = all.ToLookup(p => (FamilyOf(p.Name.Kind), p.Name.Name));
        _hostsByFirstLabel = all.Where(p => FamilyOf(p.Name.Kind) == NameKind.Host)
            .ToLookup(p => FirstLabel(p.Name.Name), StringComparer.Ordinal);
        _patternsByFirstLabel = all.Where(p => FamilyOf(p.Name.Kind) == NameKind.Host && IdPattern.IsPattern(p.Name.Name))
            .ToLookup(p => FirstLabel(p.Name.Name), StringComparer.Ordinal);
        _spaces =
        [
            .. all.Where(p => p.Name.Kind is NameKind.Host or NameKind.Database)
                .Select(p => p.Name.Name.Split('.') is [_, var space] ? space : null)
                .OfType<string>(),
        ];
    }

    /// <summary>Statements of <c>org.yml</c> that apply to nothing; asked when all is joined.</summary>
    public IEnumerable<Remark> Unmatched =>
        _settings
            .Joins.Except(_used)
            .Select(rule => new Remark(
                rule.At,
                !_namespaces.ContainsKey(rule.Provider)
                    ? $"there is no repository '{rule.Provider}'"
                    : $"the join of '{rule.Need}' has no effect: no repository needs it, one already provides it, or '{rule.Provider}' provides no match"
            ))
            .Concat(
                _settings
                    .Namespaces.Where(rule => !_namespaces.Keys.Any(name => IdPattern.Matches(rule.Match, name)))
                    .Select(rule => new Remark(rule.At, $"no repository is named '{rule.Match}'"))
            );

    /// <summary>A name of DNS is one name, whatever answers to it.</summary>
    public static NameKind FamilyOf(NameKind kind) => kind is NameKind.Database or NameKind.Route ? NameKind.Host : kind;

    /// <summary>The name with the namespace that <c>org.yml</c> gives the manifests of the repository that name none.</summary>
    public string Spelled(string repository, NameKind kind, string name) =>
        FamilyOf(kind) is NameKind.Host or NameKind.Scale
        && name.EndsWith(NoNamespace, StringComparison.Ordinal)
        && _namespaces[repository] is { } space
            ? $"{name[..^NoNamespace.Length]}.{space}"
            : name;

    /// <summary>True for <c>name.namespace</c> in a namespace in which some repository has a Service.</summary>
    public bool IsInCluster(string host) => host.Split('.') is [_, var space] && _spaces.Contains(space);

    /// <summary>The hosts whose first label is that of this one: the same name in other namespaces.</summary>
    public IEnumerable<Provider> Namesakes(string host) => _hostsByFirstLabel[FirstLabel(host)];

    /// <summary>All that provide just this name, where no rule has a say.</summary>
    public IEnumerable<Provider> Exactly(string repository, SharedName need) =>
        _byName[(FamilyOf(need.Kind), Spelled(repository, need.Kind, need.Name))];

    /// <summary>All that may be meant; one, where the join is certain.</summary>
    /// <param name="repository">Who needs it.</param>
    /// <param name="kind">What is needed.</param>
    /// <param name="name">Its name, with the namespace in which it is looked up.</param>
    /// <param name="choose">Leaves out those that cannot be meant.</param>
    public Provider[] Find(string repository, NameKind kind, string name, Func<Provider[], Provider[]> choose)
    {
        // The name of a service of Compose counts in its own project; whether another shares its network, only a rule can say.
        var isLocal = FamilyOf(kind) == NameKind.Host && !name.Contains('.');
        var same = _byName[(FamilyOf(kind), name)];
        var named = choose([
            .. (same.Any() ? same : Patterns(kind, name))
                .Where(p => !isLocal || p.Repository == repository)
                .DistinctBy(p => (p.Repository, p.Name.NodeId)),
        ]);
        if (named.Length == 1)
        {
            return named;
        }

        foreach (var rule in RulesFor(repository, kind, name))
        {
            var offered = Array.FindAll(_byRepository.GetValueOrDefault(rule.Provider, []), p =>
                FamilyOf(p.Name.Kind) == FamilyOf(kind)
            );
            var alike = Array.FindAll(offered, p =>
                Fits(rule.Name ?? name, kind, p.Name.Name) || FirstLabel(p.Name.Name) == (rule.Name ?? FirstLabel(name))
            );
            var meant = choose([.. (alike.Length > 0 || rule.Name is not null ? alike : offered).DistinctBy(p => p.Name.NodeId)]);
            if (meant.Length > 0)
            {
                _used.Add(rule);
                return Array.ConvertAll(meant, p => p with { Rule = rule });
            }
        }

        return named;
    }

    /// <summary>All that <see cref="Find"/> could answer, whatever is left out.</summary>
    public IEnumerable<Provider> Possible(string repository, BareName need) =>
        new[] { Spelled(repository, need.Kind, need.Name), need.Name }
            .Distinct()
            .SelectMany(name =>
                _byName[(FamilyOf(need.Kind), name)]
                    .Concat(Patterns(need.Kind, name))
                    .Concat(
                        RulesFor(repository, need.Kind, name)
                            .SelectMany(rule => _byRepository.GetValueOrDefault(rule.Provider, []).Take(1))
                    )
            );

    private IEnumerable<JoinRule> RulesFor(string repository, NameKind kind, string name) =>
        _settings.Joins.Where(r => (r.In is null || IdPattern.Matches(r.In, repository)) && Fits(r.Need, kind, name));

    private static string FirstLabel(string host) => host.IndexOf('.') is > 0 and var dot ? host[..dot] : host;

    /// <summary>People write a host with the domain of the cluster, and an image with its punctuation.</summary>
    private static bool Fits(string pattern, NameKind kind, string name) =>
        IdPattern.Matches(
            kind == NameKind.Image
                ? string.Join('*', ImageName.Last(pattern).Split('*').Select(NameLikeness.Normalise))
                : HostResolver.WithoutClusterDomain(pattern.ToLowerInvariant()),
            name
        );

    /// <summary>A cloud chooses a part of the hosts that it makes, and an Ingress may be for all hosts of a domain.</summary>
    private IEnumerable<Provider> Patterns(NameKind kind, string name) =>
        FamilyOf(kind) == NameKind.Host
            ? _patternsByFirstLabel[FirstLabel(name)]
                .Concat(_patternsByFirstLabel["*"])
                .Where(p => IdPattern.Matches(p.Name.Name, name))
            : [];
}
