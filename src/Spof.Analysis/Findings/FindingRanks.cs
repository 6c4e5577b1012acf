namespace Spof.Analysis.Findings;

/// <summary>
/// Computes the priority of a finding, from 0 to 100. The severity gives the base (error 70, warning 40, note 10). Up to 30
/// points are added: 12 for the tier, 12 for the share of services that are down, 5 for the failure class and 1 for the
/// confidence. The result is halved for a development target.
/// </summary>
internal static class FindingRanks
{
    /// <summary>The points for a code finding that the call graph confirms. They exceed any difference in confidence.</summary>
    public const double ConfirmationPoints = 4;

    public static double RankSystemFinding(
        FindingLevel severity,
        int tier,
        double downServiceShare,
        FailureClass? failureClass,
        Confidence confidence,
        TargetRole role
    )
    {
        var points =
            GetSeverityPoints(severity)
            + (12 * (3 - Math.Clamp(tier, 0, 3)) / 3.0)
            + (12 * downServiceShare)
            + GetFailureClassPoints(failureClass)
            + (GetConfidencePoints(confidence) / 4);
        return Math.Round(role == TargetRole.Development ? points / 2 : points, 1);
    }

    /// <summary>Returns the rank of a code finding, which depends only on its severity and confidence.</summary>
    public static double RankCodeFinding(FindingLevel severity, Confidence confidence) =>
        GetSeverityPoints(severity) + GetConfidencePoints(confidence);

    private static double GetSeverityPoints(FindingLevel severity) =>
        severity switch
        {
            FindingLevel.Error => 70,
            FindingLevel.Warning => 40,
            FindingLevel.Note => 10,
            _ => 0,
        };

    private static double GetFailureClassPoints(FailureClass? failureClass) =>
        failureClass switch
        {
            FailureClass.Instance => 5,
            FailureClass.ThirdParty => 4,
            FailureClass.Host => 4,
            FailureClass.Zone => 3,
            FailureClass.Region => 1,
            _ => 2,
        };

    private static double GetConfidencePoints(Confidence confidence) => (int)confidence + 1;
}
