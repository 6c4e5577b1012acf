using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>The result of an analysis: the system, the effect of each failure, and the findings.</summary>
public sealed record Assessment
{
    /// <summary>The default value of <see cref="MinimumCoverage"/>.</summary>
    public const double DefaultMinimumCoverage = 50;

    /// <summary>The system that was analyzed.</summary>
    public required SystemModel System { get; init; }

    /// <summary>The results for each deployment target (one separate deployment, such as a chart or Compose stack).</summary>
    public ImmutableArray<TargetAssessment> Targets { get; init; } = [];

    /// <summary>The findings in order of rank, the highest first.</summary>
    public ImmutableArray<Finding> Findings { get; init; } = [];

    /// <summary>What users lose if each component fails.</summary>
    public FailureModeAnalysis FailureModes { get; init; } = FailureModeAnalysis.Empty;

    /// <summary>The findings of the analyzed targets and of the code, except those that are turned off.</summary>
    public IEnumerable<Finding> AnalyzedFindings =>
        Findings.Where(f => f is { TargetRole: TargetRole.Analyzed, Level: > FindingLevel.None });

    /// <summary>The findings of <see cref="AnalyzedFindings"/> that are not accepted risks.</summary>
    public IEnumerable<Finding> UnacceptedFindings => AnalyzedFindings.Where(f => !f.IsAccepted);

    /// <summary>The changes compared with the baseline; null without a baseline.</summary>
    public SystemChanges? Changes { get; init; }

    /// <summary>
    /// The smallest share of the system, in percent, that the scan must have resolved (see <see cref="SystemModel.Coverage"/>).
    /// Below it, the result is inconclusive. 0 turns this check off. Up to the default, only the deployment files count.
    /// </summary>
    public double MinimumCoverage { get; init; } = DefaultMinimumCoverage;

    /// <summary>The kind of input that the result is based on, which limits its conclusions.</summary>
    [JsonIgnore]
    public AssessmentBasis Basis
    {
        get
        {
            if (System.FindDependencyOnUnreadRepository() is not null)
            {
                return AssessmentBasis.Inconclusive;
            }

            var isDeployed = System.HasProductionDeployment;
            var hasUnreadDeployment = System.Gaps.Any(g => g.Deploys is not null);
            var hasFallbackTarget = System.Targets.Any(t => t.UnreadProductionFormat is not null);
            var coverage = MinimumCoverage > DefaultMinimumCoverage ? System.Coverage : System.GetCoverageOfOwnFiles();
            var isCoverageInsufficient =
                MinimumCoverage > 0
                && (hasFallbackTarget || (isDeployed ? coverage.Share * 100 < MinimumCoverage : hasUnreadDeployment));
            if (isCoverageInsufficient)
            {
                return AssessmentBasis.Inconclusive;
            }

            return isDeployed ? AssessmentBasis.Deployment : AssessmentBasis.CodeAlone;
        }
    }
}

/// <summary>Specifies the kind of input that an assessment is based on.</summary>
public enum AssessmentBasis
{
    /// <summary>The deployment was read with enough coverage for a conclusive result.</summary>
    Deployment,

    /// <summary>No deployment was found. The result covers only the code.</summary>
    CodeAlone,

    /// <summary>A deployment exists, but too little of it could be read. The result is inconclusive.</summary>
    Inconclusive,
}

/// <summary>The result of the analysis for one deployment target.</summary>
public sealed record TargetAssessment
{
    /// <summary>The id of the deployment target.</summary>
    public required string TargetId { get; init; }

    /// <summary>
    /// The minimal cut sets (the smallest combinations of failures that cause an outage) of each entry point and operation.
    /// </summary>
    public ImmutableArray<EntryPointAssessment> EntryPoints { get; init; } = [];

    /// <summary>The unresolved calls of each entry point that has any.</summary>
    public ImmutableArray<UnresolvedCallList> UnresolvedCalls { get; init; } = [];

    /// <summary>Whether the remaining instances can handle the load after a failure; null if no load is known.</summary>
    public CapacityAssessment? Capacity { get; init; }

