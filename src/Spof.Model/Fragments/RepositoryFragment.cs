namespace Spof.Model;

/// <summary>The scan result of one repository, in a form that can be merged into a multi-repository system.</summary>
public sealed record RepositoryFragment(FragmentHeader Head, FragmentBody Body)
{
    /// <summary>Creates the placeholder for a repository that could not be read. It counts as a gap in the coverage.</summary>
    /// <param name="repository">The name of the repository.</param>
    /// <param name="toolVersion">The version of the tool.</param>
    /// <param name="reason">The reason for the failure, phrased as the end of a sentence.</param>
    public static RepositoryFragment CreateFailed(string repository, string toolVersion, string reason)
    {
        var header = new FragmentHeader(repository, Key: "", toolVersion)
        {
            FragmentVersion = FragmentHeader.CurrentFormatVersion,
            Error = reason,
        };
        var emptySystem = new SystemModel { Name = repository, Environment = "" };
        return new(header, new FragmentBody { System = emptySystem });
    }
}

/// <summary>The dependency graph of a repository, with the data that is required to join it with other repositories.</summary>
public sealed record FragmentBody
{
    /// <summary>
    /// The model of the repository's analyzed deployments. Each external host that they depend on is represented by a
    /// placeholder component with the id <c>host:…</c>.
    /// </summary>
    public required SystemModel System { get; init; }

    /// <summary>The names that the repository offers to other repositories.</summary>
    public ImmutableArray<SharedName> Provides { get; init; } = [];

    /// <summary>The names that the repository uses and that other repositories may provide.</summary>
    public ImmutableArray<SharedName> Needs { get; init; } = [];

    /// <summary>The warnings and errors of the repository on its own, including accepted ones.</summary>
    public ImmutableArray<Finding> Findings { get; init; } = [];

    /// <summary>The risks that the owners of the repository have accepted.</summary>
    public ImmutableArray<StoredAcceptance> Risks { get; init; } = [];

    /// <summary>The rule severities that the repository's <c>spof.yml</c> configures.</summary>
    public ImmutableArray<RuleSetting> Rules { get; init; } = [];

    /// <summary>The failed configuration checks of each resource.</summary>
    public ImmutableArray<FailedChecks> Checks { get; init; } = [];

    /// <summary>The route groups and proxy routes that calls from other repositories can reach.</summary>
    public ImmutableArray<ServedRouteGroup> Parts { get; init; } = [];

    /// <summary>The libraries and programs that other repositories may deploy.</summary>
    public ImmutableArray<SharedCode> Code { get; init; } = [];

    /// <summary>The workloads that may run code from other repositories.</summary>
    public ImmutableArray<SharedCodeHost> Hosts { get; init; } = [];
}

/// <summary>
/// An accepted risk for one rule and one component or failure domain. It does not store whether it has expired, because that
/// depends on the day of the scan.
/// </summary>
public sealed record StoredAcceptance(
    string RuleId,
    string NodeId,
    string Owner,
    string Reason,
    DateOnly Until,
    string? Ticket,
    SourcePosition At
);

/// <summary>The checks that a resource does not pass.</summary>
public sealed record FailedChecks(string NodeId, ImmutableArray<ConceptCheck> Checks);

/// <summary>A route group or proxy route that a call to a program or proxy can reach.</summary>
/// <param name="NodeId">The id of the called program or proxy.</param>
/// <param name="PartId">The id of the program's route group, or of the proxy's route.</param>
/// <param name="Routes">The method and path of each route in the group; empty for a proxy.</param>
/// <param name="IsCertain">For a proxy, true if every call takes this route.</param>
public sealed record ServedRouteGroup(string NodeId, string PartId, ImmutableArray<string> Routes, bool IsCertain = false);

/// <summary>
/// A library, or a program that its own repository does not deploy. The destinations of its calls are resolved with the
/// settings of the workload that runs it, which is declared in another repository.
/// </summary>
/// <param name="ProjectId">The id of the project.</param>
/// <param name="Calls">The remote dependencies of the project and of the projects that it references.</param>
/// <param name="Packages">The ids of the packages that these projects reference, in lower case.</param>
public sealed record SharedCode(string ProjectId, ImmutableArray<SharedCodeDependency> Calls, ImmutableArray<string> Packages);

/// <summary>A remote dependency of <see cref="SharedCode"/>.</summary>
/// <param name="Name">The name of the client.</param>
/// <param name="Key">The configuration key that holds the address; null if there is none.</param>
/// <param name="Endpoints">The default hosts, which apply if the deployment does not set the key.</param>
/// <param name="Technology">The protocol or kind of server.</param>
/// <param name="Strength">The effect on the program when the dependency is unavailable.</param>
/// <param name="Phase">The phases in which the program uses the dependency.</param>
/// <param name="Evidence">The location of the client, followed by the locations of the default hosts.</param>
public sealed record SharedCodeDependency(
    string Name,
    string? Key,
    ImmutableArray<EndpointAddress> Endpoints,
    string Technology,
    DependencyStrength Strength,
    UsagePhases Phase,
    ImmutableArray<Evidence> Evidence
);

/// <summary>A workload that may run code from other repositories, through a container image or a package.</summary>
/// <param name="NodeId">The id of the workload's component.</param>
/// <param name="Namespace">The namespace in which short host names are resolved; null outside of Kubernetes.</param>
/// <param name="Addresses">The settings of the workload that contain hosts.</param>
/// <param name="Messages">The messages that the workload's own code sends and receives.</param>
public sealed record SharedCodeHost(
    string NodeId,
    string? Namespace,
    ImmutableArray<AddressSetting> Addresses,
    ImmutableArray<MessageUse> Messages
);

/// <summary>The hosts in one setting, without the rest of its value. The key has ':' separators.</summary>
public sealed record AddressSetting(string Key, ImmutableArray<EndpointAddress> Endpoints, Evidence At);
