using System.Text.RegularExpressions;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>Blanks out comments of a JSON text, so that positions stay as they are.</summary>
internal static partial class JsonComments
{
    public static string Blank(string text) =>
        TextOrComment()
            .Replace(text, found =>
                found.ValueSpan[0] == '"' ? found.Value : string.Concat(found.Value.Select(c => c is '\n' or '\r' ? c : ' '))
            );

    [GeneratedRegex("""(?:"(?>[^"\\]+|\\.)*"?)|//[^\n]*|/\*.*?(?:\*/|\z)""", RegexOptions.Singleline)]
    private static partial Regex TextOrComment();
}
