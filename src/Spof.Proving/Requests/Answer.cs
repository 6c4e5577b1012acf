using System.Globalization;
using System.Text.RegularExpressions;

namespace Spof.Proving.Requests;

/// <summary>What one copy of a program has answered to a request, once or several times.</summary>
/// <param name="Outcome">The status and the result of the request's checks.</param>
/// <param name="Words">
/// The words of the body, with null for each that has varied, such as a time. It is null without a body, or if its length
/// or a number has varied. A body with a counter or gauge describes its instance.
/// </param>
internal sealed partial record Answer(Outcome Outcome, string?[]? Words)
{
    [GeneratedRegex(@"(?!:)[^\s""<>,{}\[\]]+")]
    private static partial Regex Word { get; }

    /// <summary>Creates the answer of one response. The body stays in memory.</summary>
    public static Answer Create(Outcome outcome, string? body) =>
        new(outcome, body is null ? null : [.. Word.Matches(body).Select(word => word.Value)]);

    /// <summary>Returns what this answer has in common with an earlier one of the same status; otherwise this answer.</summary>
    public Answer Merge(Answer? earlier)
    {
        if (earlier is null || !HasStatusOf(earlier))
        {
            return this;
        }

        var pairs = Words is not null && Words.Length == earlier.Words?.Length ? Words.Zip(earlier.Words).ToList() : null;
        var isComparable = pairs?.TrueForAll(pair =>
            pair.First == pair.Second || !double.TryParse(pair.First, CultureInfo.InvariantCulture, out _)
        );
        return this with
        {
            Words = isComparable == true ? [.. pairs!.Select(pair => pair.First == pair.Second ? pair.First : null)] : null,
        };
    }

    /// <summary>Returns true if both have the same status, and pass or fail the same checks.</summary>
    public bool HasStatusOf(Answer other) => Outcome.Description == other.Outcome.Description;

    /// <summary>Returns true if both have the same status, and the stable words of their bodies; null if a body is unknown.</summary>
    public bool? Matches(Answer? other) =>
        (Words, other?.Words) switch
        {
            _ when other is not null && !HasStatusOf(other) => false,
            ({ } own, { } others) => own.Length == others.Length
                && own.Zip(others).All(pair => pair.First is null || pair.Second is null || pair.First == pair.Second),
            _ => null,
        };
}
