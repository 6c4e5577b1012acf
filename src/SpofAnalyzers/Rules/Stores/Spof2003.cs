using System.Globalization;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2003: without a retrying execution strategy a context fails with the first transient fault, such as the seconds in which a database
/// fails over, so that a standby does not help the requests of that moment.
/// </summary>
internal sealed class Spof2003() : OperationRule(Rule)
{
    /// <summary>Property of diagnostics in code with transactions of its own, which a retrying strategy refuses.</summary>
    public const string Transactions = "transactions";

    /// <summary>Property with the number of the error that the strategy must be told to repeat; none where it repeats a lost connection by itself.</summary>
    public const string ErrorNumber = "errorNumber";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2003",
        DiagnosticSeverity.Info,
        "EF Core context does not retry transient faults",
        "{0} {1}. Queries fail during a {2} failover. Call {3}.",
        "EF Core's relational providers do not retry by default, except for the Azure SQL provider."
    );

    private static readonly string[] OwnTransactions =
    [
        "BeginTransaction",
        "BeginTransactionAsync",
        "UseTransaction",
        "UseTransactionAsync",
        "TransactionScope",
    ];

    private static readonly string[] RetriesSetElsewhere = ["EnableRetryOnFailureByDefault", "IExecutionStrategyFactory"];

    /// <summary>What shows that the program runs on Windows, where a lost connection has a number that EF Core knows.</summary>
    private static readonly string[] WindowsHosting = ["UseWindowsService", "AddWindowsService", "UseIIS", "UseIISIntegration"];

    public override IReadOnlyList<string> Calls => ["UseSqlServer", "AddSqlServer", "UseNpgsql", "AddNpgsql", "UseMySql"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod: { } method } call
            || context.Options.Models.Connection(method)
                is not { Server: { IsRelational: true } server, Receivers: ["DbContextOptionsBuilder" or "IServiceCollection"] }
            || !IsToldWhere(call)
            || DevelopmentOnly.Covers(operation)
            || IsMigrator(context)
            || NamesInCode
                .NamesInCompilation(context)
                .MentionsAny([.. RetriesSetElsewhere, .. context.Options.Models.Enriching.Keys], cancellationToken)
        )
        {
            return null;
        }

        var retries = Spof2003Strategy.CallsForRetries(call, context, cancellationToken).ToList();
        if (
            retries.Any(r => r is not { TargetMethod.Name: "EnableRetryOnFailure" } || !LostConnections.AreLeftOut(r, server))
            || (retries.Count > 0 && NamesInCode.NamesInCompilation(context).MentionsAny(WindowsHosting, cancellationToken))
        )
        {
            return null;
        }

        var name = ConnectionNames.ContextType(operation, context)?.Name;
        var number = server.Driver?.UnlistedLoss?.ToString(CultureInfo.InvariantCulture);
        var remedy = number is null
            ? "EnableRetryOnFailure()"
            : "EnableRetryOnFailure(errorNumbersToAdd: new[] { " + number + " })";
        var properties = ImmutableDictionary<string, string?>
            .Empty.Add("dependencyKind", "database")
            .Add("clientName", name)
            .Add(ErrorNumber, number);
        return Finding(
            operation.NameLocation(),
            "Call '"
                + remedy
                + "' in the provider options. Explicit transactions must then run inside 'CreateExecutionStrategy().Execute'.",
            name ?? "The DbContext",
            retries.Count == 0
                ? "does not retry transient faults"
                : "does not retry error " + number + " (connection lost on Linux)",
            server.Product!,
            remedy
        ) with
        {
            AdditionalLocations = retries.Select(r => r!.Syntax.GetLocation()).ToImmutableArray(),
            Properties = NamesInCode.NamesInCompilation(context).MentionsAny(OwnTransactions, cancellationToken)
                ? properties.Add(Transactions, "true")
                : properties,
        };
    }

    /// <summary>A connection that is passed belongs to someone else, and a context without one is completed elsewhere.</summary>
    private static bool IsToldWhere(IInvocationOperation call) =>
        (call.Arguments.Argument("connectionString") ?? call.Arguments.Argument("dataSource"))
            is { ConstantValue: not { HasValue: true, Value: null } };

    /// <summary>A program that migrates and ends is started again when it fails.</summary>
    private static bool IsMigrator(FactContext context) =>
        context.Compilation.AssemblyName is { } name
        && (
            name.IndexOf("Migrat", StringComparison.OrdinalIgnoreCase) >= 0
            || name.EndsWith("DbUp", StringComparison.OrdinalIgnoreCase)
        );
}
