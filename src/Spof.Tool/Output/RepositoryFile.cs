using System.Text;
using Spof.Files;

namespace Spof.Tool.Output;

/// <summary>Reads and writes the files that a command changes in the scanned repository.</summary>
/// <remarks>The paths come from scanned content, so each one is checked to be inside the repository root.</remarks>
internal static class RepositoryFile
{
    /// <summary>Strict UTF-8. A byte order mark is kept as a character of the text, so it is written back.</summary>
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>Returns the full path of a file that must be inside the root.</summary>
    /// <exception cref="UserError">The path, or a symbolic link in it, points outside the root.</exception>
    public static string RequireInsideRoot(string root, string path)
    {
        var fullPath = Path.GetFullPath(path);
        return new ScanRoot(root).Contains(fullPath)
            ? fullPath
            : throw new UserError($"'{path}' is outside the repository root '{root}'.");
    }

    /// <summary>Returns the text of a file, or an empty string if the file does not exist.</summary>
    /// <exception cref="UserError">The file is outside the root or is not UTF-8 encoded.</exception>
    public static string Read(string root, string path)
    {
        try
        {
            if (!File.Exists(RequireInsideRoot(root, path)))
            {
                return "";
            }

            RegularFile.ThrowIfNotRegularFile(path);
            return Utf8.GetString(File.ReadAllBytes(path));
        }
        catch (DecoderFallbackException)
        {
            throw new UserError($"'{path}' is not UTF-8 encoded and was not changed.");
        }
    }

    /// <summary>
    /// Replaces the file in one step and keeps its permissions. The caller holds the lock of <see cref="LockAsync"/>.
    /// </summary>
    /// <inheritdoc cref="RequireInsideRoot" path="/exception"/>
    public static void Write(string root, string path, string text) =>
        OutputFile.Write(RequireInsideRoot(root, path), stream => stream.Write(Utf8.GetBytes(text)));

    /// <summary>
    /// Waits until no other command changes the repository. A command takes the lock before it scans, because the scan
    /// decides which lines it changes. Dispose the result to release the lock.
    /// </summary>
    /// <exception cref="IOException">The lock file cannot be created.</exception>
    public static Task<IDisposable> LockAsync(string root, TextWriter stderr, CancellationToken cancellationToken) =>
        RepositoryLock.AcquireAsync(
            root,
            () => stderr.WriteLine("spof: Waiting for another spof command that changes this repository."),
            cancellationToken
        );

    /// <summary>Returns the path relative to the current folder, or unchanged if it is outside that folder.</summary>
    public static string GetDisplayPath(string path)
    {
        var relativePath = Path.GetRelativePath(Directory.GetCurrentDirectory(), path);
        var isOutside = relativePath.StartsWith("..", StringComparison.Ordinal);
        return SafeText.MakeSafe(isOutside ? path : relativePath);
    }
}
