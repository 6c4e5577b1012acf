namespace Spof.Reporting;

/// <summary>Selected findings as JSON, each with the members that it has in <c>spof.json</c>.</summary>
public static class FindingJson
{
    /// <summary>Writes one document with the member <c>findings</c>.</summary>
    public static void Write(TextWriter output, IEnumerable<Finding> findings) =>
        JsonReports.Write(output, new() { ["findings"] = findings.ToJsonArray(JsonReports.ConvertModel) });

    /// <summary>Writes one document with the members <c>findings</c> and <c>premises</c>.</summary>
    public static void Write(TextWriter output, IEnumerable<Finding> findings, IEnumerable<Premise> premises) =>
        JsonReports.Write(
            output,
            new()
            {
                ["findings"] = findings.ToJsonArray(JsonReports.ConvertModel),
                ["premises"] = premises.ToJsonArray(JsonReports.ConvertModel),
            }
        );

    /// <summary>Writes only the findings that someone has accepted, here or in another scanner, ordered by expiry date.</summary>
    public static void WriteRisks(TextWriter output, IEnumerable<Finding> findings) =>
        Write(
            output,
            findings
                .Where(finding => finding.Acceptance is not null || finding.AcceptedElsewhere is not null)
                .OrderBy(finding => finding.Acceptance?.Until ?? DateOnly.MaxValue)
        );
}
