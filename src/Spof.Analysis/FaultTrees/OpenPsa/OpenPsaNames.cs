using System.Xml;

namespace Spof.Analysis.FaultTrees.OpenPsa;

/// <summary>Assigns a unique, valid Open-PSA name to each node of a tree.</summary>
internal sealed class OpenPsaNames
{
    private readonly string[] _names;

    public OpenPsaNames(FaultTree tree)
    {
        _names = new string[tree.Events.Length + tree.Gates.Length];
        var taken = new HashSet<string>(StringComparer.Ordinal);

        // Events get their names first. Gates follow from the top down, so the outermost of several same-named gates keeps it.
        for (var node = 0; node < tree.Events.Length; node++)
        {
            _names[node] = ReserveUniqueName(taken, tree.Events[node].Name);
        }

        for (var node = _names.Length - 1; node >= tree.Events.Length; node--)
        {
            _names[node] = ReserveUniqueName(taken, tree.GetGate(node).Name);
        }
    }

    public string this[int node] => _names[node];

    /// <summary>
    /// Converts a name to a valid Open-PSA identifier: a letter or underscore followed by letters, digits, underscores and
    /// hyphens, with no double or trailing hyphen.
    /// </summary>
    public static string ToValidName(string name)
    {
        var legal = string.Concat(name.Select(c => char.IsAsciiLetterOrDigit(c) || c == '_' || c == '-' ? c : '_'));
        legal = legal.Replace("--", "__", StringComparison.Ordinal).TrimEnd('-');
        var hasValidStart = legal.Length > 0 && (char.IsAsciiLetter(legal[0]) || legal[0] == '_');
        return hasValidStart ? legal : "_" + legal;
    }

    /// <summary>Replaces characters that are invalid in XML with underscores.</summary>
    public static string ReplaceInvalidXmlCharacters(string text) =>
        string.Concat(text.Select(c => XmlConvert.IsXmlChar(c) ? c : '_'));

    private static string ReserveUniqueName(HashSet<string> taken, string name)
    {
        var legal = ToValidName(name);
        var unique = legal;
        for (var i = 2; !taken.Add(unique); i++)
        {
            unique = FormattableString.Invariant($"{legal}_{i}");
        }

        return unique;
    }
}
