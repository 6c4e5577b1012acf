using System.Formats.Tar;

namespace Spof.Files;

/// <summary>
/// Opens only regular files. Pipes, sockets and devices are rejected, because a pipe without a writer blocks forever and a
/// device may never reach the end of its data.
/// </summary>
internal static class RegularFile
{
    /// <summary>
    /// Opens a regular file for reading. All scanned files must be opened this way, so that <see cref="UnsavedFiles"/> applies.
    /// </summary>
    /// <exception cref="IOException">The file does not exist, is not a regular file, or cannot be opened.</exception>
    /// <exception cref="UnauthorizedAccessException">Access is denied.</exception>
    public static Stream OpenRead(string path)
    {
        if (UnsavedFiles.Open(path) is { } unsaved)
        {
            return unsaved;
        }

        ThrowIfNotRegularFile(path);
        DeferredFile.EnsureContent(path);
        return File.OpenRead(path);
    }

    /// <summary>Opens a regular file to read a part of its text.</summary>
    /// <inheritdoc cref="OpenRead" path="/exception"/>
    public static TextReader OpenText(string path) => Decode(OpenRead(path), leaveOpen: false);

    /// <summary>Returns the text of a regular file.</summary>
    /// <inheritdoc cref="OpenRead" path="/exception"/>
    public static string ReadText(string path)
    {
        using var file = OpenRead(path);
        return ReadText(file);
    }

    /// <summary>
    /// Reads the rest of a stream as UTF-8, unless a byte order mark specifies another encoding. The mark is not part of the
    /// text, and the stream stays open.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static string ReadText(Stream file)
    {
        using var reader = Decode(file, leaveOpen: true);
        return reader.ReadToEnd();
    }

    /// <summary>Verifies that the path is a regular file, so that opening it cannot block.</summary>
    /// <exception cref="IOException">The file does not exist or is not a regular file.</exception>
    public static void ThrowIfNotRegularFile(string path)
    {
        var target = new FileInfo(path).LinkTarget is null ? path : SymbolicLinkResolver.Resolve(path) ?? path;

        // Special files always have length 0, so only empty files need the type check.
        if (
            !OperatingSystem.IsWindows()
            && new FileInfo(target).Length == 0
            && ReadMetadata(target).EntryType != TarEntryType.RegularFile
        )
        {
            throw new IOException("The file is not a regular file.");
        }
    }

    /// <summary>Returns the type and owner of a path, which only the tar API exposes. It reads a regular file, and opens no other.</summary>
    public static TarEntry ReadMetadata(string path)
    {
        using var archive = new MemoryStream();
        using (var writer = new TarWriter(archive, TarEntryFormat.Pax, leaveOpen: true))
        {
            writer.WriteEntry(path, "file");
        }

        archive.Position = 0;
        using var reader = new TarReader(archive);
        return reader.GetNextEntry()!;
    }

    private static StreamReader Decode(Stream file, bool leaveOpen) => new(file, leaveOpen: leaveOpen);
}
