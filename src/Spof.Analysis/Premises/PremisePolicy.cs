using Spof.Analysis.Findings;

namespace Spof.Analysis.Premises;

/// <summary>
/// Derives from the premises of a finding its highest level, its condition, its questions, and whether a fix may be written.
/// See "Premises" in <c>docs/analysis.md</c>.
/// </summary>
public static class PremisePolicy
{
    /// <summary>
    /// Returns an open premise that makes an edit harmful if it is false; null if there is none. An edit that is merely
    /// unnecessary, such as a retry in code that never runs, does no harm.
    /// </summary>
    public static Premise? FindRiskOfFix(Finding finding) =>
        finding.Premises.FirstOrDefault(premise =>
            premise is { IsOpen: true, Kind: PremiseKind.Production or PremiseKind.Program or PremiseKind.Protection }
        );

    /// <summary>Limits a level by the open premises of a violation, unless the user has configured it.</summary>
    internal static SeverityDecision Limit(SeverityDecision decision, IEnumerable<Premise> premises, Violation violation) =>
        violation.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty) ? decision : premises.Aggregate(decision, Limit);

    /// <summary>Limits a level by the basis of the evidence.</summary>
    internal static SeverityDecision LimitByBasis(this SeverityDecision decision, PremiseBasis basis) =>
        decision.Limit(
            GetMaxLevel(basis),
            basis switch
            {
                PremiseBasis.Unknown => "a premise is unknown",
                PremiseBasis.Guessed => "a premise is guessed",
                _ => null,
            }
        );

    /// <summary>Returns a question for each guess of a conditional finding. Another question asks which deployment is production.</summary>
    internal static IEnumerable<Question> CreateQuestions(Finding finding) =>
        from premise in finding.Premises.Select(PremiseAnswers.AddEntries)
        where finding.Condition is not null && premise is { Basis: PremiseBasis.Guessed, Kind: not PremiseKind.Production }
        select new Question(
            $"premise:{premise.Id ?? premise.Statement}",
            $"Is it true that {premise.Statement}?",
            $"{premise.At}: this only suggests it",
            [new("Yes", [premise.Confirmation!]), new("No", [premise.Denial!])]
        );

    private static SeverityDecision Limit(SeverityDecision decision, Premise premise)
    {
        var maximum = GetMaxLevel(premise.Basis);
        return premise.Kind == PremiseKind.Production && decision.Level > maximum
            ? decision.Lower(maximum, "another deployment may be production") with
            {
                IsLimitedByProductionGuess = true,
            }
            : decision.Lower(maximum, $"it is unknown whether {premise.Statement}");
    }

    private static FindingLevel GetMaxLevel(PremiseBasis basis) =>
        basis switch
        {
            PremiseBasis.Unknown => FindingLevel.Note,
            PremiseBasis.Guessed => FindingLevel.Warning,
            _ => FindingLevel.Error,
        };
}
