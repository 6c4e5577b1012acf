using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>
/// The part of one service that a finding or a change affects. If <see cref="Routes"/> and <see cref="Jobs"/> are both empty,
/// the whole service is affected.
/// </summary>
public sealed record ServiceImpact
{
    /// <summary>The id of the component that runs the service.</summary>
    public required string ServiceId { get; init; }

    /// <summary>The name of the service.</summary>
    public required string Name { get; init; }

    /// <summary>The affected routes, if only a part of the service is affected.</summary>
    public ImmutableArray<string> Routes { get; init; } = [];

    /// <summary>The affected consumers and jobs, if only a part of the service is affected.</summary>
    public ImmutableArray<string> Jobs { get; init; } = [];

    /// <summary>For a gateway, the names of the services behind the affected routes; otherwise null.</summary>
    public ImmutableArray<string>? Backends { get; init; }

    /// <summary>True when all routes, consumers and jobs of the service are affected.</summary>
    [JsonIgnore]
    public bool IsWhole => Routes.IsEmpty && Jobs.IsEmpty;

    /// <summary>
    /// Describes several impacts. A few are listed individually, as in "webapp and 3 routes of basket-api". Many are
    /// summarized, as in "routes of webapp, catalog-api and 5 more".
    /// </summary>
    /// <param name="impacts">The impacts, the most important first.</param>
    /// <param name="maxNames">The number of services to name.</param>
    public static string Describe(IReadOnlyList<ServiceImpact> impacts, int maxNames) =>
        Describe([.. impacts.Take(maxNames)], impacts.Count, [.. impacts.Where(impact => !impact.IsWhole)]);

    /// <summary>Describes several impacts by the first of them.</summary>
    /// <param name="named">The impacts whose services are named.</param>
    /// <param name="count">The number of all impacts.</param>
    /// <param name="partialImpacts">All impacts that cover only a part of their service.</param>
    internal static string Describe(ServiceImpact[] named, int count, ImmutableArray<ServiceImpact> partialImpacts)
    {
        var areAllNamed = named.Length == count;
        if (areAllNamed && (count <= 2 || partialImpacts.Length <= 1))
        {
            // After "3 routes of a", a further name would seem to share those routes.
            return JoinWithAnd([.. named.OrderByDescending(impact => impact.IsWhole).Select(impact => impact.Describe())]);
        }

        var firstNames = Array.ConvertAll(named, impact => impact.Name);
        var names = areAllNamed ? JoinWithAnd(firstNames) : Phrases.FormatList(firstNames, named.Length, count);
        if (partialImpacts.IsEmpty)
        {
            return names;
        }

        return partialImpacts.Any(impact => !impact.Routes.IsEmpty) ? $"routes of {names}" : $"jobs of {names}";
    }

    /// <summary>
    /// Describes the impact, such as "webapp", "3 routes of webapp", "1 job of webapp" or "some routes of edge".
    /// </summary>
    public string Describe() =>
        this switch
        {
            { IsWhole: true } => Name,
            { Backends: not null } => $"some routes of {Name}",
            { Routes.IsEmpty: true } => $"{Phrases.FormatCount(Jobs.Length, "job", "jobs")} of {Name}",
            _ => $"{Phrases.FormatCount(Routes.Length, "route", "routes")} of {Name}",
        };

    private static string JoinWithAnd(string[] names) =>
        names is [_, .., var last] ? $"{string.Join(", ", names[..^1])} and {last}" : string.Concat(names);
}
