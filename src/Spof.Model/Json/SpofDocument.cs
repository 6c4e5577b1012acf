using System.Text.Json.Serialization;

namespace Spof.Model.Json;

/// <summary>Defines the layout of <c>spof.json</c>, the scan result that all other commands read.</summary>
internal sealed record SpofDocument
{
    public required string SchemaVersion { get; init; }

    public required ToolDocument Tool { get; init; }

    /// <summary>The name of the system.</summary>
    public required string System { get; init; }

    public required string Environment { get; init; }

    /// <summary>The repositories of a merged system; absent after the scan of one repository.</summary>
    public ImmutableArray<SourceRepository>? Repositories { get; init; }

    public ImmutableArray<InputFile> Inputs { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    public ImmutableArray<SettingRemark> Remarks { get; init; } = [];

    public ImmutableArray<Variant> Variants { get; init; } = [];

    public ImmutableArray<ProductionCandidate>? ProductionCandidates { get; init; }

    /// <summary>The open questions. They are derived from the other members, and ignored when a result is read.</summary>
    public ImmutableArray<Question>? Questions { get; init; }

    public ImmutableArray<Premise> Assumptions { get; init; } = [];

    public ImmutableArray<CodeProject> Projects { get; init; } = [];

    public ImmutableArray<CodeFinding> CodeFindings { get; init; } = [];

    public ImmutableArray<TargetDocument> Targets { get; init; } = [];

    public required ImmutableArray<Finding> Findings { get; init; }

    /// <summary>The ranked failures of the primary function.</summary>
    public FailureModeAnalysis? FailureModes { get; init; }

    /// <summary>The coverage of the whole system.</summary>
    public required CoverageDocument Coverage { get; init; }
}

internal sealed record ToolDocument(string Name, string Version);

/// <summary>Defines the layout of the coverage in <c>spof.json</c>.</summary>
/// <param name="EndpointsResolved">The number of resolved endpoints.</param>
/// <param name="Endpoints">The total number of endpoints.</param>
/// <param name="ValuesKnown">The number of values that affect the result and that the scan could determine.</param>
/// <param name="Values">The total number of values that affect the result.</param>
/// <param name="InputsNotRead">The number of inputs that were not read completely.</param>
/// <param name="Share">The share of the system that the scan resolved, from 0 to 1; absent if nothing was counted.</param>
/// <param name="Minimum">
/// The minimum coverage for a conclusive result, in percent. Only this member is read back; the others are computed from the
/// system.
/// </param>
/// <param name="Basis">The kind of input that the result is based on.</param>
internal sealed record CoverageDocument(
    int EndpointsResolved,
    int Endpoints,
    int ValuesKnown,
    int Values,
    int InputsNotRead,
    double? Share,
    double Minimum = Assessment.DefaultMinimumCoverage,
    AssessmentBasis Basis = default
);

/// <summary>A deployment target and the results of its analysis.</summary>
internal sealed record TargetDocument
{
    public required string Id { get; init; }

    public required string Name { get; init; }

    public required TargetKind Kind { get; init; }

    /// <summary>For an Aspire AppHost, the format that it is published to, such as Kubernetes or Compose.</summary>
    public TargetKind? Platform { get; init; }

    public TargetRole Role { get; init; }

    public string? Variant { get; init; }

    public string? UnreadProductionFormat { get; init; }

    /// <summary>True for a local Compose project, or an AppHost with no sign that it is ever published.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnpublished { get; init; }

    public ImmutableArray<Component> Components { get; init; } = [];

    public ImmutableArray<Dependency> Dependencies { get; init; } = [];

    public ImmutableArray<FailureDomain> Domains { get; init; } = [];

    public ImmutableArray<EntryPoint> EntryPoints { get; init; } = [];

    public ImmutableArray<ProgramDocument> Programs { get; init; } = [];

    public ImmutableArray<UnlinkedEndpoint> Unlinked { get; init; } = [];

    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];

    /// <summary>Ids of the services and stores that no entry point depends on, because no path to them was found.</summary>
    public ImmutableArray<string> Unreached { get; init; } = [];

    public required Coverage Coverage { get; init; }

    /// <summary>One result per entry point and mode; absent if the target was not analyzed.</summary>
    public ImmutableArray<EntryPointAssessment>? Assessment { get; init; }

    /// <summary>The unresolved calls of each entry point; absent if there are none.</summary>
    public ImmutableArray<UnresolvedCallList>? UnresolvedCalls { get; init; }

    /// <summary>Whether the remaining instances can carry the load after a failure; absent if no load is declared.</summary>
    public CapacityAssessment? Capacity { get; init; }

    /// <summary>Retry amplification and maximum wait time per entry point; absent if the target was not analyzed.</summary>
    public ImmutableArray<RequestAssessment>? Requests { get; init; }

    /// <summary>
    /// The blast radius of each failure domain, third party and shared resource; absent if the target was not analyzed.
    /// </summary>
    public ImmutableArray<CommonCauseFailure>? CommonCauseFailures { get; init; }

    /// <summary>Recommended changes, the most valuable first; absent if the target was not analyzed.</summary>
    public ImmutableArray<Advice>? Advice { get; init; }

    /// <summary>Estimated availability; absent when it was not computed.</summary>
    public AvailabilityAssessment? Availability { get; init; }

    /// <summary>Cut sets of more than two failures; absent unless requested.</summary>
    public ImmutableArray<HigherOrderCutSets>? HigherOrders { get; init; }

    /// <summary>The parts of the analysis that were skipped, with the reasons; absent if there are none.</summary>
    public ImmutableArray<SkippedAnalysis>? SkippedAnalyses { get; init; }
}
