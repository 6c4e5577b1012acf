using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>The answer: what stops when something is lost, and what to say about it.</summary>
public sealed record Assessment
{
    /// <summary><see cref="LeastCoverage"/> where the user does not say.</summary>
    public const double UsualLeastCoverage = 50;

    public required SystemModel System { get; init; }

    public ImmutableArray<TargetAssessment> Targets { get; init; } = [];

    /// <summary>Ranked: the first one is the one to fix first.</summary>
    public ImmutableArray<Finding> Findings { get; init; } = [];

    /// <summary>Those of the judged targets and of the code, without what is switched off.</summary>
    public IEnumerable<Finding> JudgedFindings =>
        Findings.Where(f => f is { TargetRole: TargetRole.Judged, Level: > FindingLevel.None });

    /// <summary>Of these, the ones whose risk nobody has taken.</summary>
    public IEnumerable<Finding> OpenFindings => JudgedFindings.Where(f => !f.IsAccepted);

    /// <summary>What differs from a baseline; null where none was given.</summary>
    public SystemChanges? Changes { get; init; }

    /// <summary>The change to make first, with its target: the first line of <c>spof advise</c>. Null where none is known.</summary>
    public (string TargetId, Advice Advice)? FirstAdvice =>
        Targets.FirstOrDefault(t => !t.Advice.IsEmpty) is { } target ? (target.TargetId, target.Advice[0]) : null;

    /// <summary>How much of what decides the answer must be known for a verdict, in percent.</summary>
    public double LeastCoverage { get; init; } = UsualLeastCoverage;

    /// <summary>What the answer rests on, and so what it may claim.</summary>
    [JsonIgnore]
    public AnswerBasis Basis
    {
        get
        {
            var isDeployed = System.IsProductionRead;
            var isUnread = System.Gaps.Any(g => g.Deploys is not null);
            var standsIn = System.Targets.Any(t => t.StandsInFor is not null);
            return LeastCoverage > 0
                && (standsIn || (!isDeployed && isUnread) || (isDeployed && System.Coverage.Share * 100 < LeastCoverage))
                    ? AnswerBasis.TooLittle
                : isDeployed ? AnswerBasis.Deployment
                : AnswerBasis.CodeAlone;
        }
    }
}

public enum AnswerBasis
{
    /// <summary>Enough is known of what deploys the system for a verdict on it.</summary>
    Deployment,

    /// <summary>Nothing was found that deploys the system: there is no verdict on it, only on its code.</summary>
    CodeAlone,

    /// <summary>The system is deployed by something that was not, or hardly, understood: no verdict.</summary>
    TooLittle,
}

public sealed record TargetAssessment
{
    public required string TargetId { get; init; }

    public ImmutableArray<EntryPointAssessment> EntryPoints { get; init; } = [];

    /// <summary>For each entry point that has some, the calls on its way of which nobody knows where they lead.</summary>
    public ImmutableArray<OpenCalls> OpenCalls { get; init; } = [];

    /// <summary>Whether what is left can carry the load; null where nothing says the load.</summary>
    public CapacityAssessment? Capacity { get; init; }

    /// <summary>One for each entry point: how calls multiply and how long they may wait.</summary>
    public ImmutableArray<RequestAssessment> Requests { get; init; } = [];

    /// <summary>What stops with each failure domain, third party and shared part, by cause.</summary>
    public ImmutableArray<JointLoss> JointLosses { get; init; } = [];

    /// <summary>What could be changed, in the order in which to do it; only of a judged target.</summary>
    public ImmutableArray<Advice> Advice { get; init; } = [];

    /// <summary>Estimated availability; null when it was not asked for.</summary>
    public AvailabilityAssessment? Availability { get; init; }

    /// <summary>Cut sets of more than two losses; empty unless they were asked for.</summary>
    public ImmutableArray<HigherOrderCutSets> HigherOrders { get; init; } = [];

