using Spof.Analysis;
using Spof.Analysis.Ranking;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Summarizes a scan in one sentence. All reports take their counts from this class.</summary>
internal sealed class ScanHeadline
{
    private readonly Assessment _assessment;
    private readonly AssessmentBasis _basis;

    public ScanHeadline(Assessment assessment)
    {
        _assessment = assessment;
        _basis = QualityGate.IsInconclusive(assessment) ? AssessmentBasis.Inconclusive : assessment.Basis;
        Findings = [.. assessment.UnacceptedFindings.Where(f => f.Level >= FindingLevel.Warning)];
        SpofCount = Findings.Count(IsSpof);
        Dependencies = new(assessment);
        Risks = new(assessment, Dependencies);
        Questions = QuestionFinder.FindOpen(assessment);
    }

    /// <summary>The errors and warnings that are not accepted, the most urgent first.</summary>
    public ImmutableArray<Finding> Findings { get; }

    /// <summary>The number of <see cref="Findings"/> that report a single point of failure.</summary>
    public int SpofCount { get; }

    /// <summary>The <see cref="Findings"/>, grouped by their cause.</summary>
    public RiskList Risks { get; }

    /// <summary>The servers that the system depends on.</summary>
    public DependencyTable Dependencies { get; }

    /// <summary>The services that were taken to serve users, such as "web (212 routes)".</summary>
    public ImmutableArray<string> ServedBy => [.. _assessment.FailureModes.Services.Select(service => service.ToString())];

    public bool IsInconclusive => _basis == AssessmentBasis.Inconclusive;

    /// <summary>The open questions.</summary>
    public ImmutableArray<Question> Questions { get; }

    /// <summary>True if the deployment was analyzed with full coverage and has no certain or possible SPOF.</summary>
    public bool IsAllClear =>
        _basis == AssessmentBasis.Deployment
        && !ServedBy.IsEmpty
        && SpofCount == 0
        && Questions.IsEmpty
        && _assessment.FailureModes.UnresolvedCalls is null
        && !_assessment.UnacceptedFindings.Any(IsPossibleSpof)
        && !Findings.Any(f => f.RuleId == RuleIds.SlowRecovery)
        && !_assessment.UnacceptedFindings.Any(IsPossibleDomainFailure)
        && !UnusedSettings.FindInFiles(_assessment.System).Any()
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

    /// <summary>Returns the sentences about the calls whose destination is unknown; null if there are none.</summary>
    /// <param name="routesCommand">The command that lists those calls.</param>
    public string? DescribeUnresolvedCalls(string routesCommand = "spof routes")
    {
        var analysis = _assessment.FailureModes;
        var hasFailedRestore = _assessment.System.Gaps.Any(gap => gap is { IsError: true, Subject: GapSubject.Packages });
        var restore = hasFailedRestore ? "Fix the restore, and scan again." : "Run 'dotnet restore', and scan again.";
        if (analysis.UnresolvedCalls is not var (calls, routes, jobs))
        {
            return analysis.HasCallsIntoMissingPackages ? $"Not resolved: calls into missing packages. {restore}" : null;
        }

        var callers =
            routes > 0
                ? $"on {Phrases.FormatCount(routes, "route", "routes")}"
                : $"in {Phrases.FormatCount(jobs, "job", "jobs")}";
        var step = analysis.HasCallsIntoMissingPackages ? restore : $"Details: {routesCommand}";
        return $"Not resolved: {Phrases.FormatCount(calls, "call", "calls")} {callers}. {step}";
    }

    private static bool IsPossibleDomainFailure(Finding finding) =>
        finding is { Class: FailureClass.Host or FailureClass.Zone, Verdict: OutageCertainty.Possible };

    private static bool IsPossibleSpof(Finding finding) =>
        finding is { Class: <= FailureClass.ThirdParty, Basis: PremiseBasis.Unknown };

    private static string FormatSeverityCount(IGrouping<FindingLevel, Finding> findings)
    {
        var severity = SarifText.FormatSeverity(findings.Key);
        return Phrases.FormatCount(findings.Count(), severity, severity + "s");
    }

    /// <summary>Returns the result in lower case and without a period, such as "3 risks, 2 questions".</summary>
    public override string ToString()
    {
        var basis = _basis switch
        {
            AssessmentBasis.Inconclusive => "inconclusive",
            AssessmentBasis.CodeAlone => "code only",
            _ => null,
        };
        string?[] parts =
        [
            basis,
            DescribeRisks(),
            Questions.IsEmpty ? null : Phrases.FormatCount(Questions.Length, "question", "questions"),
        ];
        return string.Join(", ", parts.OfType<string>());
    }

    private string? DescribeRisks()
    {
        if (Risks.All.Count > 0)
        {
            return Phrases.FormatCount(Risks.All.Count, "risk", "risks");
        }

        if (_assessment.AnalyzedFindings.Count(IsSpof) is > 0 and var accepted)
        {
            return Phrases.FormatCount(accepted, "accepted single point of failure", "accepted single points of failure");
        }

        if (IsAllClear)
        {
            return "no single point of failure";
        }

        return _basis == AssessmentBasis.Deployment ? "no confirmed single point of failure" : null;
    }
}
