namespace Spof.Model;

/// <summary>The settings in <c>org.yml</c>, which describe how the repositories of one system are joined.</summary>
public sealed record OrganizationSettings
{
    public static OrganizationSettings Default { get; } = new();

    /// <summary>The name of the system; null for the default name.</summary>
    public string? SystemName { get; init; }

    public ImmutableArray<NamespaceRule> Namespaces { get; init; } = [];

    public ImmutableArray<JoinRule> Joins { get; init; } = [];
}

/// <summary>Assigns a default Kubernetes namespace to repositories.</summary>
/// <param name="RepositoryPattern">The name or pattern of the repositories.</param>
/// <param name="Namespace">The namespace for manifests that do not specify one.</param>
/// <param name="At">The location of the rule.</param>
public sealed record NamespaceRule(string RepositoryPattern, string Namespace, SourcePosition At);

/// <summary>
/// Specifies which repository provides a name, such as a host or a queue, that another repository depends on. The rule is
/// for names that no repository declares, or that several declare.
/// </summary>
/// <param name="NeededNamePattern">The name that is depended on, or a pattern.</param>
/// <param name="ConsumerPattern">The name or pattern of the repositories that depend on it; null for all.</param>
/// <param name="Provider">The name of the providing repository.</param>
/// <param name="ProvidedName">The name in the providing repository; null if it is the same, or the only one of its kind.</param>
/// <param name="At">The location of the rule.</param>
public sealed record JoinRule(
    string NeededNamePattern,
    string? ConsumerPattern,
    string Provider,
    string? ProvidedName,
    SourcePosition At
);
