using System.Globalization;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2003: Reports an EF Core context without a retrying execution strategy. Queries fail on the first transient fault, such as
/// the seconds that a failover takes, so a standby does not help the requests during that time.
/// </summary>
internal sealed class Spof2003() : OperationRule(Rule)
{
    /// <summary>The diagnostic property that is set if the code starts transactions, which a retrying strategy rejects.</summary>
    public const string Transactions = "transactions";

    /// <summary>
    /// The diagnostic property with the error number to add to the strategy. It is not set if the strategy already retries a lost
    /// connection.
    /// </summary>
    public const string ErrorNumber = "errorNumber";

    /// <summary>The diagnostic property that is set for a host list, which only a derived strategy retries.</summary>
    public const string HostList = "hostList";

    private const string TransactionAdvice = "Explicit transactions must then run inside 'CreateExecutionStrategy().Execute'.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2003",
        DiagnosticSeverity.Warning,
        "EF Core context does not retry transient faults",
        "{0} {1}. Queries fail during a {2} failover. {3}.",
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

    /// <summary>
    /// The methods that indicate Windows hosting, where EF Core recognizes the error number of a lost connection.
    /// </summary>
    private static readonly string[] WindowsHosting = ["UseWindowsService", "AddWindowsService", "UseIIS", "UseIISIntegration"];

    public override IReadOnlyList<string> Calls => ["AddSqlServer", "AddNpgsql"];

