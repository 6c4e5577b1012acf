namespace Spof.Model;

/// <summary>The differences between a result and a <see cref="Baseline"/>.</summary>
public sealed record SystemChanges
{
    /// <summary>The changed findings, sorted by the kind of change and then by priority.</summary>
    public ImmutableArray<FindingChange> Findings { get; init; } = [];

    /// <summary>
    /// The entry points whose estimated downtime changed, the largest increase first. This list and the list of changed
    /// components are empty if the baseline contains only findings.
    /// </summary>
    public ImmutableArray<DowntimeChange> Downtimes { get; init; } = [];

    /// <summary>The components that were added or removed, or whose instance count changed.</summary>
    public ImmutableArray<ComponentChange> Parts { get; init; } = [];

    /// <summary>
    /// The coverage of the baseline, from 0 to 1, if the current scan resolved less of the system; otherwise null. In that
    /// case, a finding may have disappeared because the scan can no longer see it, not because it was fixed.
    /// </summary>
    public double? KnownBefore { get; init; }

    /// <summary>
    /// The errors in inputs that were readable in the baseline. They hide findings, so the result is inconclusive.
    /// </summary>
    public ImmutableArray<Gap> Broken { get; init; } = [];

    /// <summary>
    /// The errors and warnings that the change hides by editing <c>spof.yml</c>: they are reported with the baseline's version
    /// of that file, but not with the current one.
    /// </summary>
    public ImmutableArray<Finding> Hidden { get; init; } = [];

    /// <summary>Describes each gate setting that the change relaxes, such as "gate.failOn from error to none".</summary>
    public ImmutableArray<string> RelaxedSettings { get; init; } = [];

    /// <summary>The paths of the deployment files in which the change adds or edits text that the scan cannot read.</summary>
    public ImmutableArray<string> UnreadEdits { get; init; } = [];

    /// <summary>The paths of the files in which the change only updates an unread dependency within its major version.</summary>
    public ImmutableArray<string> UnreadUpdates { get; init; } = [];

    /// <summary>The reasons why both the result and the baseline are incomplete. They do not fail the gate.</summary>
    public ImmutableArray<KnownGap> KnownGaps { get; init; } = [];

    /// <summary>The kinds of change that were not checked because the baseline file is too old, such as "lost retries".</summary>
    public ImmutableArray<string> SkippedChecks { get; init; } = [];

    /// <summary>The IDs of the packages that the comparison leaves out, so that both sides have the same ones.</summary>
    public ImmutableArray<string> IgnoredPackages { get; init; } = [];

    /// <summary>The IDs of the packages that only one side could read and that could not be left out.</summary>
    public ImmutableArray<string> OneSidedPackages { get; init; } = [];

    /// <summary>The changes of findings whose severity is or was warning or error.</summary>
    public IEnumerable<FindingChange> NotableChanges => Findings.Where(c => c.Level >= FindingLevel.Warning);

    /// <summary>True if the change needs a reviewer's attention.</summary>
    public bool IsWorse =>
        KnownBefore is not null
        || !Broken.IsEmpty
        || !Hidden.IsEmpty
        || !RelaxedSettings.IsEmpty
        || Downtimes.Any(d => d.IsWorse)
        || NotableChanges.Any(c => c.Kind <= FindingChangeKind.Accepted);

    /// <summary>
    /// True if there is nothing to report to a reviewer. Findings of severity note, findings that only moved to another file,
    /// and instance counts that changed without an effect are not worth reporting.
    /// </summary>
    public bool HasNothingToReport =>
        !IsWorse
        && UnreadEdits.IsEmpty
        && SkippedChecks.IsEmpty
        && Downtimes.IsEmpty
        && NotableChanges.All(c => c.Kind == FindingChangeKind.Moved)
        && !Parts.Any(p => p is { Before: null, IsThirdParty: true });
}

/// <summary>Specifies how a finding differs from the baseline.</summary>
public enum FindingChangeKind
{
    /// <summary>The finding is new, or its risk is no longer accepted.</summary>
    New,

    /// <summary>The finding has a higher severity, takes down another entry point, or has fewer instances than before.</summary>
    Worse,

    /// <summary>The risk is newly accepted, or an accepted risk has become worse.</summary>
    Accepted,

    /// <summary>The finding has a lower severity only because a value is now unknown.</summary>
    Uncertain,

    /// <summary>The finding has a lower severity.</summary>
    Better,

    /// <summary>The finding is no longer reported.</summary>
    Gone,

    /// <summary>The finding has moved to another file.</summary>
    Moved,
}

/// <summary>A difference between a finding and the baseline.</summary>
/// <param name="Kind">The kind of change.</param>
/// <param name="Now">The current finding; null if it is resolved.</param>
/// <param name="Before">The finding in the baseline; null if the baseline does not contain it.</param>
/// <param name="AlsoStops">The services and routes that the failure takes down now, but did not in the baseline.</param>
public sealed record FindingChange(
    FindingChangeKind Kind,
    Finding? Now,
    BaselineFinding? Before,
    ImmutableArray<string> AlsoStops
)
{
    /// <summary>The higher of the previous and the current severity.</summary>
    public FindingLevel Level
    {
        get
        {
            var currentSeverity = Now?.Level ?? FindingLevel.None;
            var previousSeverity = Before?.Level ?? FindingLevel.None;
            return currentSeverity > previousSeverity ? currentSeverity : previousSeverity;
        }
    }

    public string RuleId => Now?.RuleId ?? Before!.RuleId;

    public string NodeId => Now?.NodeId ?? Before!.NodeId;

    public string NodeName => Now?.NodeName ?? Before!.NodeName;
}

/// <summary>A change in the estimated downtime of an entry point.</summary>
/// <param name="EntryPoint">The name of the entry point.</param>
/// <param name="Before">The downtime in the baseline, in minutes a year; null without an estimate.</param>
/// <param name="Now">The current downtime, in minutes a year; null without an estimate.</param>
/// <param name="IsStated">True if the user specified all figures of both estimates.</param>
public sealed record DowntimeChange(string EntryPoint, double? Before, double? Now, bool IsStated)
{
    /// <summary>True if the downtime increased or can no longer be estimated.</summary>
    public bool IsWorse => Now is null || Now > Before;
}

/// <summary>A component that was added or removed, or whose instance count changed.</summary>
/// <param name="Id">The id of the component.</param>
/// <param name="Name">The name of the component.</param>
/// <param name="IsThirdParty">True for a third-party service.</param>
/// <param name="Before">The instance count in the baseline; null if the component was added.</param>
/// <param name="Now">The current instance count; null if the component was removed.</param>
public sealed record ComponentChange(string Id, string Name, bool IsThirdParty, Count? Before, Count? Now);

/// <summary>A reason why both a result and its baseline are incomplete.</summary>
/// <param name="Id">Its entry in <see cref="Baseline.Gaps"/>.</param>
/// <param name="Reason">The explanation, as a clause.</param>
public sealed record KnownGap(string Id, string Reason);
