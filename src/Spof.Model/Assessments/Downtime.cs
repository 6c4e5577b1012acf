using System.Globalization;

namespace Spof.Model;

/// <summary>
/// Formats durations. An estimate from default figures has one significant digit, and one from the user's figures has two.
/// </summary>
public static class Downtime
{
    private const double MinutesInHour = 60;
    private const double MinutesInDay = 24 * MinutesInHour;

    /// <summary>Formats a duration exactly if the user specified the figures, and approximately otherwise.</summary>
    /// <param name="minutes">The duration in minutes.</param>
    /// <param name="isStated">True if the user specified all figures of the estimate.</param>
    public static string Text(double minutes, bool isStated) => isStated ? Exact(minutes) : About(minutes);

    /// <summary>Formats a yearly downtime, such as "about 4 hours a year". Returns "unknown" for null.</summary>
    /// <inheritdoc cref="Text"/>
    public static string InYear(double? minutes, bool isStated) =>
        minutes is { } known ? Text(known, isStated) + " a year" : "unknown";

    /// <summary>Formats a duration, such as "40 seconds", "12 minutes", "4.4 hours" or "131 hours".</summary>
    public static string Exact(double minutes) =>
        minutes switch
        {
            < 1 => In(minutes * 60, "second"),
            < MinutesInHour => In(minutes, "minute"),
            _ => In(minutes / MinutesInHour, "hour"),
        };

    /// <summary>Formats a rounded duration, such as "less than a minute", "about 40 minutes" or "about 5 days".</summary>
    public static string About(double minutes)
    {
        var rounded = OneDigit(minutes);
        if (rounded < 1)
        {
            return "less than a minute";
        }

        if (rounded < MinutesInHour)
        {
            return "about " + In(rounded, "minute");
        }

        var hours = OneDigit(minutes / MinutesInHour);
        return "about "
            + (hours * MinutesInHour < 2 * MinutesInDay ? In(hours, "hour") : In(OneDigit(minutes / MinutesInDay), "day"));
    }

    private static double OneDigit(double value) =>
        double.Parse(value.ToString("G1", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    private static string In(double value, string unit)
    {
        var text = value.ToString(value < 10 ? "0.#" : "0", CultureInfo.InvariantCulture);
        return $"{text} {unit}{(text == "1" ? "" : "s")}";
    }
}
