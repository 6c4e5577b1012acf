using System.Globalization;

namespace Spof.Shared;

/// <summary>Represents the message of a rule in its parts, so that a later stage can replace one without reading the others.</summary>
/// <param name="Problem">The first sentence.</param>
/// <param name="Consequence">The sentences between the problem and the action; null if there are none.</param>
/// <param name="Action">The last sentence; null if there is only one.</param>
internal sealed record RuleMessage(string Problem, string? Consequence, string? Action)
{
    /// <summary>The maximum number of characters in a message.</summary>
    public const int MaxLength = 200;

    private const int MaxListedNames = 2;

    /// <summary>Fills in the message format of a rule.</summary>
    public static RuleMessage Create(string format, IEnumerable<string> arguments) =>
        Parse(string.Format(CultureInfo.InvariantCulture, format, arguments.ToArray<object>()));

    /// <summary>Divides the text of a rule or a library model into its parts.</summary>
    public static RuleMessage Parse(string text)
    {
        var sentences = SplitIntoSentences(text);
        var consequence = sentences.Count > 2 ? string.Join(" ", sentences.GetRange(1, sentences.Count - 2)) : null;
        return new(sentences[0], consequence, sentences.Count > 1 ? sentences[sentences.Count - 1] : null);
    }

    /// <summary>Lists up to two names and counts the rest: "A", "A and B", "A, B and 3 more".</summary>
    public static string ListNames(IEnumerable<string> names)
    {
        var all = names.ToArray();
        return all.Length <= MaxListedNames
            ? string.Join(" and ", all)
            : $"{string.Join(", ", all.Take(MaxListedNames))} and {all.Length - MaxListedNames} more";
    }

    /// <summary>Returns the problem and the consequence in any length.</summary>
    public string FormatStatement() => Join(Problem, Consequence);

    /// <summary>Returns the parts that fit into <see cref="MaxLength"/>. The problem is always kept, so no name is cut.</summary>
    /// <param name="keepsConsequence">True to omit the action before the consequence.</param>
    public string Format(bool keepsConsequence = false)
    {
        string[] forms =
        [
            Join(Problem, Consequence, Action),
            keepsConsequence ? FormatStatement() : Join(Problem, Action),
            Join(Problem, Action),
        ];
        return Array.Find(forms, form => form.Length <= MaxLength) ?? Problem;
    }

    private static string Join(params string?[] parts) => string.Join(" ", parts.OfType<string>());

    /// <summary>
    /// Splits a message into sentences. A period inside single quotes is part of a name and does not end a sentence.
    /// </summary>
    private static List<string> SplitIntoSentences(string message)
    {
        var sentences = new List<string>();
        var start = 0;
        var isQuoted = false;
        for (var i = 0; i < message.Length - 1; i++)
        {
            if (message[i] == '\'')
            {
                var isApostrophe = i > 0 && char.IsLetterOrDigit(message[i - 1]);
                isQuoted = !isQuoted && !isApostrophe;
            }
            else if (!isQuoted && message[i] == '.' && message[i + 1] == ' ')
            {
                sentences.Add(message.Substring(start, i + 1 - start));
                start = i + 2;
            }
        }

        sentences.Add(message.Substring(start));
        return sentences;
    }
}
