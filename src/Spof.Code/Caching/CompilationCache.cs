using System.Collections.Concurrent;

namespace Spof.Code.Caching;

/// <summary>
/// Keeps syntax trees, compilations and analysis results in memory, so that the scans of one process share the work for all
/// projects that are the same. A reused compilation also keeps the methods that the compiler has bound. This type is
/// thread-safe.
/// </summary>
/// <remarks>
/// Each value is stored under all of its inputs. Because equal files give the same tree, and equal trees the same compilation,
/// later steps can compare these by identity. Keys contain no full paths, so two copies of a repository share their values.
/// </remarks>
public sealed class CompilationCache
{
    private readonly ConcurrentDictionary<Key, Entry>? _entries;
    private readonly CompilationCache? _parent;
    private int _currentScan;

    /// <summary>Initializes an empty cache.</summary>
    public CompilationCache()
        : this(entries: new()) { }

    private CompilationCache(ConcurrentDictionary<Key, Entry>? entries, CompilationCache? parent = null) =>
        (_entries, _parent) = (entries, parent);

    /// <summary>Gets a cache that keeps nothing, for a process that scans only once.</summary>
    public static CompilationCache None { get; } = new(entries: null);

    internal bool IsEnabled => _entries is not null;

    /// <summary>Creates a cache that also finds the values of this one, but neither adds to them nor removes them.</summary>
    /// <remarks>It is meant for a few related scans, so it keeps the results of them all, but only the sources of the last.</remarks>
    public CompilationCache CreateChild() => new(entries: new(), parent: this);

    /// <summary>Returns the value of type <typeparamref name="T"/> for the inputs, and creates it if there is none.</summary>
    /// <param name="inputs">Everything that the value depends on. The items are compared with <c>Equals</c>.</param>
    /// <param name="create">Creates the value. If it throws, nothing is stored.</param>
    internal T GetOrAdd<T>(object?[] inputs, Func<T> create)
        where T : class
    {
        if (_entries is null)
        {
            return create();
        }

        var entry = _entries.GetOrAdd(new(typeof(T), inputs), key =>
            new(_parent?._entries?.GetValueOrDefault(key)?.Value ?? create())
        );
        entry.LastScan = _currentScan;
        return (T)entry.Value;
    }

    /// <summary>Starts a scan, and returns the number to pass to <see cref="RemoveUnusedSince"/> when it is complete.</summary>
    internal int StartScan() => Interlocked.Increment(ref _currentScan);

    /// <summary>Removes the values that neither the given scan nor a later one has used, unless this cache is a child.</summary>
    internal void RemoveUnusedSince(int scan)
    {
        if (_entries is null || _parent is not null)
        {
            return;
        }

        foreach (var unused in _entries.Where(pair => pair.Value.LastScan < scan))
        {
            _entries.TryRemove(unused);
        }
    }

    /// <summary>
    /// Removes the trees and compilations that a scan has not loaded, and the values that were computed from them. Call it
    /// before the analysis, so that the bound methods of two versions are not in memory at once.
    /// </summary>
    internal void RemoveReplacedSources(int scan)
    {
        var entries = _entries?.ToArray() ?? [];
        var replaced = entries
            .Where(pair => pair.Value.LastScan < scan && pair.Value.Value is SyntaxTree or Compilation)
            .Select(pair => pair.Value.Value)
            .ToHashSet<object?>(ReferenceEqualityComparer.Instance);
        foreach (
            var stale in entries.Where(pair => replaced.Contains(pair.Value.Value) || pair.Key.Inputs.Any(replaced.Contains))
        )
        {
            _entries!.TryRemove(stale);
        }
    }

    private sealed class Entry(object value)
    {
        public object Value { get; } = value;

        public int LastScan { get; set; }
    }

    private sealed record Key(Type Type, object?[] Inputs)
    {
        public bool Equals(Key? other) => Type == other?.Type && Inputs.SequenceEqual(other.Inputs);

        public override int GetHashCode() => Inputs.Aggregate(Type.GetHashCode(), HashCode.Combine);
    }
}
