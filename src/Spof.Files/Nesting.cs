namespace Spof.Files;

/// <summary>
/// Rejects C# with deeply nested brackets or prefix operators before parsing, because the parser is slow on such code. This
/// check only saves time; <see cref="LargeStack"/> guards against stack overflows.
/// </summary>
internal static class Nesting
{
    /// <summary>The nesting limit, far above handwritten code and far below the depth that overflows the stack.</summary>
    public const int Limit = 500;

    /// <summary>
    /// Finds the first position at which the text nests too deeply. Comments and strings are scanned too, so a file with hundreds
    /// of unclosed brackets in its strings is a false positive and is skipped with a gap.
    /// </summary>
    /// <param name="length">The length of the text, in characters.</param>
    /// <param name="copyTo">Copies part of the text, like <see cref="string.CopyTo(int, char[], int, int)"/>.</param>
    /// <returns>The offset at which the nesting exceeds <see cref="Limit"/>, or null if it never does.</returns>
    public static int? TooDeepAt(int length, Action<int, char[], int, int> copyTo)
    {
        var depth = 0;

        // "<" may be a comparison, so the count is reset by any character that cannot occur in a type argument list.
        var angles = 0;
        var prefixes = 0;
        // Chained calls also nest in the syntax tree. Count them per bracket depth since the last separator or operator.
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
