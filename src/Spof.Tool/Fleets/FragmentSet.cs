using Spof.Files;
using Spof.Model.Json;

namespace Spof.Tool.Fleets;

/// <summary>The fragments in some files and folders, one for each repository. The same fragment twice is one; a file that is broken is a repository that was not read.</summary>
internal static class FragmentSet
{
    /// <exception cref="UserError">A path does not exist, or two fragments of one repository differ.</exception>
    public static Dictionary<string, StoredFragment> Read(IEnumerable<string> paths, ScanBudget budget)
    {
        var all = new Dictionary<string, StoredFragment>(StringComparer.Ordinal);
        foreach (
            var same in paths.SelectMany(path => InPath(path, budget)).GroupBy(f => f.Head.Repository, StringComparer.Ordinal)
        )
        {
            // An attempt that failed gives way to one that did not.
            var read = same.Where(f => f.Head.Error is null).ToArray();
            all.Add(
                same.Key,
                read.Length == 0 ? same.MinBy(f => f.Head.Error, StringComparer.Ordinal)!
                    : read.Skip(1).All(f => f.Lines.Span.SequenceEqual(read[0].Lines.Span)) ? read[0]
                    : throw new UserError(
                        $"Two different fragments are named '{same.Key}'. Pass one of them with --changed, or give each repository a unique name."
                    )
            );
        }

        return all;
    }

    /// <summary>One whose body cannot be read stands for a repository that was not.</summary>
    public static Fragment Open(StoredFragment stored)
    {
        try
        {
            return stored.Open();
        }
        catch (System.Text.Json.JsonException)
        {
            return Fragment.OfFailure(stored.Head.Repository, stored.Head.Tool, "its fragment is corrupt");
        }
    }

    private static IEnumerable<StoredFragment> InPath(string path, ScanBudget budget)
    {
        if (!Directory.Exists(path))
        {
            return File.Exists(path) ? InFile(path, null, budget) : throw new UserError($"The path '{path}' does not exist.");
        }

        // The folder of a fleet says which repositories there are to be, also where a worker has died before it came to them.
        var work = new WorkFolder(path);
        return work.Names() is { } names
            ? names.SelectMany(name =>
                File.Exists(work.FragmentOf(name))
                    ? InFile(work.FragmentOf(name), name, budget)
                    : [Failed(name, "its scan has not finished")]
            )
            : Directory
                .EnumerateFiles(path, "*" + FragmentFile.Extension)
                .SelectMany(file => InFile(file, null, budget))
                .Concat(
                    Directory
                        .EnumerateDirectories(path)
                        .Where(folder => new DirectoryInfo(folder).LinkTarget is null)
                        .SelectMany(folder => InPath(folder, budget))
                );
    }

    /// <param name="path">The file.</param>
    /// <param name="name">Its repository, where its place tells that; else it is called after the file.</param>
    /// <param name="budget">The budget of the merge.</param>
    private static List<StoredFragment> InFile(string path, string? name, ScanBudget budget)
    {
        try
        {
            using var stream = RegularFile.OpenRead(NamedPath.Check(path));
            budget.AddInput(stream.Name, stream.Length);
            return FragmentFile.Read(stream, budget.MaxUnpackRatio);
        }
        catch (Exception problem) when (problem is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            name ??=
                Path.GetFileName(path) is var file && file.EndsWith(FragmentFile.Extension, StringComparison.Ordinal)
                    ? file[..^FragmentFile.Extension.Length]
                    : "";
            return FragmentHead.IsRepositoryName(name)
                ?
                [
                    Failed(
                        name,
                        problem is InvalidDataException
                            ? $"its fragment is corrupt. {problem.Message}"
                            : "its fragment cannot be opened"
                    ),
                ]
                : throw new UserError($"'{path}' is not a fragment: {problem.Message}");
        }
    }

    private static StoredFragment Failed(string name, string reason) =>
        FragmentFile.Store(Fragment.OfFailure(name, CommandLine.Version, reason));
}
