using Spof.Analysis.CutSets;
using Spof.Analysis.Rules;

namespace Spof.Analysis.Findings;

/// <summary>Runs the system rules, adds the violations of the code rules, and has each one decided.</summary>
internal sealed class SystemFindings
{
    private readonly SystemModel _system;
    private readonly FindingDecider _decider;
    private readonly Dictionary<Finding, Violation> _violations = [];

    public SystemFindings(SystemModel system, IEnumerable<TargetAnalysis> targets, PremiseAnswers answers)
    {
        var obstacles = new ScaleOutObstacles(system);
        var violations = targets
            .SelectMany(target => FindInTarget(target, obstacles))
            .Where(violation =>
                violation.Premise is not { } premise || !answers.IsDenied(premise, violation.FindComponent()?.Repository)
            )
            .ToList();
        (_system, _decider) = (system, new(system, answers, violations));
        var ofSystemRules = violations.ConvertAll(Decide);
        All =
        [
            .. ofSystemRules
                .Concat(new CodeViolations(system, ofSystemRules).FindAll().Select(Decide))
                .OrderByDescending(f => (f.Level, f.Stops.Length, f.CallPath?.EntryCount))
                .ThenBy(f => f.Basis)
                .ThenBy(f => f.Class)
                .ThenBy(f => f.RuleId, StringComparer.Ordinal)
                .ThenBy(f => f.NodeId, StringComparer.Ordinal)
                .ThenBy(f => f.TargetId, StringComparer.Ordinal)
                .ThenBy(f => f.Fingerprint, StringComparer.Ordinal),
        ];
    }

    /// <summary>The findings, the most severe first.</summary>
    public ImmutableArray<Finding> All { get; }

    /// <summary>Returns the violations of the system rules in one deployment.</summary>
    public static IEnumerable<SystemViolation> FindInTarget(TargetAnalysis target, ScaleOutObstacles obstacles) =>
        SystemRuleCatalog.CreateRules(target, obstacles).SelectMany(rule => rule.FindAll());

    /// <summary>Decides a ranked finding again, with the facts that need the ranking or would disturb it.</summary>
    public Finding Complete(Finding ranked, Contradictions contradictions)
    {
        var violation = _violations[ranked.Origin ?? ranked];
        var complete = contradictions.Add(violation, ranked).MoveOutOfDownloads(_system.Downloads);
        return ReferenceEquals(complete, violation) ? ranked : FindingDecider.Decide(_decider.Decide(complete), ranked.Status);
    }

    private Finding Decide(Violation violation)
    {
        var located = violation.AddTemplateValues();
        var finding = _decider.Decide(located);
        _violations.Add(finding, located);
        return finding;
    }
}
