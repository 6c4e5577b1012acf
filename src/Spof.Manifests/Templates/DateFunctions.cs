using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Implements Sprig's date functions, assuming that the local time zone is UTC.</summary>
internal static partial class DateFunctions
{
    private const string HtmlDateLayout = "2006-01-02";

    /// <summary>Maps the elements of a Go time layout to .NET format specifiers.</summary>
    private static readonly Dictionary<string, string> FormatSpecifiersByLayoutElement = new()
    {
        ["January"] = "MMMM",
        ["Jan"] = "MMM",
        ["Monday"] = "dddd",
        ["Mon"] = "ddd",
        ["2006"] = "yyyy",
        ["06"] = "yy",
        ["01"] = "MM",
        ["1"] = "M",
        ["02"] = "dd",
        ["2"] = "d",
        ["15"] = "HH",
        ["03"] = "hh",
        ["3"] = "h",
        ["04"] = "mm",
        ["4"] = "m",
        ["05"] = "ss",
        ["5"] = "s",
        ["PM"] = "tt",
        ["MST"] = "'UTC'",
    };

    private static readonly (string Unit, double Seconds)[] DurationUnits =
    [
        ("y", 365 * 86400),
        ("mo", 30 * 86400),
        ("d", 86400),
        ("h", 3600),
        ("m", 60),
        ("s", 1),
        ("ms", 1e-3),
        ("us", 1e-6),
        ("ns", 1e-9),
    ];

    /// <summary>Calls a date function. Returns null if none matches, or if it needs the clock or another time zone.</summary>
    public static Value? TryCall(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("toDate", [{ Text: { } layout }, { Text: { } text }]) when Parse(layout, text) is { } time => ToValue(time),
            ("date", [var layout, var date]) when ToDateTimeOffset(date) is { } time => Format(layout.AsText(), time),
            ("dateInZone" or "date_in_zone", [var layout, var date, { Text: "UTC" or "Local" or "" }]) => TryCall(
                "date",
                [layout, date]
            ),
            ("htmlDate", [var date]) => TryCall("date", [HtmlDateLayout, date]),
            ("htmlDateInZone", [var date, var zone]) => TryCall("dateInZone", [HtmlDateLayout, date, zone]),
            ("unixEpoch", [var date]) when ToDateTimeOffset(date) is { } time => time.ToUnixTimeSeconds()
                .ToString(CultureInfo.InvariantCulture),
            ("dateModify" or "date_modify", [var change, var date]) when ToDateTimeOffset(date) is { } time => ToValue(
                time.AddSeconds(ParseDurationSeconds(change.AsText()))
            ),
            ("durationRound", [{ Map: null } span]) => FormatRoundedDuration(Math.Abs(GetDurationSeconds(span))),
            _ => default(Value),
        };

    private static double GetDurationSeconds(Value duration) =>
        duration.Data switch
        {
            string text => ParseDurationSeconds(text),
            long nanoseconds => nanoseconds / 1e9,
            _ => 0,
        };

    private static Value ToValue(DateTimeOffset time) =>
        new ValueMap
        {
            ["Unix"] = time.ToUnixTimeSeconds(),
            ["UnixMilli"] = time.ToUnixTimeMilliseconds(),
            ["Year"] = time.Year,
            ["Day"] = time.Day,
            ["Hour"] = time.Hour,
            ["Minute"] = time.Minute,
            ["Second"] = time.Second,
            MethodInvoker = (method, arguments) =>
                (method, arguments) switch
                {
                    ("String", []) => Format("2006-01-02 15:04:05.999999999 -0700 MST", time),
                    ("Format", [var layout]) => Format(layout.AsText(), time),
                    ("UTC" or "Local", []) => ToValue(time),
                    ("Before" or "After", [var other]) when ToDateTimeOffset(other) is { } then => method == "Before"
                        ? time < then
                        : time > then,
                    _ => new((object)UnknownValueInfo.PlaceholderText) { Unknown = new("this date method is not evaluated") },
                },
        };

