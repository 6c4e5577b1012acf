using System.Security.Cryptography;
using System.Text;
using Spof.Code.References;

namespace Spof.Code.Caching;

/// <summary>
/// Keeps whole answers, by the question and by every file below the root of the repository: what is asked again while nothing has changed is
/// neither read nor analysed again. Whatever goes wrong with it costs a scan and nothing else.
/// </summary>
/// <param name="options">What is scanned, and the folder of the cache.</param>
/// <param name="question">All that decides the answer besides the files below the root and what is installed.</param>
public sealed class AnswerCache(CodeReaderOptions options, string question)
{
    private readonly string _folder = options.CacheFolder
        ?? throw new ArgumentException("No cache folder is available.", nameof(options));
    private string? _key;

    /// <summary>The answer to this question when it was last asked; null where something has changed since, or nothing can be told.</summary>
    public byte[]? Find(CancellationToken cancellationToken)
    {
        _key = Key(cancellationToken);
        if (_key is null)
        {
            return null;
        }

        try
        {
            using var kept = CacheEntry.Open(PathOf(_key), _key);
            if (kept is null)
            {
                return null;
            }

            var answer = new byte[kept.Length];
            kept.ReadExactly(answer);
            return answer;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Keeps the answer, unless a file has changed since <see cref="Find"/>.</summary>
    public void Store(ReadOnlySpan<byte> answer, CancellationToken cancellationToken)
    {
        if (_key is null || Key(cancellationToken) != _key)
        {
            return;
        }

        try
        {
            CacheFolder.Create(_folder);
            CacheEntry.Write(PathOf(_key), _key, answer);
            CacheFolder.RemoveOld(_folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // As if there were no cache.
        }
    }

    private string? Key(CancellationToken cancellationToken) =>
        InputFingerprint.FingerprintInputs(
            new ScanRoot(options.RootPath, options.FolderPath),
            options,
            PackageFolders.FoldersToSearch(options),
            ofAllFiles: true,
            cancellationToken
        )
            is { } inputs
            ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{inputs}\n{question}")))
            : null;

    private string PathOf(string key) => Path.Join(_folder, key + ".answer.json");
}
