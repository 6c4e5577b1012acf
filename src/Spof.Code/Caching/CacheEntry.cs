using System.Security.Cryptography;
using System.Text;

namespace Spof.Code.Caching;

/// <summary>
/// Reads and writes cache files. A file consists of a checksum of its key and content, followed by the content, so truncated,
/// modified and renamed files are rejected. On Unix, files that other users can access are rejected too.
/// </summary>
internal static class CacheEntry
{
    private const UnixFileMode OwnerOnlyMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Reads a cache file and verifies that it is intact and belongs to the key.</summary>
    /// <returns>The content, or null if the checksum or the permissions of the file are invalid.</returns>
    /// <exception cref="IOException">There is no such file, or it cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">Access is denied.</exception>
    public static Stream? Open(string path, string key)
    {
        RegularFile.ThrowIfNotRegularFile(path);
        using var file = File.OpenRead(path);
        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(file.SafeFileHandle) & ~OwnerOnlyMode) != 0)
        {
            return null;
        }

        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        const int HashSize = SHA256.HashSizeInBytes;
        if (bytes.Length <= HashSize)
        {
            return null;
        }

        var isIntact = ComputeChecksum(key, bytes.AsSpan(HashSize)).AsSpan().SequenceEqual(bytes.AsSpan(0, HashSize));
        return isIntact ? new MemoryStream(bytes, HashSize, bytes.Length - HashSize, writable: false) : null;
    }

    /// <summary>Writes the file atomically, so that a concurrent scan sees either the old or the new content.</summary>
    public static void Write(string path, string key, ReadOnlySpan<byte> content)
    {
        using var file = new AtomicFileWriter(path, OwnerOnlyMode);
        file.Stream.Write(ComputeChecksum(key, content));
        file.Stream.Write(content);
        file.Commit();
    }

    private static byte[] ComputeChecksum(string key, ReadOnlySpan<byte> content)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(key));
        hash.AppendData(content);
        return hash.GetHashAndReset();
    }
}
