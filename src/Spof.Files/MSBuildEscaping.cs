using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Files;

/// <summary>Converts between text and its form in an MSBuild project file, where <c>%XX</c> stands for a character.</summary>
internal static partial class MSBuildEscaping
{
    /// <summary>Returns the path with all MSBuild and XML special characters escaped as <c>%XX</c>.</summary>
    public static string Escape(string path)
    {
        var escaped = new StringBuilder(path.Length);
        foreach (var c in path)
        {
            if (c is '%' or '$' or '@' or '\'' or '(' or ')' or ';' or '?' or '*' or '<' or '>' or '&' or '"')
            {
                escaped.Append('%').Append(((int)c).ToString("X2"));
            }
            else
            {
                escaped.Append(c);
            }
        }

        return escaped.ToString();
    }

    /// <summary>Replaces each <c>%XX</c> with its character, once. <c>%00</c> is kept, because no path can contain it.</summary>
    public static string Unescape(string text) =>
        GetEscapeRegex().Replace(text, escape => ((char)Convert.ToByte(escape.Value[1..], fromBase: 16)).ToString());

    [GeneratedRegex("%(?!00)[0-9A-Fa-f]{2}")]
    private static partial Regex GetEscapeRegex();
}
