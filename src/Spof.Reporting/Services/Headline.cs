namespace Spof.Reporting;

/// <summary>Summarizes a scan in one sentence. All reports take their counts from this class.</summary>
internal sealed class Headline
{
    private readonly Assessment _assessment;

    public Headline(Assessment assessment)
    {
        _assessment = assessment;
        Findings = [.. assessment.OpenFindings.Where(f => f.Level >= FindingLevel.Warning)];
        Spofs = Findings.Count(IsSpof);
        PossibleSpofs = assessment.OpenFindings.Count(f =>
            f is { Verdict: Verdict.Possible, Class: <= FailureClass.ThirdParty, Nodes.IsEmpty: true }
        );
    }

    /// <summary>The errors and warnings that are not accepted, the most urgent first.</summary>
    public ImmutableArray<Finding> Findings { get; }

    /// <summary>The number of <see cref="Findings"/> that report a single point of failure.</summary>
    public int Spofs { get; }

    /// <summary>The number of components that are single points of failure if an unknown value is unfavorable.</summary>
    public int PossibleSpofs { get; }

    /// <summary>True if the deployment was analyzed with full coverage and has no certain or possible SPOF.</summary>
    public bool IsAllClear =>
        _assessment.Basis == AnswerBasis.Deployment && Spofs + PossibleSpofs == 0 && !(_assessment.System.Coverage.Share < 1);

    /// <summary>
    /// Returns true for an error or warning about one component or domain whose failure takes services down or blocks their
    /// startup.
    /// </summary>
    public static bool IsSpof(Finding finding) =>
        finding
            is {
                IsAboutFailure: true,
                Nodes.IsEmpty: true,
                Stops.IsEmpty: false,
                Verdict: Verdict.Certain,
                Level: >= FindingLevel.Warning
            };

    /// <summary>Returns the counts of errors and warnings, such as "8 errors, 4 warnings"; empty when there are none.</summary>
    public string DescribeLevels() =>
        string.Join(
            ", ",
            Findings
                .GroupBy(f => f.Level)
                .OrderByDescending(g => g.Key)
                .Select(g => Phrases.Count(g.Count(), SarifText.LevelOf(g.Key), SarifText.LevelOf(g.Key) + "s"))
        );

    /// <summary>
    /// Returns the result in lower case and without a period, such as "12 single points of failure, 1 possible".
    /// </summary>
    public override string ToString()
    {
        var parts = new List<string>();
        if (_assessment.Basis != AnswerBasis.Deployment)
        {
            parts.Add(_assessment.Basis == AnswerBasis.TooLittle ? "inconclusive" : "code only, no deployment found");
        }

        if (Spofs > 0)
        {
            parts.Add(Phrases.Count(Spofs, "single point of failure", "single points of failure"));
        }
        else if (_assessment.JudgedFindings.Count(IsSpof) is > 0 and var accepted)
        {
            parts.Add(Phrases.Count(accepted, "accepted single point of failure", "accepted single points of failure"));
        }
        else if (_assessment.Basis == AnswerBasis.Deployment)
        {
            parts.Add(IsAllClear ? "no single point of failure" : "no confirmed single point of failure");
        }

        if (PossibleSpofs > 0 && _assessment.Basis == AnswerBasis.Deployment)
        {
            parts.Add($"{PossibleSpofs} possible");
        }

        if (Findings.Length > Spofs)
        {
            var other = Spofs > 0 ? "other finding" : "finding";
            parts.Add(Phrases.Count(Findings.Length - Spofs, other, other + "s"));
        }

        return string.Join(", ", parts);
    }
}
