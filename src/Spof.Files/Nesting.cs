namespace Spof.Files;

/// <summary>
/// Rejects C# with deeply nested brackets or prefix operators before it is parsed, because the parser is slow on it. This check saves time.
/// The guard against stack overflows is <see cref="LargeStack"/>.
/// </summary>
internal static class Nesting
{
    /// <summary>Far above what people write and far below what fills a stack.</summary>
    public const int Limit = 500;

    /// <summary>
    /// Reads characters, also those of comments and strings: to be wrong about a file that holds hundreds of unclosed brackets in its
    /// texts costs that file, with a gap.
    /// </summary>
    /// <param name="length">Of the text, in characters.</param>
    /// <param name="copyTo">Its <see cref="string.CopyTo(int, char[], int, int)"/>.</param>
    /// <returns>Where the text nests deeper than <see cref="Limit"/>; null when it never does.</returns>
    public static int? TooDeepAt(int length, Action<int, char[], int, int> copyTo)
    {
        var depth = 0;

        // "<" may be a comparison: it was one where something follows that no list of types holds.
        var angles = 0;
        var prefixes = 0;
        // The calls of a chain nest too: those of each open bracket since its last separator or operator.
        var links = new int[Limit + 2];
        var buffer = new char[Math.Min(length, 8192)];
        for (var start = 0; start < length; start += buffer.Length)
        {
            var part = buffer.AsSpan(0, Math.Min(buffer.Length, length - start));
            copyTo(start, buffer, 0, part.Length);
            for (var i = 0; i < part.Length; i++)
            {
                var c = part[i];
                if (char.IsAsciiLetter(c))
                {
                    var word = i;
                    while (i + 1 < part.Length && char.IsAsciiLetterOrDigit(part[i + 1]))
                    {
                        i++;
                    }

                    prefixes = part[word..(i + 1)] is "await" or "not" ? prefixes + 1 : 0;
                }
                else if (!char.IsWhiteSpace(c))
                {
                    depth += c switch
                    {
                        '(' or '[' or '{' => 1,
                        ')' or ']' or '}' when depth > 0 => -1,
                        _ => 0,
                    };
                    links[depth] = c switch
                    {
                        ')' => links[depth] + 1,
                        ',' or ';' or '(' or '[' or '{' or '}' or '+' or '-' or '*' or '&' or '|' => 0,
                        _ => links[depth],
                    };
                    angles = c switch
                    {
                        '<' => angles + 1,
                        '>' when angles > 0 => angles - 1,
                        '_' or '.' or ',' or '?' or ':' or '[' or ']' or '(' or ')' or '*' or '@' => angles,
                        _ => char.IsLetterOrDigit(c) ? angles : 0,
                    };
                    prefixes = c is '!' or '~' or '+' or '-' or '*' or '&' or '^' ? prefixes + 1 : 0;
                }

                if (depth + angles + prefixes > Limit || links[depth] > Limit)
                {
                    return start + i;
                }
            }
        }

        return null;
    }
}
