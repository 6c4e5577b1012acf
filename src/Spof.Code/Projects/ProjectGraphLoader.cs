using System.Collections.Concurrent;
using System.Xml;
using Spof.Code.Discovery;

namespace Spof.Code.Projects;

/// <summary>Loads the discovered projects and all projects that they reference, directly or indirectly.</summary>
internal sealed class ProjectGraphLoader(ScanRoot root, Func<string, bool> isExcluded, ConcurrentBag<Gap> gaps)
{
    /// <summary>The maximum number of unlisted projects to name in a gap. The rest are only counted.</summary>
    private const int MaxProjectNamesInMessage = 5;

    private readonly ProjectFileReader _reader = new(root, isExcluded);
    private readonly Dictionary<string, ProjectFile> _files = new(ScanRoot.PathComparer);

    /// <summary>Loads the projects and returns those that could be read, keyed by full path.</summary>
    public IReadOnlyDictionary<string, ProjectFile> Read(
        IEnumerable<DiscoveredProject> discovered,
        CancellationToken cancellationToken
    )
    {
        var seen = new HashSet<string>(ScanRoot.PathComparer);
        var queue = new Queue<DiscoveredProject>(discovered);
        while (queue.TryDequeue(out var project))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!seen.Add(project.Path) || Read(project) is not { } file)
            {
                continue;
            }

            foreach (var reference in file.ProjectReferences)
            {
                if (isExcluded(reference))
                {
                    gaps.Add(
                        new Gap(
                            root.CreatePosition(project.Path),
                            $"Referenced project '{root.GetRelativePath(reference)}' is excluded; not read.",
                            GapKind.Note
                        )
                    );
                }
                else
                {
                    queue.Enqueue(new DiscoveredProject(reference, project.Solution));
                }
            }
        }

        DisambiguateLogicalNames();
        return _files;
    }

    /// <summary>Reports one gap for the non-test projects that were skipped because the solution does not list them.</summary>
    public void ReportUnlisted(string solution, IEnumerable<string> unlisted)
    {
        var omitted = unlisted
            .Where(p => !_files.ContainsKey(p) && ReadProjectKind(p) != ProjectKind.Test)
            .Select(root.GetRelativePath)
            .ToArray();
        if (omitted.Length > 0)
        {
            var names =
                string.Join(", ", omitted.Take(MaxProjectNamesInMessage))
                + (omitted.Length > MaxProjectNamesInMessage ? $" and {omitted.Length - MaxProjectNamesInMessage} more" : "");
            gaps.Add(
                new Gap(
                    root.CreatePosition(solution),
                    $"The solution does not list {omitted.Length} {(omitted.Length == 1 ? "project" : "projects")} below its folder; not read: {names}.",
                    GapKind.Note
                )
            );
        }
    }

    private ProjectFile? Read(DiscoveredProject project)
    {
        try
        {
            return _files[project.Path] = _reader.Read(project.Path, project.Solution);
        }
        catch (Exception e) when (FileReadErrors.IsCausedByInput(e))
        {
            var position = e is XmlException { LineNumber: > 0 } xmlError
                ? root.CreatePosition(project.Path, xmlError.LineNumber, Math.Max(xmlError.LinePosition, 1))
                : root.CreatePosition(project.Path);
            gaps.Add(new Gap(position, $"Project cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error));
            return null;
        }
        catch (Exception e) when (!InternalErrors.IsCancellation(e))
        {
            gaps.Add(InternalErrors.ToGap(e, root.CreatePosition(project.Path), "evaluating a project file"));
            return null;
        }
    }

    private ProjectKind ReadProjectKind(string path)
    {
        try
        {
            return _reader.Read(path, solution: null).Kind;
        }
        catch (Exception e) when (e is XmlException or IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return ProjectKind.Unknown;
        }
    }

    /// <summary>Names projects by path if they share an assembly name, as separate systems in one repository often do.</summary>
    private void DisambiguateLogicalNames()
    {
        var projectsWithDuplicateNames = _files
            .Values.GroupBy(f => f.AssemblyName, StringComparer.OrdinalIgnoreCase)
            .Where(g => g.Count() > 1)
            .SelectMany(g => g)
            .ToArray();
        foreach (var project in projectsWithDuplicateNames)
        {
            _files[project.Path] = project with { LogicalName = Path.ChangeExtension(root.GetRelativePath(project.Path), null) };
        }
    }
}