    /// <summary>Returns the providers that have <c>EnableRetryOnFailure</c> and do not retry by default.</summary>
    public override IEnumerable<string> GetModeledCalls(LibraryModels models) =>
        from name in models.ContextProviders
        let provider = models.MethodsNamed(name)[0]
        where provider.Server == Server.SqlServer || provider.Server == Server.PostgreSql || provider.Server == Server.MySql
        where !provider.Options.Contains(ClientOptions.RetryOnFailure)
        select name;

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            DevelopmentOnly.Covers(operation)
            || IsMigrator(context)
            || NamesInCode
                .NamesInCompilation(context)
                .MentionsAny([.. RetriesSetElsewhere, .. context.Options.Models.Enriching.Keys], cancellationToken)
        )
        {
            return null;
        }

        var name = ConnectionNames.ContextType(operation, context)?.Name;
        var finding = operation is IInvocationOperation call
            ? AnalyzeCall(call, name, context, cancellationToken)
            : AnalyzeUnboundCall(operation, name, context, cancellationToken);
        finding = finding?.With("dependencyKind", "database").With("clientName", name);
        return finding is not null && NamesInCode.NamesInCompilation(context).MentionsAny(OwnTransactions, cancellationToken)
            ? finding.With(Transactions, "true")
            : finding;
    }

    /// <summary>
    /// Reports a call into a missing package only if no code sets a strategy, as its options cannot be analyzed.
    /// </summary>
    private RuleFinding? AnalyzeUnboundCall(
        IOperation operation,
        string? name,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            operation.Syntax
                is not InvocationExpressionSyntax
                {
                    ArgumentList.Arguments: [{ Expression: not LambdaExpressionSyntax }, ..]
                } call
            || TreeNames.NameOf(call) is not { } method
            || NameMatch.MatchInContext(context, cancellationToken) is not { } match
            || !context.Options.Models.ContextProviders.Contains(method)
        )
        {
            return null;
        }

        var api = context.Options.Models.MethodsNamed(method)[0];
        if (
            !match.Names(api.Library.Packages, api.Library.Namespaces, call)
            || NamesInCode.NamesInCompilation(context).MentionsAny(Spof2003Strategy.StrategyMethods, cancellationToken)
        )
        {
            return null;
        }

        return ReportMissingRetry(operation, name, api.Server, [], context, cancellationToken);
    }

    private RuleFinding? AnalyzeCall(
        IInvocationOperation call,
        string? name,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            context.Options.Models.Connection(call.TargetMethod)
                is not { Server: { IsRelational: true } server, Receivers: ["DbContextOptionsBuilder" or "IServiceCollection"] }
            || !HasAddress(call)
        )
        {
            return null;
        }

        var retries = Spof2003Strategy.CallsForRetries(call, context, cancellationToken).ToList();
        if (
            retries.Exists(retry => retry is not { TargetMethod.Name: "EnableRetryOnFailure" })
            || (retries.Count == 0 && Spof2003Strategy.IsSetSeparately(call, context, cancellationToken))
        )
        {
            return null;
        }

        var address = ConnectionFacts.From(call, context, cancellationToken)?.Address;
        var texts = new[] { address, address?.Otherwise }
            .OfType<AddressFact>()
            .SelectMany(source => ConnectionValues.KnownConnectionStrings(source, context))
            .Select(known => known.Text)
            .ToList();
        var hasHostList =
            server == Server.PostgreSql && texts.Exists(text => EndpointParser.Parse(text, server.Text).Endpoints.Count > 1);
        var finding = hasHostList
            ? ReportHostList(call, name, server)
            : ReportMissingRetry(call, name, server, retries!, context, cancellationToken);
        finding = finding?.AlsoAt([.. retries.Select(retry => retry!.Syntax.GetLocation())]);
        var isMinor = UnsetOnly.Covers(call) || (texts is [var only] && HasNoFailover(only, address!, server));
        return isMinor ? finding?.AsInfo() : finding;
    }

    /// <summary>
    /// Returns true for a project template's default database, and for a hard-coded server on the local machine.
    /// </summary>
    private static bool HasNoFailover(string text, AddressFact address, Server server) =>
        DatabaseFile.IsTemplateDefault(text)
        || (
            address.Source == AddressSource.Literal
            && EndpointParser.Parse(text, server.Text).Endpoints.All(e => SingleHost.IsLocal(e.Host))
        );

    /// <summary>
    /// Reports an Npgsql host list without a custom strategy. Npgsql does not consider "no suitable host" transient (versions
    /// 8.0.11 to 10.0.3).
    /// </summary>
    private RuleFinding ReportHostList(IInvocationOperation call, string? name, Server server) =>
        Finding(
                call.NameLocation(),
                "Set an execution strategy that derives from 'NpgsqlRetryingExecutionStrategy' and also retries an 'NpgsqlException' that is not a 'PostgresException'. "
                    + "'EnableRetryOnFailure' does not retry a connection to a list of hosts.",
                name ?? "The DbContext",
                "does not retry connections to its host list",
                server.Product!,
                "Use an execution strategy that retries NpgsqlException"
            )
            .With(HostList, "true");

    /// <summary>
    /// Reports a context that does not retry. If its strategy omits only the error for a lost connection, the finding is
    /// informational, because most failovers are retried.
    /// </summary>
    private RuleFinding? ReportMissingRetry(
        IOperation call,
        string? name,
        Server server,
        List<IInvocationOperation> retries,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var number = server.Driver?.UnlistedLoss?.ToString(CultureInfo.InvariantCulture);
        var remedy = number is null ? "EnableRetryOnFailure()" : $"EnableRetryOnFailure(errorNumbersToAdd: new[] {{ {number} }})";
        if (retries.Count == 0)
        {
            return Report("does not retry transient faults");
        }

        var omitsLostConnection =
            retries.TrueForAll(retry => LostConnections.AreLeftOut(retry, server))
            && !NamesInCode.NamesInCompilation(context).MentionsAny(WindowsHosting, cancellationToken);
        return omitsLostConnection ? Report($"does not retry error {number} (connection lost on Linux)").AsInfo() : null;

        RuleFinding Report(string problem) =>
            Finding(
                    call.NameLocation(),
                    $"Call '{remedy}' in the provider options. {TransactionAdvice}",
                    name ?? "The DbContext",
                    problem,
                    server.Product!,
                    "Call " + remedy
                )
                .With(ErrorNumber, number);
    }

    /// <summary>
    /// Returns true if the call passes a connection string or a data source. Otherwise the connection is created or configured
    /// elsewhere.
    /// </summary>
    public static bool HasAddress(IInvocationOperation call) =>
        (call.Arguments.Argument("connectionString") ?? call.Arguments.Argument("dataSource"))
            is { ConstantValue: not { HasValue: true, Value: null } };

    /// <summary>Returns true for a migration tool, which needs no retries because it is restarted when it fails.</summary>
    private static bool IsMigrator(FactContext context) =>
        context.Compilation.AssemblyName is { } name
        && (
            name.IndexOf("Migrat", StringComparison.OrdinalIgnoreCase) >= 0
            || name.EndsWith("DbUp", StringComparison.OrdinalIgnoreCase)
        );
}