    /// <summary>What is not answered, because it would take too long or cannot be computed.</summary>
    public ImmutableArray<LeftOut> LeftOut { get; init; } = [];
}

/// <summary>Which function of an entry point is asked about.</summary>
public enum Mode
{
    /// <summary>Serving requests that only read.</summary>
    Read,

    /// <summary>Serving requests that write.</summary>
    Write,

    /// <summary>Starting up from nothing.</summary>
    Start,
}

public sealed record EntryPointAssessment
{
    public required string EntryPointId { get; init; }

    public required Mode Mode { get; init; }

    /// <summary>Minimal cut sets up to the asked order, smallest first.</summary>
    public ImmutableArray<CutSet> CutSets { get; init; } = [];
}

/// <summary>Failure classes, asked apart because their remedies differ.</summary>
public enum FailureClass
{
    Instance,
    ThirdParty,
    Host,
    Zone,
    Region,
    Provider,
}

public enum Verdict
{
    /// <summary>Down also when everything unknown is read favourably.</summary>
    Certain,

    /// <summary>Down only when unknowns are read unfavourably.</summary>
    Possible,
}

/// <summary>Something that can be lost.</summary>
/// <param name="Class">Failure class.</param>
/// <param name="NodeId">Id of the component or domain.</param>
/// <param name="Count">How many of the component's interchangeable instances are lost in this event set.</param>
/// <param name="Role">"primary" where only the primary instance is meant; else null.</param>
public sealed record FailureEvent(FailureClass Class, string NodeId, int Count = 1, string? Role = null);

/// <summary>A smallest set of losses that together stop an entry point.</summary>
/// <param name="Events">Sorted by class and node.</param>
/// <param name="Verdict">Certain, or possible because of something unknown.</param>
/// <param name="Witness">Component ids from a lost one up to the entry point: the way the failure travels.</param>
/// <param name="Unknowns">For a possible set: what would have to be known.</param>
public sealed record CutSet(
    ImmutableArray<FailureEvent> Events,
    Verdict Verdict,
    ImmutableArray<string> Witness,
    ImmutableArray<Unknown> Unknowns
)
{
    /// <summary>Number of losses.</summary>
    public int Order
    {
        get
        {
            var losses = 0;
            foreach (var e in Events)
            {
                losses += e.Count;
            }

            return losses;
        }
    }
}

public enum FindingLevel
{
    None,
    Note,
    Warning,
    Error,
}

/// <summary>One thing to tell: what is wrong, why it can stop the system, how to fix it.</summary>
public sealed record Finding
{
    /// <summary>The largest number of characters in a <see cref="Message"/>. Lists belong in the other members.</summary>
    public const int MaxMessageLength = Text.MessageText.MaxLength;

    public required string RuleId { get; init; }

    public required FindingLevel Level { get; init; }

    /// <summary>What decided the level, in words; null where an earlier version did not say it.</summary>
    public string? LevelReason { get; init; }

    /// <summary>The problem, its consequence and the action, in at most <see cref="MaxMessageLength"/> characters.</summary>
    public required string Message { get; init; }

    /// <summary>Logical id of the node it is about.</summary>
    public required string NodeId { get; init; }

    public required string NodeName { get; init; }

    /// <summary>Target that it was found in; null for a finding of the code alone.</summary>
    public string? TargetId { get; init; }

    public TargetRole TargetRole { get; init; }

    public FailureClass? Class { get; init; }

    /// <summary>Modes that stop, in order.</summary>
    public ImmutableArray<Mode> Modes { get; init; } = [];

    /// <summary>All nodes of a pair; empty for a single node.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>Ids of the entry points that stop, in order.</summary>
    public ImmutableArray<string> Stops { get; init; } = [];

    /// <summary>The services that the finding takes down or affects, including those that only other services call.</summary>
    public ImmutableArray<ServiceImpact> Services { get; init; } = [];

    /// <summary>Ids of the first entry points of the same target that do not stop; of a large system not all of them.</summary>
    public ImmutableArray<string> Survives { get; init; } = [];

