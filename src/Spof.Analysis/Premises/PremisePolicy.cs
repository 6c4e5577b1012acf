namespace Spof.Analysis.Premises;

/// <summary>
/// Derives from the premises of a finding its highest level, its condition, its questions, and whether a fix may be written.
/// See "Premises" in <c>docs/analysis.md</c>.
/// </summary>
public static class PremisePolicy
{
    private const string OtherProductionReason = "another deployment may be production";

    /// <summary>
    /// Returns an open premise that makes an edit harmful if it is false; null if there is none. An edit that is merely
    /// unnecessary, such as a retry in code that never runs, does no harm.
    /// </summary>
    public static Premise? FindRiskOfFix(Finding finding) =>
        finding.Premises.FirstOrDefault(premise =>
            premise is { IsOpen: true, Kind: PremiseKind.Production or PremiseKind.Program or PremiseKind.Protection }
        );

    /// <summary>Adds premises to a finding. The open ones limit its level, and the first guess is its condition.</summary>
    internal static Finding Apply(Finding finding, IEnumerable<Premise> premises) => premises.Aggregate(finding, Apply);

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

    /// <summary>Returns the level for a comparison with a baseline, in which both sides make the same guess about production.</summary>
    internal static FindingLevel GetLevelOfChange(Finding finding) =>
        finding.LevelReasons.LastOrDefault() == OtherProductionReason ? FindingLevel.Error : finding.Level;

    /// <summary>Returns a question for each guess of a conditional finding. Another question asks which deployment is production.</summary>
    internal static IEnumerable<Question> CreateQuestions(Finding finding) =>
        from premise in finding.Premises.Select(PremiseAnswers.AddEntries)
        where finding.Condition is not null && premise is { Basis: PremiseBasis.Guessed, Kind: not PremiseKind.Production }
        select new Question(
            $"premise:{premise.Statement}",
            $"Is it true that {premise.Statement}?",
            $"{premise.At}: this only suggests it",
            [new("Yes", [premise.Confirmation!]), new("No", [premise.Denial!])]
        );

    private static Finding Apply(Finding finding, Premise premise)
    {
        finding = finding with { Premises = finding.Premises.Add(premise), Basis = finding.Basis.And(premise.Basis) };
        if (!finding.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty))
        {
            var reason =
                premise.Kind == PremiseKind.Production ? OtherProductionReason : $"it is unknown whether {premise.Statement}";
            finding = SeverityPolicy.Limit(finding, GetMaxLevel(premise.Basis), reason);
        }

        var condition = finding.Premises.FirstOrDefault(candidate => candidate.IsOpen)?.Statement;
        return finding with { Condition = finding.Level > FindingLevel.Note ? condition : null };
    }

    private static FindingLevel GetMaxLevel(PremiseBasis basis) =>
        basis switch
        {
            PremiseBasis.Unknown => FindingLevel.Note,
            PremiseBasis.Guessed => FindingLevel.Warning,
            _ => FindingLevel.Error,
        };
}
