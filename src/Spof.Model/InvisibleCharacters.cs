using System.Globalization;
using System.Text;

namespace Spof.Model;

/// <summary>
/// Detects invisible characters that can change how text is displayed, split into lines or compared: control characters,
/// direction marks, byte order marks, joiners, fillers and variation selectors.
/// </summary>
public static class InvisibleCharacters
{
    /// <summary>The code points of invisible letters and marks, which cannot be identified by their Unicode category.</summary>
    private static readonly (int First, int Last)[] InvisibleCodePointRanges =
    [
        (0x034F, 0x034F),
        (0x115F, 0x1160),
        (0x17B4, 0x17B5),
        (0x180B, 0x180F),
        (0x2800, 0x2800),
        (0x3164, 0x3164),
        (0xFE00, 0xFE0F),
        (0xFFA0, 0xFFA0),
        (0xE0100, 0xE01EF),
    ];

    /// <summary>Returns whether a character is invisible. Spaces do not count as invisible.</summary>
    public static bool IsInvisible(Rune character) =>
        Rune.GetUnicodeCategory(character)
            is UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator
        || Array.Exists(InvisibleCodePointRanges, range => character.Value >= range.First && character.Value <= range.Last);

    /// <summary>Returns the index of the first invisible character of the Basic Multilingual Plane, or -1.</summary>
    public static int FindFirstIndex(ReadOnlySpan<char> text)
    {
        for (var i = text.IndexOfAnyExceptInRange(' ', '~'); i >= 0 && i < text.Length; i++)
        {
            if (text[i] is < ' ' or > '~' && Rune.TryCreate(text[i], out var character) && IsInvisible(character))
            {
                return i;
            }
        }

        return -1;
    }
}
