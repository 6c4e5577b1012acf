using System.Text.RegularExpressions;

namespace Spof.Files;

/// <summary>Finds the markers that Git leaves in a file after a failed merge.</summary>
internal static partial class MergeConflict
{
    /// <summary>The cause, as a part of a message.</summary>
    public const string Description = "this line is a merge conflict marker; resolve the conflict";

    /// <summary>Returns the one-based line of the first marker, or null if the text has none.</summary>
    public static int? FindLine(string text) =>
        GetMarkerRegex().Match(text) is { Success: true } marker ? text.AsSpan(0, marker.Index).Count('\n') + 1 : null;

    [GeneratedRegex("^(<<<<<<<|>>>>>>>) ", RegexOptions.Multiline)]
    private static partial Regex GetMarkerRegex();
}
