using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>
/// Represents the scanned system, after the code has been matched to the manifests that deploy it. It is the input of the
/// failure analysis.
/// </summary>
public sealed record SystemModel
{
    public required string Name { get; init; }

    /// <summary>The environment that selected the overlays, such as "Production".</summary>
    public required string Environment { get; init; }

    public ImmutableArray<DeploymentTarget> Targets { get; init; } = [];

    /// <summary>The targets whose findings count for the quality gate.</summary>
    [JsonIgnore]
    public IEnumerable<DeploymentTarget> AnalyzedTargets => Targets.Where(t => t.Role == TargetRole.Analyzed);

    /// <summary>The alternative values files and overlays of the analyzed targets.</summary>
    public ImmutableArray<Variant> Variants { get; init; } = [];

    /// <summary>The deployments that may be production; null if the files or the user show which one is.</summary>
    public ImmutableArray<ProductionCandidate>? ProductionCandidates { get; init; }

    /// <summary>
    /// The analyzed deployments that only a comparison includes, because they may be production as well. Results do not store it.
    /// </summary>
    [JsonIgnore]
    public ImmutableArray<string> AlternativeTargetIds { get; init; } = [];

    /// <summary>The IDs of the deployments that are not analyzed, but are likely enough to be production.</summary>
    [JsonIgnore]
    public IEnumerable<string> SkippedCandidateIds =>
        (ProductionCandidates ?? []).Where(c => !c.IsUnlikely).Select(c => c.TargetId).Except(AnalyzedTargets.Select(t => t.Id));

    /// <summary>The repositories of a merged system, ordered by name; empty for a scan of one repository.</summary>
    public ImmutableArray<SourceRepository> Repositories { get; init; } = [];

    public ImmutableArray<InputFile> Inputs { get; init; } = [];

    /// <summary>The inputs other than C# projects.</summary>
    [JsonIgnore]
    public IEnumerable<InputFile> Manifests => Inputs.Where(i => i.Format != "C# project");

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>Notes about user-specified settings that have no effect.</summary>
    public ImmutableArray<SettingRemark> Remarks { get; init; } = [];

    /// <inheritdoc cref="ManifestModel.Suppressions"/>
    public ImmutableArray<Suppression> Suppressions { get; init; } = [];

    /// <inheritdoc cref="ManifestModel.Downloads"/>
    public ImmutableArray<DownloadedFolder> Downloads { get; init; } = [];

    /// <summary>The premises of the whole analysis.</summary>
    public ImmutableArray<Premise> Assumptions { get; init; } = [];

    /// <summary>The assumptions that can lower or remove findings, so that a report must show them when the gate passes.</summary>
    [JsonIgnore]
    public IEnumerable<Premise> GuessedAssumptions =>
        Assumptions.Where(premise => premise.Basis == PremiseBasis.Guessed).DistinctBy(premise => premise.Kind);

    public ImmutableArray<CodeProject> Projects { get; init; } = [];

    /// <summary>
    /// For a system merged from several repositories, of which some could not be read, finds something that an unread repository
    /// may provide: an unresolved address, a host that is not a third party, or the deployment of a program.
    /// </summary>
    /// <returns>Its name. Null if all repositories were read, or if nothing is missing from those that were.</returns>
    public string? FindDependencyOnUnreadRepository()
    {
        if (!Gaps.Any(g => g.Subject == GapSubject.Repository))
        {
            return null;
        }

        var unresolved = AnalyzedTargets.SelectMany(t => t.Unlinked).Where(u => !u.IsSoft).Select(u => u.Text);
        var undeclared = AnalyzedTargets.SelectMany(t => t.Components).Where(IsUndeclared).Select(c => c.Name);
        return unresolved.Concat(undeclared).FirstOrDefault();

        static bool IsUndeclared(Component component) =>
            component.Repository is null
                ? component.Kind != ComponentKind.ThirdParty || component.IsInOwnDomain
                : !component.Projects.IsEmpty && component.Instances.IsUnknown;
    }

    public ImmutableArray<CodeFinding> CodeFindings { get; init; } = [];

    /// <summary>
    /// The deployed programs. The analysis applies them to the <see cref="CodeFindings"/>, and then removes them.
    /// </summary>
    [JsonIgnore]
    public ImmutableArray<ProgramDeployment> ProgramDeployments { get; init; } = [];

    /// <summary>The entries under <c>premises</c> in <c>spof.yml</c> that the analysis has yet to apply.</summary>
    public ImmutableArray<PremiseSetting> PremiseSettings { get; init; } = [];

    /// <summary>True if an analyzed target describes how the system runs in production.</summary>
    [JsonIgnore]
    public bool HasProductionDeployment =>
        Targets.Any(t =>
            t is { Role: TargetRole.Analyzed, Kind.HasManifests: true, UnreadProductionFormat: null, IsUnpublished: false }
        );

