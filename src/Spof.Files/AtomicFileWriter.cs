using System.Text.RegularExpressions;
using Spof.Model;

namespace Spof.Files;

/// <summary>
/// Writes a temporary file next to a target file and then replaces the target atomically. Without a call to
/// <see cref="Commit"/>, the temporary file is deleted on disposal or at process exit.
/// </summary>
internal sealed partial class AtomicFileWriter : IDisposable
{
    /// <summary>The file extension of the temporary file.</summary>
    public const string TemporaryExtension = ".partial";

    private readonly string _targetPath;
    private readonly string _temporaryPath;
    private readonly ExitCleanup _cleanup;

    /// <summary>Creates the temporary file.</summary>
    /// <param name="target">The full path of the file to create or replace. A link is replaced, not followed.</param>
    /// <param name="mode">The Unix permissions; null for the permissions and owner of the existing file, or else the defaults.</param>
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
        var keepsOwner = mode is null;
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = mode ??= File.Exists(target) ? File.GetUnixFileMode(target) : null;
        }

        (Stream, _cleanup) = ExitCleanup.RunUnlessExiting(() =>
            (new FileStream(path, options), new ExitCleanup(() => File.Delete(path)))
        );

        if (keepsOwner)
        {
            FileOwner.Inherit(path, target);
        }

        // The umask may have removed permissions.
        if (!OperatingSystem.IsWindows() && mode is { } wanted && File.GetUnixFileMode(Stream.SafeFileHandle) != wanted)
        {
            File.SetUnixFileMode(Stream.SafeFileHandle, wanted);
        }
    }

    /// <summary>The readable and writable stream of the temporary file.</summary>
    public FileStream Stream { get; }

    [GeneratedRegex($@"\.[0-9a-f]{{32}}\{TemporaryExtension}\z")]
    private static partial Regex TemporarySuffix { get; }

    /// <summary>Deletes the temporary files that killed processes have left in a folder and its subfolders.</summary>
    public static void DeleteLeftovers(string folder)
    {
        var walker = new FolderWalker(new(folder), gaps: new List<Gap>()) { IncludeHiddenFolders = true };
        foreach (var path in walker.EnumerateFiles(folder).Where(path => TemporarySuffix.IsMatch(path)))
        {
            try
            {
                RegularFile.ThrowIfNotRegularFile(path);
                File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
                File.Delete(path);
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                // A running process has the file open, or it belongs to another user.
            }
        }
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
