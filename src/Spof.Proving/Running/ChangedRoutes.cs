using Spof.Analysis;
using Spof.Proving.Planning;

namespace Spof.Proving.Running;

/// <summary>Finds the routes whose claims a change may affect.</summary>
internal sealed class ChangedRoutes
{
    private readonly HashSet<(PlannedProgram Program, string Route)> _routes = [];

    /// <summary>Selects the routes whose call paths include a changed file, and the routes that call their programs.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="changedFiles">The added, changed and deleted files, relative to the scanned folder.</param>
    public ChangedRoutes(ProofPlan plan, IReadOnlySet<string> changedFiles)
    {
        foreach (var program in plan.Programs)
        {
            // A file that is on no known call path, such as the configuration, may affect any route.
            var knownFiles = program.Project.Entries.SelectMany(GetFiles).ToHashSet();
            var affectsAll = changedFiles.Any(file => !knownFiles.Contains(file) && IsPartOf(plan, program, file));
            var changed = program.Project.Entries.Where(entry => affectsAll || GetFiles(entry).Any(changedFiles.Contains));
            _routes.UnionWith(changed.Select(entry => (program, entry.Name)));
        }

        var changedPrograms = _routes.Select(route => route.Program.ComponentId).ToHashSet();
        var resolver = new DependencyResolver(plan.Target);
        _routes.UnionWith(
            from program in plan.Programs
            let service = resolver.Services.FindByComponentId(program.ComponentId)
            from route in service?.Routes ?? []
            where resolver.Resolve(service!, route).Any(dependency => changedPrograms.Contains(dependency.ComponentId ?? ""))
            select (program, route.Name)
        );
    }

    public bool IsEmpty => _routes.Count == 0;

    /// <summary>Returns the files that declare an entry and its call paths.</summary>
    public static IEnumerable<string> GetFiles(ProgramEntry entry) =>
        entry.Needs.SelectMany(need => need.Chain).Append(entry.At).OfType<Evidence>().Select(step => step.At.Path);

    public bool Contains(PlannedProgram program) => _routes.Any(route => route.Program == program);

    public bool Contains(PlannedProgram program, string route) => _routes.Contains((program, route));

    /// <summary>Determines whether a file may affect the build or the test of every program.</summary>
    private static bool IsSharedInput(string file) =>
        Path.GetExtension(file) is ".props" or ".targets" or ".http"
        || Path.GetFileName(file) is "global.json"
        || file == ProofSettings.FileName;

    /// <summary>Determines whether a file is in a project of a program, or gives it an address.</summary>
    private static bool IsPartOf(ProofPlan plan, PlannedProgram program, string file)
    {
        var projects = new ProjectReferenceGraph(plan.System.Projects).GetProjectAndReferences(program.Project);
        var folders = projects.Select(project => project.Path[..(project.Path.LastIndexOf('/') + 1)]);
        var calls = plan.Target.Dependencies.Where(call => call.CodeDependencyIds.Any(program.DependenciesByClient.ContainsKey));
        return IsSharedInput(file)
            || folders.Any(folder => file.StartsWith(folder, StringComparison.Ordinal))
            || calls.SelectMany(call => call.Evidence).Any(step => step.At.Path == file);
    }
}
