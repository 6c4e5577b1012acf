namespace Spof.Code.Mapping;

/// <summary>
/// Merges the duplicate findings in a file that several projects compile. The merged finding belongs to the first project with
/// the highest severity. The dependencies and state of the projects are not merged.
/// </summary>
internal static class SharedFileFindingMerger
{
    private const string ProjectsProperty = "projects";

    /// <summary>Merges the findings that differ only in their project.</summary>
    /// <returns>The findings, sorted by rule, location and project. A merged finding lists its projects in a property.</returns>
    public static ImmutableArray<CodeFinding> Merge(IEnumerable<CodeFinding> findings) =>
        [
            .. findings
                .GroupBy(GetMergeKey)
                .SelectMany(MergeDuplicates)
                .OrderBy(f => f.RuleId, StringComparer.Ordinal)
                .ThenBy(f => f.Evidence.Length > 0 ? f.Evidence[0].At : null)
                .ThenBy(f => f.ProjectId, StringComparer.Ordinal),
        ];

    /// <summary>Returns the key of equal findings. Findings without a location are never merged across projects.</summary>
    private static (string RuleId, string Message, SourcePosition? At, string ProjectId) GetMergeKey(CodeFinding finding) =>
        finding.Evidence.Length > 0
            ? (finding.RuleId, finding.Message, finding.Evidence[0].At, "")
            : (finding.RuleId, finding.Message, null, finding.ProjectId);

    private static IEnumerable<CodeFinding> MergeDuplicates(IEnumerable<CodeFinding> duplicates)
    {
        var byProject = duplicates.OrderByDescending(f => f.Level).ThenBy(f => f.ProjectId, StringComparer.Ordinal).ToArray();
        string[] projects = [.. byProject.Select(f => f.ProjectId).Distinct().Order(StringComparer.Ordinal)];
        return projects.Length == 1
            ? byProject
            : [byProject[0] with { Properties = byProject[0].Properties.SetItem(ProjectsProperty, string.Join(' ', projects)) }];
    }
}
