using System.Globalization;
using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Converts model values to display text.</summary>
internal static class DisplayText
{
    public static string Describe(FindingLevel level) =>
        level switch
        {
            FindingLevel.Error => "ERROR",
            FindingLevel.Warning => "WARN",
            FindingLevel.Note => "NOTE",
            _ => "off",
        };

    public static string Describe(AccessModes access) =>
        access == AccessModes.Both ? "read and write" : Describe<AccessModes>(access);

    public static string Describe(FailureClass failure) =>
        failure == FailureClass.ThirdParty ? "third party" : Describe<FailureClass>(failure);

    /// <summary>Returns the name of an enum value in lowercase.</summary>
    public static string Describe<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();

    public static string Describe(RouteState state) =>
        state switch
        {
            RouteState.MayNotRestart => "may not restart",
            RouteState.CannotRestart => "cannot restart",
            RouteState.MayBeDown => "may be down",
            _ => Describe<RouteState>(state),
        };

    public static string Describe(DependencyKind kind) =>
        kind switch
        {
            DependencyKind.Required => "requires",
            DependencyKind.Possible => "may need",
            DependencyKind.Startup => "at startup:",
            _ => "soft dependency:",
        };

    public static string Describe(FindingChangeKind kind) =>
        kind == FindingChangeKind.Gone ? "resolved" : Describe<FindingChangeKind>(kind);

    /// <summary>Returns the suffix for the name of a development target, or an empty string for an analyzed one.</summary>
    public static string Describe(TargetRole role) => role == TargetRole.Development ? " (development, not analyzed)" : "";

    /// <summary>Returns a text such as "replicas: variable 'n' has no default (main.tf:4)".</summary>
    public static string Describe(UnknownFact unknown)
    {
        var location = unknown.At is { } position ? $" ({position})" : "";
        return $"{unknown.What}: {unknown.Reason}{location}";
    }

    /// <summary>
    /// Returns the address, its caller, why it is unresolved, up to three similar components, and its location.
    /// </summary>
    public static string Describe(UnlinkedEndpoint endpoint)
    {
        var similar = endpoint.Candidates.IsEmpty ? "" : $"; similar: {Phrases.FormatList(endpoint.Candidates, 3)}";
        var location = endpoint.Evidence.IsEmpty ? "" : $" ({endpoint.Evidence[^1].At})";
        return $"{endpoint.Text} ({endpoint.From}): {endpoint.Reason}{similar}{location}";
    }

    /// <summary>Returns a text such as "11 projects from source, 1 project by --exact".</summary>
    public static string FormatProjectCounts(LoadSummary load) =>
        string.Join(
            ", ",
            load.ProjectsByLoader.Select(l => $"{Phrases.FormatCount(l.Value, "project", "projects")} {DescribeLoader(l.Key)}")
        );

    private static string DescribeLoader(string loader) =>
        loader switch
        {
            "source" => "from source",
            LoadQuality.PackageLoader => "from packages",
            _ => "by --" + loader,
        };

    /// <summary>
    /// Counts the manifests by format, most common first, as in "Kubernetes 12, Compose 1"; empty if there are none.
    /// </summary>
    public static string FormatManifestCounts(SystemModel system) =>
        string.Join(
            ", ",
            system
                .Manifests.GroupBy(i => i.Format, StringComparer.Ordinal)
                .OrderByDescending(g => g.Count())
                .ThenBy(g => g.Key, StringComparer.Ordinal)
                .Select(g => $"{g.Key} {g.Count()}")
        );

    /// <summary>Returns a text such as "by team until 2027-03-31: planned (.spof/risks.yml:1)".</summary>
    public static string Describe(Acceptance acceptance)
    {
        var datePrefix = acceptance.State == AcceptanceState.Accepted ? " until" : ", expired";
        return $"by {acceptance.Owner}{datePrefix} {acceptance.Until:yyyy-MM-dd}: {acceptance.Reason} ({acceptance.At})";
    }

    /// <summary>
    /// Returns a text such as "elsewhere, as checkov:CKV_AWS_157 (main.tf:12); this does not accept the finding".
    /// </summary>
    public static string Describe(SkippedCheck skipped) =>
        $"elsewhere, as {skipped.Check} ({skipped.At}); this does not accept the finding";

    /// <summary>Returns "accepted" or "expired", or "known" or "new" if there is a baseline; otherwise null.</summary>
    public static string? GetFindingState(Finding finding, Assessment assessment) =>
        finding switch
        {
            { Acceptance: not null, IsAccepted: true } => "accepted",
            { Acceptance: not null } => "expired",
            { IsInBaseline: true } => "known",
            _ => assessment.Changes is null ? null : "new",
        };

    /// <summary>
    /// Returns the command that accepts a finding. By default, that command scans again to look up the finding. A plain scan does
    /// not reproduce findings from a merge or from a comparison with a baseline, so for those the command reads the result file.
    /// </summary>
    public static string FormatAcceptCommand(Finding finding, SystemModel system)
    {
        var source = system.Repositories.IsEmpty ? "" : " --from RESULT";
        source = finding.Rule.Subject == RuleSubject.Change ? " --since BASE" : source;
        var name = finding.RuleId == Shared.RuleIds.ChangeAddsUnknown ? finding.RuleId : finding.Fingerprint[..8];
        return $"spof risk accept {name}{source} --owner WHO --reason WHY --until DATE";
    }

    /// <summary>Formats a fraction from 0 to 1 as a percentage, rounded down, such as "91%".</summary>
    public static string FormatCoverage(double? share) => $"{Math.Floor((share ?? 0) * 100)}%";

    /// <summary>Formats an availability in percent, rounded down, such as "98.42" or "99.9866".</summary>
    public static string FormatAvailability(double percent)
    {
        var scale = percent >= 99.9 ? 10_000 : 100;
        return (Math.Floor((percent * scale) + 1e-6) / scale).ToString("0.####", CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the names of the services and stores that no entry point is known to depend on.</summary>
    public static string[] GetUnreachedNames(params DeploymentTarget[] targets) =>
        [
            .. targets
                .Where(t => !t.EntryPoints.IsEmpty)
                .SelectMany(t => t.Components.IntersectBy(t.Unreached, c => c.Id, StringComparer.Ordinal))
                .Select(c => c.Name)
                .Distinct(),
        ];

    /// <summary>Returns the technology and instance count of a component, such as "postgres, 1 instance".</summary>
    public static string Describe(Component component)
    {
        var parts = new List<string>();
        if (component.Technology is { } technology)
        {
            parts.Add(technology);
        }

        if (component.Kind == ComponentKind.ThirdParty)
        {
            parts.Add("third party");
        }
        else if (component.CanFail)
        {
            parts.Add(
                component.Instances switch
                {
                    { IsUnknown: true } => "replica count unknown",
                    { IsExact: true, Min: 1 } => "1 instance",
                    var count => $"{count} instances",
                }
            );
        }

        return string.Join(", ", parts);
    }

    /// <summary>Returns a text such as "payments, @acme/payments", or null if there is no owning repository.</summary>
    public static string? Describe((string Repository, string? Owner)? ownership) =>
        ownership is var (repository, owner) ? SafeText.MakeSafe($"{repository}, {owner ?? "no owner"}") : null;

    /// <summary>
    /// Returns the repository and its owner in brackets, to end a line; empty if there is no owning repository.
    /// </summary>
    public static string FormatOwnerSuffix((string Repository, string? Owner)? ownership) =>
        Describe(ownership) is { } text ? $"  [{text}]" : "";
}
