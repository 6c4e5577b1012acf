namespace Spof.Reporting;

/// <summary>Specifies whether a service is affected by single points of failure.</summary>
internal enum ServiceHealth
{
    /// <summary>The service has no single point of failure, and all its calls are resolved.</summary>
    Redundant,

    /// <summary>No single point of failure is confirmed, but some values are unknown.</summary>
    Unknown,

    /// <summary>An error or warning affects the service.</summary>
    AtRisk,
}

/// <summary>A part of a <see cref="ServiceSummary"/>, such as "requires" with "postgres" and "redis".</summary>
internal sealed record SummaryClause(string Label, IReadOnlyList<string> Names)
{
    public string Format(int maxNames) => Names.Count == 0 ? Label : $"{Label} {Phrases.FormatList(Names, maxNames)}";
}

/// <summary>One row of the table of services, which the terminal and the HTML report share.</summary>
/// <param name="Service">The service.</param>
/// <param name="Size">The size or kind of the service, such as "9 routes", "1 job" or "gateway".</param>
/// <param name="Health">Whether single points of failure affect the service.</param>
/// <param name="Clauses">The descriptions of its dependencies, the most important first. There is at least one.</param>
internal sealed record ServiceSummary(Service Service, string Size, ServiceHealth Health, IReadOnlyList<SummaryClause> Clauses)
{
    private const int MaxNamesPerClause = 6;

    /// <summary>Returns as many clauses and names as fit into the width. The first clause is always included.</summary>
    public string Format(int width)
    {
        var text = Phrases.FormatToFit(width, MaxNamesPerClause, Clauses[0].Format);
        foreach (var clause in Clauses.Skip(1))
        {
            var longer = Phrases.FormatToFit(width, MaxNamesPerClause, maxNames => $"{text}; {clause.Format(maxNames)}");
            if (longer.Length > width)
            {
                break;
            }

            text = longer;
        }

        return text;
    }
}
