using System.Globalization;
using System.IO.Enumeration;
using Spof.Text;

namespace Spof.Analysis.Availability;

/// <summary>A default availability from <c>availability-defaults.json</c>, with its source.</summary>
/// <param name="What">A description of the subject that the availability applies to.</param>
/// <param name="Figure">The same value as the fraction of time that the subject is unavailable.</param>
/// <param name="Percent">The availability in percent.</param>
/// <param name="LowestPercent">The lower bound of the availability.</param>
/// <param name="HighestPercent">The upper bound of the availability.</param>
/// <param name="Grade">The reliability of the source.</param>
/// <param name="Source">The source of the value.</param>
internal sealed record DefaultFigure(
    string What,
    Figure Figure,
    double Percent,
    double LowestPercent,
    double HighestPercent,
    FigureGrade Grade,
    string Source
)
{
    /// <summary>The value in the form that reports list, without node IDs.</summary>
    public AvailabilityFigure Told { get; } = new(What, Percent, LowestPercent, HighestPercent, Grade, Source, []);

    /// <summary>Computes the availability that results from independent causes of outage.</summary>
    public static DefaultFigure FromOutages(string what, params Outage[] outages)
    {
        var figure = outages.Select(o => o.Unavailability).Aggregate(Figure.Any);
        return new(
            what,
            figure,
            Percent(figure.Expected),
            Percent(figure.Worst),
            Percent(figure.Best),
            outages.Max(o => o.Grade),
            string.Join("; ", outages.Select(o => o.Source))
        );

        static double Percent(double unavailability) => Math.Round(100 * (1 - unavailability), 6);
    }
}

/// <summary>Provides the default availabilities that apply when the user configures none.</summary>
internal sealed class AvailabilityFigures
{
    private static readonly Lazy<AvailabilityFigures> Shipped = new(ReadShipped);
    private readonly Dictionary<string, DefaultFigure> _general = new(StringComparer.Ordinal);
    private readonly Dictionary<(SelfRepair, Relocation), InstanceFigure> _instances = [];
    private readonly List<(string Host, DefaultFigure Figure)> _byHost = [];

    /// <param name="json">
    /// An array of rows. The "for" property is a host pattern with '*', or a category such as "zone". A row contains an
    /// availability in percent, a number of failures per year, or a recovery time in seconds.
    /// </param>
    private AvailabilityFigures(JsonValue json)
    {
        var measures = new Dictionary<string, Measure>(StringComparer.Ordinal);
        foreach (var row in json.Items)
        {
            var key = Text("for");
            var grade = Enum.Parse<FigureGrade>(Text("grade"), ignoreCase: true);
            if ((Number("perYear") ?? Number("seconds")) is { } measured)
            {
                measures.Add(
                    key,
                    new Measure(
                        Text("what"),
                        measured,
                        Number("low") ?? measured,
                        Number("high") ?? measured,
                        grade,
                        Text("source")
                    )
                );
                continue;
            }

            var percent = Number("availability")!.Value;
            var (low, high) = (Number("low") ?? percent, Number("high") ?? percent);
            var figure = new DefaultFigure(
                Text("what"),
                Figure.OfPercent(percent, low, high),
                percent,
                low,
                high,
                grade,
                Text("source")
            );
            if (key.Contains('.', StringComparison.Ordinal))
            {
                _byHost.Add((key, figure));
            }
            else
            {
                _general.Add(key, figure);
            }

            string Text(string member) => row[member]!.Text;

            double? Number(string member) =>
                row[member] is { } value ? double.Parse(value.Text, CultureInfo.InvariantCulture) : null;
        }

        var outages = new Outages(measures);
        _general.Add("host", DefaultFigure.FromOutages("a host", outages.OfHost(Relocation.None)));
        foreach (var repair in Enum.GetValues<SelfRepair>())
        {
            foreach (var relocation in Enum.GetValues<Relocation>())
            {
                _instances.Add(
                    (repair, relocation),
                    InstanceFigure.FromOutages(outages.OfProcess(repair), outages.OfHost(relocation))
                );
            }
        }
    }

    /// <summary>The defaults embedded in this assembly.</summary>
    public static AvailabilityFigures Default => Shipped.Value;

    /// <summary>Returns the default for one instance, given how its platform recovers from process and host failures.</summary>
    public InstanceFigure Instance(SelfRepair repair, Relocation relocation) => _instances[(repair, relocation)];

    /// <summary>The default for an external service whose number of instances is unknown.</summary>
    public DefaultFigure Service => _general["service"];

    public DefaultFigure ThirdParty => _general["third-party"];

    /// <summary>The default probability that a standby is available when a failover needs it.</summary>
    public DefaultFigure Takeover => _general["takeover"];

    public DefaultFigure DomainFigure(DomainKind kind) => _general[kind.ToString().ToLowerInvariant()];

    /// <summary>Returns the first default whose pattern matches the host name, or null if none matches.</summary>
    public DefaultFigure? OfHost(string host) =>
        _byHost.Find(row => FileSystemName.MatchesSimpleExpression(row.Host, host, ignoreCase: false)).Figure;

    private static AvailabilityFigures ReadShipped()
    {
        using var stream = typeof(AvailabilityFigures).Assembly.GetManifestResourceStream("availability-defaults.json")!;
        using var text = new StreamReader(stream);
        return new AvailabilityFigures(JsonReader.Parse(text.ReadToEnd()).Root!);
    }
}
