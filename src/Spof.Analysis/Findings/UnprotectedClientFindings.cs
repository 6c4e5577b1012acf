using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Holds what a scan adds to the analyzer's SPOF3001, in the order in which it applies. As for other rules,
/// <see cref="CodeWitnesses"/> also checks that a route or job requires the client.
/// </summary>
internal static class UnprotectedClientFindings
{
    /// <summary>Returns true if the user has declared a fallback for the server, which removes the finding.</summary>
    public static bool HasDeclaredFallback(CodeFinding finding, SystemModel system) =>
        finding.RuleId == RuleIds.UnprotectedClient && GetThirdPartyIds(finding).Any(system.IdsWithDeclaredFallback.Contains);

    /// <summary>Returns the IDs of the third party into whose SPOF7001 the finding is merged; null if there is none.</summary>
    public static IEnumerable<string>? FindMergeTargets(CodeFinding finding) =>
        finding.RuleId == RuleIds.UnprotectedClient && finding.Properties.CallsThirdParty ? GetThirdPartyIds(finding) : null;

    /// <summary>Returns why the finding is only a note, or null.</summary>
    public static string? FindMitigation(CodeFinding finding, CodeWitness witness, SystemModel system)
    {
        if (MarginalUse.IsMarginal(finding.Properties.VendorCategory, [.. witness.EntryCounts]) && !FailsWrite(finding, witness))
        {
            return MarginalUse.Reason;
        }

        return FindUnreadServiceDefaults(finding, system) is { } package
            ? $"the package {package} was not read, and may add resilience to all clients"
            : null;
    }

    /// <summary>Returns the guess that the owner's missing packages do not protect the client; null if there are none.</summary>
    public static string? FindCondition(CodeFinding finding, SystemModel system)
    {
        var packages =
            from project in system.Projects
            where project.Id == finding.ProjectId && finding.RuleId == RuleIds.UnprotectedClient
            from package in project.Load.PackagesMissing
            where package.Split('.')[0] == project.AssemblyName.Split('.')[0]
            select package;
        return packages.ToList() is [_, ..] own ? $"no retries come from {Phrases.FormatList(own, maxShown: 2)}" : null;
    }

    private static IEnumerable<string> GetThirdPartyIds(CodeFinding code) =>
        code.Properties.Host is { } host ? [code.NodeId, NodeId.FormatHost(host)] : [code.NodeId];

    /// <summary>Returns true if a failure ends an action of a user, such as a purchase. One such route can be the primary function.</summary>
    private static bool FailsWrite(CodeFinding finding, CodeWitness witness) =>
        !finding.Properties.OnlyReads && witness.CallPath?.Entry.Split(' ')[0] is "POST" or "PUT" or "PATCH";

    /// <summary>
    /// Returns a missing package of service defaults. The Aspire template of that name adds resilience to every HTTP client.
    /// </summary>
    private static string? FindUnreadServiceDefaults(CodeFinding finding, SystemModel system) =>
        system
            .Projects.Where(project => project.Id == finding.ProjectId)
            .SelectMany(project => project.Load.PackagesMissing)
            .FirstOrDefault(package => package.EndsWith("ServiceDefaults", StringComparison.OrdinalIgnoreCase));
}