    /// <summary>The programs that should run in production, but that no analyzed workload is known to run.</summary>
    [JsonIgnore]
    public IEnumerable<UnlinkedEndpoint> UnjoinedPrograms =>
        AnalyzedTargets.SelectMany(t => t.Unlinked).Where(u => u is { IsProject: true, IsSoft: false }).DistinctBy(u => u.From);

    /// <summary>The total coverage of the analyzed targets (all targets if none is analyzed), including unread inputs.</summary>
    public Coverage Coverage
    {
        get
        {
            var analyzedTargets = AnalyzedTargets.ToArray();
            var countedTargets = analyzedTargets.Length > 0 ? analyzedTargets : Targets.AsEnumerable();

            // Missing packages count once, because each call into them that may be remote already counts as unresolved.
            var gaps = Gaps.Where(g => g.Kind != GapKind.Note).ToLookup(g => g.Subject == GapSubject.Packages);
            var unreadFileCount = gaps[false].Sum(g => g.Files) + (gaps.Contains(true) ? 1 : 0);
            var unreadInputs = new Coverage(
                EndpointsResolved: 0,
                Endpoints: 0,
                ValuesKnown: 0,
                Values: UnjoinedPrograms.Count(),
                InputsNotRead: unreadFileCount
            );
            return countedTargets.Aggregate(unreadInputs, (sum, target) => sum + target.Coverage);
        }
    }

    /// <summary>
    /// Returns how much of the deployment files was read. It leaves out the code, addresses that the files do not give, and the
    /// redundancy of servers that they do not describe.
    /// </summary>
    public Coverage GetCoverageOfOwnFiles()
    {
        // A local host name that matches nothing still counts, because it should be in the files.
        var unmatchedCount = AnalyzedTargets
            .SelectMany(t => t.Unlinked)
            .Where(u => u.IsUnmatchedHost())
            .DistinctBy(u => u.Text)
            .Count();
        var outsideServers = AnalyzedTargets.SelectMany(t => t.Components).Where(c => c.IsExternal);
        var valueCount = OutcomeRelevantValues.Enumerate([.. outsideServers], []).Count(unknown => unknown is not null);
        var coverage = Coverage;
        return coverage with
        {
            Endpoints = coverage.EndpointsResolved + unmatchedCount,
            Values = coverage.Values - valueCount - UnjoinedPrograms.Count(),
            InputsNotRead = Gaps.Where(g =>
                    g.Deploys is not null
                    || g
                        is { Kind: not GapKind.Note, Subject: GapSubject.Rendering }
                            or { IsError: true, Subject: GapSubject.Input }
                )
                .Sum(g => g.Files),
        };
    }

    /// <summary>Returns the IDs of the targets and variants that were not analyzed, the largest target first.</summary>
    public string[] GetOtherTargetIds() =>
        [
            .. Targets.Where(t => t.Role != TargetRole.Analyzed).OrderByDescending(t => t.Components.Length).Select(t => t.Id),
            .. Variants.Select(v => v.Id),
        ];
}

/// <summary>Another deployment variant of the analyzed workloads.</summary>
/// <param name="Id">The value that selects it with --target.</param>
/// <param name="Name">Its environment, or its folder.</param>
/// <param name="Differences">
/// The workloads whose replica count differs from the analyzed target, those with one instance first.
/// </param>
public sealed record Variant(string Id, string Name, ImmutableArray<VariantDifference> Differences);

/// <summary>Represents a workload whose replica count differs between a variant and the analyzed target.</summary>
/// <param name="Workload">The name of the workload in the analyzed target.</param>
/// <param name="Instances">The replica count in the variant.</param>
/// <param name="Analyzed">The replica count in the analyzed target.</param>
public sealed record VariantDifference(string Workload, Count Instances, Count Analyzed);

/// <summary>Specifies whether a deployment target counts for the quality gate.</summary>
public enum TargetRole
{
    /// <summary>The target's findings count for the quality gate.</summary>
    Analyzed,

    /// <summary>The target is for development. It is analyzed but reported separately.</summary>
    Development,
}

/// <summary>Represents the dependency graph of components that are deployed together.</summary>
public sealed record DeploymentTarget
{
    public required string Id { get; init; }

    public required string Name { get; init; }

    public required TargetKind Kind { get; init; }

    /// <inheritdoc cref="TargetDeclaration.Platform"/>
    public TargetKind? Platform { get; init; }

    /// <summary>The platform that runs the target: <see cref="Platform"/> if it is set, otherwise <see cref="Kind"/>.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public TargetKind EffectivePlatform => Platform ?? Kind;

    public TargetRole Role { get; init; }

