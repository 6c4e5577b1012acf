namespace Spof.Model;

/// <summary>What a change does to a system: an assessment held against a <see cref="Baseline"/>.</summary>
public sealed record SystemChanges
{
    /// <summary>By kind, and within one the most urgent first.</summary>
    public ImmutableArray<FindingChange> Findings { get; init; } = [];

    /// <summary>Entry points whose estimate reads differently, the largest loss first. Empty, as the parts are, for a baseline of findings alone.</summary>
    public ImmutableArray<DowntimeChange> Downtimes { get; init; } = [];

    public ImmutableArray<PartChange> Parts { get; init; } = [];

    /// <summary>The share that was known before, from 0 to 1, where more is unknown now; else null. What is gone may then only be out of sight.</summary>
    public double? KnownBefore { get; init; }

    /// <summary>What is wrong with the inputs that could be read before, and cannot now. They hide findings, so that there is no verdict.</summary>
    public ImmutableArray<Gap> Broken { get; init; } = [];

    /// <summary>Addresses that are still needed, of parts that the change removes or stops. What they lead to now is not known, so that there is no verdict.</summary>
    public ImmutableArray<UnlinkedEndpoint> Dangling { get; init; } = [];

    /// <summary>Those of errors and warnings.</summary>
    public IEnumerable<FindingChange> Notable => Findings.Where(c => c.Level >= FindingLevel.Warning);

    /// <summary>True where a reviewer should stop and look.</summary>
    public bool IsWorse =>
        KnownBefore is not null
        || !Broken.IsEmpty
        || !Dangling.IsEmpty
        || Downtimes.Any(d => d.IsWorse)
        || Notable.Any(c => c.Kind <= ChangeKind.Accepted);

    /// <summary>True where there is nothing to tell a reviewer: notes, moved files and counts that decide nothing are none.</summary>
    public bool IsSilent =>
        !IsWorse
        && Downtimes.IsEmpty
        && Notable.All(c => c.Kind == ChangeKind.Moved)
        && !Parts.Any(p => p is { Before: null, IsThirdParty: true });
}

public enum ChangeKind
{
    /// <summary>It was not there, or its risk was accepted and is no more.</summary>
    New,

    /// <summary>It has a higher level, stops an entry point that went on, or stops one with fewer instances than before.</summary>
    Worse,

    /// <summary>Its risk is accepted now and was not before, or is accepted and has grown.</summary>
    Accepted,

    /// <summary>It has a lower level only because something that decides it is no longer known.</summary>
    Uncertain,

    /// <summary>It has a lower level.</summary>
    Better,
    Gone,

    /// <summary>It stands in another file.</summary>
    Moved,
}

/// <param name="Kind">What has become of it.</param>
/// <param name="Now">Null for one that is gone.</param>
/// <param name="Before">Null for one that was not there.</param>
/// <param name="AlsoStops">Names of the entry points that went on before and stop now.</param>
public sealed record FindingChange(ChangeKind Kind, Finding? Now, KnownFinding? Before, ImmutableArray<string> AlsoStops)
{
    /// <summary>The higher of the two.</summary>
    public FindingLevel Level => (FindingLevel)Math.Max((int)(Now?.Level ?? 0), (int)(Before?.Level ?? 0));

    public string RuleId => Now?.RuleId ?? Before!.RuleId;

    public string NodeId => Now?.NodeId ?? Before!.NodeId;

    public string NodeName => Now?.NodeName ?? Before!.NodeName;
}

/// <param name="EntryPoint">Its name.</param>
/// <param name="Before">Minutes a year; null where there was no estimate.</param>
/// <param name="Now">The same now.</param>
/// <param name="IsStated">True when all figures behind both are the user's.</param>
public sealed record DowntimeChange(string EntryPoint, double? Before, double? Now, bool IsStated)
{
    public bool IsWorse => Now is null || Now > Before;
}

/// <summary>A component that came, went, or runs another number of instances.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Name">Its name.</param>
/// <param name="IsThirdParty">True for a service of others.</param>
/// <param name="Before">Null where it was not there.</param>
/// <param name="Now">Null where it is gone.</param>
public sealed record PartChange(string Id, string Name, bool IsThirdParty, Count? Before, Count? Now);
