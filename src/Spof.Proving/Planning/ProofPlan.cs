using System.Net;
using Spof.Libraries;
using Spof.Proving.Network;

namespace Spof.Proving.Planning;

/// <summary>A component that the programs call, and that a test can make unavailable.</summary>
/// <param name="name">The name of the component.</param>
/// <param name="componentIds">
/// The components that fail together, such as a Redis server and its Sentinels; empty if the scan found none.
/// </param>
internal sealed class PlannedDependency(string name, ImmutableArray<string> componentIds)
{
    public string Name { get; } = name;

    public ImmutableArray<string> ComponentIds { get; } = componentIds;

    /// <summary>The program that runs it; null for a server or a stub.</summary>
    public PlannedProgram? Program { get; init; }

    /// <summary>The responses of its stub; null if it is not replaced by a stub.</summary>
    public ImmutableArray<StubResponse>? Stub { get; init; }

    /// <summary>The kind of server that its clients expect.</summary>
    public Server Technology { get; init; } = Server.Tcp;

    /// <summary>True if the test issuer replaces it.</summary>
    public bool IsIssuer { get; init; }

    /// <summary>True if a server of the user answers, and not a program, a stub or the test issuer.</summary>
    public bool NeedsServer => Program is null && Stub is null && !IsIssuer;

    /// <summary>True if it is a message broker, whose consumers keep a connection open.</summary>
    public bool IsBroker => Technology.Kind == ServerKind.Broker;

    /// <summary>The reason why relays cannot make it unavailable; null if they can.</summary>
    public string? UntestableReason { get; set; }
}

/// <summary>One address through which a program calls a dependency. Each gets its own relay.</summary>
/// <param name="Dependency">The called component.</param>
/// <param name="Server">The address of the user's server; null if it needs none.</param>
internal sealed record PlannedConnection(PlannedDependency Dependency, DnsEndPoint? Server)
{
    /// <summary>The port on which the relay must listen, because no setting changes it; 0 for any port.</summary>
    public int FixedPort { get; init; }

    /// <summary>True if only the host can be set, so that the relay needs a loopback address of its own.</summary>
    public bool NeedsOwnAddress { get; init; }

    /// <summary>The host name that the program's HTTP proxy leads to the relay; null if there is none.</summary>
    public string? ProxiedHost { get; init; }

    /// <summary>The name of the <see cref="RelayPlaceholder"/> that stands for the relay; null if there is none.</summary>
    public string? PlaceholderName { get; init; }

    /// <summary>Returns the configuration values that lead the program to a relay.</summary>
    public Func<IPEndPoint, IEnumerable<(string Key, string Value)>> CreateSettings { get; init; } = _ => [];
}

/// <summary>A program to build and start.</summary>
/// <param name="name">Its name, which is unique in the plan.</param>
/// <param name="component">The workload that runs it in production.</param>
/// <param name="project">The project, with the dependencies of the projects that it references.</param>
/// <param name="projectFile">The full path of the project file.</param>
/// <param name="configuration">Its configuration on this machine.</param>
internal sealed class PlannedProgram(
    string name,
    Component component,
    CodeProject project,
    string projectFile,
    LocalConfiguration configuration
)
{
    public string Name { get; } = name;

    public string ComponentId => component.Id;

    /// <inheritdoc cref="Component.LivenessPath"/>
    public string? LivenessPath => component.LivenessPath;

    public CodeProject Project { get; } = project;

    public string ProjectFile { get; } = projectFile;

    public LocalConfiguration Configuration { get; } = configuration;

    public List<PlannedConnection> Connections { get; } = [];

    /// <summary>The dependency that each client in the code calls, by the ID of the <see cref="CodeDependency"/>.</summary>
    public Dictionary<string, PlannedDependency> DependenciesByClient { get; } = new(StringComparer.Ordinal);

    /// <summary>The routes that no default request may reach, because they write or have <c>@skip</c>.</summary>
    public HashSet<ProgramEntry> ExcludedRoutes { get; } = [];

    /// <summary>The keys that its code reads and that have no local value, those for the address of a server first.</summary>
    public List<string> MissingKeys { get; } = [];

    public bool IsWebServer => Project.Kind == ProjectKind.Web || Project.WebServer is not null;

    /// <summary>True if it runs once before the other programs, as a migration does.</summary>
    public bool IsJob => !IsWebServer && (!component.CanFail || Configuration.Development.IsJob);

    /// <summary>Determines whether an address in another program's settings refers to this program.</summary>
    public bool HasAddress(string host, int? port) =>
        Loopback.Contains(host)
            ? Configuration.LaunchPorts.Contains(port ?? 0)
            : Configuration.Development.HostNames.Add(Name).Contains(host, StringComparer.OrdinalIgnoreCase);

    public bool Calls(PlannedDependency dependency) => Connections.Exists(connection => connection.Dependency == dependency);
}

/// <summary>Everything that a run starts and connects to. Creating a plan runs no code of the repository.</summary>
/// <param name="System">The scanned system.</param>
/// <param name="Target">The deployment whose claims are tested.</param>
/// <param name="Programs">The programs.</param>
/// <param name="Dependencies">The components that the programs call.</param>
/// <param name="AllowedHosts">The hosts besides loopback that the command line allows.</param>
/// <param name="Errors">The problems that prevent the run, as sentences.</param>
internal sealed record ProofPlan(
    SystemModel System,
    DeploymentTarget Target,
    ImmutableArray<PlannedProgram> Programs,
    ImmutableArray<PlannedDependency> Dependencies,
    ImmutableArray<string> AllowedHosts,
    ImmutableArray<string> Errors
)
{
    /// <summary>The content of <c>prove.yml</c>.</summary>
    public required ProofSettings Settings { get; init; }

    /// <summary>The user's servers that do not accept connections.</summary>
    public ImmutableArray<DnsEndPoint> MissingServers { get; init; } = [];

    /// <summary>True if the scan of a program lacked packages. It then misses dependencies, and takes calls for writes.</summary>
    public bool LacksPackages =>
        System.Gaps.Any(gap =>
            gap.Subject == GapSubject.Packages && Programs.Any(program => program.Project.Path == gap.At.Path)
        );

    /// <summary>Returns the addresses of the user's servers for a dependency.</summary>
    public IEnumerable<DnsEndPoint> GetServers(PlannedDependency dependency) =>
        Programs
            .SelectMany(program => program.Connections)
            .Where(connection => connection.Dependency == dependency)
            .Select(connection => connection.Server)
            .OfType<DnsEndPoint>()
            .Distinct();
}
