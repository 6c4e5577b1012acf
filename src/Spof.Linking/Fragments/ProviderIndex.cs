namespace Spof.Linking;

/// <summary>Pairs a shared name with the repository that provides it.</summary>
internal sealed record NameProvider(string Repository, SharedName Name)
{
    /// <summary>The <c>org.yml</c> rule that selected this provider, or null if the names matched directly.</summary>
    public JoinRule? Rule { get; init; }

    /// <summary>The evidence for the match: the rule, if any, and the declaration of the name.</summary>
    public Evidence[] Evidence
    {
        get
        {
            var declaration = Name.At;
            return Rule is null
                ? [declaration]
                : [new(EvidenceLayer.Config, Rule.At, $"joins: {Rule.NeededNamePattern} → {Rule.Provider}"), declaration];
        }
    }
}

/// <summary>
/// Finds the providers of a name by exact match. If there is none or more than one, applies the rules in <c>org.yml</c>.
/// </summary>
internal sealed class ProviderIndex
{
    private const string DefaultNamespaceSuffix = ".default";

    private readonly OrganizationSettings _settings;
    private readonly Dictionary<string, string?> _namespaceByRepository;
    private readonly Dictionary<string, NameProvider[]> _byRepository;
    private readonly ILookup<(SharedNameKind, string), NameProvider> _byName;
    private readonly ILookup<string, NameProvider> _hostsByFirstLabel;
    private readonly ILookup<string, NameProvider> _patternsByFirstLabel;
    private readonly HashSet<string> _knownNamespaces;
    private readonly HashSet<JoinRule> _usedRules = [];

    public ProviderIndex(
        IReadOnlyCollection<(string Repository, ImmutableArray<SharedName> Provides)> repositories,
        OrganizationSettings settings
    )
    {
        _settings = settings;
        _namespaceByRepository = repositories
            .DistinctBy(h => h.Repository)
            .ToDictionary(
                h => h.Repository,
                h => settings.Namespaces.FirstOrDefault(r => IdPattern.Matches(r.RepositoryPattern, h.Repository))?.Namespace,
                StringComparer.Ordinal
            );
        NameProvider[] all =
        [
            .. repositories.SelectMany(
                h => h.Provides,
                (h, name) =>
                    new NameProvider(
                        h.Repository,
                        name with
                        {
                            Name = ApplyRepositoryNamespace(h.Repository, name.Kind, name.Name),
                        }
                    )
            ),
        ];
        _byRepository = all.GroupBy(p => p.Repository).ToDictionary(g => g.Key, g => g.ToArray(), StringComparer.Ordinal);
        _byName = all.ToLookup(p => (GetLookupKind(p.Name.Kind), p.Name.Name));
        _hostsByFirstLabel = all.Where(p => GetLookupKind(p.Name.Kind) == SharedNameKind.Host)
            .ToLookup(p => GetFirstLabel(p.Name.Name), StringComparer.Ordinal);
        _patternsByFirstLabel = all.Where(p =>
                GetLookupKind(p.Name.Kind) == SharedNameKind.Host && IdPattern.IsPattern(p.Name.Name)
            )
            .ToLookup(p => GetFirstLabel(p.Name.Name), StringComparer.Ordinal);
        _knownNamespaces =
        [
            .. all.Where(p => p.Name.Kind is SharedNameKind.Host or SharedNameKind.Database)
                .Select(p => p.Name.Name.Split('.') is [_, var namespaceName] ? namespaceName : null)
                .OfType<string>(),
        ];
    }

    /// <summary>A remark for each <c>org.yml</c> rule that matched nothing. Valid only after all names are resolved.</summary>
    public IEnumerable<SettingRemark> UnmatchedRuleRemarks
    {
        get
        {
            var joinRemarks = _settings
                .Joins.Except(_usedRules)
                .Select(rule => new SettingRemark(rule.At, DescribeUnusedJoin(rule)));
            var namespaceRemarks = _settings
                .Namespaces.Where(rule =>
                    !_namespaceByRepository.Keys.Any(name => IdPattern.Matches(rule.RepositoryPattern, name))
                )
                .Select(rule => new SettingRemark(rule.At, $"no repository is named '{rule.RepositoryPattern}'"));
            return joinRemarks.Concat(namespaceRemarks);
        }
    }

    private string DescribeUnusedJoin(JoinRule rule) =>
        !_namespaceByRepository.ContainsKey(rule.Provider)
            ? $"there is no repository '{rule.Provider}'"
            : $"the join of '{rule.NeededNamePattern}' has no effect: no repository needs it, one already provides it, or '{rule.Provider}' provides no match";

    /// <summary>Returns the kind under which a name is indexed. Hosts, databases and routes are all indexed as hosts.</summary>
    public static SharedNameKind GetLookupKind(SharedNameKind kind) =>
        kind is SharedNameKind.Database or SharedNameKind.Route ? SharedNameKind.Host : kind;

    /// <summary>Replaces the "default" namespace in a name with the one that <c>org.yml</c> assigns to the repository.</summary>
    public string ApplyRepositoryNamespace(string repository, SharedNameKind kind, string name)
    {
        var hasNamespace = GetLookupKind(kind) is SharedNameKind.Host or SharedNameKind.Scale;
        if (!hasNamespace || !name.EndsWith(DefaultNamespaceSuffix, StringComparison.Ordinal))
        {
            return name;
        }

        return _namespaceByRepository[repository] is { } namespaceName
            ? $"{name[..^DefaultNamespaceSuffix.Length]}.{namespaceName}"
            : name;
    }

