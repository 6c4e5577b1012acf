using Spof.Code.Sources;

namespace Spof.Code;

/// <summary>
/// Finds the projects that can call a library: those that reference it, and all projects in the same process. Tests and AppHosts
/// are excluded, because they do not run the library in production.
/// </summary>
internal sealed class LibraryUsers
{
    private readonly IReadOnlyDictionary<string, ProjectReading> _readings;
    private readonly Dictionary<string, HashSet<string>> _together = new(ScanRoot.PathComparer);

    public LibraryUsers(ProjectOrder order, IReadOnlyDictionary<string, ProjectReading> readings)
    {
        _readings = readings;
        foreach (var project in order.Sorted.Where(p => p.Kind is not (ProjectKind.Test or ProjectKind.AppHost)))
        {
            var closure = order.ClosureOf(project);
            foreach (var part in closure)
            {
                if (!_together.TryGetValue(part.Path, out var together))
                {
                    _together.Add(part.Path, together = new(ScanRoot.PathComparer));
                }

                together.Add(project.Path);
                together.UnionWith(closure.Select(p => p.Path));
            }
        }
    }

    /// <summary>Returns the projects that can call a library. The result is empty for an executable.</summary>
    public IEnumerable<ProjectReading> UsersOfLibrary(ProjectReading library) =>
        library.File.OutputKind == OutputKind.DynamicallyLinkedLibrary
        && _together.TryGetValue(library.File.Path, out var together)
            ? together
                .Where(p => !ScanRoot.PathComparer.Equals(p, library.File.Path))
                .Order(StringComparer.Ordinal)
                .Select(p => _readings[p])
                .Where(r => r.HasFacts)
            : [];
}
