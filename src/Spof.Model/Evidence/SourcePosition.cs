using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Represents a location in a scanned file.</summary>
/// <param name="Path">The path relative to the scanned root, with forward slashes.</param>
/// <param name="Line">The one-based line number.</param>
/// <param name="Column">The one-based column number.</param>
public sealed record SourcePosition(string Path, int Line, int Column = 1) : IComparable<SourcePosition>
{
    /// <summary>
    /// If this position is in a template, the position at which the inserted value is defined, such as a line of
    /// <c>values.yaml</c>; otherwise null. Findings show it as separate evidence.
    /// </summary>
    [JsonIgnore]
    public SourcePosition? ValuePosition { get; init; }

    /// <summary>If the code at this position stands for code of a NuGet package that it calls, the place in that package; otherwise null.</summary>
    public PackagePosition? InPackage { get; init; }

    /// <summary>Returns this position or, if it is inside a packaged Helm chart, the start of the archive.</summary>
    public SourcePosition GetPositionOnDisk() =>
        Path.IndexOf(".tgz/", StringComparison.Ordinal) is >= 0 and var end ? new(Path[..(end + 4)], 1) : this;

    /// <summary>Returns the position in the source that was analyzed: that of <see cref="InPackage"/>, or else this one.</summary>
    public SourcePosition GetAnalyzedPosition() => InPackage is { } inner ? new(inner.Type, inner.Line, inner.Column) : this;

    /// <summary>Returns the position on disk relative to the repository root, and resolves leading "../" segments.</summary>
    /// <param name="folder">The scanned folder relative to the root, with a trailing slash; empty for the root itself.</param>
    public SourcePosition ToRepositoryRelative(string folder)
    {
        var position = GetPositionOnDisk();
        var path = position.Path;
        while (folder.Length > 0 && path.StartsWith("../", StringComparison.Ordinal))
        {
            path = path[3..];
            folder = folder[..(folder.LastIndexOf('/', folder.Length - 2) + 1)];
        }

        return position with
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
        if (byPath != 0)
        {
            return byPath;
        }

        return Line != other.Line ? Line.CompareTo(other.Line) : Column.CompareTo(other.Column);
    }

    public override string ToString() => $"{Path}:{Line}";
}

/// <summary>Identifies a place in the decompiled source of a package. It tells apart the facts that one call leads to.</summary>
/// <param name="Id">The ID of the package.</param>
/// <param name="Type">The assembly and the top-level type, separated by a slash.</param>
/// <param name="Line">The one-based line number. It can change with the version of the tool.</param>
/// <param name="Column">The one-based column number.</param>
public sealed record PackagePosition(string Id, string Type, int Line, int Column);
