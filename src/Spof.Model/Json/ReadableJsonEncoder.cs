using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;

namespace Spof.Model.Json;

/// <summary>
/// Encodes standalone JSON. Quotes, arrows and angle brackets stay readable, and invisible characters become Unicode escapes.
/// The output must be encoded again before it is embedded in HTML.
/// </summary>
public sealed class ReadableJsonEncoder : JavaScriptEncoder
{
    private static readonly JavaScriptEncoder RelaxedEncoder = UnsafeRelaxedJsonEscaping;

    /// <summary>The ASCII characters that need no escaping. Almost all strings contain only these.</summary>
    private static readonly SearchValues<char> UnescapedAsciiCharacters = SearchValues.Create([
        .. Enumerable.Range(0, 128).Where(c => !RelaxedEncoder.WillEncode(c)).Select(c => (char)c),
    ]);

    private ReadableJsonEncoder() { }

    public static JavaScriptEncoder Instance { get; } = new ReadableJsonEncoder();

    public override int MaxOutputCharactersPerInputCharacter => RelaxedEncoder.MaxOutputCharactersPerInputCharacter;

    public override bool WillEncode(int unicodeScalar) =>
        RelaxedEncoder.WillEncode(unicodeScalar)
        || (unicodeScalar > 127 && InvisibleCharacters.IsInvisible(new Rune(unicodeScalar)));

    public override unsafe int FindFirstCharacterToEncode(char* text, int textLength)
    {
        if (!new ReadOnlySpan<char>(text, textLength).ContainsAnyExcept(UnescapedAsciiCharacters))
        {
            return -1;
        }

        var firstEscapedIndex = RelaxedEncoder.FindFirstCharacterToEncode(text, textLength);
        var firstInvisibleIndex = InvisibleCharacters.FindFirstIndex(
            new ReadOnlySpan<char>(text, firstEscapedIndex < 0 ? textLength : firstEscapedIndex)
        );
        return firstInvisibleIndex < 0 ? firstEscapedIndex : firstInvisibleIndex;
    }

    public override int FindFirstCharacterToEncodeUtf8(ReadOnlySpan<byte> utf8Text) =>
        Ascii.IsValid(utf8Text)
            ? RelaxedEncoder.FindFirstCharacterToEncodeUtf8(utf8Text)
            : base.FindFirstCharacterToEncodeUtf8(utf8Text);

    public override unsafe bool TryEncodeUnicodeScalar(
        int unicodeScalar,
        char* buffer,
        int bufferLength,
        out int numberOfCharactersWritten
    )
    {
        if (RelaxedEncoder.WillEncode(unicodeScalar))
        {
            return RelaxedEncoder.TryEncodeUnicodeScalar(unicodeScalar, buffer, bufferLength, out numberOfCharactersWritten);
        }

        // The relaxed encoder escapes everything outside the Basic Multilingual Plane, so four digits are enough here.
        return new Span<char>(buffer, bufferLength).TryWrite($"\\u{unicodeScalar:X4}", out numberOfCharactersWritten);
    }
}
