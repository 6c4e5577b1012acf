namespace Spof.Files;

/// <summary>Allows one command at a time to change a repository. The lock is also released when its process ends.</summary>
internal static class RepositoryLock
{
    /// <summary>The name of the lock file, which exists in the root while a command holds the lock.</summary>
    public const string FileName = ".spof.lock";

    private const int WindowsSharingViolation = unchecked((int)0x80070020);
    private const int LinuxWouldBlock = 11;
    private const int BsdWouldBlock = 35;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(50);

    /// <summary>Waits for the lock, and deletes what a killed command has left. Dispose the result to release it.</summary>
    /// <param name="root">The full path of the repository root.</param>
    /// <param name="onWait">Called once if another command holds the lock.</param>
    /// <param name="cancellationToken">Stops the wait.</param>
    /// <exception cref="IOException">The lock file cannot be created, or is a link.</exception>
    public static async Task<IDisposable> AcquireAsync(string root, Action onWait, CancellationToken cancellationToken)
    {
        var path = Path.Join(root, FileName);
        if (new FileInfo(path).LinkTarget is not null)
        {
            throw new IOException($"'{path}' is a symbolic link, which can lead outside the repository. Remove it.");
        }

        for (var isFirst = true; ; isFirst = false)
        {
            if (ExitCleanup.RunUnlessExiting(() => TryLock(path)) is { } held)
            {
                AtomicFileWriter.DeleteLeftovers(root);
                return held;
            }

            if (isFirst)
            {
                onWait();
            }

            await Task.Delay(RetryDelay, cancellationToken);
        }
    }

    private static ExitCleanup? TryLock(string path)
    {
        try
        {
            var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None, FileOptions.DeleteOnClose);
            return new ExitCleanup(file.Dispose);
        }
        catch (IOException problem) when (problem.HResult is WindowsSharingViolation or LinuxWouldBlock or BsdWouldBlock)
        {
            return null;
        }
    }
}
