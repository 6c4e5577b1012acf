using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace Spof.Files;

/// <summary>Records the files of a repository that work opens with <see cref="RegularFile"/>. It is thread-safe.</summary>
internal sealed class FileReadLog(ScanRoot root)
{
    private static readonly AsyncLocal<FileReadLog?> Current = new();

    private readonly ConcurrentDictionary<string, string> _hashesByPath = new(StringComparer.Ordinal);

    /// <summary>The hash of each file when it was first opened, by its path relative to the root.</summary>
    public IReadOnlyDictionary<string, string> HashesByPath => _hashesByPath;

    /// <summary>Records a file if the current work has a log.</summary>
    public static void Record(string path) => Current.Value?.Add(Path.GetFullPath(path));

    /// <summary>Returns the SHA-256 hash of a file in hexadecimal, or an empty string if no reader can use the file.</summary>
    public static string HashFile(string path)
    {
        const long MaxBytes = 256 * 1024 * 1024;
        try
        {
            using var stream = RegularFile.OpenWithoutLog(path);
            return stream.Length > MaxBytes ? "" : Convert.ToHexStringLower(SHA256.HashData(stream));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return "";
        }
    }

    /// <summary>Runs work, and records the files that it and the tasks and threads that it starts open.</summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> work)
    {
        Current.Value = this;
        return await work();
    }

    private void Add(string path)
    {
        if (ScanRoot.IsSameOrUnder(root.Path, path))
        {
            _hashesByPath.GetOrAdd(Path.GetRelativePath(root.Path, path), _ => HashFile(path));
        }
    }
}
