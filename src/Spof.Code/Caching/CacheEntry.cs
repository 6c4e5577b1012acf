using System.Security.Cryptography;
using System.Text;

namespace Spof.Code.Caching;

/// <summary>
/// One file of the cache: a checksum over its key and its content, then the content. What does not fit its checksum was cut off, changed
/// or put there under another name, and is no answer. Nobody but its owner can read it, so nobody else's file is taken for one.
/// </summary>
internal static class CacheEntry
{
    private const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <returns>The content, or null for a file that this did not write.</returns>
    /// <exception cref="IOException">There is no such file, or it cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">Access is denied.</exception>
    public static Stream? Open(string path, string key)
    {
        using var file = File.OpenRead(path);
        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(file.SafeFileHandle) & ~Owner) != 0)
        {
            return null;
        }

        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return
            bytes.Length > SHA256.HashSizeInBytes
            && Checksum(key, bytes.AsSpan(SHA256.HashSizeInBytes)).AsSpan().SequenceEqual(bytes.AsSpan(0, SHA256.HashSizeInBytes))
            ? new MemoryStream(bytes, SHA256.HashSizeInBytes, bytes.Length - SHA256.HashSizeInBytes, writable: false)
            : null;
    }

    /// <summary>Writes the file whole: another scan sees the old one or the new one.</summary>
    public static void Write(string path, string key, ReadOnlySpan<byte> content)
    {
        using var file = new PendingFile(path, Owner);
        file.Stream.Write(Checksum(key, content));
        file.Stream.Write(content);
        file.Commit();
    }

    private static byte[] Checksum(string key, ReadOnlySpan<byte> content)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(key));
        hash.AppendData(content);
        return hash.GetHashAndReset();
    }
}
