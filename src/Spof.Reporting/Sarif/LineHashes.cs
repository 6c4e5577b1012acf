using System.Globalization;

namespace Spof.Reporting;

/// <summary>
/// Computes the line fingerprint of code scanning (<c>primaryLocationLineHash</c>) as GitHub's upload action does. It is a
/// rolling hash of the next 100 characters other than spaces and tabs, so moving or re-indenting a line does not change it.
/// </summary>
internal static class LineHashes
{
    private const int BlockSize = 100;
    private const long Multiplier = 37;
    private const char EndOfFile = '\uFFFF';

    /// <summary>Returns the fingerprint of each line as <c>hash:n</c>, where n counts the lines with that hash so far.</summary>
    public static IReadOnlyList<string> HashLines(string text)
    {
        var hashes = new List<string>();
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        var window = new char[BlockSize];
        var startsLine = new bool[BlockSize];
        var droppedCharWeight = ComputeDroppedCharWeight();
        var hash = 0L;
        var index = 0;
        var atLineStart = true;
        var afterReturn = false;
        foreach (var c in text)
        {
            if (c is ' ' or '\t' || (afterReturn && c == '\n'))
            {
                afterReturn = false;
                continue;
            }

            afterReturn = c == '\r';
            ProcessCharacter(afterReturn ? '\n' : c);
        }

        ProcessCharacter(EndOfFile);
        for (var i = 0; i < BlockSize; i++)
        {
            EmitLineHash();
            UpdateHash('\0');
        }

        return hashes;

        void ProcessCharacter(char c)
        {
            EmitLineHash();
            startsLine[index] = atLineStart;
            atLineStart = c == '\n';
            UpdateHash(c);
        }

        void EmitLineHash()
        {
            if (startsLine[index])
            {
                startsLine[index] = false;
                var value = hash.ToString("x", CultureInfo.InvariantCulture);
                counts[value] = counts.GetValueOrDefault(value) + 1;
                hashes.Add($"{value}:{counts[value]}");
            }
        }

        void UpdateHash(char c)
        {
            hash = unchecked((Multiplier * hash) + c - (droppedCharWeight * window[index]));
            window[index] = c;
            index = (index + 1) % BlockSize;
        }
    }

    private static long ComputeDroppedCharWeight()
    {
        var power = 1L;
        for (var i = 0; i < BlockSize; i++)
        {
            power = unchecked(power * Multiplier);
        }

        return power;
    }
}
