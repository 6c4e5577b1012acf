using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Spof.Manifests.Containers;

/// <summary>Splits command lines into words.</summary>
internal static partial class CommandLineTokenizer
{
    /// <summary>
    /// Splits a shell command into words and removes their quotes. The operators <c>;</c>, <c>&amp;&amp;</c>, <c>||</c> and
    /// <c>|</c> and line breaks become separate words.
    /// </summary>
    public static ImmutableArray<string> Split(string commandLine)
    {
        var words = ImmutableArray.CreateBuilder<string>();
        var word = new StringBuilder();
        var isInWord = false;
        for (var i = 0; i < commandLine.Length; i++)
        {
            var c = commandLine[i];
            switch (c)
            {
                case '"' or '\'':
                    isInWord = true;
                    var close = FindClosingQuote(commandLine, i);
                    word.Append(commandLine, i + 1, close - i - 1);
                    i = close;
                    break;
                case ' ' or '\t' or '\r':
                    FlushWord();
                    break;
                case '\n' or ';' or '|' or '&':
                    FlushWord();
                    if (i + 1 < commandLine.Length && commandLine[i + 1] == c)
                    {
                        i++;
                    }

                    words.Add(c is '\n' ? ";" : c.ToString());
                    break;
                default:
                    isInWord = true;
                    word.Append(c);
                    break;
            }
        }

        FlushWord();
        return words.ToImmutable();

        void FlushWord()
        {
            if (isInWord)
            {
                words.Add(word.ToString());
            }

            word.Clear();
            isInWord = false;
        }
    }

    /// <summary>Parses the Docker exec form, which is a JSON array of strings. Returns null for any other text.</summary>
    public static ImmutableArray<string>? ParseExecForm(string text)
    {
        if (!text.StartsWith('[') || !text.EndsWith(']'))
        {
            return null;
        }

        try
        {
            return JsonSerializer.Deserialize(text, Json.Default.StringArray) is { } words && words.All(w => w is not null)
                ? [.. words]
                : null;
        }
        catch (JsonException)
        {
            // Like Docker, treat text that is not a valid JSON array as a shell command.
            return null;
        }
    }

    public static bool IsCommandSeparator(string word) => word is ";" or "|" or "&";

    private static int FindClosingQuote(string text, int openingQuoteIndex)
    {
        for (var i = openingQuoteIndex + 1; i < text.Length; i++)
        {
            if (text[i] == text[openingQuoteIndex] && (text[openingQuoteIndex] == '\'' || text[i - 1] != '\\'))
            {
                return i;
            }
        }

        return text.Length;
    }

    [JsonSerializable(typeof(string[]))]
    private sealed partial class Json : JsonSerializerContext;
}
