namespace Spof.Reporting;

/// <summary>Represents the fix that the analysis recommends first.</summary>
/// <param name="Row">The row of the component or domain to change.</param>
/// <param name="Finding">The finding.</param>
internal sealed record TopRecommendation(FailureModeCells Row, Finding Finding)
{
    /// <summary>Returns the top recommendation, or null if there is none or if it would distract from a new risk.</summary>
    public static TopRecommendation? Find(FailureModeTable table) =>
        table
            .Rows.SelectMany(row => row.Risks, (row, finding) => new TopRecommendation(row, finding))
            .Where(fix => !fix.Finding.IsInBaseline || !table.Rows.Any(row => row.IsNew))
            .FirstOrDefault(fix => fix.Finding.Fingerprint == table.FixFirst);

    /// <summary>Returns a text such as "postgres. Add a standby with automatic failover."</summary>
    public override string ToString()
    {
        const int MaxLength = 170;

        if (!Finding.IsAboutFailure)
        {
            return DescribeClientFix();
        }

        var text = $"{Row.Name}. {Finding.Remedy.GetAction()}";
        return text.Length <= MaxLength ? text : $"{Row.Name}. {Finding.Remedy.GetShortAction()}";
    }

    /// <summary>Retries help only the clients that get them.</summary>
    private string DescribeClientFix()
    {
        var clients = Row.Risks.FindAll(finding => finding.RuleId == Finding.RuleId);
        var subject = (Finding.CallPath, clients.Count) switch
        {
            (null, _) => Row.Name,
            (_, 1) => $"the client of {Row.Name}",
            _ => $"the {clients.Count} clients of {Row.Name}",
        };
        return $"{subject}. {Finding.Remedy.GetAction()}";
    }
}
