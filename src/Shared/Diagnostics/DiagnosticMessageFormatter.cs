using System.Globalization;

namespace Spof.Shared;

/// <summary>
/// Keeps a diagnostic message within <see cref="MaxLength"/> without cutting a name. The first sentence of a message states the
/// problem, the last one the recommended action, and those in between the consequence.
/// </summary>
internal static class DiagnosticMessageFormatter
{
    /// <summary>The maximum number of characters in a message.</summary>
    public const int MaxLength = 200;

    private const int MaxListedNames = 2;

    /// <summary>Fills in a message format and omits sentences as <see cref="Shorten"/> does.</summary>
    public static string Format(string format, IEnumerable<string> arguments) => Shorten(FormatInFull(format, arguments));

    /// <summary>Fills in a message format, and returns the problem and the consequence in any length.</summary>
    public static string FormatStatement(string format, IEnumerable<string> arguments)
    {
        var sentences = SplitIntoSentences(FormatInFull(format, arguments));
        return string.Join(" ", sentences.Take(Math.Max(1, sentences.Count - 1)));
    }

    /// <summary>Returns the first sentence of a message or statement.</summary>
    public static string GetProblem(string message) => SplitIntoSentences(message)[0];

    /// <summary>
    /// Omits whole sentences until the message fits: first the consequence, then the action. The problem is always kept, so the
    /// result is too long only if the names in that sentence are.
    /// </summary>
    public static string Shorten(string message)
    {
        if (message.Length <= MaxLength)
        {
            return message;
        }

        var sentences = SplitIntoSentences(message);
        while (sentences.Count > 1 && string.Join(" ", sentences).Length > MaxLength)
        {
            sentences.RemoveAt(Math.Max(1, sentences.Count - 2));
        }

        return string.Join(" ", sentences);
    }

    /// <summary>
    /// Replaces the general consequence in a message with a sentence about the actual deployment. If the result is too long,
    /// the action is omitted before that sentence is.
    /// </summary>
    public static string ReplaceConsequence(string message, string consequence)
    {
        var sentences = SplitIntoSentences(message);
        var withoutAction = sentences[0] + " " + consequence;
        var withAction = withoutAction + " " + sentences[sentences.Count - 1];
        if (sentences.Count > 1 && withAction.Length <= MaxLength)
        {
            return withAction;
        }

        return withoutAction.Length <= MaxLength ? withoutAction : message;
    }

    /// <summary>Lists up to two names and counts the rest: "A", "A and B", "A, B and 3 more".</summary>
    public static string ListNames(IEnumerable<string> names)
    {
        var all = names.ToArray();
        return all.Length <= MaxListedNames
            ? string.Join(" and ", all)
            : $"{string.Join(", ", all.Take(MaxListedNames))} and {all.Length - MaxListedNames} more";
    }

    private static string FormatInFull(string format, IEnumerable<string> arguments) =>
        string.Format(CultureInfo.InvariantCulture, format, arguments.ToArray<object>());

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
