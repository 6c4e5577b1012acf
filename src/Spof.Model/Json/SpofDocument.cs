using System.Text.Json.Serialization;

namespace Spof.Model.Json;

/// <summary>The layout of <c>spof.json</c>: one document that every later command works from.</summary>
internal sealed record SpofDocument
{
    public required string SchemaVersion { get; init; }

    public required ToolDocument Tool { get; init; }

    /// <summary>Name of the system.</summary>
    public required string System { get; init; }

    public required string Environment { get; init; }

    /// <summary>What a merged system is made of; absent after the scan of one repository.</summary>
    public ImmutableArray<SourceRepository>? Repositories { get; init; }

    public ImmutableArray<InputFile> Inputs { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    public ImmutableArray<Remark> Remarks { get; init; } = [];

    public ImmutableArray<Variant> Variants { get; init; } = [];

    public ImmutableArray<Assumption> Assumptions { get; init; } = [];

    public ImmutableArray<CodeProject> Projects { get; init; } = [];

    public ImmutableArray<CodeFinding> CodeFindings { get; init; } = [];

    public ImmutableArray<TargetDocument> Targets { get; init; } = [];

    public ImmutableArray<Finding> Findings { get; init; } = [];

    /// <summary>Of the whole system.</summary>
    public required CoverageDocument Coverage { get; init; }
}

internal sealed record ToolDocument(string Name, string Version);

/// <param name="EndpointsResolved">Endpoints that lead somewhere.</param>
/// <param name="Endpoints">All endpoints.</param>
/// <param name="ValuesKnown">Deciding values that are known.</param>
/// <param name="Values">All deciding values.</param>
/// <param name="InputsNotRead">Inputs that were not wholly read.</param>
/// <param name="Share">What is known of all that, from 0 to 1; absent when there was nothing to know.</param>
/// <param name="Least">How much must be known for a verdict, in percent. This alone is read back, all else follows from the system.</param>
/// <param name="Basis">What the answer rests on.</param>
internal sealed record CoverageDocument(
    int EndpointsResolved,
    int Endpoints,
    int ValuesKnown,
    int Values,
    int InputsNotRead,
    double? Share,
    double Least = Assessment.UsualLeastCoverage,
    AnswerBasis Basis = default
);

/// <summary>A deployment target together with the answers about it.</summary>
internal sealed record TargetDocument
{
    public required string Id { get; init; }

    public required string Name { get; init; }

    public required TargetKind Kind { get; init; }

    /// <summary>Of an app host: the format that its publisher writes.</summary>
    public TargetKind? Platform { get; init; }

    public TargetRole Role { get; init; }

    public string? Variant { get; init; }

    public string? StandsInFor { get; init; }

    /// <summary>True for an app host of which nothing shows that it is ever published.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnpublished { get; init; }

    public ImmutableArray<Component> Components { get; init; } = [];

    public ImmutableArray<Dependency> Dependencies { get; init; } = [];

    public ImmutableArray<Domain> Domains { get; init; } = [];

    public ImmutableArray<EntryPoint> EntryPoints { get; init; } = [];

    public ImmutableArray<UnlinkedEndpoint> Unlinked { get; init; } = [];

    public ImmutableArray<Unknown> Unknowns { get; init; } = [];

    /// <summary>Ids of the services and stores that no entry point depends on, because what leads to them was not found.</summary>
    public ImmutableArray<string> Unreached { get; init; } = [];

    public required Coverage Coverage { get; init; }

    /// <summary>One answer per entry point and mode; absent when the target was not analysed.</summary>
    public ImmutableArray<EntryPointAssessment>? Assessment { get; init; }

    /// <summary>For each entry point that has some, the calls on its way of which nobody knows where they lead; absent where there are none.</summary>
    public ImmutableArray<OpenCalls>? OpenCalls { get; init; }

    /// <summary>Whether what is left can carry the load; absent where nothing says the load.</summary>
    public CapacityAssessment? Capacity { get; init; }

    /// <summary>One answer per entry point: how calls multiply and how long they may wait; absent when the target was not analysed.</summary>
    public ImmutableArray<RequestAssessment>? Requests { get; init; }

    /// <summary>What stops with each failure domain, third party and shared part; absent when the target was not analysed.</summary>
    public ImmutableArray<JointLoss>? JointLosses { get; init; }

    /// <summary>What could be changed, the change that is worth most first; absent when the target was not analysed.</summary>
    public ImmutableArray<Advice>? Advice { get; init; }

    /// <summary>Estimated availability; absent when it was not computed.</summary>
    public AvailabilityAssessment? Availability { get; init; }

    /// <summary>Cut sets of more than two losses; absent unless they were asked for.</summary>
    public ImmutableArray<HigherOrderCutSets>? HigherOrders { get; init; }

    /// <summary>What is not answered, and why; absent when nothing is missing.</summary>
    public ImmutableArray<LeftOut>? LeftOut { get; init; }
}
