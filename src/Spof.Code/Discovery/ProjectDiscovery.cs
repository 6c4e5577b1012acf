using Spof.Code.Projects;

namespace Spof.Code.Discovery;

/// <summary>Represents a C# project to analyze.</summary>
/// <param name="Path">The full path of the project file.</param>
/// <param name="Solution">The full path of the solution that lists the project; null if there is none.</param>
internal sealed record DiscoveredProject(string Path, string? Solution);

/// <summary>Finds the projects of a folder, a solution or a project file.</summary>
internal sealed class ProjectDiscovery(ScanRoot root, Func<string, bool> isExcluded)
{
    /// <summary>The project types that are skipped without a gap, because they are not compiled or are read elsewhere.</summary>
    private static readonly HashSet<string> IgnoredProjectExtensions = new(StringComparer.OrdinalIgnoreCase)
    {
        ".shproj",
        ".dcproj",
        ".projitems",
    };

    private readonly SortedDictionary<string, string?> _projects = new(ScanRoot.PathComparer);
    private readonly List<Gap> _gaps = [];
    private readonly List<string> _solutions = [];
    private readonly List<string> _unlistedProjects = [];
    private readonly Dictionary<string, string[]> _solutionsByProject = new(ScanRoot.PathComparer);

    public IReadOnlyList<Gap> Gaps => _gaps;

    /// <summary>The full paths of the solutions that were read, starting with those directly in the scanned folder.</summary>
    public IReadOnlyList<string> Solutions => _solutions;

    /// <summary>If the target is a solution, the full paths of the C# projects below its folder that it does not list.</summary>
    public IReadOnlyList<string> UnlistedProjects => _unlistedProjects;

    /// <summary>Returns the full paths of all solutions that list a project.</summary>
    public IReadOnlyList<string> GetContainingSolutions(string project) => _solutionsByProject.GetValueOrDefault(project, []);

    /// <summary>Finds the projects to analyze. A path that cannot be used is reported in <see cref="Gaps"/>.</summary>
    /// <param name="target">The full path of a folder, <c>.sln</c>, <c>.slnx</c>, <c>.slnf</c> or <c>.csproj</c>.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    /// <returns>The projects, sorted by path.</returns>
    public async Task<IReadOnlyList<DiscoveredProject>> FindAsync(string target, CancellationToken cancellationToken)
    {
        if (!root.Contains(target))
        {
            _gaps.Add(
                new Gap(
                    new SourcePosition(Path.GetFileName(target), 1),
                    "The path is outside the scanned root; not read.",
                    GapKind.Error
                )
            );
        }
        else if (Directory.Exists(target))
        {
            await FindInFolderAsync(target, cancellationToken);
        }
        else if (!File.Exists(target))
        {
            _gaps.Add(new Gap(root.CreatePosition(target), "The path does not exist.", GapKind.Error));
        }
        else if (IsSolution(target))
        {
            await AddSolutionAsync(target, cancellationToken);
            _unlistedProjects.AddRange(
                GetFiles(Path.GetDirectoryName(target)!).Where(f => IsProject(f) && !_projects.ContainsKey(f))
            );
        }
        else
        {
            AddProject(target, solution: null, root.CreatePosition(target));
        }

        return [.. _projects.Select(p => new DiscoveredProject(p.Key, p.Value))];
    }

    /// <summary>
    /// Adds every project in the folder, even one that no solution lists, because the deployment manifests in the folder may
    /// refer to it.
    /// </summary>
    private async Task FindInFolderAsync(string folder, CancellationToken cancellationToken)
    {
        var files = GetFiles(folder).ToArray();
        var solutions = files.Where(IsSolution).ToArray();

        // A solution filter lists only a subset of a solution, so filters are skipped if there is a solution.
        if (solutions.Any(s => !IsSolutionFilter(s)))
        {
            solutions = [.. solutions.Where(s => !IsSolutionFilter(s))];
        }

        foreach (var solution in solutions)
        {
            await AddSolutionAsync(solution, cancellationToken);
        }

        foreach (var project in files.Where(f => IsProject(f) || GetUnsupportedLanguage(f) is not null))
        {
            AddProject(project, solution: null, root.CreatePosition(project));
        }

        AddFileBasedApps(folder, files);
    }

    /// <summary>
    /// Adds file-based apps: single C# files with <c>#:</c> directives. A file in the folder of a project belongs to that project.
    /// </summary>
    private void AddFileBasedApps(string folder, string[] files)
    {
        var projectFolders = files.Where(IsProject).Select(f => Path.GetDirectoryName(f)!).ToHashSet(ScanRoot.PathComparer);
        foreach (var file in files.Where(f => FileBasedApp.IsSourcePath(f) && !IsInProject(f) && root.Contains(f)))
        {
            try
            {
                if (FileBasedApp.HasDirectives(file))
                {
                    _projects.TryAdd(file, null);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
            {
                _gaps.Add(new Gap(root.CreatePosition(file), $"File cannot be read: {FileReadErrors.Describe(e)}."));
            }
        }

        bool IsInProject(string path) =>
            Path.GetDirectoryName(path) is { } parent
            && parent.Length >= folder.Length
            && (projectFolders.Contains(parent) || IsInProject(parent));
    }

    /// <summary>Returns the solutions, projects and C# files below a folder.</summary>
    private IEnumerable<string> GetFiles(string folder) =>
        new FolderWalker(root, _gaps) { ShouldSkipFolder = isExcluded }
            .EnumerateFiles(folder)
            .Where(f => IsSolution(f) || f.EndsWith("proj", StringComparison.OrdinalIgnoreCase) || FileBasedApp.IsSourcePath(f))
            .Where(f => !isExcluded(f));

    private async Task AddSolutionAsync(string path, CancellationToken cancellationToken)
    {
        var (solution, projects) = await SolutionReader.ReadAsync(root, path, _gaps, cancellationToken);
        _solutions.Add(solution);
        foreach (var project in projects.Select(listed => root.MatchCase(listed, root.CreatePosition(path), _gaps)))
        {
            if (!isExcluded(project))
            {
                _solutionsByProject[project] = [.. GetContainingSolutions(project), solution];
                AddProject(project, solution, root.CreatePosition(path));
            }
        }
    }

    private void AddProject(string project, string? solution, SourcePosition listedAt)
    {
        if (!root.Contains(project))
        {
            _gaps.Add(new Gap(listedAt, $"Project '{Path.GetFileName(project)}' is outside the scanned root; not read."));
        }
        else if (IsProject(project))
        {
            if (File.Exists(project))
            {
                _projects.TryAdd(project, solution);
            }
            else
            {
                _gaps.Add(new Gap(listedAt, $"Project '{root.GetRelativePath(project)}' does not exist.", GapKind.Error));
            }
        }
        else if (Path.GetExtension(project) is { Length: > 0 } extension && !IgnoredProjectExtensions.Contains(extension))
        {
            _gaps.Add(
                new Gap(root.CreatePosition(project), $"{GetUnsupportedLanguage(project) ?? extension} project; not read.")
            );
        }
    }

    private static string? GetUnsupportedLanguage(string path) =>
        Path.GetExtension(path).ToUpperInvariant() switch
        {
            ".VBPROJ" => "Visual Basic",
            ".FSPROJ" => "F#",
            _ => null,
        };

    private static bool IsSolution(string path) => Path.GetExtension(path).ToUpperInvariant() is ".SLN" or ".SLNX" or ".SLNF";

    private static bool IsProject(string path) => path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase);

    private static bool IsSolutionFilter(string path) => path.EndsWith(".slnf", StringComparison.OrdinalIgnoreCase);
}
