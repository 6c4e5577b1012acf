namespace Spof.Model;

/// <summary>
/// The known findings, which a later scan does not report as new. A baseline has no line numbers, so moved lines do not affect
/// it.
/// </summary>
/// <param name="Findings">The findings of the analyzed targets and of the code, sorted by rule and node.</param>
/// <param name="EntryPoints">The entry points of the analyzed targets.</param>
/// <param name="Broken">The paths of the inputs that could not be read.</param>
public sealed record Baseline(
    ImmutableArray<KnownFinding> Findings,
    ImmutableArray<KnownEntryPoint> EntryPoints,
    ImmutableArray<string> Broken
)
{
    /// <summary>The baseline of a system that did not exist yet.</summary>
    public static Baseline Empty { get; } = new([], [], []);

    /// <summary>The result that the baseline was created from; null if it was read from a baseline file.</summary>
    public Assessment? Source { get; private init; }

    public static Baseline FromAssessment(Assessment assessment)
    {
        var system = assessment.System;
        var instances = system
            .JudgedTargets.SelectMany(t => t.Components, (t, c) => (Key: ((string?)t.Id, c.Id), c.Instances.Min))
            .DistinctBy(c => c.Key)
            .ToDictionary();
        var findings = assessment.JudgedFindings.Select(f => new KnownFinding(
            f.RuleId,
            f.NodeId,
            f.NodeName,
            f.TargetId,
            f.Class,
            f.Level,
            f.IsAccepted,
            instances.GetValueOrDefault((f.TargetId, f.NodeId)),
            f.Place?.At.Path,
            f.Stops,
            f.Fingerprint
        ));
        return new(
            [
                .. findings
                    .OrderBy(f => f.RuleId, StringComparer.Ordinal)
                    .ThenBy(f => f.NodeId, StringComparer.Ordinal)
                    .ThenBy(f => f.Fingerprint, StringComparer.Ordinal),
            ],
            [.. system.JudgedTargets.SelectMany(t => t.EntryPoints, (t, e) => new KnownEntryPoint(t.Id, e.Id, e.Name, e.Routes))],
            [.. system.Gaps.Where(g => g.IsError).Select(g => g.At.Path).Distinct()]
        )
        {
            Source = assessment,
        };
    }
}

/// <summary>
/// The members of a <see cref="Finding"/> that identify it in a later scan and show whether it has become worse.
/// </summary>
public sealed record KnownFinding(
    string RuleId,
    string NodeId,
    string NodeName,
    string? TargetId,
    FailureClass? Class,
    FindingLevel Level,
    bool IsAccepted,
    int? Instances,
    string? Path,
    ImmutableArray<string> Stops,
    string Fingerprint
);

/// <summary>
/// The members of an <see cref="EntryPoint"/> that identify its requests in a later scan, even if routes are regrouped.
/// </summary>
public sealed record KnownEntryPoint(string TargetId, string Id, string Name, ImmutableArray<string> Routes);
