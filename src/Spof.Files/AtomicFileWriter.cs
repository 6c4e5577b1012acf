namespace Spof.Files;

/// <summary>
/// Writes a temporary file next to a target file and then replaces the target atomically. Without a call to
/// <see cref="Commit"/>, the temporary file is deleted on disposal or at process exit.
/// </summary>
internal sealed class AtomicFileWriter : IDisposable
{
    /// <summary>The file extension of the temporary file.</summary>
    public const string TemporaryExtension = ".partial";

    private readonly string _targetPath;
    private readonly string _temporaryPath;
    private readonly ExitCleanup _cleanup;

    /// <summary>Creates the temporary file.</summary>
    /// <param name="target">The full path of the file to create or replace. A link is replaced, not followed.</param>
    /// <param name="mode">The Unix permissions; null for those of the existing file, or else the default.</param>
    /// <param name="bufferSize">The size of the write buffer, in bytes.</param>
    /// <exception cref="IOException">The file cannot be created.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder is read-only.</exception>
    public AtomicFileWriter(string target, UnixFileMode? mode = null, int bufferSize = 4096)
    {
        // The process ID would not be unique: two machines or containers can share a disk.
        var path = $"{target}.{Guid.NewGuid():N}{TemporaryExtension}";
        (_targetPath, _temporaryPath) = (target, path);
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            Share = FileShare.Delete,
            BufferSize = bufferSize,
        };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = mode ??= File.Exists(target) ? File.GetUnixFileMode(target) : null;
        }

        (Stream, _cleanup) = ExitCleanup.RunUnlessExiting(() =>
            (new FileStream(path, options), new ExitCleanup(() => File.Delete(path)))
        );

        // The umask may have removed permissions.
        if (!OperatingSystem.IsWindows() && mode is { } wanted && File.GetUnixFileMode(Stream.SafeFileHandle) != wanted)
        {
            File.SetUnixFileMode(Stream.SafeFileHandle, wanted);
        }
    }

    /// <summary>The readable and writable stream of the temporary file.</summary>
    public FileStream Stream { get; }

    /// <summary>Deletes the temporary files of a target that a killed process left. The caller must be the only writer.</summary>
    /// <exception cref="IOException">A file cannot be deleted.</exception>
    public static void DeleteLeftovers(string target)
    {
        var pattern = $"{Path.GetFileName(target)}.{new string('?', $"{Guid.Empty:N}".Length)}{TemporaryExtension}";
        Array.ForEach(
            Directory.GetFiles(Path.GetDirectoryName(target)!, pattern, new EnumerationOptions { AttributesToSkip = 0 }),
            File.Delete
        );
    }

    /// <summary>Closes the stream and replaces the file.</summary>
    /// <exception cref="IOException">The content cannot be written; the file is unchanged.</exception>
    public void Commit()
    {
        Stream.Dispose();
        if (OperatingSystem.IsWindows() && File.Exists(_targetPath))
        {
            // This keeps the access control list.
            File.Replace(_temporaryPath, _targetPath, destinationBackupFileName: null);
        }
        else
        {
            File.Move(_temporaryPath, _targetPath, overwrite: true);
        }
    }

    public void Dispose()
    {
        _cleanup.Dispose();
        Stream.Dispose();
    }
}
