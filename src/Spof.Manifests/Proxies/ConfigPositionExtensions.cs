namespace Spof.Manifests.Proxies;

/// <summary>Converts a position in embedded configuration text to a position in the scanned file.</summary>
internal static class ConfigPositionExtensions
{
    /// <summary>Returns the position in the scanned file of a line and column in the embedded text.</summary>
    /// <param name="origin">The position of the first line of the text.</param>
    /// <param name="line">The 1-based line in the text.</param>
    /// <param name="column">The 1-based column in the text.</param>
    public static SourcePosition OffsetBy(this SourcePosition origin, int line, int column) =>
        new(origin.Path, origin.Line + line - 1, origin.Column + column - 1);
}
