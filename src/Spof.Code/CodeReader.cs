using System.Runtime.CompilerServices;
using Spof.Code.Discovery;
using Spof.Code.Exact;

namespace Spof.Code;

/// <summary>
/// Analyzes the C# source of a repository. Project files are read as data, and packages and targeting packs as metadata. Unless
/// the options request it, nothing is built, restored or downloaded, and no code of the repository runs. An input that cannot be
/// read is reported as a <see cref="Gap"/>, and the analysis continues.
/// </summary>
public sealed class CodeReader
{
    /// <summary>Reads all projects. The result does not depend on the order in which they were read.</summary>
    /// <param name="options">The inputs and settings of the analysis.</param>
    /// <param name="progress">Receives a report after each project; can be null.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    /// <exception cref="InvalidDataException">The binary log cannot be read or contains none of the projects.</exception>
    /// <exception cref="DirectoryNotFoundException">The root or the scanned folder does not exist.</exception>
    public async Task<CodeModel> ReadAsync(
        CodeReaderOptions options,
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        var root = new ScanRoot(options.RootPath, options.FolderPath);
        if (!Directory.Exists(root.Path) || !Directory.Exists(root.Folder))
        {
            throw new DirectoryNotFoundException("The folder to scan does not exist.");
        }

        // Restore first, because the restored packages are inputs of the analysis.
        var restoreGaps = options.ShouldRestorePackages ? await PackageRestore.RunAsync(root, options, cancellationToken) : [];
        var model = await ReadAsync(root, options, progress, cancellationToken);
        return restoreGaps.IsEmpty
            ? model
            : model with
            {
                Gaps = [.. model.Gaps.Concat(restoreGaps).OrderBy(g => g.At).ThenBy(g => g.Reason, StringComparer.Ordinal)],
            };
    }

    private static async Task<CodeModel> ReadAsync(
        ScanRoot root,
        CodeReaderOptions options,
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        var discovery = new ProjectDiscovery(root, new PathGlobSet(options.Exclude).CreateFullPathPredicate(root));
        var discovered = await discovery.FindAsync(root.GetTargetPath(options.TargetPath), cancellationToken);
        if (
            discovered.Count == 0
            && discovery.UnlistedProjects.Count == 0
            && options is { UseDesignTimeBuild: false, BinaryLogPath: null }
        )
        {
            return CreateEmptyModel(root, discovery);
        }

        return await ReadProjectsAsync(new CodeAnalysisRun(root, options, progress, cancellationToken), discovery, discovered);
    }

    /// <summary>Creates the model of a folder without C# projects. It avoids the cost of loading the compiler.</summary>
    private static CodeModel CreateEmptyModel(ScanRoot root, ProjectDiscovery discovery) =>
        new()
        {
            Solutions = [.. discovery.Solutions.Select(root.GetRelativePath)],
            Gaps = [.. discovery.Gaps.Distinct().OrderBy(g => g.At).ThenBy(g => g.Reason, StringComparer.Ordinal)],
        };

    // This is a separate method, because the runtime loads Roslyn when it compiles a method that refers to Roslyn types.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Task<CodeModel> ReadProjectsAsync(
        CodeAnalysisRun analysisRun,
        ProjectDiscovery discovery,
        IReadOnlyList<DiscoveredProject> discovered
    ) => analysisRun.RunAsync(discovery, discovered);
}
