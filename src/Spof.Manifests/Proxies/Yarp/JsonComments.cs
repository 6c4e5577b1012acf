using System.Text.RegularExpressions;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>Replaces the comments in JSON text with spaces, so that positions are preserved.</summary>
internal static partial class JsonComments
{
    public static string ReplaceWithSpaces(string text) =>
        StringOrCommentRegex().Replace(text, match => match.ValueSpan[0] == '"' ? match.Value : BlankOut(match.Value));

    private static string BlankOut(string comment) => string.Concat(comment.Select(c => c is '\n' or '\r' ? c : ' '));

    [GeneratedRegex("""(?:"(?>[^"\\]+|\\.)*"?)|//[^\n]*|/\*.*?(?:\*/|\z)""", RegexOptions.Singleline)]
    private static partial Regex StringOrCommentRegex();
}