    /// <summary>The values file or overlay that the target is rendered with, such as "prod"; null for the default.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Variant { get; init; }

    /// <summary>
    /// If this development target is analyzed because the production deployment could not be read, the format of that
    /// deployment, such as "Helm"; otherwise null. Such a target shows the dependencies but not the production replica counts.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UnreadProductionFormat { get; init; }

    /// <summary>The name by which <c>spof.yml</c> states the redundancy of the <see cref="UndeclaredIngress"/>.</summary>
    public const string IngressControllerName = "ingress controller";

    /// <summary>The first public route whose ingress controller is not in the scanned files; null if there is none.</summary>
    public Evidence? UndeclaredIngress { get; init; }

    /// <summary>
    /// True for a local Compose project, or an AppHost with no evidence that it is ever published. It shows only the
    /// dependencies.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnpublished { get; init; }

    /// <summary>True if the target shows what the programs require, but not how production runs them.</summary>
    [JsonIgnore]
    public bool IsDevelopmentSetup => IsUnpublished || UnreadProductionFormat is not null;

    public ImmutableArray<Component> Components { get; init; } = [];

    public ImmutableArray<Dependency> Dependencies { get; init; } = [];

    public ImmutableArray<FailureDomain> Domains { get; init; } = [];

    public ImmutableArray<EntryPoint> EntryPoints { get; init; } = [];

    /// <summary>The programs, with the settings of each workload that runs them.</summary>
    [JsonIgnore]
    public ImmutableArray<CodeProject> Programs { get; init; } = [];

    /// <summary>The hosts in code or manifests that match no component, with the closest candidates.</summary>
    public ImmutableArray<UnlinkedEndpoint> Unlinked { get; init; } = [];

    /// <summary>The unknown values that belong to no single component, such as a Service that selects no pods.</summary>
    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];

    /// <summary>
    /// The IDs of running services and stores that no entry point depends on, not even softly. Their callers were not
    /// recognized, so they get no findings. Each counts as an unknown value.
    /// </summary>
    public ImmutableArray<string> Unreached { get; init; } = [];

    /// <summary>The number of addresses and result-affecting values that were found, and how many were resolved.</summary>
    public Coverage Coverage { get; init; } = new(0, 0, 0, 0);
}

/// <summary>Represents a dependency of one component on one or more others.</summary>
public sealed record Dependency
{
    public required string From { get; init; }

    /// <summary>The IDs of the called components. <see cref="Needed"/> of them must be available.</summary>
    public required ImmutableArray<string> Targets { get; init; }

    public int Needed { get; init; } = 1;

    public required DependencyStrength Strength { get; init; }

    /// <summary>True if a failure of the call ends the process.</summary>
    [JsonIgnore]
    public bool EndsProcess => CodeDependencyIds.Any(id => id.EndsWith(CodeDependency.CrashIdSuffix, StringComparison.Ordinal));

    public AccessModes Access { get; init; } = AccessModes.Both;

    public UsagePhases Phase { get; init; } = UsagePhases.Request;

    /// <summary>The IDs of the <see cref="CodeDependency"/> items that this dependency was created from.</summary>
    public ImmutableArray<string> CodeDependencyIds { get; init; } = [];

    /// <summary>
    /// The URL path of the address in the caller's code or configuration; null if it has none. Used only to build the graph.
    /// </summary>
    [JsonIgnore]
    public string? AddressPath { get; init; }

    /// <summary>
    /// For a dependency that is reached through a proxy, the calls that it applies to; null for all calls. Each key is the route
    /// that the caller requests (<see cref="ProgramEntryDependency.Route"/>), or empty if that route is unknown. Its value is the
    /// route that the proxy forwards the call to, or null if that is unknown. Used only to build the graph.
    /// </summary>
    [JsonIgnore]
    public ImmutableDictionary<string, string?>? ForwardedRoutes { get; init; }

    /// <summary>
    /// True if a gateway has this dependency only for its own endpoints, not for proxied routes. Used only to build the graph.
    /// </summary>
    [JsonIgnore]
    public bool IsForOwnEndpointsOnly { get; init; }

    /// <summary>The code that may call the client.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ClientCallers Callers { get; init; }

    /// <summary>True if a variable of an OpenTelemetry exporter names the target. Used only to build the graph.</summary>
    [JsonIgnore]
    public bool IsTelemetry { get; init; }

    /// <summary>How the target was established. Without an address, a declared server is guessed, and any other is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public PremiseBasis ServerBasis { get; init; }

    /// <summary>
    /// True if the user configured whether the dependency is hard or soft, which applies where the code does not show it. Used
    /// only to build the graph.
    /// </summary>
    [JsonIgnore]
    public bool IsStrengthConfigured { get; init; }