    /// <summary>The retries and timeouts on the call paths of each entry point.</summary>
    public ImmutableArray<RequestAssessment> Requests { get; init; } = [];

    /// <summary>What goes down when a failure domain, third party or shared resource fails, with one item for each.</summary>
    public ImmutableArray<CommonCauseFailure> CommonCauseFailures { get; init; } = [];

    /// <summary>The recommended changes, in order of priority. Only analyzed targets have advice.</summary>
    public ImmutableArray<Advice> Advice { get; init; } = [];

    /// <summary>The estimated availability; null if it was not requested.</summary>
    public AvailabilityAssessment? Availability { get; init; }

    /// <summary>The cut sets of more than two failures; empty unless they were requested.</summary>
    public ImmutableArray<HigherOrderCutSets> HigherOrders { get; init; } = [];

    /// <summary>The parts of the result that are omitted because they take too long or cannot be computed.</summary>
    public ImmutableArray<SkippedAnalysis> SkippedAnalyses { get; init; } = [];
}

/// <summary>The operation of an entry point that is analyzed.</summary>
public enum OperationMode
{
    /// <summary>Serving requests that only read.</summary>
    Read,

    /// <summary>Serving requests that write.</summary>
    Write,

    /// <summary>Starting a new instance.</summary>
    Start,
}

/// <summary>The minimal cut sets of one operation of an entry point.</summary>
public sealed record EntryPointAssessment
{
    /// <summary>The id of the entry point.</summary>
    public required string EntryPointId { get; init; }

    /// <summary>The operation that was analyzed.</summary>
    public required OperationMode Mode { get; init; }

    /// <summary>
    /// The minimal cut sets, smallest first. Sets with more simultaneous failures than the user requested are omitted.
    /// </summary>
    public ImmutableArray<CutSet> CutSets { get; init; } = [];
}

/// <summary>The kind of a failure. Each kind is analyzed separately because it needs a different fix.</summary>
public enum FailureClass
{
    Instance,
    ThirdParty,
    Host,
    Zone,
    Region,
    Provider,
}

/// <summary>Specifies whether an outage is certain or depends on an unknown value.</summary>
public enum OutageCertainty
{
    /// <summary>The entry point is down even with the best case for every unknown value.</summary>
    Certain,

    /// <summary>The entry point is down only with the worst case for an unknown value.</summary>
    Possible,
}

/// <summary>The failure of a component or a failure domain.</summary>
/// <param name="Class">The kind of the failure.</param>
/// <param name="NodeId">The id of the component or failure domain.</param>
/// <param name="Count">The number of the component's instances that fail.</param>
/// <param name="Role">"primary" if only the primary instance fails; otherwise null.</param>
public sealed record FailureEvent(FailureClass Class, string NodeId, int Count = 1, string? Role = null);

/// <summary>A minimal set of failures that together take down an entry point.</summary>
/// <param name="Events">The failures, sorted by class and node id.</param>
/// <param name="Verdict">Whether the outage is certain or depends on an unknown value.</param>
/// <param name="Witness">The path of the failure: component ids from a failed component to the entry point.</param>
/// <param name="Unknowns">The unknown values that a possible cut set depends on.</param>
public sealed record CutSet(
    ImmutableArray<FailureEvent> Events,
    OutageCertainty Verdict,
    ImmutableArray<string> Witness,
    ImmutableArray<UnknownFact> Unknowns
)
{
    /// <summary>The path of the failure: component ids from a failed component to the entry point.</summary>
    public ImmutableArray<string> Witness
    {
        get => Path.ToIds();
        init => Path = FailurePath.FromIds(value);
    }

    /// <summary>The unknown values that a possible cut set depends on.</summary>
    public ImmutableArray<UnknownFact> Unknowns { get; init; } = Unknowns;

    /// <summary>The stored form of <see cref="Witness"/>, which is listed only when it is read.</summary>
    [JsonIgnore]
    internal FailurePath Path { get; init; } = FailurePath.FromIds(Witness);

    /// <summary>The number of failures.</summary>
    public int Order
    {
        get
        {
            var failureCount = 0;
            foreach (var e in Events)
            {
                failureCount += e.Count;
            }

            return failureCount;
        }
    }
}
