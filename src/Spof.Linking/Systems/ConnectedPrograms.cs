namespace Spof.Linking;

/// <summary>
/// Groups undeployed programs into systems. Programs are connected by a call, an AppHost, a solution or a shared library. Shared
/// libraries and the repository-wide solution do not connect samples, which are usually unrelated.
/// </summary>
internal static class ConnectedPrograms
{
    /// <summary>Returns the groups of connected programs, each with a unique name.</summary>
    /// <param name="programs">The programs to group.</param>
    /// <param name="projects">All projects of the repository.</param>
    /// <param name="combinedTarget">The programs, linked as if they were one system.</param>
    public static List<(string Name, CodeProject[] Programs)> GroupIntoSystems(
        ImmutableArray<CodeProject> programs,
        ImmutableArray<CodeProject> projects,
        DeploymentTarget combinedTarget
    )
    {
        var referenceGraph = new ProjectReferenceGraph(projects);
        var ids = programs.Select(p => p.Id).ToHashSet(StringComparer.Ordinal);
        var hasSolutions = programs.Any(p => !p.Solutions.IsEmpty);
        var called = combinedTarget
            .Dependencies.SelectMany(d => d.Targets, (d, to) => (From: GetProgramId(d.From), To: GetProgramId(to)))
            .ToLookup(d => d.From, d => d.To, StringComparer.Ordinal);
        // An undirected graph between programs and what they share, such as a solution or an AppHost.
        var connections = programs
            .SelectMany(GetConnectionKeys, (program, key) => (From: program.Id, To: key))
            .SelectMany(edge => new[] { edge, (From: edge.To, To: edge.From) })
            .ToLookup(edge => edge.From, edge => edge.To, StringComparer.Ordinal);

        var systems = new List<CodeProject[]>();
        var visited = new HashSet<string>(StringComparer.Ordinal);
        foreach (var first in programs.Where(p => !visited.Contains(p.Id)))
        {
            var joined = ComponentReachability.GetTransitiveClosure([first.Id], id => connections[id]);
            visited.UnionWith(joined);
            systems.Add([.. programs.Where(p => joined.Contains(p.Id))]);
        }

        return
        [
            .. systems
                .GroupBy(GetSystemName, StringComparer.Ordinal)
                .SelectMany(same => same.Select(s => (same.Count() == 1 ? same.Key : s[0].Path, s))),
        ];

        IEnumerable<string> GetConnectionKeys(CodeProject program) =>
            projects
                .Where(p => p.Kind == ProjectKind.AppHost && p.References.Contains(program.Path))
                .Select(p => p.Path)
                .Concat(called[program.Id].Where(ids.Contains))
                .Concat(GetSharedSolutionsAndLibraries(program));

        List<string> GetSharedSolutionsAndLibraries(CodeProject program)
        {
            if (NonProductFolders.GetOutermostNonProductFolder(program.Path) is { Length: > 0 } nonProductFolder)
            {
                return
                [
                    .. program.Solutions.Where(s =>
                        s.StartsWith(nonProductFolder + "/", StringComparison.Ordinal)
                        && s.LastIndexOf('/') > nonProductFolder.Length
                    ),
                ];
            }

            // A program without a solution is grouped by its top-level folder. If no program has a solution, all share the key "".
            var defaultSolution = hasSolutions ? "in " + program.Path.Split('/')[0] : "";
            return
            [
                .. program.Solutions.DefaultIfEmpty(defaultSolution),
                .. referenceGraph.GetProjectAndReferences(program).Select(p => p.Id),
            ];
        }

        static string GetProgramId(string id) => ChildId.ParseOutermost(id).Parent;
    }

    private static string GetSystemName(CodeProject[] programs)
    {
        if (programs.Length <= 1)
        {
            return programs[0].AssemblyName;
        }

        var mostCommonSolution = programs
            .SelectMany(p => p.Solutions)
            .CountBy(s => s)
            .OrderByDescending(s => s.Value)
            .FirstOrDefault()
            .Key;
        return mostCommonSolution is null ? programs[0].AssemblyName : Path.GetFileNameWithoutExtension(mostCommonSolution);
    }
}
