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
    /// Below it, the result is inconclusive. 0 turns this check off. Up to the default, outside servers do not count.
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

/// <summary>Specifies the severity of a finding. <see cref="None"/> means that the finding is turned off.</summary>
public enum FindingLevel
{
    None,
    Note,
    Warning,
    Error,
}

/// <summary>A reported problem, with its impact and its fix.</summary>
public sealed record Finding
{
    /// <summary>The largest number of characters in a <see cref="Message"/>. Lists belong in the other members.</summary>
    public const int MaxMessageLength = RuleMessage.MaxLength;

    /// <summary>The key in <see cref="Properties"/> that holds the <see cref="WeaknessKind"/> if a setting causes the outage.</summary>
    public const string CauseProperty = "cause";

    /// <summary>The key in <see cref="Properties"/> that names the cluster of a member that its callers address directly.</summary>
    public const string ClusterProperty = "cluster";

    /// <summary>The id of the rule, such as <c>SPOF7010</c>.</summary>
    public required string RuleId { get; init; }

    /// <summary>What the findings of its rule are about, and their cause and fix in a few words.</summary>
    public RuleTraits Rule { get; init; } = RuleTraits.Default;

    /// <summary>The IDs of the components, or of the dependencies in code, under which reports list it; empty for a failure.</summary>
    public ImmutableArray<string> SubjectIds { get; init; } = [];

    /// <summary>
    /// For a code finding, the fingerprints of the system findings that it is part of, such as the failure of the server that its
    /// client calls; null if there are none. Reports show them together, and accepting them accepts the part.
    /// </summary>
    public ImmutableArray<string>? PartOf { get; init; }

    /// <summary>The checks of other scanners that report the same problem. Results do not store them.</summary>
    [JsonIgnore]
    public ImmutableArray<string> EquivalentChecks { get; init; } = [];

    /// <summary>The severity.</summary>
    public required FindingLevel Level { get; init; }

    /// <summary>The reasons for the severity, as clauses in the order in which they applied.</summary>
    public ImmutableArray<string> LevelReasons { get; init; } = [];

    /// <summary>The problem, its consequence and the action, in at most <see cref="MaxMessageLength"/> characters.</summary>
    public required string Message { get; init; }

    /// <summary>
    /// The problem and its consequence in complete sentences, without the <see cref="Condition"/> and the action. Unlike the
    /// message, it omits nothing to fit on one line.
    /// </summary>
    public string Statement
    {
        get => field ?? Message;
        init;
    }

    /// <inheritdoc cref="CodeFinding.Consequence"/>
    public string? Consequence { get; init; }

    /// <summary>The <see cref="Statement"/> without the <see cref="Consequence"/>.</summary>
    public string Problem => Consequence is [_, ..] ? Statement.Replace(Consequence, "").Trim() : Statement;

    /// <summary>The logical id of the component or failure domain that the finding is about.</summary>
    public required string NodeId { get; init; }

    /// <summary>The display name of the component or failure domain.</summary>
    public required string NodeName { get; init; }

    /// <summary>The id of the deployment target; null for a finding that is based only on the code.</summary>
    public string? TargetId { get; init; }

    /// <summary>The role of the deployment target in the analysis.</summary>
    public TargetRole TargetRole { get; init; }

    /// <summary>The kind of the failure; null if the finding is not about one kind of failure.</summary>
    public FailureClass? Class { get; init; }

    /// <summary>The operations that fail, sorted.</summary>
    public ImmutableArray<OperationMode> Modes { get; init; } = [];

    /// <summary>
    /// The IDs of the components of a startup cycle, or of the single containers on a Compose host; otherwise empty.
    /// </summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The ids of the entry points that are down, sorted.</summary>
    public ImmutableArray<string> Stops { get; init; } = [];

    /// <summary>The services that the finding takes down or affects, including those that only other services call.</summary>
    public ImmutableArray<ServiceImpact> Services
    {
        get => AffectedServices.ToList();
        init => AffectedServices = AffectedServices.FromList(value);
    }

    /// <summary>The stored form of <see cref="Services"/>, which is listed only when it is read.</summary>
    [JsonIgnore]
    internal AffectedServices AffectedServices { get; init; } = AffectedServices.None;

    /// <summary>The IDs of the <see cref="Services"/> that the failure reaches only through a guessed dependency; null if there are none.</summary>
    public ImmutableArray<string>? GuessedServiceIds { get; init; }

    /// <summary>What else is down if an unknown value is unfavorable; null if nothing is, or if the finding is not about a failure.</summary>
    public LossExtent? PossibleLoss { get; init; }

    /// <summary>
    /// The further services that stay up, but cannot restart during the failure. Null if there are none, or if the failure
    /// only blocks startup, in which case they are listed in <see cref="Services"/>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BlockedRestart? CannotRestart { get; init; }

    /// <summary>The ids of the entry points of the same target that stay up. The list is truncated for a large system.</summary>
    public ImmutableArray<string> Survives { get; init; } = [];

    /// <summary>The number of entry points that stay up.</summary>
    public int SurvivesCount { get; init; }

    /// <summary>
    /// The ids of the entry points that may or may not go down, because they may depend on the failed component or make a call
    /// whose destination is unresolved. The list is truncated for a large system. If no entry point is certainly down, the
    /// entry points that may be down are listed in <see cref="Stops"/>.
    /// </summary>
    public ImmutableArray<string> MayBeDown { get; init; } = [];

    /// <summary>The evidence, in the order code, configuration, manifest.</summary>
    public ImmutableArray<Evidence> Chain { get; init; } = [];

    /// <summary>
    /// The lines that show the cause, such as both sides of a contradiction. Empty if the <see cref="PrimaryEvidence"/> is enough.
    /// </summary>
    public ImmutableArray<Evidence> KeyEvidence { get; init; } = [];

