using System.Text.RegularExpressions;

namespace Spof.Fuzzer.Mutations;

/// <summary>
/// Mutates any language that consists of words, literals, lines and brackets: C#, HCL, Bicep, Go templates, XML and proxy configurations.
/// A piece is usually replaced by one of the same kind, so that the result often still parses.
/// </summary>
internal static partial class TextMutator
{
    private static readonly string[] Literals = ["null", "nil", "true", "false", "[]", "{}", "\"\"", "-1", "0"];

    /// <param name="text">The text to change.</param>
    /// <param name="donor">A text of the same language that supplies replacements.</param>
    /// <param name="random">The source of all choices.</param>
    public static string Mutate(string text, string donor, Random random) =>
        random.Next(14) switch
        {
            0 => Replace(text, Find(GetNumberRegex(), text), random, _ => random.Pick(OddValues.Numbers)),
            1 or 2 => Replace(text, Find(GetQuotedRegex(), text), random, old =>
                old[0] + OddValues.Distort(old[1..^1], random) + old[0]
            ),
            3 => Replace(text, [.. Find(GetQuotedRegex(), text), .. Find(GetNumberRegex(), text)], random, _ =>
                random.Pick(Literals)
            ),
            4 => Splice(text, donor, random, source => Find(GetQuotedRegex(), source)),
            5 or 6 => Splice(text, donor, random, source => Find(GetWordRegex(), source)),
            7 => Splice(text, donor, random, FindGroups(random.Pick(["()", "{}", "[]"]))),
            8 => Replace(text, FindGroups(random.Pick(["()", "{}", "[]"]))(text), random, old => $"{old[0]}{old[^1]}"),
            9 => Replace(text, FindStatements(text), random, old => random.RollChance(60) ? "" : old + old),
            10 or 11 => Replace(text, FindStatements(text), random, old => old + PickPiece(donor, FindStatements(donor), random)),
            12 => Replace(text, Find(GetArgumentRegex(), text), random, old =>
                random.RollChance(40) ? "" : OddValues.Distort(old, random)
            ),
            _ => Replace(text, Find(GetPunctuationRegex(), text), random, _ =>
                PickPiece(donor, Find(GetPunctuationRegex(), donor), random)
            ),
        };

    private static string Splice(string text, string donor, Random random, Func<string, List<Range>> find) =>
        Replace(text, find(text), random, _ => PickPiece(donor, find(donor), random));

    private static string PickPiece(string text, List<Range> pieces, Random random) =>
        pieces.Count == 0 ? "" : text[random.Pick(pieces)];

    private static string Replace(string text, List<Range> pieces, Random random, Func<string, string> change)
    {
        if (pieces.Count == 0)
        {
            return OddValues.Distort(text, random);
        }

        var piece = random.Pick(pieces);
        return text[..piece.Start] + change(text[piece]) + text[piece.End..];
    }

    private static List<Range> Find(Regex pattern, string text)
    {
        var found = new List<Range>();
        foreach (var match in pattern.EnumerateMatches(text))
        {
            found.Add(match.Index..(match.Index + match.Length));
        }

        return found;
    }

    /// <summary>Returns a search for the pieces that a pair of brackets encloses, including the brackets.</summary>
    private static Func<string, List<Range>> FindGroups(string brackets) =>
        text =>
        {
            var found = new List<Range>();
            var open = new Stack<int>();
            for (var i = 0; i < text.Length; i++)
            {
                if (text[i] == brackets[0])
                {
                    open.Push(i);
                }
                else if (text[i] == brackets[1] && open.TryPop(out var start))
                {
                    found.Add(start..(i + 1));
                }
            }

            return found;
        };

    /// <summary>Finds the shortest runs of whole lines that close every bracket that they open.</summary>
    private static List<Range> FindStatements(string text)
    {
        var found = new List<Range>();
        var open = new Stack<(int Start, int Depth)>([(0, 0)]);
        var depth = 0;
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] is '(' or '[' or '{')
            {
                depth++;
            }
            else if (text[i] is ')' or ']' or '}')
            {
                depth--;
            }
            else if (text[i] == '\n')
            {
                while (open.TryPeek(out var line) && line.Depth >= depth)
                {
                    if (open.Pop().Depth == depth)
                    {
                        found.Add(line.Start..(i + 1));
                    }
                }

                open.Push((i + 1, depth));
            }
        }

        return found;
    }

    [GeneratedRegex(@"\b[0-9]+")]
    private static partial Regex GetNumberRegex();

    [GeneratedRegex("\"[^\"\n]*\"|'[^'\n]*'")]
    private static partial Regex GetQuotedRegex();

    [GeneratedRegex("[A-Za-z_][A-Za-z0-9_]*")]
    private static partial Regex GetWordRegex();

    [GeneratedRegex(@",[^,()\[\]{}\n]+|[^\s;,()<>""']+")]
    private static partial Regex GetArgumentRegex();

    [GeneratedRegex(@"[^\w ]")]
    private static partial Regex GetPunctuationRegex();
}
