using System.Globalization;
using System.IO.Enumeration;
using Spof.Shared;

namespace Spof.Analysis.Availability;

/// <summary>A default availability from <c>availability-defaults.json</c>, with its source.</summary>
/// <param name="Description">A description of the subject that the availability applies to.</param>
/// <param name="Unavailability">The same value as the fraction of time that the subject is unavailable.</param>
/// <param name="Percent">The availability in percent.</param>
/// <param name="LowestPercent">The lower bound of the availability.</param>
/// <param name="HighestPercent">The upper bound of the availability.</param>
/// <param name="Grade">The reliability of the source.</param>
/// <param name="Source">The source of the value.</param>
internal sealed record DefaultAvailability(
    string Description,
    UnavailabilityRange Unavailability,
    double Percent,
    double LowestPercent,
    double HighestPercent,
    FigureGrade Grade,
    string Source
)
{
    /// <summary>The value in the form that reports list, without node IDs.</summary>
    public AvailabilityFigure ReportedFigure { get; } =
        new(Description, Percent, LowestPercent, HighestPercent, Grade, Source, []);

    /// <summary>Computes the availability that results from independent causes of outage.</summary>
    public static DefaultAvailability FromOutages(string description, params OutageCause[] outages)
    {
        var figure = outages.Select(o => o.Unavailability).Aggregate(UnavailabilityRange.CombineIndependentCauses);
        return new(
            description,
            figure,
            ToAvailabilityPercent(figure.Expected),
            ToAvailabilityPercent(figure.Worst),
            ToAvailabilityPercent(figure.Best),
            outages.Max(o => o.Grade),
            string.Join("; ", outages.Select(o => o.Source))
        );

        static double ToAvailabilityPercent(double unavailability) => Math.Round(100 * (1 - unavailability), 6);
    }
}

/// <summary>Provides the default availabilities that apply when the user configures none.</summary>
internal sealed class AvailabilityDefaults
{
    private static readonly Lazy<AvailabilityDefaults> EmbeddedDefaults = new(ReadEmbeddedDefaults);
    private readonly Dictionary<string, DefaultAvailability> _defaultsByCategory = new(StringComparer.Ordinal);
    private readonly Dictionary<(SelfHealingPolicy, RelocationPolicy), InstanceUnavailability> _instanceDefaults = [];
    private readonly List<(string Host, DefaultAvailability Figure)> _defaultsByHostPattern = [];

    /// <summary>Reads the defaults from the contents of <c>availability-defaults.json</c>.</summary>
    /// <param name="json">
    /// An array of rows. The "for" property is a host pattern with '*', or a category such as "zone". A row contains an
    /// availability in percent, a number of failures per year, or a recovery time in seconds.
    /// </param>
    private AvailabilityDefaults(JsonValue json)
    {
        var measures = new Dictionary<string, ReliabilityStatistic>(StringComparer.Ordinal);
        foreach (var row in json.Items)
        {
            var key = ReadText("for");
            var grade = Enum.Parse<FigureGrade>(ReadText("grade"), ignoreCase: true);
            if ((ReadNumber("perYear") ?? ReadNumber("seconds")) is { } measured)
            {
                measures.Add(
                    key,
                    new ReliabilityStatistic(
                        ReadText("what"),
                        measured,
                        ReadNumber("low") ?? measured,
                        ReadNumber("high") ?? measured,
                        grade,
                        ReadText("source")
                    )
                );
                continue;
            }

            var percent = ReadNumber("availability")!.Value;
            var (low, high) = (ReadNumber("low") ?? percent, ReadNumber("high") ?? percent);
            var figure = new DefaultAvailability(
                ReadText("what"),
                UnavailabilityRange.FromAvailabilityPercent(percent, low, high),
                percent,
                low,
                high,
                grade,
                ReadText("source")
            );
            // Only host patterns contain a dot; categories such as "zone" do not.
            if (key.Contains('.', StringComparison.Ordinal))
            {
                _defaultsByHostPattern.Add((key, figure));
            }
            else
            {
                _defaultsByCategory.Add(key, figure);
            }

            string ReadText(string member) => row[member]!.Text;

            double? ReadNumber(string member) =>
                row[member] is { } value ? double.Parse(value.Text, CultureInfo.InvariantCulture) : null;
        }

        Outages = new OutageCalculator(measures);
        _defaultsByCategory.Add("host", DefaultAvailability.FromOutages("a host", Outages.GetHostOutage(RelocationPolicy.None)));
        foreach (var repair in Enum.GetValues<SelfHealingPolicy>())
        {
            foreach (var relocation in Enum.GetValues<RelocationPolicy>())
            {
                _instanceDefaults.Add(
                    (repair, relocation),
                    InstanceUnavailability.FromOutages(Outages.GetProcessOutage(repair), Outages.GetHostOutage(relocation))
                );
            }
        }
    }

    public OutageCalculator Outages { get; }

    /// <summary>The defaults embedded in this assembly.</summary>
    public static AvailabilityDefaults Default => EmbeddedDefaults.Value;

    /// <summary>Returns the default for one instance, given how its platform recovers from process and host failures.</summary>
    public InstanceUnavailability GetInstanceDefault(SelfHealingPolicy repair, RelocationPolicy relocation) =>
        _instanceDefaults[(repair, relocation)];

    /// <summary>The default for an external service whose number of instances is unknown.</summary>
    public DefaultAvailability ExternalServiceDefault => _defaultsByCategory["service"];

    public DefaultAvailability ThirdPartyDefault => _defaultsByCategory["third-party"];

    /// <summary>The default probability that a standby is available when a failover needs it.</summary>
    public DefaultAvailability FailoverDefault => _defaultsByCategory["takeover"];

    public DefaultAvailability GetDomainDefault(FailureDomainKind kind) =>
        _defaultsByCategory[kind.ToString().ToLowerInvariant()];

    /// <summary>Returns the first default whose pattern matches the host name, or null if none matches.</summary>
    public DefaultAvailability? FindHostDefault(string host) =>
        _defaultsByHostPattern.Find(row => FileSystemName.MatchesSimpleExpression(row.Host, host, ignoreCase: false)).Figure;

    private static AvailabilityDefaults ReadEmbeddedDefaults()
    {
        using var stream = typeof(AvailabilityDefaults).Assembly.GetManifestResourceStream("availability-defaults.json")!;
        using var text = new StreamReader(stream);
        return new AvailabilityDefaults(JsonReader.Parse(text.ReadToEnd()).Root!);
    }
}
