using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>A package with a version or a range.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="Range">The versions.</param>
/// <param name="Owner">The package or project that requests them; null for the project of the graph.</param>
internal sealed record PackageUse(string Id, VersionRange Range, string? Owner = null)
{
    /// <summary>Returns true if the package has an ID, whose letter case does not matter.</summary>
    public bool Is(string id) => Id.Equals(id, StringComparison.OrdinalIgnoreCase);
}

/// <summary>Provides the package graphs of the projects that a fix can affect.</summary>
internal interface IPackageGraphs
{
    /// <summary>The graphs of all projects, tests included. They are read as they are enumerated.</summary>
    IEnumerable<PackageGraph> All { get; }

    /// <summary>Returns the graph of a project, followed by those of all projects that reference it, directly or not.</summary>
    IReadOnlyList<PackageGraph> GetAffected(Project project);
}

/// <summary>What is known about the packages of one project, in all its target frameworks.</summary>
/// <param name="Name">The name of the project, for messages.</param>
internal sealed record PackageGraph(string Name)
{
    /// <summary>The references of the project itself, with evaluated versions.</summary>
    public IReadOnlyList<PackageUse> Direct { get; init; } = [];

    /// <summary>The requests of its packages, and of the projects that it references.</summary>
    public IReadOnlyList<PackageUse> Indirect { get; init; } = [];

    /// <summary>The versions that a restore has selected; empty if there was none.</summary>
    public IReadOnlyList<PackageUse> Resolved { get; init; } = [];

    /// <summary>The versions that are managed centrally; null if the project does not use that feature.</summary>
    public IReadOnlyList<PackageUse>? Central { get; init; }

    /// <summary>True if the <see cref="Central"/> versions also apply to indirect references.</summary>
    public bool PinsIndirect { get; init; }

    /// <summary>The name of its lock file; null if it has none.</summary>
    public string? LockFile { get; init; }

    /// <summary>The package or project whose dependencies are not known for lack of a restore; null if all are known.</summary>
    public string? Unread { get; init; }

    /// <summary>The versions that NuGet keeps even if another package requires a later one, which fails the restore.</summary>
    public IEnumerable<PackageUse> Pinned =>
        Direct.Concat(PinsIndirect ? (Central ?? []).Where(use => !Direct.Any(own => own.Is(use.Id))) : []);

    /// <summary>Returns the paths that the lock file of a project can have, in the order in which NuGet tries them.</summary>
    /// <param name="projectPath">The path of the project file.</param>
    /// <param name="customPath">The property <c>NuGetLockFilePath</c>; null or empty if it is not set.</param>
    public static IEnumerable<string> GetLockFilePaths(string projectPath, string? customPath)
    {
        var project = Path.GetFileNameWithoutExtension(projectPath).Replace(' ', '_');
        string[] names = string.IsNullOrEmpty(customPath)
            ? [$"packages.{project}.lock.json", "packages.lock.json"]
            : [customPath!.Replace('\\', '/')];
        return names.Select(name => Path.Combine(Path.GetDirectoryName(projectPath)!, name));
    }

    /// <summary>Returns the known versions of a package in the project, whoever references it.</summary>
    public IEnumerable<PackageUse> Find(string id) =>
        Direct.Concat(Resolved.Count > 0 ? Resolved : Indirect).Where(use => use.Is(id));

    /// <summary>Returns the graph with the result of a restore.</summary>
    /// <param name="file">The content of <c>project.assets.json</c> or of a lock file; null adds nothing.</param>
    public PackageGraph WithRestore(JsonValue? file)
    {
        var libraries = (
            from target in (file?["targets"] ?? file?["dependencies"])?.Members ?? []
            from library in target.Value.Members
            let name = library.Name.Split('/')
            select (Id: name[0], Version: library.Value["resolved"]?.Text ?? name.Last(), Entry: library.Value)
        ).ToList();
        var requests =
            from library in libraries
            from dependency in library.Entry["dependencies"]?.Members ?? []
            select new PackageUse(dependency.Name, new(dependency.Value.Text), library.Id);
        return this with
        {
            Resolved = [.. libraries.Select(library => new PackageUse(library.Id, new(library.Version)))],
            Indirect = [.. Indirect, .. requests],
        };
    }
}
