namespace SpofAnalyzers.Rules;

/// <summary>Lists all rules. A new rule must be added here and to the analyzer release tracking file.</summary>
internal static class RuleCatalog
{
    public static IReadOnlyList<CodeRule> All { get; } =
    [
        // SPOF1xxx endpoints
        new Spof1001(),
        new Spof1002(),
        new Spof1002Settings(),
        new Spof1005(),
        new Spof1005Settings(),
        new Spof1007(),
        // SPOF2xxx data stores and brokers
        new Spof2001(),
        new Spof2002(),
        new Spof2003(),
        new Spof2003Connections(),
        new Spof2004(),
        new Spof2005(),
        new Spof2006(),
        new Spof2007(),
        new Spof2008(),
        new Spof2009(),
        new Spof2010(),
        new Spof2011(),
        new Spof2012(),
        new Spof2013(),
        new Spof2014(),
        new Spof2015(),
        new Spof2017(),
        new Spof2018(),
        // SPOF3xxx remote calls
        new UnprotectedClientRule(),
        new Spof3002(),
        new Spof3003(),
        new Spof3004(),
        new Spof3005(),
        new Spof3006(),
        new Spof3007(),
        new Spof3010(),
        new Spof3011(),
        new Spof3016(),
        new Spof3018(),
        new Spof3019(),
        // SPOF4xxx in-process state
        new Spof4001(),
        new Spof4002(),
        new Spof4002Tasks(),
        new Spof4003(),
        new Spof4004(),
        new Spof4005(),
        new Spof4006(),
        new Spof4007(),
        new Spof4008(),
        new Spof4009(),
        new Spof4011(),
        // SPOF5xxx automation and health
        new Spof5001(),
        new Spof5002(),
        new Spof5003(),
        new Spof5009(),
    ];
}
