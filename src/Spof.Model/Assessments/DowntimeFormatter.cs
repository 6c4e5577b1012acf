using System.Globalization;

namespace Spof.Model;

/// <summary>
/// Formats downtime estimates. An estimate that relies on default availabilities is rounded to one significant digit. One
/// that uses only user-specified availabilities is shown more precisely.
/// </summary>
public static class DowntimeFormatter
{
    private const double MinutesInHour = 60;
    private const double MinutesInDay = 24 * MinutesInHour;

    /// <summary>Formats a duration exactly if the user specified the figures, and approximately otherwise.</summary>
    /// <param name="minutes">The duration in minutes.</param>
    /// <param name="isUserSpecified">True if the user specified all figures of the estimate.</param>
    public static string Format(double minutes, bool isUserSpecified) =>
        isUserSpecified ? FormatExact(minutes) : FormatApproximate(minutes);

    /// <summary>Formats a yearly downtime, such as "about 4 hours a year". Returns "unknown" for null.</summary>
    /// <inheritdoc cref="Format"/>
    public static string FormatPerYear(double? minutes, bool isUserSpecified) =>
        minutes is { } knownMinutes ? Format(knownMinutes, isUserSpecified) + " a year" : "unknown";

    /// <summary>Formats a duration, such as "40 seconds", "12 minutes", "4.4 hours" or "131 hours".</summary>
    public static string FormatExact(double minutes) =>
        minutes switch
        {
            < 1 => FormatWithUnit(minutes * 60, "second"),
            < MinutesInHour => FormatWithUnit(minutes, "minute"),
            _ => FormatWithUnit(minutes / MinutesInHour, "hour"),
        };

    /// <summary>Formats a rounded duration, such as "less than a minute", "about 40 minutes" or "about 5 days".</summary>
    public static string FormatApproximate(double minutes)
    {
        var rounded = RoundToOneSignificantDigit(minutes);
        if (rounded < 1)
        {
            return "less than a minute";
        }

        if (rounded < MinutesInHour)
        {
            return "about " + FormatWithUnit(rounded, "minute");
        }

        var hours = RoundToOneSignificantDigit(minutes / MinutesInHour);
        if (hours * MinutesInHour < 2 * MinutesInDay)
        {
            return "about " + FormatWithUnit(hours, "hour");
        }

        var days = RoundToOneSignificantDigit(minutes / MinutesInDay);
        return "about " + FormatWithUnit(days, "day");
    }

    private static double RoundToOneSignificantDigit(double value) =>
        double.Parse(value.ToString("G1", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    private static string FormatWithUnit(double value, string unit)
    {
        var text = value.ToString(value < 10 ? "0.#" : "0", CultureInfo.InvariantCulture);
        var pluralSuffix = text == "1" ? "" : "s";
        return $"{text} {unit}{pluralSuffix}";
    }
}
