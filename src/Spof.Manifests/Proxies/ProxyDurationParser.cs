using System.Globalization;

namespace Spof.Manifests.Proxies;

/// <summary>Parses proxy and Gateway API durations, such as <c>30</c>, <c>500ms</c>, <c>1.5s</c> and <c>1m30s</c>.</summary>
internal static class ProxyDurationParser
{
    /// <summary>Returns the duration in seconds, or null if the text is not a duration.</summary>
    /// <param name="text">The text to parse.</param>
    /// <param name="defaultUnitSeconds">The unit, in seconds, of a bare number: 1 for nginx and 0.001 for HAProxy.</param>
    public static double? ParseSeconds(string? text, double defaultUnitSeconds = 1)
    {
        var rest = (text ?? "").AsSpan().Trim();
        if (rest.IsEmpty)
        {
            return null;
        }

        var totalSeconds = 0d;
        while (!rest.IsEmpty)
        {
            var unitStart = rest.IndexOfAnyExcept("0123456789.");
            var number = unitStart < 0 ? rest : rest[..unitStart];
            rest = unitStart < 0 ? [] : rest[unitStart..];
            var unitEnd = rest.IndexOfAny("0123456789.");
            var unit = unitEnd < 0 ? rest : rest[..unitEnd];
            rest = unitEnd < 0 ? [] : rest[unitEnd..];
            if (
                !double.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value)
                || GetUnitSeconds(unit.Trim(), defaultUnitSeconds) is not { } seconds
            )
            {
                return null;
            }

            totalSeconds += value * seconds;
        }

        return Math.Round(totalSeconds, 6);
    }

    private static double? GetUnitSeconds(ReadOnlySpan<char> name, double defaultUnitSeconds) =>
        name switch
        {
            "" => defaultUnitSeconds,
            "us" => 0.000001,
            "ms" => 0.001,
            "s" => 1,
            "m" => 60,
            "h" => 3600,
            "d" => 86400,
            _ => null,
        };
}
