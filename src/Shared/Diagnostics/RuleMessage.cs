using System.Globalization;

namespace Spof.Shared;

/// <summary>Represents the message of a rule in its parts, so that a later stage can replace one without reading the others.</summary>
/// <param name="Problem">What is wrong.</param>
/// <param name="Consequence">What follows from it; null if the problem says that.</param>
/// <param name="Action">What to do; null if the message does not say.</param>
internal sealed record RuleMessage(string Problem, string? Consequence, string? Action)
{
    /// <summary>The maximum number of characters in a message.</summary>
    public const int MaxLength = 200;

    private const int MaxListedNames = 2;

    /// <summary>True if <see cref="Format"/> can keep the action.</summary>
    public bool HasRoomForAction => Join(Problem, Action).Length <= MaxLength;

    /// <summary>Fills in the message format of a rule. Line feeds separate the problem, the consequence and the action.</summary>
    public static RuleMessage Create(string format, IEnumerable<string> arguments)
    {
        var parts = string.Format(CultureInfo.InvariantCulture, format, arguments.ToArray<object>()).Split('\n');
        var consequence = parts.Length > 2 ? string.Join(" ", parts, 1, parts.Length - 2) : null;
        return new(parts[0], consequence, parts.Length > 1 ? parts[parts.Length - 1] : null);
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
}
