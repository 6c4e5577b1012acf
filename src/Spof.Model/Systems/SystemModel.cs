using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>The system as it was read and linked: what the analysis works on.</summary>
public sealed record SystemModel
{
    public required string Name { get; init; }

    /// <summary>The environment that chose overlays, such as "Production".</summary>
    public required string Environment { get; init; }

    public ImmutableArray<DeploymentTarget> Targets { get; init; } = [];

    /// <summary>Those whose findings count for the gate.</summary>
    [JsonIgnore]
    public IEnumerable<DeploymentTarget> JudgedTargets => Targets.Where(t => t.Role == TargetRole.Judged);

    /// <summary>Other values and overlays of what is judged.</summary>
    public ImmutableArray<Variant> Variants { get; init; } = [];

    /// <summary>What a merged system is made of, in the order of the names; empty after the scan of one repository.</summary>
    public ImmutableArray<SourceRepository> Repositories { get; init; } = [];

    public ImmutableArray<InputFile> Inputs { get; init; } = [];

    /// <summary>Inputs that are no C# project.</summary>
    [JsonIgnore]
    public IEnumerable<InputFile> Manifests => Inputs.Where(i => i.Format != "C# project");

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>Statements of the user that do not apply.</summary>
    public ImmutableArray<Remark> Remarks { get; init; } = [];

    /// <inheritdoc cref="ManifestModel.Suppressions"/>
    public ImmutableArray<Suppression> Suppressions { get; init; } = [];

    public ImmutableArray<Assumption> Assumptions { get; init; } = [];

    public ImmutableArray<CodeProject> Projects { get; init; } = [];

    /// <summary>
    /// Finds something that a merged system requires and that a repository that was not read may provide: an unresolved address, a host
    /// that is not a third party, or the deployment of a program.
    /// </summary>
    /// <returns>Its name. Null if all repositories were read, or if they provide everything.</returns>
    public string? FindNeedOfUnreadRepository()
    {
        if (!Gaps.Any(g => g.Subject == GapSubject.Repository))
        {
            return null;
        }

        var unresolved = JudgedTargets.SelectMany(t => t.Unlinked).Where(u => !u.IsSoft).Select(u => u.Text);
        var undeclared = JudgedTargets.SelectMany(t => t.Components).Where(IsUndeclared).Select(c => c.Name);
        return unresolved.Concat(undeclared).FirstOrDefault();

        static bool IsUndeclared(Component component) =>
            component.Repository is null
                ? component.Kind != ComponentKind.ThirdParty || component.IsInOwnDomain
                : !component.Projects.IsEmpty && component.Instances.IsUnknown;
    }

    public ImmutableArray<CodeFinding> CodeFindings { get; init; } = [];

    /// <summary>True when a judged target says how the system runs in production.</summary>
    [JsonIgnore]
    public bool IsProductionRead =>
        Targets.Any(t => t is { Role: TargetRole.Judged, Kind: not TargetKind.Code, StandsInFor: null, IsUnpublished: false });

    /// <summary>Sum over the judged targets, or over all where none is judged, with what was not read.</summary>
    public Coverage Coverage
    {
        get
        {
            var judged = JudgedTargets.ToArray();
            return (judged.Length > 0 ? judged : Targets.AsEnumerable()).Aggregate(
                new Coverage(0, 0, 0, 0, Gaps.Where(g => g.Kind != GapKind.Note).Sum(g => g.Files)),
                (sum, target) => sum + target.Coverage
            );
        }
    }
}

/// <summary>Another deployment variant of the analyzed workloads.</summary>
/// <param name="Id">The value that selects it with --target.</param>
/// <param name="Name">Its environment, or its folder.</param>
/// <param name="Differences">The workloads whose replica count differs from the analyzed target, those with one instance first.</param>
public sealed record Variant(string Id, string Name, ImmutableArray<VariantDifference> Differences);

/// <param name="Workload">The name of the workload in the analyzed target.</param>
/// <param name="Instances">The replica count in the variant.</param>
/// <param name="Judged">The replica count in the analyzed target.</param>
public sealed record VariantDifference(string Workload, Count Instances, Count Judged);

/// <summary>What a deployment target is for.</summary>
public enum TargetRole
{
    /// <summary>Its findings count for the gate.</summary>
    Judged,

    /// <summary>Analysed and shown apart.</summary>
    Development,
}

