using System.Text;
using Spof.Files;

namespace Spof.Tool.Output;

/// <summary>Files of the scanned repository that a command changes. Their paths come from what was scanned, so that none may lead out of it.</summary>
internal static class RepositoryFile
{
    /// <summary>A byte order mark stays a character of the text, and is written back.</summary>
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <returns>The full path.</returns>
    /// <exception cref="UserError">It leads out of the root, by its name or by a link.</exception>
    public static string Inside(string root, string path) =>
        Path.GetFullPath(path) is var full && new ScanRoot(root).Contains(full)
            ? full
            : throw new UserError($"'{path}' is outside the repository root '{root}'.");

    /// <summary>Empty for a file that is not there.</summary>
    /// <exception cref="UserError">It leads out of the root, or is not in UTF-8.</exception>
    public static string Read(string root, string path)
    {
        try
        {
            if (!File.Exists(Inside(root, path)))
            {
                return "";
            }

            RegularFile.Require(path);
            return Utf8.GetString(File.ReadAllBytes(path));
        }
        catch (DecoderFallbackException)
        {
            throw new UserError($"'{path}' is not UTF-8 encoded and was not changed.");
        }
    }

    /// <summary>Replaces the file in one step and keeps its permissions. The caller holds the lock of <see cref="LockAsync"/>.</summary>
    /// <inheritdoc cref="Inside" path="/exception"/>
    public static void Write(string root, string path, string text) =>
        OutputFile.Write(Inside(root, path), stream => stream.Write(Utf8.GetBytes(text)));

    /// <summary>
    /// Waits until no other command changes the repository. A command takes the lock before it scans, because the scan decides which
    /// lines it changes. Dispose the result to release the lock.
    /// </summary>
    /// <exception cref="IOException">The lock file cannot be created.</exception>
    public static Task<IDisposable> LockAsync(string root, TextWriter stderr, CancellationToken cancellationToken) =>
        RepositoryLock.AcquireAsync(
            root,
            () => stderr.WriteLine("spof: Waiting for another spof command that changes this repository."),
            cancellationToken
        );

    /// <summary>The path as the user would type it here.</summary>
    public static string Shown(string path) =>
        SafeText.MakeSafe(
            Path.GetRelativePath(Directory.GetCurrentDirectory(), path) is var relative
            && relative.StartsWith("..", StringComparison.Ordinal)
                ? path
                : relative
        );
}
