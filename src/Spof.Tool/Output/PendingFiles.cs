using System.Text;
using Spof.Files;

namespace Spof.Tool.Output;

/// <summary>Collects the new texts of several files of a repository, and changes none of them until all are on disk.</summary>
/// <param name="root">The full path of the repository root.</param>
internal sealed class PendingFiles(string root)
{
    private readonly OrderedDictionary<string, string> _textsByPath = [];

    /// <summary>Returns the pending text of a file, or else its text on disk.</summary>
    /// <inheritdoc cref="RepositoryFile.Read" path="/exception"/>
    public string Read(string path) => _textsByPath.TryGetValue(path, out var text) ? text : RepositoryFile.Read(root, path);

    /// <summary>Sets the text that <see cref="Write"/> gives a file.</summary>
    /// <inheritdoc cref="RepositoryFile.RequireInsideRoot" path="/exception"/>
    public void Set(string path, string text) => _textsByPath[RepositoryFile.RequireInsideRoot(root, path)] = text;

    /// <summary>Stores each text under a temporary name, and then renames the files, which needs no space.</summary>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public void Write()
    {
        List<AtomicFileWriter> staged = [];
        try
        {
            foreach (var (path, text) in _textsByPath)
            {
                Stage(path, text, staged);
            }

            ExitCleanup.RunUnlessExiting(() =>
            {
                staged.ForEach(file => file.Commit());
                return staged.Count;
            });
        }
        finally
        {
            staged.ForEach(file => file.Dispose());
        }
    }

    private void Stage(string path, string text, List<AtomicFileWriter> staged)
    {
        try
        {
            var target = new ScanRoot(root).Resolve(path)!;
            if (Path.Exists(target))
            {
                // A rename would also replace a pipe or a read-only file.
                RegularFile.ThrowIfNotRegularFile(target);
                File.OpenHandle(target, access: FileAccess.Write, share: FileShare.ReadWrite).Dispose();
            }

            FileOwner.CreateFolder(Path.GetDirectoryName(target)!);
            staged.Add(new AtomicFileWriter(target, bufferSize: 0));
            staged[^1].Stream.Write(Encoding.UTF8.GetBytes(text));
            staged[^1].Stream.Flush(flushToDisk: true);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            var name = RepositoryFile.GetDisplayPath(path);
            throw new IOException($"Nothing was written, because '{name}' cannot be written: {problem.Message}", problem);
        }
    }
}
