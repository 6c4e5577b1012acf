using System.Security.Cryptography;
using System.Text;
using Spof.Code.References;

namespace Spof.Code.Caching;

/// <summary>
/// Caches the complete result of a command, keyed by the request and by every file in the repository. I/O errors are treated as
/// cache misses.
/// </summary>
/// <param name="options">The scan options. <see cref="CodeReaderOptions.CacheFolder"/> must be set.</param>
/// <param name="requestKey">Everything that determines the result, other than the repository and the installed software.</param>
public sealed class ScanResultCache(CodeReaderOptions options, string requestKey)
{
    private readonly string _folder = options.CacheFolder
        ?? throw new ArgumentException("No cache folder is available.", nameof(options));
    private string? _key;

    /// <summary>Returns the cached result; null if there is none, an input has changed, or the inputs cannot be read.</summary>
    public byte[]? Find(CancellationToken cancellationToken)
    {
        _key = ComputeKey(cancellationToken);
        if (_key is null)
        {
            return null;
        }

        try
        {
            using var entry = CacheEntry.Open(GetEntryPath(_key), _key);
            if (entry is null)
            {
                return null;
            }

            var result = new byte[entry.Length];
            entry.ReadExactly(result);
            return result;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Stores the result, unless a file has changed since the call to <see cref="Find"/>.</summary>
    public void Store(ReadOnlySpan<byte> result, CancellationToken cancellationToken)
    {
        if (_key is null || ComputeKey(cancellationToken) != _key)
        {
            return;
        }

        try
        {
            CacheFolder.Create(_folder);
            CacheEntry.Write(GetEntryPath(_key), _key, result);
            CacheFolder.DeleteExpiredEntries(_folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Caching is best effort.
        }
    }

    private string? ComputeKey(CancellationToken cancellationToken)
    {
        var root = new ScanRoot(options.RootPath, options.FolderPath);
        var packageFolders = LocalPackageCache.GetFoldersToSearch(options);
        if (InputFingerprint.Compute(root, options, packageFolders, cancellationToken) is not { } inputs)
        {
            return null;
        }

        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{inputs}\n{requestKey}"));
        return Convert.ToHexStringLower(hash);
    }

    private string GetEntryPath(string key) => Path.Join(_folder, key + ".answer.json");
}