/// <summary>One graph: the components that are deployed together, and how they need each other.</summary>
public sealed record DeploymentTarget
{
    public required string Id { get; init; }

    public required string Name { get; init; }

    public required TargetKind Kind { get; init; }

    /// <inheritdoc cref="TargetDeclaration.Platform"/>
    public TargetKind? Platform { get; init; }

    /// <summary>The kind of what runs it.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public TargetKind RunsAs => Platform ?? Kind;

    public TargetRole Role { get; init; }

    /// <summary>Name of the values or overlay that it is rendered with, such as "prod"; null for the default.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Variant { get; init; }

    /// <summary>
    /// For a developer's form of a system that is judged because that of production is not read: the format of the latter, such as "Helm". It shows
    /// what needs what, and not how many of each run.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? StandsInFor { get; init; }

    /// <summary>True for an app host of which nothing shows that it is ever published: it starts a developer's machine, and shows what needs what.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnpublished { get; init; }

    public ImmutableArray<Component> Components { get; init; } = [];

    public ImmutableArray<Dependency> Dependencies { get; init; } = [];

    public ImmutableArray<Domain> Domains { get; init; } = [];

    public ImmutableArray<EntryPoint> EntryPoints { get; init; } = [];

    /// <summary>The programs with the settings of each workload that runs them. Empty in a result that was read from a file.</summary>
    [JsonIgnore]
    public ImmutableArray<CodeProject> Programs { get; init; } = [];

    /// <summary>Hosts that the code or a manifest names and that no component answers to, with the nearest candidates.</summary>
    public ImmutableArray<UnlinkedEndpoint> Unlinked { get; init; } = [];

    /// <summary>What the manifests of the target leave open and no single component carries, such as a Service that selects nothing.</summary>
    public ImmutableArray<Unknown> Unknowns { get; init; } = [];

    /// <summary>
    /// Ids of the services and stores that run and that no entry point depends on, however softly: what leads to them was not understood,
    /// so nothing is said about them. Each one counts as an unknown value.
    /// </summary>
    public ImmutableArray<string> Unreached { get; init; } = [];

    /// <summary>How many endpoints and deciding values were met, and how many of them are known.</summary>
    public Coverage Coverage { get; init; } = new(0, 0, 0, 0);
}

/// <summary>One component needs others.</summary>
public sealed record Dependency
{
    public required string From { get; init; }

    /// <summary>The targets; <see cref="Needed"/> of them are enough.</summary>
    public required ImmutableArray<string> Targets { get; init; }

    public int Needed { get; init; } = 1;

    public required Strength Strength { get; init; }

    public Access Access { get; init; } = Access.Both;

    public Phase Phase { get; init; } = Phase.Request;

    /// <summary>While the needs of routes are not told apart yet: ids of the code dependencies that show it.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Code { get; init; } = [];

    /// <summary>During linking: the path of the address in the caller's code or configuration; null if it has none.</summary>
    [JsonIgnore]
    public string? AddressPath { get; init; }

    /// <summary>
    /// During linking, for a dependency behind a proxy: the calls that it applies to; null for all calls. A key is an
    /// <see cref="EntryNeed.Route"/>, or empty for an unknown route. Its value is the route that the target receives, if known.
    /// </summary>
    [JsonIgnore]
    public ImmutableDictionary<string, string?>? ForwardedRoutes { get; init; }

    /// <summary>True while the needs of a gateway are not told apart yet, for what it needs only where it answers itself.</summary>
    [JsonIgnore]
    public bool IsOfOwnEndpoints { get; init; }

    /// <summary>True where the user says its strength, which settles what the code leaves open. For linking alone.</summary>
    [JsonIgnore]
    public bool IsStated { get; init; }

    /// <summary>
    /// Where the address points when the store has roles: a reader address of a primary/replica store is served by any copy,
    /// a writer address only by the primary. <see cref="Access.Both"/> means the address reaches whatever the store offers.
    /// </summary>
    public Access Reaches { get; init; } = Access.Both;

    public Resilience? Client { get; init; }

    /// <summary>In a fragment, for a call that may go to another repository: the path of its address; null if it has none.</summary>
    public string? BasePath { get; init; }

    /// <summary>In a fragment, the called route, such as <c>GET /orders/{id}</c>; null if the code does not show it.</summary>
    public string? Route { get; init; }

