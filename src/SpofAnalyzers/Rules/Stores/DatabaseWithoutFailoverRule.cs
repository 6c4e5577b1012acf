using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2001: Reports a relational connection string in code or settings that names one machine and uses no driver failover. Names
/// that may resolve to several machines, such as service names and managed services, are left to the <c>spof</c> tool, which
/// reads the infrastructure.
/// </summary>
internal sealed class DatabaseWithoutFailoverRule() : FactRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.DatabaseWithoutFailover,
        DiagnosticSeverity.Warning,
        "Database connection has no failover",
        "{0} uses the single database host '{1}'{2}.\nIf it fails, there is no failover.\n{3}.",
        "With one host and no failover setting in the connection string, every request that needs the database fails while that host is unavailable."
    );

    /// <summary>The assemblies of the database drivers. An EF Core provider references one of them.</summary>
    private static readonly string[] DriverAssemblyNames =
    [
        "Microsoft.Data.SqlClient",
        "System.Data.SqlClient",
        "Npgsql",
        "MySqlConnector",
        "MySql.Data",
    ];

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, Cause: "one address");

    public override IReadOnlyList<string> TriggerAssemblies => DriverAssemblyNames;

    public override IEnumerable<RuleFinding> AnalyzeFacts(
        CompilationFacts facts,
        FactContext context,
        CancellationToken cancellationToken
    ) => facts.Connections.Where(c => !c.IsMatchedByName).Select(c => AnalyzeConnection(c, context)).OfType<RuleFinding>();

    public override IEnumerable<RuleFinding> AnalyzeFile(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        ConnectionExtractor
            .FindCandidates(tree, context.Options.Models, cancellationToken)
            .Select(node => SourceOperations.Get(context).GetOperation(node, cancellationToken))
            .OfType<IOperation>()
            .SelectMany(operation => AnalyzeOperation(operation, context, cancellationToken));

    public override bool MayApplyToOperation(IOperation operation, FactContext context) =>
        ConnectionExtractor.MayCreateConnection(operation, context.Options.Models);

    public override IEnumerable<RuleFinding> AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        ConnectionExtractor.TryCreateFact(operation, context, cancellationToken) is { } connection
        && AnalyzeConnection(connection, context) is { } finding
            ? [finding]
            : [];

    /// <summary>
    /// Returns the finding for a connection, or null if its address cannot be determined, it can fail over, or it is ignored.
    /// </summary>
    public static RuleFinding? AnalyzeConnection(ConnectionFact fact, FactContext context) =>
        fact.Server.IsRelational && !IsExempt(fact, context) && !HasFailoverInCode(fact)
            ? AnalyzeConnectionString(fact, context)
            : null;

    private static bool IsExempt(ConnectionFact fact, FactContext context) =>
        context.Options.ApplicationKind != ApplicationKind.Server
        || fact.IsDevelopmentOnly
        || fact.IsUsedOnlyWhenUnconfigured
        || ConnectionValues.IsIgnored(fact.Address.Key, context);

    private static bool HasFailoverInCode(ConnectionFact fact) =>
        fact.Options.Any(option =>
            SingleHostChecks.IsFailoverOption(option)
            || option is ClientOptions.HostList or ClientOptions.Managed or ClientOptions.Aspire
        );

    /// <summary>
    /// Reports a string that names one machine and has no failover keyword. That test is in
    /// <see cref="SingleHostChecks.AnalyzeRelationalConnection"/>, because a scan repeats it with the deployment's string.
    /// </summary>
    private static RuleFinding? AnalyzeConnectionString(ConnectionFact fact, FactContext context)
    {
        var use = ConnectionStringRuleEvaluator.CreateConnectionUse(
            ConnectionCheck.SingleRelationalHost,
            ConnectionStringRuleEvaluator.GetDefaultDriver(fact.Server),
            fact.Name,
            fact.Address,
            fact.Options,
            context
        );
        var finding = ConnectionStringRuleEvaluator
            .Evaluate(Rule, fact.Location, use, fact.Address, context)
            ?.WithClient(fact.Name, fact.Id);
        var sourceLocations = new[] { fact.ExternalRegistrationLocation, fact.Address.Location }
            .OfType<Location>()
            .Where(l => l.IsInSource && l != fact.Location);
        return finding?.WithAdditionalLocations([.. sourceLocations, .. finding.AdditionalLocations.Where(l => !l.IsInSource)]);
    }
}
