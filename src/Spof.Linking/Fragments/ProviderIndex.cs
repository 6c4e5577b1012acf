namespace Spof.Linking;

/// <summary>Pairs a shared name with the repository that provides it.</summary>
internal sealed record Provider(string Repository, SharedName Name)
{
    /// <summary>The <c>org.yml</c> rule that selected this provider, or null if the names matched directly.</summary>
    public JoinRule? Rule { get; init; }

    /// <summary>The evidence for the match: the rule, if any, and the declaration of the name.</summary>
    public Evidence[] Evidence =>
        [
            .. Rule is null ? (Evidence[])[] : [new(EvidenceLayer.Config, Rule.At, $"joins: {Rule.Need} → {Rule.Provider}")],
            Name.At with
            {
                How = Certainty.Resolved,
            },
        ];
}

/// <summary>
/// Finds the providers of a name by exact match. If there is none or more than one, applies the rules in <c>org.yml</c>.
/// </summary>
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

    /// <summary>A remark for each <c>org.yml</c> rule that matched nothing. Valid only after all names are resolved.</summary>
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

    /// <summary>Returns the kind under which a name is indexed. Hosts, databases and routes are all indexed as hosts.</summary>
    public static NameKind FamilyOf(NameKind kind) => kind is NameKind.Database or NameKind.Route ? NameKind.Host : kind;

    /// <summary>Replaces the "default" namespace in a name with the one that <c>org.yml</c> assigns to the repository.</summary>
    public string Spelled(string repository, NameKind kind, string name) =>
        FamilyOf(kind) is NameKind.Host or NameKind.Scale
        && name.EndsWith(NoNamespace, StringComparison.Ordinal)
        && _namespaces[repository] is { } space
            ? $"{name[..^NoNamespace.Length]}.{space}"
            : name;

    /// <summary>Returns true for a <c>name.namespace</c> host if some repository has a Service in that namespace.</summary>
    public bool IsInCluster(string host) => host.Split('.') is [_, var space] && _spaces.Contains(space);

    /// <summary>
    /// Returns the providers of hosts that have the same first label, such as the same name in other namespaces.
    /// </summary>
    public IEnumerable<Provider> Namesakes(string host) => _hostsByFirstLabel[FirstLabel(host)];

    /// <summary>Returns the providers of exactly this name, without applying join rules or wildcards.</summary>
    public IEnumerable<Provider> Exactly(string repository, SharedName need) =>
        _byName[(FamilyOf(need.Kind), Spelled(repository, need.Kind, need.Name))];

    /// <summary>Returns the candidate providers of a name. A single result means that the match is unambiguous.</summary>
    /// <param name="repository">The repository that requires the name.</param>
    /// <param name="kind">The kind of the name.</param>
    /// <param name="name">The name, including the namespace in which it is resolved.</param>
    /// <param name="choose">Removes the candidates that cannot match.</param>
    public Provider[] Find(string repository, NameKind kind, string name, Func<Provider[], Provider[]> choose)
    {
        // A Compose service name is local to its project. Only a rule can specify that another project shares its network.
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

    /// <summary>Returns providers from every repository that <see cref="Find"/> could select with any filter.</summary>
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

    /// <summary>
    /// Returns true if a rule's pattern matches a name, ignoring the cluster domain and image name punctuation.
    /// </summary>
    private static bool Fits(string pattern, NameKind kind, string name) =>
        IdPattern.Matches(
            kind == NameKind.Image
                ? string.Join('*', ImageName.Last(pattern).Split('*').Select(NameLikeness.Normalise))
                : HostResolver.WithoutClusterDomain(pattern.ToLowerInvariant()),
            name
        );

    /// <summary>Returns the providers whose wildcard host, such as a cloud-generated name or an Ingress host, matches.</summary>
    private IEnumerable<Provider> Patterns(NameKind kind, string name) =>
        FamilyOf(kind) == NameKind.Host
            ? _patternsByFirstLabel[FirstLabel(name)]
                .Concat(_patternsByFirstLabel["*"])
                .Where(p => IdPattern.Matches(p.Name.Name, name))
            : [];
}
