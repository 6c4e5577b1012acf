using Spof.Files;

namespace Spof.Tool.Output;

/// <summary>Writes an output file.</summary>
/// <remarks>
/// A regular file is replaced atomically. For a symbolic link, its target is replaced. Devices and pipes cannot be replaced, so
/// they are written to directly.
/// </remarks>
internal static class OutputFile
{
    /// <summary>Writes the content that a callback produces to a path, and creates the parent folder if it is missing.</summary>
    /// <exception cref="IOException">The path cannot be written.</exception>
    /// <exception cref="UserError">A symbolic link in the path points outside its repository.</exception>
    public static void Write(string path, Action<Stream> write)
    {
        path = CommandLinePath.Validate(path);
        var target = SymbolicLinkResolver.Resolve(path) ?? throw new IOException($"The links in '{path}' cannot be resolved.");
        if (TryOpenDeviceOrPipe(path) is { } deviceOrPipe)
        {
            using (deviceOrPipe)
            {
                write(deviceOrPipe);
            }

            return;
        }

        FileOwner.CreateFolder(Path.GetDirectoryName(target)!);
        using var file = new AtomicFileWriter(target);
        write(file.Stream);
        file.Stream.Flush(flushToDisk: true);
        file.Commit();
    }

    /// <summary>Opens the path if it is a device or a pipe. Returns null if it is a regular file or does not exist.</summary>
    /// <remarks>
    /// Only a regular file supports setting its length. The test uses the opened stream, because an open pipe (/dev/stdout,
    /// process substitution) has no real path. The stream is left open, because a pipe may be opened only once.
    /// </remarks>
    private static FileStream? TryOpenDeviceOrPipe(string path)
    {
        FileStream stream;
        try
        {
            stream = new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        }
        catch (Exception problem) when (problem is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }

        try
        {
            stream.SetLength(stream.Length);
        }
        catch (Exception problem) when (problem is NotSupportedException or IOException)
        {
            return stream;
        }

        stream.Dispose();
        return null;
    }
}
