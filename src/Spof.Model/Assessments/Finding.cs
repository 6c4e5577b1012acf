using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies the severity of a finding. <see cref="None"/> means that the finding is turned off.</summary>
public enum FindingLevel
{
    None,
    Note,
    Warning,
    Error,
}

/// <summary>A reported problem, with its impact and its fix.</summary>
/// <remarks>
/// A finding is final. It is no record, so nothing can copy it with changes, and <c>src/BannedSymbols.Findings.txt</c> reserves its
/// constructors for <c>FindingDecider</c>. What later stages learn about it is its <see cref="Status"/>.
/// </remarks>
public sealed class Finding
{
    /// <summary>The largest number of characters in a <see cref="Message"/>. Lists belong in the other members.</summary>
    public const int MaxMessageLength = RuleMessage.MaxLength;

    /// <summary>The key in <see cref="Properties"/> that holds the <see cref="WeaknessKind"/> if a setting causes the outage.</summary>
    public const string CauseProperty = "cause";

    /// <summary>The key in <see cref="Properties"/> that names the cluster of a member that its callers address directly.</summary>
    public const string ClusterProperty = "cluster";

    /// <summary>Creates a finding whose members an initializer sets.</summary>
    public Finding() { }

    /// <summary>Creates a finding with the members of another one, except for its <see cref="Origin"/>.</summary>
    [System.Diagnostics.CodeAnalysis.SetsRequiredMembers]
    internal Finding(Finding other)
    {
        RuleId = other.RuleId;
        Rule = other.Rule;
        SubjectIds = other.SubjectIds;
        PartOf = other.PartOf;
        EquivalentChecks = other.EquivalentChecks;
        Level = other.Level;
        LevelReasons = other.LevelReasons;
        IsLimitedByProductionGuess = other.IsLimitedByProductionGuess;
        Message = other.Message;
        Consequence = other.Consequence;
        NodeId = other.NodeId;
        NodeName = other.NodeName;
        TargetId = other.TargetId;
        TargetRole = other.TargetRole;
        Class = other.Class;
        Modes = other.Modes;
        Nodes = other.Nodes;
        Stops = other.Stops;
        AffectedServices = other.AffectedServices;
        GuessedServiceIds = other.GuessedServiceIds;
        CannotRestart = other.CannotRestart;
        Survives = other.Survives;
        SurvivesCount = other.SurvivesCount;
        MayBeDown = other.MayBeDown;
        Chain = other.Chain;
        KeyEvidence = other.KeyEvidence;
        Witness = other.Witness;
        CallPath = other.CallPath;
        Basis = other.Basis;
        Premises = other.Premises;
        Condition = other.Condition;
        Verdict = other.Verdict;
        Remedy = other.Remedy;
        Unknowns = other.Unknowns;
        Fingerprint = other.Fingerprint;
        CheckedInEvidence = other.CheckedInEvidence;
        Properties = other.Properties;
        Status = other.Status;
        Statement = other.Statement;
        Problem = other.Problem;
    }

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

    /// <summary>True for a warning that would be an error if its deployment were certainly production.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLimitedByProductionGuess { get; init; }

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
    public string Problem
    {
        get => field ?? Statement;
        init;
    }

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
    public LossExtent? PossibleLoss
    {
        get => Status.PossibleLoss;
        init => Status = Status with { PossibleLoss = value };
    }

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
    public string? Advice
    {
        get => Status.Advice;
        init => Status = Status with { Advice = value };
    }