    /// <summary>The path of the failure: component ids from the failed component to an entry point.</summary>
    public ImmutableArray<string> Witness { get; init; } = [];

    /// <summary>For a code finding that the call graph confirms, what fails and how it reaches the client; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FailingCallPath? CallPath { get; init; }

    /// <summary>The basis of its least certain premise.</summary>
    public required PremiseBasis Basis { get; init; }

    /// <summary>
    /// The premises of its rule and of the code findings that it includes, and the guesses about the deployment that matter.
    /// </summary>
    public ImmutableArray<Premise> Premises { get; init; } = [];

    /// <summary>For an error or warning, the guessed premise without which it may be wrong, as a clause; otherwise null.</summary>
    public string? Condition { get; init; }

    /// <summary>Whether the outage is certain or depends on an unknown value.</summary>
    public required OutageCertainty Verdict { get; init; }

    /// <summary>The recommended fix. The first sentence is the action; further sentences give details and caveats.</summary>
    [JsonIgnore]
    public Remedy Remedy { get; init; } = new("");

    /// <summary>The text of the <see cref="Remedy"/>.</summary>
    [JsonRequired]
    public string Fix
    {
        get => Remedy.ToString();
        init => Remedy = Remedy.FromText(value);
    }

    /// <summary>
    /// The id of the target's <see cref="Advice"/> that resolves the finding with the best benefit for its cost; null if there
    /// is none.
    /// </summary>
    public string? Advice { get; init; }

    /// <summary>The unknown values that the finding depends on.</summary>
    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];

    /// <summary>
    /// The first 16 hex digits of a SHA-256 hash of the rule id, the logical node id and a discriminator. It does not depend on
    /// lines, counts or paths.
    /// </summary>
    public required string Fingerprint { get; init; }

    /// <summary>The acceptance of the risk; null if there is none.</summary>
    public Acceptance? Acceptance { get; init; }

    /// <summary>The acceptance as it is written in the code or a manifest; null if there is none.</summary>
    public DeclaredAcceptance? Stated { get; init; }

    /// <summary>
    /// The suppression of the same problem for another scanner; null if there is none. It has no owner or expiry date, so it
    /// does not accept the risk.
    /// </summary>
    public SkippedCheck? AcceptedElsewhere { get; init; }

    /// <summary>
    /// True if the baseline contains the finding, the finding is no worse, and no acceptance of it has expired. Such a finding
    /// does not fail the gate.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInBaseline { get; init; }

    /// <summary>
    /// True when the finding is about the failure of a component or a failure domain, alone or as one of a pair.
    /// </summary>
    [JsonIgnore]
    public bool IsAboutFailure => Class is not null || Rule.Subject == RuleSubject.Failure;

    /// <summary>
    /// True if a single failure certainly takes down requests or background work (not just the start of new instances), and
    /// the severity is at least warning.
    /// </summary>
    [JsonIgnore]
    public bool IsCertainSingleFailure =>
        this
            is {
                Stops.IsEmpty: false,
                Verdict: OutageCertainty.Certain,
                Level: > FindingLevel.Note,
                Modes: not [OperationMode.Start]
            }
        && IsAboutFailure;

    /// <summary>
    /// The line to change; null without evidence. For a code finding, it is the code. For an external host, it is the call or
    /// the configuration key. For a failure domain, it is the first line that places a component there. Otherwise it is the
    /// declaration in the manifest or, without one, the configuration key.
    /// </summary>
    [JsonIgnore]
    public Evidence? PrimaryEvidence => ChangedLine ?? CheckedInEvidence ?? DefaultPrimaryEvidence;

    /// <summary>
    /// If an edit since the baseline caused the finding, the edited line nearest to the finding's evidence; otherwise null.
    /// When it is set, <see cref="PrimaryEvidence"/> returns it.
    /// </summary>
    [JsonIgnore]
    public Evidence? ChangedLine { get; init; }

    /// <summary>If the cause is in a downloaded module or chart, the checked-in line that uses it; otherwise null.</summary>
    public Evidence? CheckedInEvidence { get; init; }

    private Evidence? DefaultPrimaryEvidence
    {
        get
        {
            if (Class is null or FailureClass.ThirdParty || (Class is FailureClass.Instance && new NodeId(NodeId).IsHost))
            {
                return Chain.FirstOrDefault();
            }

            // The evidence about a dependency starts at its caller.
            var isDependency = Witness.Length > 1 && new NodeId(NodeId) is { IsCloudResource: true } or { IsUndeclared: true };
            var manifestEvidence =
                Class is FailureClass.Instance || isDependency
                    ? Chain.LastOrDefault(e => e.Layer == EvidenceLayer.Manifest)
                    : Chain.FirstOrDefault(e => e.Layer == EvidenceLayer.Manifest);
            return manifestEvidence ?? Chain.LastOrDefault(e => e.Layer == EvidenceLayer.Config) ?? Chain.FirstOrDefault();
        }
    }

    /// <summary>True if the risk is accepted and the acceptance has not expired.</summary>
    public bool IsAccepted => Acceptance?.State == AcceptanceState.Accepted;

    /// <summary>The confirmed edit that resolves the finding; null if there is none, or if edits were not requested.</summary>
    [JsonIgnore]
    public FindingFix? Edit { get; init; }

    /// <summary>The priority, from 0 to 100. Findings are sorted by it, highest first.</summary>
    public double Rank { get; init; }

    /// <summary>Additional rule-specific data, sorted by key.</summary>
    public ImmutableSortedDictionary<string, string> Properties { get; init; } = ImmutableSortedDictionary<string, string>.Empty;
}
