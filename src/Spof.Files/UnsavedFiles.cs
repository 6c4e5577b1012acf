using System.Text;

namespace Spof.Files;

/// <summary>
/// Holds the text of the files that are open in an editor, or that a fix would change. Within
/// <see cref="RunAsync"/>, <see cref="RegularFile"/> returns
/// this text instead of the content on disk. Of the files that do not exist on disk, only C# files in a project folder are scanned.
/// </summary>
internal sealed class UnsavedFiles
{
    private static readonly AsyncLocal<UnsavedFiles?> Current = new();

    private readonly Dictionary<string, byte[]> _contentsByPath = new(ScanRoot.PathComparer);

    /// <summary>Takes a snapshot of the open files.</summary>
    /// <param name="textsByPath">The text of each file, by its full path.</param>
    public UnsavedFiles(IEnumerable<KeyValuePair<string, string>> textsByPath)
    {
        foreach (var (path, text) in textsByPath)
        {
            var content = Encoding.UTF8.GetBytes(text);
            _contentsByPath[path] = content;
            _contentsByPath.TryAdd(SymbolicLinkResolver.Resolve(path) ?? path, content);
        }
    }

    /// <summary>Takes a snapshot of texts that replace or add to those that the current work reads.</summary>
    /// <param name="textsByPath">The text of each file, by its full path.</param>
    public static UnsavedFiles Extend(IEnumerable<KeyValuePair<string, string>> textsByPath)
    {
        var extended = new UnsavedFiles(textsByPath);
        foreach (var (path, content) in Current.Value?._contentsByPath ?? [])
        {
            extended._contentsByPath.TryAdd(path, content);
        }

        return extended;
    }

    /// <summary>Returns the full paths of the files in or below a folder that do not exist on disk.</summary>
    public static IEnumerable<string> ListNewFiles(string folder) =>
        Current.Value?._contentsByPath.Keys.Where(path =>
            path.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal) && !Path.Exists(path)
        )
        ?? [];

    /// <summary>Opens the editor's text of a file as UTF-8, or returns null if the file is read from disk.</summary>
    public static Stream? Open(string path)
    {
        if (Current.Value?._contentsByPath is not { Count: > 0 } contents)
        {
            return null;
        }

        var file = new FileInfo(path);
        var content = contents.GetValueOrDefault(file.FullName);
        if (content is null && file.LinkTarget is not null && SymbolicLinkResolver.Resolve(file.FullName) is { } target)
        {
            content = contents.GetValueOrDefault(target);
        }

        return content is null ? null : new MemoryStream(content, writable: false);
    }

    /// <summary>Runs work that reads these texts. Only the work and the tasks and threads that it starts see them.</summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> work)
    {
        Current.Value = this;
        return await work();
    }
}
