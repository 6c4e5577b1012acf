using System.Globalization;

namespace Spof.Tool.Commands;

/// <summary>
/// Parses dates on the command line. Files store only absolute dates, because a relative one would never expire.
/// </summary>
internal static class DateArgumentParser
{
    /// <summary>
    /// Parses a date such as <c>2027-03-31</c>, or a number of days or weeks from today such as <c>90d</c> or <c>6w</c>.
    /// </summary>
    /// <param name="option">The name of the option, for the error message.</param>
    /// <param name="text">The value of the option.</param>
    /// <param name="today">The day that a relative date counts from.</param>
    /// <exception cref="UserError">The text has neither form.</exception>
    public static DateOnly Parse(string option, string text, DateOnly today)
    {
        if (DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date))
        {
            return date;
        }

        return ParseDays(text) is { } days && days <= DateOnly.MaxValue.DayNumber - today.DayNumber
            ? today.AddDays(days)
            : throw new UserError(
                $"{option}: '{text}' is not a date. Write a date such as 2027-03-31, or a period such as 90d or 6w."
            );
    }

    /// <summary>Returns the days of a period such as <c>90d</c> or <c>6w</c>; null for any other text.</summary>
    public static int? ParseDays(string text)
    {
        if (
            text is not [.. var digits, var unit and ('d' or 'w')]
            || !ushort.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
        )
        {
            return null;
        }

        return unit == 'w' ? count * 7 : count;
    }
}
