namespace Spof.Files;

/// <summary>
/// Rejects C# with deeply nested brackets or prefix operators before parsing, because the parser is slow on such code. This
/// check only saves time; <see cref="LargeStackThread"/> guards against stack overflows.
/// </summary>
internal static class NestingDepthGuard
{
    /// <summary>The nesting limit, far above handwritten code and far below the depth that overflows the stack.</summary>
    public const int MaxDepth = 500;

    /// <summary>
    /// Finds the first position at which the text nests too deeply. Comments and strings are scanned too, so a file with hundreds
    /// of unclosed brackets in its strings is a false positive and is skipped with a gap.
    /// </summary>
    /// <param name="length">The length of the text, in characters.</param>
    /// <param name="copyTo">Copies part of the text, like <see cref="string.CopyTo(int, char[], int, int)"/>.</param>
    /// <returns>The offset at which the nesting exceeds <see cref="MaxDepth"/>, or null if it never does.</returns>
    public static int? FindExcessiveNesting(int length, Action<int, char[], int, int> copyTo)
    {
        var depth = 0;

        // "<" may be a comparison, so the count is reset by any character that cannot occur in a type argument list.
        var angleBracketDepth = 0;
        var prefixOperatorCount = 0;
        // Chained calls also nest in the syntax tree. Count them per bracket depth since the last separator or operator.
        var chainedCallCounts = new int[MaxDepth + 2];
        var buffer = new char[Math.Min(length, 8192)];
        for (var start = 0; start < length; start += buffer.Length)
        {
            var chunk = buffer.AsSpan(0, Math.Min(buffer.Length, length - start));
            copyTo(start, buffer, 0, chunk.Length);
            for (var i = 0; i < chunk.Length; i++)
            {
                var c = chunk[i];
                if (char.IsAsciiLetter(c))
                {
                    var wordStart = i;
                    while (i + 1 < chunk.Length && char.IsAsciiLetterOrDigit(chunk[i + 1]))
                    {
                        i++;
                    }

                    prefixOperatorCount = chunk[wordStart..(i + 1)] is "await" or "not" ? prefixOperatorCount + 1 : 0;
                }
                else if (!char.IsWhiteSpace(c))
                {
                    depth += c switch
                    {
                        '(' or '[' or '{' => 1,
                        ')' or ']' or '}' when depth > 0 => -1,
                        _ => 0,
                    };
                    chainedCallCounts[depth] = c switch
                    {
                        ')' => chainedCallCounts[depth] + 1,
                        ',' or ';' or '(' or '[' or '{' or '}' or '+' or '-' or '*' or '&' or '|' => 0,
                        _ => chainedCallCounts[depth],
                    };
                    angleBracketDepth = c switch
                    {
                        '<' => angleBracketDepth + 1,
                        '>' when angleBracketDepth > 0 => angleBracketDepth - 1,
                        '_' or '.' or ',' or '?' or ':' or '[' or ']' or '(' or ')' or '*' or '@' => angleBracketDepth,
                        _ => char.IsLetterOrDigit(c) ? angleBracketDepth : 0,
                    };
                    prefixOperatorCount = c is '!' or '~' or '+' or '-' or '*' or '&' or '^' ? prefixOperatorCount + 1 : 0;
                }

                if (depth + angleBracketDepth + prefixOperatorCount > MaxDepth || chainedCallCounts[depth] > MaxDepth)
                {
                    return start + i;
                }
            }
        }

        return null;
    }
}
