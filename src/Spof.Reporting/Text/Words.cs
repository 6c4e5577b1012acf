using System.Globalization;
using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>The words of the model as people read them.</summary>
internal static class Words
{
    public static string Describe(FindingLevel level) =>
        level switch
        {
            FindingLevel.Error => "ERROR",
            FindingLevel.Warning => "WARN",
            FindingLevel.Note => "NOTE",
            _ => "off",
        };

    public static string Describe(Access access) => access == Access.Both ? "read and write" : Describe<Access>(access);

    public static string Describe(FailureClass failure) =>
        failure == FailureClass.ThirdParty ? "third party" : Describe<FailureClass>(failure);

    /// <summary>A value whose name is its word.</summary>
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

    public static string Describe(ChangeKind kind) => kind == ChangeKind.Gone ? "resolved" : Describe<ChangeKind>(kind);

    /// <summary>Behind the name of a target that does not count for the gate.</summary>
    public static string Describe(TargetRole role) => role == TargetRole.Development ? " (development, not analyzed)" : "";

    /// <summary>Such as "replicas: variable 'n' has no default (main.tf:4)".</summary>
    public static string Describe(Unknown unknown) =>
        $"{unknown.What}: {unknown.Reason}{(unknown.At is { } at ? $" ({at})" : "")}";

    /// <summary>Such as "billing (code:Shop.Web): no component is named so; similar: k8s:shop/Service/bills (src/Web/Program.cs:12)".</summary>
    public static string Describe(UnlinkedEndpoint endpoint)
    {
        var near = endpoint.Candidates.IsEmpty ? "" : $"; similar: {Phrases.List(endpoint.Candidates, 3)}";
        return $"{endpoint.Text} ({endpoint.From}): {endpoint.Reason}{near}{(endpoint.Evidence.IsEmpty ? "" : $" ({endpoint.Evidence[^1].At})")}";
    }

    /// <summary>Such as "11 projects from source, 1 project by --exact".</summary>
    public static string Projects(LoadSummary load) =>
        string.Join(
            ", ",
            load.ProjectsByLoader.Select(l =>
                $"{Phrases.Count(l.Value, "project", "projects")} {(l.Key == "source" ? "from source" : "by --" + l.Key)}"
            )
        );

    /// <summary>Manifests by their format, the commonest first, such as "Kubernetes 12, Compose 1"; empty where there are none.</summary>
    public static string Formats(SystemModel system) =>
        string.Join(
            ", ",
            system
                .Manifests.GroupBy(i => i.Format, StringComparer.Ordinal)
                .OrderByDescending(g => g.Count())
                .ThenBy(g => g.Key, StringComparer.Ordinal)
                .Select(g => $"{g.Key} {g.Count()}")
        );

    /// <summary>Such as "by team until 2027-03-31: planned (.spof/risks.yml:1)"; of one that ended, "by team, ended 2026-11-20: …".</summary>
    public static string Describe(Acceptance acceptance) =>
        $"by {acceptance.Owner}{(acceptance.State == AcceptanceState.Accepted ? " until" : ", expired")} {acceptance.Until:yyyy-MM-dd}: {acceptance.Reason} ({acceptance.At})";

    /// <summary>Such as "elsewhere, as checkov:CKV_AWS_157 (main.tf:12); this does not accept the finding".</summary>
    public static string Describe(SkippedCheck skipped) =>
        $"elsewhere, as {skipped.Check} ({skipped.At}); this does not accept the finding";

    /// <summary>"accepted", "expired", and beside a baseline "known" or "new"; else null.</summary>
    public static string? StateOf(Finding finding, Assessment assessment) =>
        finding.Acceptance is not null ? (finding.IsAccepted ? "accepted" : "expired")
        : finding.IsInBaseline ? "known"
        : assessment.Changes is null ? null
        : "new";

    /// <summary>Returns the command that accepts a finding. A plain scan has no findings of a merge or of a change, so these need the result file.</summary>
    public static string HowToAccept(Finding finding, SystemModel system)
    {
        var source = system.Repositories.IsEmpty ? "" : " --from RESULT";
        source = ChangeRules.Contains(finding.RuleId) ? " --from spof.json" : source;
        return $"spof risk accept {finding.Fingerprint[..8]}{source} --owner WHO --reason WHY --until DATE";
    }

    /// <summary>A share from 0 to 1, never rounded up: "91%".</summary>
    public static string Known(double? share) => $"{Math.Floor((share ?? 0) * 100)}%";

    /// <summary>Availability, cut off and never rounded up: 98.42, 99.9866.</summary>
    public static string Percent(double percent)
    {
        var unit = percent >= 99.9 ? 10_000 : 100;
        return (Math.Floor((percent * unit) + 1e-6) / unit).ToString("0.####", CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the name of a component or domain, or its id if another one in the target has the same name.</summary>
    public static string GetUniqueName(DeploymentTarget target, string id)
    {
        var name = NamedNode.AllInTarget(target).FirstOrDefault(node => node.Id == id)?.Name;
        return name is null || NamedNode.AllInTarget(target).Any(node => node.Name == name && node.Id != id) ? id : name;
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

    /// <summary>What a node is, in brackets behind its name.</summary>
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

    /// <summary>Such as "payments, @acme/payments"; null for what lies in no repository of a merged system.</summary>
    public static string? Describe((string Repository, string? Owner)? whose) =>
        whose is var (repository, owner) ? SafeText.MakeSafe($"{repository}, {owner ?? "no owner"}") : null;

    /// <summary>The same as it stands at the end of a line; else empty.</summary>
    public static string Whose((string Repository, string? Owner)? whose) => Describe(whose) is { } text ? $"  [{text}]" : "";
}
