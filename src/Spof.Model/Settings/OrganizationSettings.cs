namespace Spof.Model;

/// <summary>What <c>org.yml</c> says about how the repositories of one system belong together.</summary>
public sealed record OrganizationSettings
{
    public static OrganizationSettings Default { get; } = new();

    /// <summary>Name of the system; null for the usual one.</summary>
    public string? System { get; init; }

    public ImmutableArray<NamespaceRule> Namespaces { get; init; } = [];

    public ImmutableArray<JoinRule> Joins { get; init; } = [];
}

/// <param name="Match">Name or pattern of repositories.</param>
/// <param name="Namespace">Where their manifests that name no namespace are deployed.</param>
/// <param name="At">Where it is stated.</param>
public sealed record NamespaceRule(string Match, string Namespace, SourcePosition At);

/// <summary>Says who answers to a name that no repository provides, or that several do.</summary>
/// <param name="Need">The name, or a pattern.</param>
/// <param name="In">Name or pattern of the repositories that need it; null for all.</param>
/// <param name="Provider">Name of the repository that answers.</param>
/// <param name="Name">What that calls it; null where it has the same name there, or provides only one of that kind.</param>
/// <param name="At">Where it is stated.</param>
public sealed record JoinRule(string Need, string? In, string Provider, string? Name, SourcePosition At);
