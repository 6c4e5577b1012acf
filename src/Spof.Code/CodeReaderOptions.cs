using Spof.Code.Caching;

namespace Spof.Code;

/// <summary>Specifies the inputs and settings of a <see cref="CodeReader"/>.</summary>
public sealed record CodeReaderOptions
{
    /// <summary>
    /// The root of the repository. Build files between it and the scanned folder apply. Nothing outside it is read.
    /// </summary>
    public required string RootPath { get; init; }

    /// <summary>
    /// The folder to scan, either absolute or relative to the root; null for the root. All paths in the result are relative to
    /// it.
    /// </summary>
    public string? FolderPath { get; init; }

    /// <summary>
    /// A folder, <c>.sln</c>, <c>.slnx</c>, <c>.slnf</c> or <c>.csproj</c> inside the root, either absolute or relative to the
    /// scanned folder; null for the scanned folder.
    /// </summary>
    public string? TargetPath { get; init; }

    /// <summary>
    /// Patterns for the projects, sources and configuration files to skip, such as <c>**/samples/**</c>. They are relative to the
    /// scanned folder.
    /// </summary>
    public ImmutableArray<string> Exclude { get; init; } = [];

    /// <summary>
    /// True to get the compiler arguments of each project from the installed SDK. This evaluates the project files and runs their
    /// targets, as an IDE does when it opens the repository.
    /// </summary>
    public bool UseDesignTimeBuild { get; init; }

    /// <summary>
    /// True to restore the packages of the scanned projects first. This evaluates project files, queries the configured feeds,
    /// and writes to the repository and the package folder.
    /// </summary>
    public bool ShouldRestorePackages { get; init; }

    /// <summary>The packages to treat as missing, in order to compare the result with that of a scan that lacked them.</summary>
    public IReadOnlyList<ProjectPackages> IgnoredPackages { get; init; } = [];

    /// <summary>True to skip the entry point analysis, in order to measure its cost. Each program then reports a gap.</summary>
    public bool ShouldSkipEntryPoints { get; init; }

    /// <summary>True to set <see cref="CodeProject.ProcessLocalUses"/>. That binds much code, and only an edit that adds an instance needs it.</summary>
    public bool ShouldFindProcessLocalUses { get; init; }

    /// <summary>The path of an MSBuild binary log from which to take the compiler arguments; null for none.</summary>
    public string? BinaryLogPath { get; init; }

    /// <summary>The folder in which results are cached; null to disable caching.</summary>
    public string? CacheFolder { get; init; }

    /// <summary>The cache in memory that this analysis shares with others in the same process. By default, there is none.</summary>
    public CompilationCache Compilations { get; init; } = CompilationCache.None;

    /// <summary>The budget of the enclosing scan; null to use a new budget with the default step limit.</summary>
    public ScanBudget? Budget { get; init; }

    /// <summary>The maximum number of projects to analyze concurrently; 0 for the number of processors.</summary>
    public int MaxParallelism { get; init; }

    /// <summary>
    /// The environment to analyze, such as "Production"; null for no specific one. Its configuration files are used even if its
    /// name is that of a development environment.
    /// </summary>
    public string? Environment { get; init; }
}

/// <summary>Reports the progress of a <see cref="CodeReader"/>.</summary>
/// <param name="Done">The number of completed projects.</param>
/// <param name="Total">The total number of projects.</param>
/// <param name="Project">The relative path of the project that just completed.</param>
/// <param name="Slowest">The relative path of the longest-running project in progress; null if there is none.</param>
public readonly record struct CodeProgress(int Done, int Total, string Project, string? Slowest = null)
{
    /// <summary>
    /// If the report counts programs instead of projects, the work for the one that just completed; otherwise null.
    /// </summary>
    public CallGraphStatistics? CallGraph { get; init; }
}
