using System.Globalization;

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

    /// <summary>Behind the name of a target that does not count for the gate.</summary>
    public static string Describe(TargetRole role) => role == TargetRole.Development ? " (development, not judged)" : "";

    /// <summary>Such as "replicas: variable 'n' has no default (main.tf:4)".</summary>
    public static string Describe(Unknown unknown) =>
        $"{unknown.What}: {unknown.Reason}{(unknown.At is { } at ? $" ({at})" : "")}";

    /// <summary>Such as "billing (code:Shop.Web): no component is named so; similar: k8s:shop/Service/bills (src/Web/Program.cs:12)".</summary>
    public static string Describe(UnlinkedEndpoint endpoint)
    {
        var near = endpoint.Candidates.IsEmpty ? "" : $"; similar: {List(endpoint.Candidates, 3)}";
        return $"{endpoint.Text} ({endpoint.From}): {endpoint.Reason}{near}{(endpoint.Evidence.IsEmpty ? "" : $" ({endpoint.Evidence[^1].At})")}";
    }

    /// <summary>Such as "11 projects from source, 1 project by --exact".</summary>
    public static string Projects(LoadSummary load) =>
        string.Join(
            ", ",
            load.ProjectsByLoader.Select(l =>
                $"{Count(l.Value, "project", "projects")} {(l.Key == "source" ? "from source" : "by --" + l.Key)}"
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
        $"by {acceptance.Owner}{(acceptance.State == AcceptanceState.Accepted ? " until" : ", ended")} {acceptance.Until:yyyy-MM-dd}: {acceptance.Reason} ({acceptance.At})";

    /// <summary>Such as "elsewhere, as checkov:CKV_AWS_157 (main.tf:12); that does not count here".</summary>
    public static string Describe(SkippedCheck skipped) =>
        $"elsewhere, as {skipped.Check} ({skipped.At}); that does not count here";

    /// <summary>"accepted", "expired", and beside a baseline "known" or "new"; else null.</summary>
    public static string? StateOf(Finding finding, Assessment assessment) =>
        finding.Acceptance is not null ? (finding.IsAccepted ? "accepted" : "expired")
        : finding.IsInBaseline ? "known"
        : assessment.Changes is null ? null
        : "new";

    public static string HowToAccept(Finding finding, SystemModel system) =>
        $"spof risk accept {finding.Fingerprint[..8]}{(system.Repositories.IsEmpty ? "" : " --from RESULT")} --owner WHO --reason WHY --until DATE";

    /// <summary>A share from 0 to 1, never rounded up: "91 %".</summary>
    public static string Known(double? share) => $"{Math.Floor((share ?? 0) * 100)} %";

    /// <summary>Availability, cut off and never rounded up: 98.42, 99.9866.</summary>
    public static string Percent(double percent)
    {
        var unit = percent >= 99.9 ? 10_000 : 100;
        return (Math.Floor((percent * unit) + 1e-6) / unit).ToString("0.####", CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// The first step of a remedy, which stands alone: up to its first pause, and without the name beside which it is shown. Such as "add a standby with
    /// automatic failover".
    /// </summary>
    /// <param name="remedy">The remedy in full.</param>
    /// <param name="name">What is remedied.</param>
    public static string FirstStep(string remedy, string name)
    {
        var fix = remedy
            .Replace($" of '{name}'", "", StringComparison.Ordinal)
            .Replace($" to '{name}'", "", StringComparison.Ordinal)
            .Replace($"zone '{name}'", "it", StringComparison.Ordinal)
            .Replace($"region '{name}'", "it", StringComparison.Ordinal)
            .Replace($"'{name}'", "it", StringComparison.Ordinal);
        var end = Pauses
            .Select(p => fix.IndexOf(p, StringComparison.Ordinal))
            .Where(at => at > 0)
            .DefaultIfEmpty(fix.TrimEnd('.').Length)
            .Min();
        return char.ToLowerInvariant(fix[0]) + fix[1..end];
    }

    /// <summary>What is out of the answer because nothing shows how it is used; null where there is none, or no entry point at all.</summary>
    public static string? Unreached(params DeploymentTarget[] targets)
    {
        string[] names =
        [
            .. targets
                .Where(t => !t.EntryPoints.IsEmpty)
                .SelectMany(t => t.Components.IntersectBy(t.Unreached, c => c.Id, StringComparer.Ordinal))
                .Select(c => c.Name)
                .Distinct(),
        ];
        return names.Length == 0 ? null : $"No entry point is known to need {List(names, 8)}: what leads there was not found.";
    }

    private static readonly string[] Pauses = [". ", ", ", ": ", "; ", " ("];

    public static string Count(int n, string one, string many) => n == 1 ? $"1 {one}" : $"{n} {many}";

    /// <summary>Names joined with commas; with more than <paramref name="most"/>, the first ones and how many more.</summary>
    /// <param name="names">The names.</param>
    /// <param name="most">How many are shown.</param>
    /// <param name="count">How many there are, where not all are given.</param>
    public static string List(IEnumerable<string> names, int most = 6, int count = 0)
    {
        var all = names.ToArray();
        count = Math.Max(count, all.Length);
        return count <= most
            ? string.Join(", ", all)
            : string.Join(", ", all.Take(most)) + $" and {count - Math.Min(most, all.Length)} more";
    }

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
                component.Instances.IsUnknown ? "instances unknown"
                : component.Instances is { IsExact: true, Min: 1 } ? "1 instance"
                : $"{component.Instances} instances"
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
