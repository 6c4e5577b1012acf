using System.Text;

namespace Spof.Code.Exact;

/// <summary>Escapes values for generated MSBuild project files.</summary>
internal static class MSBuildEscaping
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
}
