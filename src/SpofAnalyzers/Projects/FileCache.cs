using System.Collections.Concurrent;

namespace SpofAnalyzers.Projects;

/// <summary>
/// Caches what was read from files until they change, so that the hosts of a build and the keystrokes in an editor share it. This
/// type is thread-safe.
/// </summary>
internal sealed class FileCache<T>
    where T : class
{
    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<(string Path, string Variant), Entry> _entries = new();
    private DateTime _lastCleanup = DateTime.UtcNow;

    /// <summary>Returns the value for a file, or null if the file cannot be read.</summary>
    /// <param name="path">The full path of the file.</param>
    /// <param name="read">Creates the value from the path.</param>
    /// <param name="variant">Everything else that the value depends on.</param>
    public T? Get(string path, Func<string, T?> read, string variant = "") =>
        BuildFiles.GetVersion(path) is { } version ? Get(path, version, read, variant) : null;

    /// <summary>Returns the value for a file whose version is known. The file need not be on disk.</summary>
    public T? Get(string path, string version, Func<string, T?> read, string variant)
    {
        RemoveIdleEntries();
        if (!_entries.TryGetValue((path, variant), out var entry) || entry.Version != version || entry.Value is null)
        {
            entry = new(version, BuildFiles.Try(() => read(path)));
            _entries[(path, variant)] = entry;
        }

        entry.LastUse = DateTime.UtcNow;
        return entry.Value;
    }

    private void RemoveIdleEntries()
    {
        var oldest = DateTime.UtcNow - MaxIdleTime;
        if (_lastCleanup > oldest)
        {
            return;
        }

        _lastCleanup = DateTime.UtcNow;
        foreach (var pair in _entries.Where(pair => pair.Value.LastUse < oldest))
        {
            _entries.TryRemove(pair.Key, out _);
        }
    }

    private sealed record Entry(string Version, T? Value)
    {
        public DateTime LastUse { get; set; }
    }
}