    /// <summary>
    /// Converts a date or a Unix time. Returns null for any other value, which Sprig would replace with the current time.
    /// </summary>
    private static DateTimeOffset? ToDateTimeOffset(Value date)
    {
        if (date.Data is long seconds)
        {
            return DateTimeOffset.FromUnixTimeSeconds(seconds);
        }

        return date["UnixMilli"].Data is long milliseconds ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds) : null;
    }

    private static string Format(string layout, DateTimeOffset time) =>
        GetLayoutElementRegex().Replace(layout, match => FormatLayoutElement(match.Value, time));

    private static string FormatLayoutElement(string element, DateTimeOffset time)
    {
        if (FormatSpecifiersByLayoutElement.TryGetValue(element, out var format))
        {
            return time.ToString("''" + format, CultureInfo.InvariantCulture);
        }

        return element switch
        {
            "pm" => time.Hour < 12 ? "am" : "pm",
            "_2" => $"{time.Day, 2}",
            "002" => $"{time.DayOfYear:000}",
            ['Z', ..] => "Z",
            ['-', .. var offset] => "+" + offset.Replace('7', '0'),
            [var separator, .. var digits] => FormatFractionalSeconds(separator, digits, time),
            _ => element,
        };
    }

    /// <summary>Formats fractional seconds. As in Go, ".000" keeps trailing zeros and ".999" removes them.</summary>
    private static string FormatFractionalSeconds(char separator, string digits, DateTimeOffset time)
    {
        var fraction = separator + $"{time.Millisecond:000}".PadRight(digits.Length, '0')[..digits.Length];
        return digits[0] == '0' ? fraction : fraction.TrimEnd('0').TrimEnd(separator);
    }

    /// <summary>Parses a date with a Go layout. Returns null if it has no year, because .NET would use the current one.</summary>
    private static DateTimeOffset? Parse(string layout, string text)
    {
        // The split alternates between literal text and layout elements.
        var pieces = GetLayoutElementRegex().Split(layout);
        var format = string.Concat(pieces.Select((piece, i) => i % 2 == 0 ? EscapeLiteral(piece) : GetParseSpecifier(piece)));
        if (!format.Contains("yy", StringComparison.Ordinal))
        {
            return null;
        }

        const DateTimeStyles Styles = DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal;
        return DateTimeOffset.TryParseExact(text, format, CultureInfo.InvariantCulture, Styles, out var time) ? time : null;
    }

    private static string EscapeLiteral(string literal) => string.Concat(literal.Select(c => "\\" + c));

    private static string GetParseSpecifier(string element) =>
        FormatSpecifiersByLayoutElement.GetValueOrDefault(element)
        ?? element[0] switch
        {
            'Z' or '-' => "K",
            '.' => ".FFFFFFF",
            _ => "'?'",
        };

    /// <summary>Parses a Go duration such as "1h30m" into seconds. Returns 0 if the text is not a duration.</summary>
    private static double ParseDurationSeconds(string text)
    {
        var groups = GetDurationRegex().Match(text).Groups;
        var (counts, units) = (groups[1].Captures, groups[2].Captures);
        var secondsPerTerm = counts.Zip(units, (count, unit) =>
            double.Parse(count.Value, CultureInfo.InvariantCulture) * Array.Find(DurationUnits, u => u.Unit == unit.Value).Seconds
        );
        var sign = text.StartsWith('-') ? -1 : 1;
        return sign * secondsPerTerm.Sum();
    }

    private static string FormatRoundedDuration(double seconds) =>
        DurationUnits
            .Where(u => u.Seconds >= 1 && seconds > u.Seconds)
            .Select(u => $"{(long)(seconds / u.Seconds)}{u.Unit}")
            .FirstOrDefault("0s");

    [GeneratedRegex(
        @"(January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|002|0[1-6]|_2(?!006)|15|[1-5]|PM|pm|[Z-]07(?::?00)?|[.,](?:0{1,9}|9{1,9})(?![0-9]))"
    )]
    private static partial Regex GetLayoutElementRegex();

    [GeneratedRegex(@"^[+-]?(?>([0-9]+(?:\.[0-9]*)?|\.[0-9]+)(ns|us|ms|s|m|h))+$")]
    private static partial Regex GetDurationRegex();
}
