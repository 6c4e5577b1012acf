using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2001: a relational connection string that is known in full names one machine and uses no failover of its driver. Names that
/// may stand for several machines (service names, managed services) are left to the tool, which sees the infrastructure.
/// </summary>
internal sealed class Spof2001() : FactRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2001",
        DiagnosticSeverity.Warning,
        "Database connection has no failover",
        "{0} uses the single database host '{1}'{2}. If it fails, there is no failover. {3}.",
        "With one host and no failover setting in the connection string, every request that needs the database fails while that host is unavailable."
    );

    /// <summary>Assemblies of the drivers; EF Core comes with one of them.</summary>
    private static readonly string[] Drivers =
    [
        "Microsoft.Data.SqlClient",
        "System.Data.SqlClient",
        "Npgsql",
        "MySqlConnector",
        "MySql.Data",
    ];

    public override IReadOnlyList<string> Assemblies => Drivers;

    public override IEnumerable<RuleFinding> JudgeFacts(CompilationFacts facts, FactContext context) =>
        facts.Connections.Where(c => !c.IsMatchedByName).Select(c => JudgeConnection(c, context)).OfType<RuleFinding>();

    public override IEnumerable<RuleFinding> JudgeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        ConnectionFacts.From(operation, context, cancellationToken) is { } connection
        && JudgeConnection(connection, context) is { } finding
            ? [finding]
            : [];

    /// <summary>
    /// True for a connection string of one machine that code of the project names: the rule reports it where the connection is made, so no other
    /// rule needs to say it at the value.
    /// </summary>
    public static bool Speaks(string key, string value, FactContext context)
    {
        var parsed = EndpointParser.Parse(value);
        var name = ConfigurationKey.Leaf(key);
        bool Names(SyntaxTree tree) =>
            TreeSummary.SummaryOfFile(tree, default).MayMention(name)
            && tree.ToString().IndexOf(name + "\"", StringComparison.OrdinalIgnoreCase) >= 0;
        return parsed is { Form: AddressForm.ConnectionString, Endpoints: [var endpoint] }
            && ConnectionValues.IsMachine(endpoint.Host, context)
            && context.Options.ApplicationKind == ApplicationKind.Server
            && Drivers.Any(context.ReferencedAssemblies.Contains)
            && context.Compilation.SyntaxTrees.Any(Names);
    }

    /// <summary>What the rule says about one connection; null when it is not known, not a single machine, or not to be reported.</summary>
    private static RuleFinding? JudgeConnection(ConnectionFact fact, FactContext context)
    {
        if (
            context.Options.ApplicationKind != ApplicationKind.Server
            || fact.IsDevelopmentOnly
            || fact.IsDefault
            || !fact.Server.IsRelational
            || fact.Options.Any(o =>
                SingleHost.SettlesFailover(o) || o is ClientOptions.HostList or ClientOptions.Managed or ClientOptions.Aspire
            )
            || ConnectionValues.IsIgnored(fact.Address.Key, context)
        )
        {
            return null;
        }

        var use = ConnectionTexts.UseOf(ConnectionTexts.DriverOf(fact.Server), fact.Name, fact.Address, fact.Options, context);
        var finding = ConnectionTexts.Judge(Rule, fact.Location, use, fact.Address, context)?.With("clientName", fact.Name);
        var inCode = new[] { fact.Registration, fact.Address.Location }
            .OfType<Location>()
            .Where(l => l.IsInSource && l != fact.Location);
        return finding?.AlsoAt([.. inCode, .. finding.AdditionalLocations.Where(l => !l.IsInSource)]);
    }
}