    /// <summary>Returns true for a <c>name.namespace</c> host if some repository has a Service in that namespace.</summary>
    public bool IsInCluster(string host) => host.Split('.') is [_, var namespaceName] && _knownNamespaces.Contains(namespaceName);

    /// <summary>
    /// Returns the providers of hosts that have the same first label, such as the same name in other namespaces.
    /// </summary>
    public IEnumerable<NameProvider> FindHostsWithSameFirstLabel(string host) => _hostsByFirstLabel[GetFirstLabel(host)];

    /// <summary>Returns the providers of exactly this name, without applying join rules or wildcards.</summary>
    public IEnumerable<NameProvider> FindExactMatches(string repository, SharedName requiredName) =>
        _byName[(GetLookupKind(requiredName.Kind), ApplyRepositoryNamespace(repository, requiredName.Kind, requiredName.Name))];

    /// <summary>Returns the candidate providers of a name. A single result means that the match is unambiguous.</summary>
    /// <param name="repository">The repository that requires the name.</param>
    /// <param name="kind">The kind of the name.</param>
    /// <param name="name">The name, including the namespace in which it is resolved.</param>
    /// <param name="filter">Removes the candidates that cannot match.</param>
    public NameProvider[] FindProviders(
        string repository,
        SharedNameKind kind,
        string name,
        Func<NameProvider[], NameProvider[]> filter
    )
    {
        // A host name without a dot is a Compose service, which only its own repository can resolve. Another repository can
        // provide it only through a rule in org.yml.
        var isComposeServiceName = GetLookupKind(kind) == SharedNameKind.Host && !name.Contains('.');
        var exactMatches = _byName[(GetLookupKind(kind), name)];
        var candidates = exactMatches.Any() ? exactMatches : FindWildcardMatches(kind, name);
        var visibleCandidates = candidates
            .Where(p => !isComposeServiceName || p.Repository == repository)
            .DistinctBy(p => (p.Repository, p.Name.NodeId));
        var matchesByName = filter([.. visibleCandidates]);
        if (matchesByName.Length == 1)
        {
            return matchesByName;
        }

        foreach (var rule in GetMatchingRules(repository, kind, name))
        {
            var offered = Array.FindAll(_byRepository.GetValueOrDefault(rule.Provider, []), p =>
                GetLookupKind(p.Name.Kind) == GetLookupKind(kind)
            );
            var similar = Array.FindAll(offered, p =>
                MatchesRulePattern(rule.ProvidedName ?? name, kind, p.Name.Name)
                || GetFirstLabel(p.Name.Name) == (rule.ProvidedName ?? GetFirstLabel(name))
            );
            var ruleCandidates = similar.Length > 0 || rule.ProvidedName is not null ? similar : offered;
            var selected = filter([.. ruleCandidates.DistinctBy(p => p.Name.NodeId)]);
            if (selected.Length > 0)
            {
                _usedRules.Add(rule);
                return Array.ConvertAll(selected, p => p with { Rule = rule });
            }
        }

        return matchesByName;
    }

    /// <summary>Returns providers from every repository that <see cref="FindProviders"/> could select with any filter.</summary>
    public IEnumerable<NameProvider> FindPossibleProviders(string repository, SharedNameKey requiredName) =>
        new[] { ApplyRepositoryNamespace(repository, requiredName.Kind, requiredName.Name), requiredName.Name }
            .Distinct()
            .SelectMany(name =>
                _byName[(GetLookupKind(requiredName.Kind), name)]
                    .Concat(FindWildcardMatches(requiredName.Kind, name))
                    .Concat(
                        GetMatchingRules(repository, requiredName.Kind, name)
                            .SelectMany(rule => _byRepository.GetValueOrDefault(rule.Provider, []).Take(1))
                    )
            );

    private IEnumerable<JoinRule> GetMatchingRules(string repository, SharedNameKind kind, string name) =>
        _settings.Joins.Where(r =>
            (r.ConsumerPattern is null || IdPattern.Matches(r.ConsumerPattern, repository))
            && MatchesRulePattern(r.NeededNamePattern, kind, name)
        );

    private static string GetFirstLabel(string host) => host.IndexOf('.') is > 0 and var dot ? host[..dot] : host;

    /// <summary>
    /// Returns true if a rule's pattern matches a name, ignoring the cluster domain and image name punctuation.
    /// </summary>
    private static bool MatchesRulePattern(string pattern, SharedNameKind kind, string name) =>
        IdPattern.Matches(
            kind == SharedNameKind.Image
                ? string.Join('*', ImageName.GetDistinctiveName(pattern).Split('*').Select(NameNormalizer.Normalize))
                : HostResolver.WithoutClusterDomain(pattern.ToLowerInvariant()),
            name
        );

    /// <summary>Returns the providers whose wildcard host, such as a cloud-generated name or an Ingress host, matches.</summary>
    private IEnumerable<NameProvider> FindWildcardMatches(SharedNameKind kind, string name) =>
        GetLookupKind(kind) == SharedNameKind.Host
            ? _patternsByFirstLabel[GetFirstLabel(name)]
                .Concat(_patternsByFirstLabel["*"])
                .Where(p => IdPattern.Matches(p.Name.Name, name))
            : [];
}
