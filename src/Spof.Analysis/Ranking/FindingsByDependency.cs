using Spof.Analysis.Findings;

namespace Spof.Analysis.Ranking;

/// <summary>Assigns the open findings about clients to their servers, and those about state to their programs.</summary>
internal static class FindingsByDependency
{
    /// <summary>Returns the findings by their key in <see cref="PrimaryFunction.Uses"/>, first those that fail the most routes.</summary>
    public static ILookup<string, Finding> Create(Assessment assessment, PrimaryFunction function)
    {
        var target = function.Target;
        var linked =
            from call in target.Dependencies
            from dependencyId in call.CodeDependencyIds
            from id in call.Targets
            select (Subject: dependencyId, Key: function.Services.GetOwnerId(id));
        var unlinked =
            from endpoint in target.Unlinked
            from dependencyId in endpoint.CodeDependencyIds ?? []
            select (Subject: dependencyId, Key: function.GetKey(endpoint));
        var components = target.Components.Select(c => (Subject: c.Id, Key: function.Services.GetOwnerId(c.Id)));
        var keysBySubject = linked.Concat(unlinked).Concat(components).Distinct().ToLookup(p => p.Subject, p => p.Key);
        var programIdsByProjectId = target
            .Components.SelectMany(new ComponentProjects(assessment.System.Projects).GetProjects, (c, p) => (c.Id, Project: p))
            .ToLookup(pair => pair.Project.Id, pair => pair.Id);
        return (
            from finding in assessment.UnacceptedFindings
            where finding is { Level: >= FindingLevel.Warning, IsAboutFailure: false }
            where (finding.TargetId ?? target.Id) == target.Id
            orderby (finding.Level, finding.CallPath?.EntryCount) descending
            let key = finding is { Rule.IsAboutData: true, TargetId: null } ? FindProgram(finding) : FindServer(finding)
            where key is not null
            select (Key: key, Finding: finding)
        ).ToLookup(pair => pair.Key, pair => pair.Finding);

        // Of several servers, it is the one that the most routes require.
        string? FindServer(Finding finding) =>
            finding
                .SubjectIds.SelectMany(id => keysBySubject[id])
                .Where(function.Uses.ContainsKey)
                .MaxBy(key => function.Uses[key].Count(use => use.Value == DependencyKind.Required));

        // Not all programs of a shared library may run its code.
        string? FindProgram(Finding finding) =>
            programIdsByProjectId[finding.Properties.ProjectId!].Distinct().ToList() is [var only] ? only : null;
    }
}
