namespace Spof.Model;

/// <summary>The files that Git ignores. A scan reads them, but neither quotes nor edits them, because they often hold secrets.</summary>
/// <param name="paths">The paths of files and folders, relative to the scanned folder, with '/' between their names.</param>
public sealed class IgnoredFiles(IEnumerable<string> paths)
{
    /// <summary>The text of each <see cref="Evidence"/> in such a file.</summary>
    public const string Placeholder = "(not quoted, because Git ignores this file)";

    private static readonly AsyncLocal<IgnoredFiles?> OfCurrentScan = new();

    private readonly HashSet<string> _paths = [.. paths];

    public static IgnoredFiles None { get; } = new([]);

    /// <summary>
    /// The files of the scan in this asynchronous flow. <see cref="Evidence"/> itself drops their text, so no reader can let it
    /// reach an output.
    /// </summary>
    public static IgnoredFiles Current
    {
        get => OfCurrentScan.Value ?? None;
        set => OfCurrentScan.Value = value;
    }

    /// <summary>Returns true if a file, or a folder or archive that contains it, is ignored.</summary>
    /// <param name="path">The path relative to the scanned folder.</param>
    public bool Contains(string path)
    {
        var paths = _paths.GetAlternateLookup<ReadOnlySpan<char>>();
        for (var length = path.Length; length > 0 && _paths.Count > 0; length = path.LastIndexOf('/', length - 1))
        {
            if (paths.Contains(path.AsSpan(0, length)))
            {
                return true;
            }
        }

        return false;
    }
}
