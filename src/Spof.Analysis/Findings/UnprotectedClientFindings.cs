using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Holds what a scan adds to the analyzer's SPOF3001, in the order in which it applies. As for other rules,
/// <see cref="CodeWitnesses"/> also checks that a route or job requires the client.
/// </summary>
internal static class UnprotectedClientFindings
{
    /// <summary>Returns the IDs of the third party into whose SPOF7001 the finding is merged; null if there is none.</summary>
    public static IEnumerable<string>? FindMergeTargets(CodeFinding finding) =>
        finding.RuleId == RuleIds.UnprotectedClient && finding.Properties.CallsThirdParty ? GetThirdPartyIds(finding) : null;

    /// <summary>Returns why the finding is only a note, or null.</summary>
    public static string? FindMitigation(CodeFinding finding, CodeWitness witness) =>
        MarginalUse.IsMarginal(finding.Properties.VendorCategory, [.. witness.EntryCounts]) && !FailsWrite(finding, witness)
            ? MarginalUse.Reason
            : null;

    private static IEnumerable<string> GetThirdPartyIds(CodeFinding code) =>
        code.Properties.Host is { } host ? [code.NodeId, NodeId.FormatHost(host)] : [code.NodeId];

    /// <summary>Returns true if a failure ends an action of a user, such as a purchase. One such route can be the primary function.</summary>
    private static bool FailsWrite(CodeFinding finding, CodeWitness witness) =>
        !finding.Properties.OnlyReads && witness.CallPath?.Entry.Split(' ')[0] is "POST" or "PUT" or "PATCH";
}