    /// <summary>How many entry points do not stop.</summary>
    public int SurvivesCount { get; init; }

    /// <summary>
    /// Ids of the first entry points of the same target of which nobody can say: they may need it, or a call on their way leads to an address that is
    /// not known. Where none certainly stops, those that may are in <see cref="Stops"/>.
    /// </summary>
    public ImmutableArray<string> NotKnown { get; init; } = [];

    /// <summary>code → config → manifest.</summary>
    public ImmutableArray<Evidence> Chain { get; init; } = [];

    /// <summary>Component ids from the lost one up to an entry point.</summary>
    public ImmutableArray<string> Witness { get; init; } = [];

    public required Confidence Confidence { get; init; }

    public required Verdict Verdict { get; init; }

    /// <summary>What to do. The first sentence is the action; further sentences give details and caveats.</summary>
    public required string Fix { get; init; }

    /// <summary>
    /// Id of the <see cref="Advice"/> of the target that removes this and is worth most for its price; null where no change was tried out.
    /// </summary>
    public string? Advice { get; init; }

    public ImmutableArray<Unknown> Unknowns { get; init; } = [];

    /// <summary>First 16 hex digits of SHA-256 over rule id, logical node id and discriminator; no line, count or path.</summary>
    public required string Fingerprint { get; init; }

    /// <summary>Who took the risk; null when nobody did.</summary>
    public Acceptance? Acceptance { get; init; }

    /// <summary>What the code itself says about taking the risk; null when it says nothing.</summary>
    public StatedAcceptance? Stated { get; init; }

    /// <summary>Where another scanner is told to pass over the same; null where none is. That names no owner and no end, so it accepts nothing here.</summary>
    public SkippedCheck? AcceptedElsewhere { get; init; }

    /// <summary>True where a baseline has it, no worse than now and without an acceptance that has ended: it does not trip the gate.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInBaseline { get; init; }

    /// <summary>True when the finding is about the failure of a component or a failure domain, alone or as one of a pair.</summary>
    [JsonIgnore]
    public bool IsAboutFailure => Class is not null || RuleId is "SPOF7010" or "SPOF7011";

    /// <summary>True when one failure certainly takes down requests or background work, and the finding is at least a warning.</summary>
    [JsonIgnore]
    public bool StopsAlone =>
        this
            is {
                Nodes.IsEmpty: true,
                Stops.IsEmpty: false,
                Verdict: Verdict.Certain,
                Level: > FindingLevel.Note,
                Modes: not [Mode.Start]
            }
        && IsAboutFailure;

    /// <summary>
    /// The line that a person would change; null without any evidence. Of a finding about code, the code. Nobody here can change an outside host, so of one of those the call
    /// or the key that names it. Of a domain the first line that puts something into it. Of everything else what declares it: the manifest, else the configuration key.
    /// </summary>
    [JsonIgnore]
    public Evidence? Place =>
        Class is null or FailureClass.ThirdParty
        || (Class is FailureClass.Instance && NodeId.StartsWith("host:", StringComparison.Ordinal))
            ? Chain.FirstOrDefault()
            : (
                Class is FailureClass.Instance
                    ? Chain.LastOrDefault(e => e.Layer == EvidenceLayer.Manifest)
                    : Chain.FirstOrDefault(e => e.Layer == EvidenceLayer.Manifest)
            )
                ?? Chain.LastOrDefault(e => e.Layer == EvidenceLayer.Config)
                ?? Chain.FirstOrDefault();

    /// <summary>True while an acceptance holds.</summary>
    public bool IsAccepted => Acceptance?.State == AcceptanceState.Accepted;

    /// <summary>0 to 100; findings are ordered by it.</summary>
    public double Rank { get; init; }

    public ImmutableSortedDictionary<string, string> Properties { get; init; } = ImmutableSortedDictionary<string, string>.Empty;
}
