namespace Spof.Model;

/// <summary>Specifies whether the tool can fix a finding.</summary>
public enum FixStatus
{
    /// <summary>A scan of the edited files has confirmed the edit.</summary>
    Fixable,

    /// <summary>There is an edit, but it would do harm or needs the user's consent.</summary>
    Blocked,

    /// <summary>The finding needs a decision or an edit by hand.</summary>
    Manual,
}

/// <summary>The result of an attempt to fix one finding.</summary>
public sealed record FindingFix(Finding Finding, FixStatus Status)
{
    /// <summary>The edits in the order in which they apply. Unless the finding is fixable, they are only shown.</summary>
    public ImmutableArray<ProposedEdit> Steps { get; init; } = [];

    /// <summary>The findings that the edits resolve, starting with <see cref="Finding"/> unless they only prepare that; empty unless it is fixable.</summary>
    public ImmutableArray<Finding> Resolves { get; init; } = [];

    /// <summary>The reason why no edit is made; null if the finding is fixable or no edit is known.</summary>
    public Refusal? Refusal { get; init; }

    /// <summary>The manual steps that a second instance requires, in addition to that of <see cref="Refusal"/>.</summary>
    public ImmutableArray<Refusal> FurtherObstacles { get; init; } = [];

    /// <summary>The guess on which the edits rely, as a sentence; null if there is none.</summary>
    public string? Assumption { get; init; }

    /// <summary>True if the steps only remove obstacles. They must be deployed before a later run resolves the finding.</summary>
    public bool IsPreparation => Status == FixStatus.Fixable && !Resolves.Contains(Finding);

    /// <summary>True if a step is unsafe, or if the edits rely on a guess.</summary>
    public bool NeedsConsent => Assumption is not null || Steps.Any(step => step.UnsafeReason is not null);

    /// <summary>The steps as one phrase, such as "run 2 replicas, then spread them over hosts".</summary>
    public string Summary => string.Join(", then ", Steps.Select(step => step.Summary).Distinct());

    /// <summary>The caveats of all steps, including the risks of unsafe steps that the user has allowed.</summary>
    public IEnumerable<string> Cautions =>
        Steps.SelectMany(step => new[] { step.UnsafeReason, step.Caution }).Append(Assumption).OfType<string>().Distinct();

    /// <summary>The combined change to each file.</summary>
    public ImmutableArray<FileChange> Changes => FileChange.Combine(Steps.SelectMany(step => step.Changes));
}

/// <summary>The fixes for a system, the most urgent first. Each fix applies to the files as the earlier fixes leave them.</summary>
/// <param name="System">The system before the fixes.</param>
/// <param name="Fixes">One item for each finding that no other fix resolves.</param>
public sealed record FixPlan(SystemModel System, ImmutableArray<FindingFix> Fixes)
{
    /// <summary>The combined change to each file.</summary>
    public ImmutableArray<FileChange> Changes => FileChange.Combine(GetFixes(FixStatus.Fixable).SelectMany(fix => fix.Changes));

    /// <summary>Returns the fixes that have a status.</summary>
    public IEnumerable<FindingFix> GetFixes(FixStatus status) => Fixes.Where(fix => fix.Status == status);
}
