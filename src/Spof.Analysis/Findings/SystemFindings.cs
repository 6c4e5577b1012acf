using Spof.Analysis.CutSets;
using Spof.Analysis.Rules;

namespace Spof.Analysis.Findings;

/// <summary>Runs all system rules, adds the findings of the code rules, and sorts them by severity.</summary>
internal static class SystemFindings
{
    public static ImmutableArray<Finding> FindInSystem(
        SystemModel system,
        IEnumerable<TargetAnalysis> targets,
        PremiseAnswers answers
    )
    {
        var state = new CriticalStateFinder(system.Projects);
        var found = targets
            .SelectMany(
                target => FindInTarget(target, state, answers),
                (target, finding) => SeverityPolicy.ApplyDeployment(finding, target.Index.Target)
            )
            .ToList();
        found = AddConditions(system, found);

        return
        [
            .. found
                .Concat(CodeRuleFindings.Create(system, found, answers))
                .Select(AddTemplateValueEvidence)
                .OrderByDescending(f => (f.Level, f.Stops.Length, f.CallPath?.EntryCount))
                .ThenBy(f => f.Basis)
                .ThenBy(f => f.Class)
                .ThenBy(f => f.RuleId, StringComparer.Ordinal)
                .ThenBy(f => f.NodeId, StringComparer.Ordinal)
                .ThenBy(f => f.TargetId, StringComparer.Ordinal)
                .ThenBy(f => f.Fingerprint, StringComparer.Ordinal),
        ];
    }

    /// <summary>Adds to each finding the guess without which it may be wrong.</summary>
    private static List<Finding> AddConditions(SystemModel system, List<Finding> findings)
    {
        var alternatives = new ProductionAlternatives(system);
        var findingsByTarget = findings.ToLookup(finding => finding.TargetId);
        var premisesByTarget = system.Targets.DistinctBy(t => t.Id).ToDictionary(t => t.Id, t => new PremiseFinder(system, t));
        return findings.ConvertAll(finding => finding is { TargetRole: TargetRole.Analyzed } ? AddCondition(finding) : finding);

        Finding AddCondition(Finding finding)
        {
            var premises = premisesByTarget[finding.TargetId!];
            var guesses = finding.Basis == PremiseBasis.Guessed ? premises.FindAll(finding) : [];
            guesses = guesses.Where(premise => premise.Kind != PremiseKind.Production);
            if (alternatives.MayLackFinding(finding, findingsByTarget))
            {
                guesses = premises.FindProduction().Concat(guesses);
            }

            return PremisePolicy.Apply(
                finding with
                {
                    GuessedServiceIds = premises.FindGuessedServices(finding),
                },
                guesses.Where(premise => premise is { Basis: PremiseBasis.Guessed, Denial: not null })
            );
        }
    }

    /// <summary>Returns the findings of the system rules for one target. Their messages state only the problem.</summary>
    public static List<Finding> FindInTarget(TargetAnalysis target, CriticalStateFinder state, PremiseAnswers? answers = null)
    {
        answers ??= new([]);
        var findings = SystemRuleCatalog.CreateRules(target, state).SelectMany(rule => rule.FindAll());
        return
        [
            .. from finding in findings
            where !finding.Premises.Any(premise => answers.IsDenied(premise, FindRepository(finding)))
            select PremisePolicy.Apply(
                finding with
                {
                    Premises = [],
                },
                finding.Premises.Select(premise => answers.Confirm(premise, FindRepository(finding)))
            ),
        ];

        string? FindRepository(Finding finding) =>
            target.Index.Target.Components.FirstOrDefault(component => component.Id == finding.NodeId)?.Repository;
    }

    /// <summary>Adds the location of the substituted value after each piece of evidence that comes from a template.</summary>
    public static Finding AddTemplateValueEvidence(Finding finding)
    {
        if (finding.Chain.All(e => e.At.ValuePosition is null))
        {
            return finding;
        }

        var chain = finding.Chain.SelectMany(e =>
            e.At.ValuePosition is { } value ? [e, e with { At = value, Text = "its value" }] : new[] { e }
        );
        var keyEvidence = finding.KeyEvidence.IsEmpty ? [finding.PrimaryEvidence!] : finding.KeyEvidence;
        return finding with
        {
            Chain = [.. chain],
            KeyEvidence = [.. keyEvidence.Select(e => e with { At = e.At.ValuePosition ?? e.At })],
        };
    }
}