    /// <summary>
    /// The role that the address points to in a primary/replica store. Any instance serves a reader address; only the primary
    /// serves a writer address. <see cref="AccessModes.Both"/> means that the address reaches every role.
    /// </summary>
    public AccessModes Reaches { get; init; } = AccessModes.Both;

    public Resilience? Client { get; init; }

    /// <summary>The setting that supplies the address; null if there is none, or in a result read from a file.</summary>
    [JsonIgnore]
    public Setting? AddressSetting { get; init; }

    /// <summary>
    /// For a call that may go to another repository, the URL path of its address; null if it has none. It is set only in a
    /// <see cref="RepositoryFragment"/>.
    /// </summary>
    public string? BasePath { get; init; }

    /// <summary>
    /// The called route, such as <c>GET /orders/{id}</c>; null if the code does not show it. It is set only in a
    /// <see cref="RepositoryFragment"/>.
    /// </summary>
    public string? Route { get; init; }

    /// <summary>The platform mechanism that creates the dependency; null if the component itself makes the call.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PlatformMechanism? Mechanism { get; init; }

    /// <summary>The fix that lets the caller start without the dependency; null if that takes a change in its code.</summary>
    public Remedy? StartFix { get; init; }

    /// <summary>The setting that causes or worsens the dependency; null if there is none.</summary>
    public Weakness? Weakness { get; init; }

    /// <summary>The evidence for the dependency, in the order code, configuration, manifest.</summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];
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
    /// <summary>The tier of what is outside the primary function, such as tools for operators.</summary>
    public const int SideTier = 3;

    /// <summary>The logical ID of the exposing object, followed by <c>#path</c> if the object has several routes.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// A short name, which is not unique. If a program's routes have different dependencies, they form several entry points with
    /// the same name and different <see cref="Routes"/>.
    /// </summary>
    public required string Name { get; init; }

    /// <summary>True if <c>spof.yml</c> specifies the name.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNamedByUser { get; init; }

    public required EntryPointKind Kind { get; init; }

    /// <summary>True for consumers and scheduled jobs.</summary>
    [JsonIgnore]
    public bool IsBackground => Kind is EntryPointKind.Consumer or EntryPointKind.ScheduledJob;

    /// <summary>The ID of the workload or route that serves the entry point.</summary>
    public required string ComponentId { get; init; }

    /// <summary>
    /// The method and path of each of its routes, if the program's routes have different dependencies; empty if it covers all
    /// routes.
    /// </summary>
    public ImmutableArray<string> Routes { get; init; } = [];

    /// <summary>The criticality, from 0 (most critical) to 3.</summary>
    public int Tier { get; init; } = 1;

    /// <summary>How the tier was established. It is guessed if only a name or the lack of callers suggests a side workload.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public PremiseBasis TierBasis { get; init; }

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
    public string Describe() => Routes.IsEmpty ? Name : $"{Name} ({Phrases.FormatList(Routes, 1)})";

    /// <summary>Returns the SLO for a mode, in percent, or null if none is declared.</summary>
    public double? GetSlo(OperationMode mode) =>
        mode switch
        {
            OperationMode.Read => ReadTarget ?? Target,
            OperationMode.Write => WriteTarget ?? Target,
            _ => null,
        };
}

/// <summary>Measures how much of the system the scan could resolve: addresses, and values such as replica counts.</summary>
/// <param name="EndpointsResolved">Endpoints that resolve to a component or to a known external host.</param>
/// <param name="Endpoints">All endpoints, including possible remote calls that could not be resolved.</param>
/// <param name="ValuesKnown">
/// The values that affect the result (instances, replication, placement, addresses) and are known.
/// </param>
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
        Endpoints + Values + InputsNotRead is var total and > 0 ? (double)(EndpointsResolved + ValuesKnown) / total : null;

    /// <summary>The number of unresolved endpoints, unknown values and unread inputs.</summary>
    [JsonIgnore]
    public int UnknownCount => Endpoints - EndpointsResolved + Values - ValuesKnown + InputsNotRead;

    public static Coverage operator +(Coverage one, Coverage other) =>
        new(
            one.EndpointsResolved + other.EndpointsResolved,
            one.Endpoints + other.Endpoints,
            one.ValuesKnown + other.ValuesKnown,
            one.Values + other.Values,
            one.InputsNotRead + other.InputsNotRead
        );
}

/// <summary>A deployment that may be production.</summary>
/// <param name="TargetId">The ID of the target or variant.</param>
/// <param name="Name">Its name for <c>targets</c> in <c>spof.yml</c>.</param>
/// <param name="At">The location of its first workload.</param>
/// <param name="IsUnlikely">True if it is named after another environment or a sample, or if a tool deploys another one instead.</param>
public sealed record ProductionCandidate(string TargetId, string Name, SourcePosition At, bool IsUnlikely);
