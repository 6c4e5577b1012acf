using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Sprig's functions of dates, on a machine whose zone is UTC. Null stands for "no such function", and for what takes the clock or the rules of another zone.</summary>
internal static partial class Dates
{
    private const string Day = "2006-01-02";

    /// <summary>The parts of a layout of Go as .NET writes them.</summary>
    private static readonly Dictionary<string, string> Parts = new()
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

    private static readonly (string Unit, double Seconds)[] Units =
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

    public static Value? Compute(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("toDate", [{ Text: { } layout }, { Text: { } text }]) when Parse(layout, text) is { } time => ToValue(time),
            ("date", [var layout, var date]) when TimeOf(date) is { } time => Format(layout.AsText(), time),
            ("dateInZone" or "date_in_zone", [var layout, var date, { Text: "UTC" or "Local" or "" }]) => Compute(
                "date",
                [layout, date]
            ),
            ("htmlDate", [var date]) => Compute("date", [Day, date]),
            ("htmlDateInZone", [var date, var zone]) => Compute("dateInZone", [Day, date, zone]),
            ("unixEpoch", [var date]) when TimeOf(date) is { } time => time.ToUnixTimeSeconds()
                .ToString(CultureInfo.InvariantCulture),
            ("dateModify" or "date_modify", [var change, var date]) when TimeOf(date) is { } time => ToValue(
                time.AddSeconds(SecondsOf(change.AsText()))
            ),
            ("durationRound", [{ Map: null } span]) => Rounded(
                Math.Abs(
                    span.Data switch
                    {
                        string text => SecondsOf(text),
                        long nanoseconds => nanoseconds / 1e9,
                        _ => 0,
                    }
                )
            ),
            _ => default(Value),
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
            Methods = (method, arguments) =>
                (method, arguments) switch
                {
                    ("String", []) => Format("2006-01-02 15:04:05.999999999 -0700 MST", time),
                    ("Format", [var layout]) => Format(layout.AsText(), time),
                    ("UTC" or "Local", []) => ToValue(time),
                    ("Before" or "After", [var other]) when TimeOf(other) is { } then => method == "Before"
                        ? time < then
                        : time > then,
                    _ => new((object)Doubt.StandIn) { Unknown = new("this date method is not evaluated") },
                },
        };

    /// <summary>Sprig treats any value other than a date or an integer as the current time.</summary>
    private static DateTimeOffset? TimeOf(Value date) =>
        date.Data is long seconds ? DateTimeOffset.FromUnixTimeSeconds(seconds)
        : date["UnixMilli"].Data is long exact ? DateTimeOffset.FromUnixTimeMilliseconds(exact)
        : null;

    private static string Format(string layout, DateTimeOffset time) =>
        Part()
            .Replace(layout, match => match.Value switch
                {
                    var part when Parts.TryGetValue(part, out var format) => time.ToString(
                        "''" + format,
                        CultureInfo.InvariantCulture
                    ),
                    "pm" => time.Hour < 12 ? "am" : "pm",
                    "_2" => $"{time.Day, 2}",
                    "002" => $"{time.DayOfYear:000}",
                    ['Z', ..] => "Z",
                    ['-', .. var offset] => "+" + offset.Replace('7', '0'),
                    [var mark, .. var digits]
                        when $"{time.Millisecond:000}".PadRight(digits.Length, '0')[..digits.Length] is var fraction => digits[0]
                    == '0'
                        ? mark + fraction
                        : (mark + fraction).TrimEnd('0').TrimEnd(mark),
                    var other => other,
                });

    /// <summary>.NET would take a missing year from the clock.</summary>
    private static DateTimeOffset? Parse(string layout, string text)
    {
        var format = string.Concat(
            Part()
                .Split(layout)
                .Select(
                    (part, i) =>
                        i % 2 == 0
                            ? string.Concat(part.Select(c => "\\" + c))
                            : Parts.GetValueOrDefault(part)
                                ?? part[0] switch
                                {
                                    'Z' or '-' => "K",
                                    '.' => ".FFFFFFF",
                                    _ => "'?'",
                                }
                )
        );
        return
            format.Contains("yy", StringComparison.Ordinal)
            && DateTimeOffset.TryParseExact(
                text,
                format,
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal,
                out var time
            )
            ? time
            : null;
    }

    /// <summary>0 for what is no duration of Go.</summary>
    private static double SecondsOf(string text)
    {
        var groups = Duration().Match(text).Groups;
        return (text.StartsWith('-') ? -1 : 1)
            * groups[1]
                .Captures.Zip(groups[2].Captures, (count, unit) =>
                    double.Parse(count.Value, CultureInfo.InvariantCulture) * Array.Find(Units, u => u.Unit == unit.Value).Seconds
                )
                .Sum();
    }

    private static string Rounded(double seconds) =>
        Units
            .Where(u => u.Seconds >= 1 && seconds > u.Seconds)
            .Select(u => $"{(long)(seconds / u.Seconds)}{u.Unit}")
            .FirstOrDefault("0s");

    [GeneratedRegex(
        @"(January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|002|0[1-6]|_2(?!006)|15|[1-5]|PM|pm|[Z-]07(?::?00)?|[.,](?:0{1,9}|9{1,9})(?![0-9]))"
    )]
    private static partial Regex Part();

    [GeneratedRegex(@"^[+-]?(?>([0-9]+(?:\.[0-9]*)?|\.[0-9]+)(ns|us|ms|s|m|h))+$")]
    private static partial Regex Duration();
}
