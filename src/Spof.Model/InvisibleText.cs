using System.Globalization;
using System.Text;

namespace Spof.Model;

/// <summary>
/// Signs that nobody sees, but that change what is read, where a line ends or how a name compares: control signs, direction marks, byte
/// order marks, joiners, fillers and variation selectors.
/// </summary>
public static class InvisibleText
{
    /// <summary>Letters and marks without a shape, which the categories of Unicode do not tell apart.</summary>
    private static readonly (int First, int Last)[] WithoutShape =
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

    /// <summary>True for a sign without a shape of its own; blanks are none.</summary>
    public static bool Contains(Rune sign) =>
        Rune.GetUnicodeCategory(sign)
            is UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator
        || Array.Exists(WithoutShape, range => sign.Value >= range.First && sign.Value <= range.Last);

    /// <summary>Index of the first such sign of the basic plane, or -1.</summary>
    public static int IndexIn(ReadOnlySpan<char> text)
    {
        for (var i = text.IndexOfAnyExceptInRange(' ', '~'); i >= 0 && i < text.Length; i++)
        {
            if (text[i] is < ' ' or > '~' && Rune.TryCreate(text[i], out var sign) && Contains(sign))
            {
                return i;
            }
        }

        return -1;
    }
}
