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

    /// <summary>Property of diagnostics whose connection string lists several hosts, so that only a derived strategy retries.</summary>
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

    /// <summary>What shows that the program runs on Windows, where a lost connection has a number that EF Core knows.</summary>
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

    /// <summary>The options of a call into a missing package cannot be followed, so it is reported only if no code sets a strategy.</summary>
    private RuleFinding? AnalyzeUnboundCall(
        IOperation operation,
        string? name,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation.Syntax
            is InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: not LambdaExpressionSyntax }, ..] } call
        && TreeNames.NameOf(call) is { } method
        && NameMatch.MatchInContext(context, cancellationToken) is { } match
        && context.Options.Models.ContextProviders.Contains(method)
        && context.Options.Models.MethodsNamed(method)[0] is var api
        && match.Names(api.Library.Packages, api.Library.Namespaces, call)
        && !NamesInCode.NamesInCompilation(context).MentionsAny(Spof2003Strategy.StrategyMethods, cancellationToken)
            ? ReportMissingRetry(operation, name, api.Server, [], context, cancellationToken)
            : null;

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

    /// <summary>Returns true for the database of a new project, and for a server on this machine that no setting can replace.</summary>
    private static bool HasNoFailover(string text, AddressFact address, Server server) =>
        DatabaseFile.IsTemplateDefault(text)
        || (
            address.Source == AddressSource.Literal
            && EndpointParser.Parse(text, server.Text).Endpoints.All(e => SingleHost.IsLocal(e.Host))
        );

    /// <summary>Npgsql does not consider "no suitable host" transient (versions 8.0.11 to 10.0.3).</summary>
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

    /// <summary>A strategy that omits only the error of a lost connection is information, because it retries most failovers.</summary>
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

    /// <summary>A connection that is passed belongs to someone else, and a context without one is completed elsewhere.</summary>
    public static bool HasAddress(IInvocationOperation call) =>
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
