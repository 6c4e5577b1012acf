namespace Spof.Reporting;

/// <summary>What is known about the single points of failure of a service.</summary>
internal enum ServiceHealth
{
    /// <summary>It has none, and all its calls are resolved.</summary>
    Redundant,

    /// <summary>None is confirmed, but something is unknown.</summary>
    Unknown,

    /// <summary>An error or warning affects it.</summary>
    AtRisk,
}

/// <summary>A part of a <see cref="ServiceSummary"/>, such as "requires" with "postgres" and "redis".</summary>
internal sealed record SummaryClause(string Label, IReadOnlyList<string> Names)
{
    public string Format(int mostNames) => Names.Count == 0 ? Label : $"{Label} {Phrases.List(Names, mostNames)}";
}

/// <summary>One row of the table of services, which the terminal and the HTML report share.</summary>
/// <param name="Service">The service.</param>
/// <param name="Size">Its size or kind, such as "9 routes", "1 job" or "gateway".</param>
/// <param name="Health">What is known about its single points of failure.</param>
/// <param name="Clauses">Its dependencies, the most important first; at least one.</param>
internal sealed record ServiceSummary(Service Service, string Size, ServiceHealth Health, IReadOnlyList<SummaryClause> Clauses)
{
    private const int MostNames = 6;

    /// <summary>Returns as many clauses and names as fit into the width. The first clause is always included.</summary>
    public string Format(int width)
    {
        var text = Phrases.Fit(width, MostNames, Clauses[0].Format);
        foreach (var clause in Clauses.Skip(1))
        {
            var longer = Phrases.Fit(width, MostNames, most => $"{text}; {clause.Format(most)}");
            if (longer.Length > width)
            {
                break;
            }

            text = longer;
        }

        return text;
    }
}
