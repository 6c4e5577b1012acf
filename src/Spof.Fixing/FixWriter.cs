using System.Text;
using Spof.Files;

namespace Spof.Fixing;

/// <summary>Writes the files of a plan: all of them, or none.</summary>
/// <remarks>
/// No file system replaces several files at once. So every file is first stored under a temporary name, and the renames that
/// follow need no space. Their order makes it harmless if the process is killed between two of them.
/// </remarks>
/// <param name="files">The files as the plan has read them.</param>
internal sealed class FixWriter(EditableFiles files)
{
    /// <summary>Changes the files. A symbolic link stays a link.</summary>
    /// <exception cref="IOException">A file has changed since it was read, or cannot be written.</exception>
    public void Write(FixPlan plan)
    {
        var changes = OrderForWriting(plan);
        var staged = new List<StagedChange>();
        try
        {
            foreach (var change in changes)
            {
                Stage(change, staged);
            }

            if (staged.Find(file => !files.IsAsRead(file.Change)) is { } stale)
            {
                throw new IOException($"Nothing was written, because '{stale.Change.Path}' has changed since the scan.");
            }

            // A signal must not end the process between two renames.
            if (ExitCleanup.RunUnlessExiting(() => Commit(staged)) is { } failure)
            {
                throw failure;
            }
        }
        finally
        {
            staged.ForEach(file => file.Dispose());
        }
    }

    /// <summary>
    /// Returns the changes so that each needs only earlier ones: package references, the new classes that use them, the code
    /// that calls those, the manifests, and last the instance counts.
    /// </summary>
    public static List<FileChange> OrderForWriting(FixPlan plan)
    {
        var stepsByPath = plan.GetFixes(FixStatus.Fixable)
            .SelectMany(fix => fix.Steps)
            .SelectMany(step => step.Changes, (step, change) => (change.Path, Step: step))
            .ToLookup(item => item.Path, item => item.Step);
        return
        [
            .. plan
                .Changes.OrderBy(change => stepsByPath[change.Path].Any(step => step.AddsInstance))
                .ThenBy(change => !stepsByPath[change.Path].Any(step => step.ChangesCode))
                .ThenBy(change => Path.GetExtension(change.Path) is not ".props")
                .ThenBy(change => Path.GetExtension(change.Path) is not ".csproj")
                .ThenBy(change => !change.IsNewFile),
        ];
    }

    /// <summary>Stores the new text of a file, and its old text for a rollback, which must need no space either.</summary>
    private void Stage(FileChange change, List<StagedChange> staged)
    {
        if (files.GetRealPath(change.Path) is not { } path || staged.Exists(other => other.Path == path))
        {
            throw new IOException($"Nothing was written, because '{change.Path}' has moved since the scan or is edited twice.");
        }

        try
        {
            var file = new StagedChange(change, path);
            staged.Add(file);
            file.Store();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            throw DescribeFailure(change, problem);
        }
    }

    /// <summary>Renames the files. If one fails, restores the earlier ones and returns the error; otherwise returns null.</summary>
    private static IOException? Commit(List<StagedChange> staged)
    {
        var committed = new Stack<StagedChange>();
        foreach (var file in staged)
        {
            try
            {
                file.Commit();
                committed.Push(file);
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                return RollBack(committed) ?? DescribeFailure(file.Change, problem);
            }
        }

        return null;
    }

    private static IOException? RollBack(Stack<StagedChange> committed)
    {
        try
        {
            for (; committed.Count > 0; committed.Pop())
            {
                committed.Peek().RollBack();
            }

            return null;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            var paths = string.Join(", ", committed.Select(file => file.Change.Path));
            return new($"Only some files were changed, and they cannot be restored: {paths}. {problem.Message}");
        }
    }

    private static IOException DescribeFailure(FileChange change, Exception problem) =>
        new($"Nothing was written, because '{change.Path}' cannot be written: {problem.Message}");

    /// <summary>A change whose two texts are in temporary files.</summary>
    /// <param name="Change">The change.</param>
    /// <param name="Path">The full path of the file, without symbolic links.</param>
    private sealed record StagedChange(FileChange Change, string Path) : IDisposable
    {
        private AtomicFileWriter? _after;
        private AtomicFileWriter? _before;

        public void Store()
        {
            Store(_after = new(Path, bufferSize: 0), Change.After);
            if (!Change.IsNewFile)
            {
                Store(_before = new(Path, bufferSize: 0), Change.Before);
            }
        }

        public void Commit() => _after!.Commit();

        public void RollBack()
        {
            if (_before is null)
            {
                File.Delete(Path);
            }
            else
            {
                _before.Commit();
            }
        }

        public void Dispose()
        {
            _after?.Dispose();
            _before?.Dispose();
        }

        private static void Store(AtomicFileWriter file, string text)
        {
            file.Stream.Write(Encoding.UTF8.GetBytes(text));
            file.Stream.Flush(flushToDisk: true);
        }
    }
}
