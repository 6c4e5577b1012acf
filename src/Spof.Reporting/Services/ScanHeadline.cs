using Spof.Text;

namespace Spof.Reporting;

/// <summary>Summarizes a scan in one sentence. All reports take their counts from this class.</summary>
internal sealed class ScanHeadline
{
    private readonly Assessment _assessment;

    public ScanHeadline(Assessment assessment)
    {
        _assessment = assessment;
        Findings = [.. assessment.UnacceptedFindings.Where(f => f.Level >= FindingLevel.Warning)];
        SpofCount = Findings.Count(IsSpof);
        FailureModes = new FailureModeTable(assessment);
    }

    /// <summary>The errors and warnings that are not accepted, the most urgent first.</summary>
    public ImmutableArray<Finding> Findings { get; }

    /// <summary>The number of <see cref="Findings"/> that report a single point of failure.</summary>
    public int SpofCount { get; }

    public FailureModeTable FailureModes { get; }

    /// <summary>True if the deployment was analyzed with full coverage and has no certain or possible SPOF.</summary>
    public bool IsAllClear =>
        _assessment.Basis == AssessmentBasis.Deployment
        && !FailureModes.ServedBy.IsEmpty
        && SpofCount + FailureModes.QuestionCount == 0
        && !_assessment.UnacceptedFindings.Any(IsPossibleSpof)
        && !Findings.Any(f => f.RuleId == RuleIds.SlowRecovery)
        && !_assessment.UnacceptedFindings.Any(IsPossibleDomainFailure)
        && !(_assessment.System.Coverage.Share < 1);

    /// <summary>
    /// Returns true for an error or warning about one component or domain whose failure takes services down or blocks their
    /// startup.
    /// </summary>
    public static bool IsSpof(Finding finding) =>
        finding
            is { IsAboutFailure: true, Stops.IsEmpty: false, Verdict: OutageCertainty.Certain, Level: >= FindingLevel.Warning };

    /// <summary>Returns the counts of errors and warnings, such as "8 errors, 4 warnings"; empty when there are none.</summary>
    public string FormatSeverityCounts()
    {
        var findingsBySeverity = Findings.GroupBy(f => f.Level).OrderByDescending(g => g.Key);
        return string.Join(", ", findingsBySeverity.Select(FormatSeverityCount));
    }

    private static bool IsPossibleDomainFailure(Finding finding) =>
        finding is { Class: FailureClass.Host or FailureClass.Zone, Verdict: OutageCertainty.Possible };

    private static bool IsPossibleSpof(Finding finding) =>
        finding is { Class: <= FailureClass.ThirdParty }
        && finding
            is { Verdict: OutageCertainty.Possible }
                or { IsAboutFailure: true, Stops.IsEmpty: false, Confidence: Confidence.Low, Level: FindingLevel.Note };

    private static string FormatSeverityCount(IGrouping<FindingLevel, Finding> findings)
    {
        var severity = SarifText.FormatSeverity(findings.Key);
        return Phrases.FormatCount(findings.Count(), severity, severity + "s");
    }

    /// <summary>
    /// Returns the result in lower case and without a period, such as "12 single points of failure, 1 open question".
    /// </summary>
    public override string ToString()
    {
        var parts = new List<string>();
        if (_assessment.Basis != AssessmentBasis.Deployment)
        {
            parts.Add(
                _assessment.Basis == AssessmentBasis.Inconclusive ? "inconclusive" : "code only, no production deployment found"
            );
        }

        if (SpofCount > 0)
        {
            parts.Add(Phrases.FormatCount(SpofCount, "single point of failure", "single points of failure"));
        }
        else if (_assessment.AnalyzedFindings.Count(IsSpof) is > 0 and var accepted)
        {
            parts.Add(Phrases.FormatCount(accepted, "accepted single point of failure", "accepted single points of failure"));
        }
        else if (_assessment.Basis == AssessmentBasis.Deployment)
        {
            parts.Add(IsAllClear ? "no single point of failure" : "no confirmed single point of failure");
        }

        if (FailureModes.QuestionCount > 0)
        {
            parts.Add(Phrases.FormatCount(FailureModes.QuestionCount, "open question", "open questions"));
        }

        if (Findings.Length > SpofCount)
        {
            var noun = SpofCount > 0 ? "other finding" : "finding";
            parts.Add(Phrases.FormatCount(Findings.Length - SpofCount, noun, noun + "s"));
        }

        return string.Join(", ", parts);
    }
}
