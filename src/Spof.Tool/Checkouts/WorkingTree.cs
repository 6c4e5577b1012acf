using System.Collections.Immutable;
using Spof.Files;

namespace Spof.Tool.Checkouts;

/// <summary>A tracked input that is not on disk.</summary>
/// <param name="Path">The path of a file or submodule, relative to the scanned folder.</param>
/// <param name="SubmoduleCommit">The commit of a submodule, or an empty string if it is unknown; null for a file.</param>
/// <param name="MissingFolder">The outermost part of the path that is missing.</param>
internal sealed record MissingPath(string Path, string? SubmoduleCommit, string MissingFolder);

/// <summary>How the files on disk differ from the checkout that they belong to. Paths are relative to the scanned folder.</summary>
internal sealed record WorkingTree
{
    /// <inheritdoc cref="IgnoredFiles"/>
    public IgnoredFiles Ignored { get; init; } = IgnoredFiles.None;

    /// <summary>The folders that are on disk, but are other checkouts or copies of this one.</summary>
    public ImmutableArray<string> Copies { get; init; } = [];

    /// <summary>The inputs that belong to the checkout, but are not on disk.</summary>
    public ImmutableArray<MissingPath> Missing { get; init; } = [];

    /// <summary>The message with which Git has refused the checkout or one of its submodules; null if it has not.</summary>
    public string? Refusal { get; init; }

    /// <summary>Returns true if a folder is the root of a clone, worktree or submodule.</summary>
    public static bool IsRepository(string folder) => Path.Exists(Path.Join(folder, ".git"));

    /// <summary>Returns the nearest repository that is or contains a folder; null if there is none.</summary>
    public static string? FindRepository(string? folder) =>
        folder is null || IsRepository(folder) ? folder : FindRepository(Path.GetDirectoryName(folder));

    /// <summary>Returns the text of a file; an empty string if it is missing, unreadable or a link.</summary>
    public static string ReadTextOrEmpty(string path)
    {
        try
        {
            return new FileInfo(path) is { Exists: true, LinkTarget: null, Length: < 1 << 20 } ? RegularFile.ReadText(path) : "";
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    /// <summary>Returns a gap for each missing folder or file, and a note for each copy, unless a pattern excludes it.</summary>
    public IEnumerable<Gap> GetGaps(ImmutableArray<string> excludePatterns)
    {
        if (Missing.IsEmpty && Copies.IsEmpty)
        {
            return [];
        }

        const string CopyReason = "The folder is not read, because it is another checkout or an ignored copy.";
        var excluded = new PathGlobSet(excludePatterns);
        return Missing
            .Where(missing => !GetAncestorsAndSelf(missing.Path).Any(excluded.IsMatch))
            .Select(CreateGap)
            .Distinct()
            .Concat(
                Copies.Where(copy => !excluded.IsMatch(copy)).Select(copy => new Gap(new(copy, 1), CopyReason, GapKind.Note))
            );
    }

    private static IEnumerable<string> GetAncestorsAndSelf(string path) =>
        Enumerable.Range(1, path.Length).Where(end => end == path.Length || path[end] == '/').Select(end => path[..end]);

    private static Gap CreateGap(MissingPath missing) =>
        missing.SubmoduleCommit is { } commit
            ? Gap.CreateForMissingInput(missing.Path, "The submodule is not checked out.") with
            {
                FetchCommand = "git submodule update --init --recursive",
                ContentHash = commit,
            }
            : Gap.CreateForMissingInput(missing.MissingFolder, "The sparse checkout leaves it out.") with
            {
                FetchCommand = "git sparse-checkout disable",
            };
}
