using System.Globalization;
using System.IO.Enumeration;
using Spof.Text;

namespace Spof.Analysis.Availability;

/// <summary>One row of <c>availability-defaults.json</c>: the availability of something, and who says so.</summary>
/// <param name="What">What it is the availability of.</param>
/// <param name="Figure">The same as share of time that it is not.</param>
/// <param name="Percent">Availability in percent.</param>
/// <param name="LowestPercent">Lower end of its range.</param>
/// <param name="HighestPercent">Upper end of its range.</param>
/// <param name="Grade">How much it can be relied on.</param>
/// <param name="Source">Where it comes from.</param>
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
    /// <summary>The same as reports list it, without nodes.</summary>
    public AvailabilityFigure Told { get; } = new(What, Percent, LowestPercent, HighestPercent, Grade, Source, []);

    /// <summary>What independent outages leave.</summary>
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

/// <summary>The figures that stand in where the user states none.</summary>
internal sealed class AvailabilityFigures
{
    private static readonly Lazy<AvailabilityFigures> Shipped = new(ReadShipped);
    private readonly Dictionary<string, DefaultFigure> _general = new(StringComparer.Ordinal);
    private readonly Dictionary<(SelfRepair, Relocation), InstanceFigure> _instances = [];
    private readonly List<(string Host, DefaultFigure Figure)> _byHost = [];

    /// <param name="json">
    /// An array of rows; the member "for" is a host pattern with '*', or a general word such as "zone". A row holds an availability in percent, or the
    /// parts of one: how often something happens in a year, or for how many seconds it lasts.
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

    /// <summary>What the product ships.</summary>
    public static AvailabilityFigures Default => Shipped.Value;

    /// <summary>One instance, by what its platform does when its process ends and when its host is lost.</summary>
    public InstanceFigure Instance(SelfRepair repair, Relocation relocation) => _instances[(repair, relocation)];

    /// <summary>For a service that runs somewhere else, and nobody knows on how many machines.</summary>
    public DefaultFigure Service => _general["service"];

    public DefaultFigure ThirdParty => _general["third-party"];

    /// <summary>Of the standby, at the moment that it is needed.</summary>
    public DefaultFigure Takeover => _general["takeover"];

    public DefaultFigure DomainFigure(DomainKind kind) => _general[kind.ToString().ToLowerInvariant()];

    /// <summary>The first row whose pattern fits; null for a host that no row knows.</summary>
    public DefaultFigure? OfHost(string host) =>
        _byHost.Find(row => FileSystemName.MatchesSimpleExpression(row.Host, host, ignoreCase: false)).Figure;

    private static AvailabilityFigures ReadShipped()
    {
        using var stream = typeof(AvailabilityFigures).Assembly.GetManifestResourceStream("availability-defaults.json")!;
        using var text = new StreamReader(stream);
        return new AvailabilityFigures(JsonReader.Parse(text.ReadToEnd()).Root!);
    }
}
