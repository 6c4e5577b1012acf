namespace Spof.Model;

/// <summary>What was there before: the findings that a later scan does not call new. It holds no line, so that moving one changes nothing.</summary>
/// <param name="Findings">Of the judged targets and of the code, by rule and node.</param>
/// <param name="EntryPoints">Of the judged targets.</param>
/// <param name="Broken">Paths of the inputs that could not be read.</param>
public sealed record Baseline(
    ImmutableArray<KnownFinding> Findings,
    ImmutableArray<KnownEntryPoint> EntryPoints,
    ImmutableArray<string> Broken
)
{
    /// <summary>Of a system that did not exist.</summary>
    public static Baseline Empty { get; } = new([], [], []);

    /// <summary>The answer that it was taken from; null for one that was read from a file of findings alone.</summary>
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

/// <summary>So much of a <see cref="Finding"/> as tells it again, and whether it has become worse.</summary>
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

/// <summary>So much of an <see cref="EntryPoint"/> as tells its requests again, also where routes are grouped anew.</summary>
public sealed record KnownEntryPoint(string TargetId, string Id, string Name, ImmutableArray<string> Routes);
