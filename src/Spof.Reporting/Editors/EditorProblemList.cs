using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Selects and describes the problems that an editor shows.</summary>
public static class EditorProblemList
{
    private const string AnalyzerPackageId = "SpofAnalyzers";
    private const int MaxServices = 6;
    private const int MaxRoutes = 6;
    private const int MaxEvidence = 20;

    /// <summary>Returns the findings, except accepted risks and those that the analyzer package already shows.</summary>
    public static ImmutableArray<EditorProblem> ListFindings(Assessment assessment)
    {
        var projectsWithAnalyzers = assessment
            .System.Projects.Where(project => project.Packages.Contains(AnalyzerPackageId, StringComparer.OrdinalIgnoreCase))
            .Select(project => project.Id)
            .ToHashSet(StringComparer.Ordinal);
        var servicesByTarget = new Dictionary<string, ServiceMap>(StringComparer.Ordinal);
        return
        [
            .. assessment
                .UnacceptedFindings.Where(finding => !IsShownByAnalyzers(finding, projectsWithAnalyzers))
                .Select(finding => Describe(finding, impact => FindService(finding.TargetId, impact))),
        ];

        Service? FindService(string? targetId, ServiceImpact impact) =>
            assessment.System.Targets.FirstOrDefault(target => target.Id == targetId) is { } target
                ? servicesByTarget.GetOrAdd(target.Id, _ => new ServiceMap(target)).FindByComponentId(impact.ServiceId)
                : null;
    }

    /// <summary>Returns the invalid inputs, which can hide findings, and the settings that have no effect.</summary>
    public static ImmutableArray<EditorProblem> ListInputProblems(SystemModel system) =>
        [
            .. system.Gaps.Where(gap => gap.IsError).Select(gap => Describe(gap.At, FindingLevel.Warning, gap.Reason)),
            .. system.Remarks.Select(remark =>
                Describe(remark.At, remark.IsError ? FindingLevel.Warning : FindingLevel.Note, remark.Text)
            ),
        ];

    /// <summary>Describes a problem with an input or a setting.</summary>
    public static EditorProblem Describe(SourcePosition at, FindingLevel level, string text) =>
        new([at], level, SafeText.MakeSafe(Phrases.Capitalize(text), 1000));

    /// <summary>The analyzers do not read manifests, so they cannot show a code finding that a manifest causes.</summary>
    private static bool IsShownByAnalyzers(Finding finding, HashSet<string> projectsWithAnalyzers) =>
        finding.TargetId is null
        && finding.Properties.ProjectId is { } project
        && projectsWithAnalyzers.Contains(project)
        && finding.Chain.All(evidence => evidence.Layer != EvidenceLayer.Manifest);

    private static EditorProblem Describe(Finding finding, Func<ServiceImpact, Service?> findService)
    {
        // If a template inserts the value, the line to change is the one that defines the value.
        var primary = finding.PrimaryEvidence?.At;
        SourcePosition?[] positions = [primary?.ValuePosition, primary, .. finding.Chain.Select(evidence => evidence.At)];
        var lines = DescribeImpact(finding, findService).Prepend(finding.Message).Select(line => SafeText.MakeSafe(line, 1000));
        return new EditorProblem([.. positions.OfType<SourcePosition>()], finding.Level, string.Join('\n', lines))
        {
            Finding = finding,
            Evidence = [.. finding.Chain.Take(MaxEvidence).Select(evidence => (evidence.At, Describe(evidence)))],
        };
    }

    private static string Describe(Evidence evidence)
    {
        var certainty = evidence.IsGuess ? " (inferred)" : "";
        return $"{DisplayText.Describe(evidence.Layer)}: {SafeText.MakeSafe(evidence.Text)}{certainty}";
    }

    private static IEnumerable<string> DescribeImpact(Finding finding, Func<ServiceImpact, Service?> findService)
    {
        if (finding.Services.IsEmpty)
        {
            yield break;
        }

        yield return $"{ImpactText.GetVerb(finding)}:";
        foreach (var impact in finding.Services.Take(MaxServices))
        {
            string[] routes = [.. GetRouteNames(impact, findService(impact))];
            yield return $"  {impact.Name}: {(routes.Length == 0 ? "all requests" : Phrases.FormatList(routes, MaxRoutes))}";
        }

        if (finding.Services.Length > MaxServices)
        {
            yield return $"  and {Phrases.FormatCount(finding.Services.Length - MaxServices, "more service", "more services")}";
        }
    }

    private static IEnumerable<string> GetRouteNames(ServiceImpact impact, Service? service)
    {
        if (!impact.IsWhole || service is null)
        {
            return impact.Routes.Concat(impact.Jobs);
        }

        // The only route of a service whose code was not read has the name of the service.
        return service.Routes.Select(route => route.Name).Where(name => name != service.Name).Distinct();
    }
}
