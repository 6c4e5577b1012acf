using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>A place in a scanned file.</summary>
/// <param name="Path">Path relative to the scanned root, with forward slashes.</param>
/// <param name="Line">Line, counted from 1.</param>
/// <param name="Column">Column, counted from 1.</param>
public sealed record SourcePosition(string Path, int Line, int Column = 1) : IComparable<SourcePosition>
{
    /// <summary>Of a place in a template: where the value stands that was put there. A finding shows it as a hop of its own.</summary>
    [JsonIgnore]
    public SourcePosition? ValueAt { get; init; }

    /// <summary>The place itself; for one inside a packed chart, the start of the archive.</summary>
    public SourcePosition OnDisk() =>
        Path.IndexOf(".tgz/", StringComparison.Ordinal) is >= 0 and var end ? new(Path[..(end + 4)], 1) : this;

    /// <summary>The place on disk as seen from the root of the repository; what lies beside the scanned folder starts with "..".</summary>
    /// <param name="folder">The scanned folder from the root, with a trailing slash; empty for the root itself.</param>
    public SourcePosition FromRoot(string folder)
    {
        var place = OnDisk();
        var path = place.Path;
        while (folder.Length > 0 && path.StartsWith("../", StringComparison.Ordinal))
        {
            path = path[3..];
            folder = folder[..(folder.LastIndexOf('/', folder.Length - 2) + 1)];
        }

        return place with
        {
            Path = folder + path,
        };
    }

    public int CompareTo(SourcePosition? other)
    {
        if (other is null)
        {
            return 1;
        }

        var byPath = string.CompareOrdinal(Path, other.Path);
        return byPath != 0 ? byPath
            : Line != other.Line ? Line.CompareTo(other.Line)
            : Column.CompareTo(other.Column);
    }

    public override string ToString() => $"{Path}:{Line}";
}
