namespace SpofAnalyzers.Rules;

/// <summary>Every rule, one row each: this list, and the table of analyzer releases that the compiler asks for, announce it everywhere.</summary>
internal static class RuleCatalogue
{
    public static IReadOnlyList<CodeRule> All { get; } =
    [
        // SPOF1xxx endpoints
        new Spof1001(),
        new Spof1002(),
        new Spof1002Settings(),
        new Spof1003(),
        new Spof1004(),
        new Spof1005(),
        new Spof1005Settings(),
        new Spof1006(),
        new Spof1006Settings(),
        new Spof1007(),
        new Spof1008(),

        // SPOF2xxx data stores and brokers
        new Spof2001(),
        new Spof2002(),
        new Spof2003(),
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
        new Spof2016(),
        new Spof2017(),
        new Spof2018(),

        // SPOF3xxx calls of others
        new Spof3001(),
        new Spof3002(),
        new Spof3003(),
        new Spof3004(),
        new Spof3005(),
        new Spof3006(),
        new Spof3007(),
        new Spof3008(),
        new Spof3009(),
        new Spof3010(),
        new Spof3011(),
        new Spof3012(),
        new Spof3013(),
        new Spof3014(),
        new Spof3015(),
        new Spof3016(),

        // SPOF4xxx in-process state
        new Spof4001(),
        new Spof4001MemoryCache(),
        new Spof4001Numbers(),
        new Spof4002(),
        new Spof4003(),
        new Spof4004(),
        new Spof4005(),
        new Spof4006(),
        new Spof4007(),
        new Spof4008(),
        new Spof4009(),
        new Spof4010(),
        new Spof4010Guards(),
        new Spof4010Semaphores(),
        new Spof4011(),

        // SPOF5xxx automation and health
        new Spof5001(),
        new Spof5002(),
        new Spof5003(),
        new Spof5004(),
        new Spof5004Worker(),
        new Spof5005(),
        new Spof5005Worker(),
        new Spof5006(),
        new Spof5007(),
        new Spof5008(),
        new Spof5009(),
    ];
}