    /// <summary>The unknown values that the finding depends on.</summary>
    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];

    /// <summary>
    /// The first 16 hex digits of a SHA-256 hash of the rule id, the logical node id and a discriminator. It does not depend on
    /// lines, counts or paths.
    /// </summary>
    public required string Fingerprint { get; init; }

    /// <summary>The acceptance of the risk; null if there is none.</summary>
    public Acceptance? Acceptance
    {
        get => Status.Acceptance;
        init => Status = Status with { Acceptance = value };
    }

    /// <summary>The acceptance as it is written in the code or a manifest; null if there is none.</summary>
    public DeclaredAcceptance? Stated
    {
        get => Status.Stated;
        init => Status = Status with { Stated = value };
    }

    /// <summary>
    /// The suppression of the same problem for another scanner; null if there is none. It has no owner or expiry date, so it
    /// does not accept the risk.
    /// </summary>
    public SkippedCheck? AcceptedElsewhere
    {
        get => Status.AcceptedElsewhere;
        init => Status = Status with { AcceptedElsewhere = value };
    }

    /// <summary>
    /// True if the baseline contains the finding, the finding is no worse, and no acceptance of it has expired. Such a finding
    /// does not fail the gate.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInBaseline
    {
        get => Status.IsInBaseline;
        init => Status = Status with { IsInBaseline = value };
    }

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
    public Evidence? PrimaryEvidence => ChangedLine ?? CheckedInEvidence ?? SelectPrimaryEvidence(Class, NodeId, Witness, Chain);

    /// <summary>
    /// If an edit since the baseline caused the finding, the edited line nearest to the finding's evidence; otherwise null.
    /// When it is set, <see cref="PrimaryEvidence"/> returns it.
    /// </summary>
    [JsonIgnore]
    public Evidence? ChangedLine
    {
        get => Status.ChangedLine;
        init => Status = Status with { ChangedLine = value };
    }

    /// <summary>If the cause is in a downloaded module or chart, the checked-in line that uses it; otherwise null.</summary>
    public Evidence? CheckedInEvidence { get; init; }

    /// <summary>True if the risk is accepted and the acceptance has not expired.</summary>
    public bool IsAccepted => Acceptance?.State == AcceptanceState.Accepted;

    /// <summary>The confirmed edit that resolves the finding; null if there is none, or if edits were not requested.</summary>
    [JsonIgnore]
    public FindingFix? Edit
    {
        get => Status.Edit;
        init => Status = Status with { Edit = value };
    }

    /// <summary>The priority, from 0 to 100. Findings are sorted by it, highest first.</summary>
    public double Rank
    {
        get => Status.Rank;
        init => Status = Status with { Rank = value };
    }

    /// <summary>Additional rule-specific data, sorted by key.</summary>
    public ImmutableSortedDictionary<string, string> Properties { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>What the settings, the ranking and a comparison say about the finding. Results store it in other members.</summary>
    [JsonIgnore]
    public FindingStatus Status { get; internal init; } = FindingStatus.None;

    /// <summary>The same finding as it was decided or read, before its status changed; null if that is this one.</summary>
    [JsonIgnore]
    internal Finding? Origin { get; init; }

    /// <summary>Selects the <see cref="PrimaryEvidence"/> from the evidence of a finding; null if there is none.</summary>
    internal static Evidence? SelectPrimaryEvidence(
        FailureClass? failureClass,
        string nodeId,
        ImmutableArray<string> witness,
        ImmutableArray<Evidence> chain
    )
    {
        if (
            failureClass is null or FailureClass.ThirdParty
            || (failureClass is FailureClass.Instance && new NodeId(nodeId).IsHost)
        )
        {
            return chain.FirstOrDefault();
        }

        // The evidence about a dependency starts at its caller.
        var isDependency = witness.Length > 1 && new NodeId(nodeId) is { IsCloudResource: true } or { IsUndeclared: true };
        var manifestEvidence =
            failureClass is FailureClass.Instance || isDependency
                ? chain.LastOrDefault(e => e.Layer == EvidenceLayer.Manifest)
                : chain.FirstOrDefault(e => e.Layer == EvidenceLayer.Manifest);
        return manifestEvidence ?? chain.LastOrDefault(e => e.Layer == EvidenceLayer.Config) ?? chain.FirstOrDefault();
    }

    /// <summary>Returns the same finding in the terms of a fragment, whose IDs and names include their repository.</summary>
    internal Finding Qualify(string nodeId, Func<string, string> qualifyId, Func<string, string> qualifyName) =>
        new(this)
        {
            NodeId = nodeId,
            Nodes = [.. Nodes.Select(qualifyId)],
            Stops = [.. Stops.Select(qualifyId)],
            Survives = [.. Survives.Select(qualifyId)],
            MayBeDown = [.. MayBeDown.Select(qualifyId)],
            Witness = [.. Witness.Select(qualifyId)],
            Services = [.. Services.Select(s => s with { ServiceId = qualifyId(s.ServiceId), Name = qualifyName(s.Name) })],
        };
}