    /// <summary>How to start without it, if that is not a change in the caller's code; otherwise null.</summary>
    public Remedy? StartFix { get; init; }

    /// <summary>The setting that causes or worsens the dependency; null if there is none.</summary>
    public Weakness? Weakness { get; init; }

    /// <summary>The chain code → config → manifest, in this order.</summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    public ImmutableArray<Unknown> Unknowns { get; init; } = [];
}

public enum EntryPointKind
{
    Ingress,
    GatewayRoute,
    LoadBalancer,
    NodePort,
    PublishedPort,
    Consumer,
    ScheduledJob,
    Root,
    Declared,
}

/// <summary>A route, consumer or job that must stay available.</summary>
public sealed record EntryPoint
{
    /// <summary>Logical id: of the exposing object, with <c>#path</c> where it has several routes.</summary>
    public required string Id { get; init; }

    /// <summary>A short name. The entry points for the groups of routes of one program share it; see <see cref="Routes"/>.</summary>
    public required string Name { get; init; }

    /// <summary>True when <c>spof.yml</c> gives the name.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNamedByUser { get; init; }

    public required EntryPointKind Kind { get; init; }

    /// <summary>True for consumers and scheduled jobs.</summary>
    [JsonIgnore]
    public bool IsBackground => Kind is EntryPointKind.Consumer or EntryPointKind.ScheduledJob;

    /// <summary>The component that answers: a workload or a route.</summary>
    public required string ComponentId { get; init; }

    /// <summary>
    /// The method and path of each of its routes, if the program's routes have different dependencies; empty if it covers all
    /// routes.
    /// </summary>
    public ImmutableArray<string> Routes { get; init; } = [];

    /// <summary>0 critical … 3.</summary>
    public int Tier { get; init; } = 1;

    /// <summary>
    /// For a consumer whose program serves no requests: the name of the broker that keeps its messages while it is down; null
    /// if unknown.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? WaitsIn { get; init; }

    public string? Owner { get; init; }

    /// <summary>The SLO, in percent.</summary>
    public double? Target { get; init; }

    /// <summary>The SLO for reads, in percent; null if <see cref="Target"/> applies.</summary>
    public double? ReadTarget { get; init; }

    /// <summary>The SLO for writes, in percent; null if <see cref="Target"/> applies.</summary>
    public double? WriteTarget { get; init; }

    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    /// <summary>Returns the name with the first route, for tables in which entry points with the same name must differ.</summary>
    public string Describe() => Routes.IsEmpty ? Name : $"{Name} ({Phrases.List(Routes, 1)})";

    /// <summary>The target that holds for a mode; null where none is declared.</summary>
    public double? TargetOf(Mode mode) =>
        mode switch
        {
            Mode.Read => ReadTarget ?? Target,
            Mode.Write => WriteTarget ?? Target,
            _ => null,
        };
}

/// <summary>The share of endpoints and values that are known.</summary>
/// <param name="EndpointsResolved">Endpoints that resolve to a component or to a known external host.</param>
/// <param name="Endpoints">All endpoints, including possible remote calls that could not be resolved.</param>
/// <param name="ValuesKnown">The values that affect the result (instances, replication, placement, addresses) and are known.</param>
/// <param name="Values">All values that affect the result.</param>
/// <param name="InputsNotRead">
/// Deployment files and other inputs that were not read completely. Each counts as one unknown. They belong to the system, so
/// a single target has none.
/// </param>
public sealed record Coverage(
    int EndpointsResolved,
    int Endpoints,
    int ValuesKnown,
    int Values,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int InputsNotRead = 0
)
{
    /// <summary>(resolved endpoints + known values) ÷ total, from 0 to 1; null if the total is zero.</summary>
    public double? Share =>
        Endpoints + Values + InputsNotRead is var all and > 0 ? (double)(EndpointsResolved + ValuesKnown) / all : null;

    /// <summary>How much of what was met is not known.</summary>
    [JsonIgnore]
    public int Missing => Endpoints - EndpointsResolved + Values - ValuesKnown + InputsNotRead;

    public static Coverage operator +(Coverage one, Coverage other) =>
        new(
            one.EndpointsResolved + other.EndpointsResolved,
            one.Endpoints + other.Endpoints,
            one.ValuesKnown + other.ValuesKnown,
            one.Values + other.Values,
            one.InputsNotRead + other.InputsNotRead
        );
}
