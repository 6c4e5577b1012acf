namespace Spof.Files;

/// <summary>A private temporary folder. It is deleted when it is disposed, or else when the process exits.</summary>
internal sealed class ScratchFolder : IDisposable
{
    /// <summary>
    /// The number of deletion attempts. Another thread can add a file while the folder is being deleted at exit.
    /// </summary>
    private const int DeleteAttempts = 5;

    private readonly ExitCleanup _cleanup;

    /// <summary>Creates the folder.</summary>
    /// <param name="prefix">The prefix of the folder name.</param>
    /// <exception cref="IOException">The folder cannot be created.</exception>
    public ScratchFolder(string prefix) =>
        (Path, _cleanup) = ExitCleanup.RunUnlessExiting(() =>
        {
            var folder = Directory.CreateTempSubdirectory(prefix);
            return (folder.FullName, new ExitCleanup(() => Delete(folder)));
        });

    /// <summary>The full path.</summary>
    public string Path { get; }

    public void Dispose() => _cleanup.Dispose();

    private static void Delete(DirectoryInfo folder)
    {
        // On Windows, Git leaves read-only files, which cannot be deleted.
        var withoutLinks = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            AttributesToSkip = FileAttributes.ReparsePoint,
        };
        foreach (var file in OperatingSystem.IsWindows() ? folder.EnumerateFiles("*", withoutLinks) : [])
        {
            file.IsReadOnly = false;
        }

        for (var attempt = 1; Directory.Exists(folder.FullName); attempt++)
        {
            try
            {
                folder.Delete(recursive: true);
            }
            catch (IOException) when (attempt < DeleteAttempts)
            {
                // The next attempt deletes the new files.
            }
        }
    }
}
