using System.Globalization;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2003: Reports an EF Core context without a retrying execution strategy. Queries fail on the first transient fault, such as
/// the seconds that a failover takes, so a standby does not help the requests during that time.
/// </summary>
internal sealed class DatabaseWithoutRetryRule() : OperationRule(Rule)
{
    /// <summary>The diagnostic property that is set if the connection string has a host list, whose errors EF Core does not retry.</summary>
    public const string HostListPropertyKey = "hostList";

    public const string Action = "Retry opening the connection";

    private const string FixText =
        "Call 'EnableRetryOnFailure', or retry only the opening of the connection with Polly. The option rejects transactions, and can repeat a save.";

    private const string OtherErrorsCaveat = "the other transient errors are retried";

    private const string HostListFixText =
        "Retry opening the connection with Polly. 'EnableRetryOnFailure' does not retry the error of a host list without a primary.";

    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.DatabaseWithoutRetry,
        DiagnosticSeverity.Warning,
        "Database client does not retry transient faults",
        "{0} {1}.\nQueries fail during a {2} failover.\n{3}.",
        "ADO.NET drivers and EF Core's relational providers do not retry by default, except for the Azure SQL provider."
    );

    private static readonly string[] GlobalRetryConfigurationNames =
    [
        "EnableRetryOnFailureByDefault",
        "IExecutionStrategyFactory",
    ];

    /// <summary>
    /// The methods that indicate Windows hosting, where EF Core recognizes the error number of a lost connection.
    /// </summary>
    private static readonly string[] WindowsHostingMethodNames =
    [
        "UseWindowsService",
        "AddWindowsService",
        "UseIIS",
        "UseIISIntegration",
    ];

    /// <summary>The methods that register a context and select its provider.</summary>
    public static string[] ContextRegistrationNames { get; } = ["AddSqlServer", "AddNpgsql"];

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, RequiredUse.FailingCall, "no retries", "add retries");

    public override IReadOnlyList<string> CalledMethodNames => ContextRegistrationNames;

    /// <summary>Returns the providers that have <c>EnableRetryOnFailure</c> and do not retry by default.</summary>
    public override IEnumerable<string> GetModeledCalls(LibraryModels models) =>
        from name in models.DbContextProviderMethods
        let provider = models.GetMethodModels(name)[0]
        where provider.Server == Server.SqlServer || provider.Server == Server.PostgreSql || provider.Server == Server.MySql
        where !provider.Options.Contains(ClientOptions.RetryOnFailure)
        select name;

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            || MigrationPrograms.IsMigrationProgram(context, cancellationToken)
            || MayEnableRetriesGlobally(context, cancellationToken)
            || ConnectionOpenings.HasRetryingInterceptor(operation, context, cancellationToken)
        )
        {
            return null;
        }

        var contextName = ConnectionNames.FindDbContextType(operation, context)?.Name;
        var finding = operation is IInvocationOperation call
            ? AnalyzeCall(call, contextName, context, cancellationToken)
            : AnalyzeUnboundCall(operation, contextName, context, cancellationToken);
        return finding
            ?.WithProperty(FindingKeys.DependencyKind, "database")
            .WithClient(contextName, contextName ?? ClientIds.FromLocation(operation.GetNameLocation()));
    }

    private static bool MayEnableRetriesGlobally(FactContext context, CancellationToken cancellationToken)
    {
        string[] retrySetupNames = [.. GlobalRetryConfigurationNames, .. context.Options.Models.IntegrationsByEnrichMethod.Keys];
        return CompilationIdentifiers.Get(context).ContainsAny(retrySetupNames, cancellationToken);
    }

    /// <summary>
    /// Analyzes a provider call that does not compile because its package is not restored. Its options cannot be analyzed, so it is
    /// reported only if no production code in the project sets an execution strategy.
    /// </summary>
    private RuleFinding? AnalyzeUnboundCall(
        IOperation operation,
        string? contextName,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            operation.Syntax is not InvocationExpressionSyntax call
            || call.ArgumentList.Arguments is not [{ Expression: not LambdaExpressionSyntax }, ..]
        )
        {
            return null;
        }

        if (SyntaxNameIndex.GetSimpleName(call) is not { } method)
        {
            return null;
        }

        var nameMatcher = UnboundNameMatcher.CreateIfEnabled(context, cancellationToken);
        if (nameMatcher is null || !context.Options.Models.DbContextProviderMethods.Contains(method))
        {
            return null;
        }

        var api = context.Options.Models.GetMethodModels(method)[0];
        if (
            !nameMatcher.IsLibraryReferenced(api.Library.Packages, api.Library.Namespaces, call)
            || ExecutionStrategyFinder.MayHaveStrategy(call, context, cancellationToken)
        )
        {
            return null;
        }

        return AnalyzeMissingRetry(operation, contextName, api.Server, [], context, cancellationToken);
    }

    private RuleFinding? AnalyzeCall(
        IInvocationOperation call,
        string? contextName,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            context.Options.Models.FindConnectionApi(call.TargetMethod)
                is not {
                    Server: { IsRelational: true } server,
                    ReceiverTypeNames: ["DbContextOptionsBuilder" or "IServiceCollection"]
                }
            || !HasConnectionStringOrDataSource(call)
        )
        {
            return null;
        }

        var strategyCalls = ExecutionStrategyFinder.FindStrategyCalls(call, context, cancellationToken).ToList();

        // A null element stands for unavailable code. That code, like a custom strategy, may retry.
        if (
            strategyCalls.Exists(retry => retry is not { TargetMethod.Name: "EnableRetryOnFailure" })
            || (strategyCalls.Count == 0 && ExecutionStrategyFinder.IsStrategySetSeparately(call, context, cancellationToken))
        )
        {
            return null;
        }

        var address = ConnectionExtractor.TryCreateFact(call, context, cancellationToken)?.Address;
        var connectionStrings = new[] { address, address?.FallbackAddress }
            .OfType<AddressFact>()
            .SelectMany(source => ConnectionValues.GetKnownConnectionStrings(source, context))
            .Select(known => known.Text)
            .ToList();
        var hasHostList =
            server == Server.PostgreSql
            && connectionStrings.Exists(text => EndpointParser.Parse(text, server.ConnectionStringFormat).Endpoints.Count > 1);
        var finding = hasHostList
            ? CreateHostListFinding(call, contextName, server)
            : AnalyzeMissingRetry(call, contextName, server, strategyCalls!, context, cancellationToken);
        if (
            finding is null
            && server.Driver?.UnretriedRefusalErrorNumber is { } refusal
            && strategyCalls.TrueForAll(retry => LostConnectionRetries.Omits(retry!, refusal))
            && UsesMultiSubnetFailover(connectionStrings, context, cancellationToken)
        )
        {
            var problem = $"does not retry error {refusal} (connection refused with MultiSubnetFailover)";
            finding = CreateFinding(
                    call.GetNameLocation(),
                    FixText,
                    contextName ?? "The DbContext",
                    problem,
                    server.Product!,
                    Action
                )
                .WithCaveat(OtherErrorsCaveat);
        }

        var retries = strategyCalls.ConvertAll(retry => retry!.Syntax);
        if (finding is null && OptionalProtection.Find([call.Syntax], retries, context, cancellationToken) is { } optional)
        {
            finding = AnalyzeMissingRetry(call, contextName, server, [], context, cancellationToken)?.WithProtection(optional);
        }

        finding = finding?.WithAdditionalLocations([.. retries.Select(retry => retry.GetLocation())]);
        var isMinor =
            DefaultAddressGuards.RunsOnlyIfUnset(call)
            || (connectionStrings is [var only] && IsTemplateOrLocalDatabase(only, address!, server));
        return isMinor ? finding?.WithCaveat("the database is local or a default") : finding;
    }

    /// <summary>Returns true if one of the known connection strings turns the setting on, or leaves it on.</summary>
    private static bool UsesMultiSubnetFailover(
        List<string> connectionStrings,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        connectionStrings
            .Select(ConnectionKeywords.Parse)
            .DefaultIfEmpty()
            .Any(keywords =>
                keywords?.Has("multisubnetfailover") == true
                    ? keywords.IsTrue("multisubnetfailover")
                    : ClientVersionDefaults.HasMultiSubnetFailover(context, cancellationToken)
            );

    /// <summary>
    /// Returns true for a project template's default database, and for a hard-coded server on the local machine.
    /// </summary>
    public static bool IsTemplateOrLocalDatabase(string connectionString, AddressFact address, Server server) =>
        LocalDatabaseFileCheck.IsTemplateDefault(connectionString)
        || (
            address.Source == AddressSource.Literal
            && EndpointParser
                .Parse(connectionString, server.ConnectionStringFormat)
                .Endpoints.All(e => SingleHostChecks.IsLocalOrPlaceholder(e.Host))
        );

    /// <summary>
    /// Reports an Npgsql host list without a custom strategy. Npgsql does not consider "no suitable host" transient (versions
    /// 8.0.11 to 10.0.3).
    /// </summary>
    private RuleFinding CreateHostListFinding(IInvocationOperation call, string? contextName, Server server) =>
        CreateFinding(
                call.GetNameLocation(),
                HostListFixText,
                contextName ?? "The DbContext",
                "does not retry connections to its host list",
                server.Product!,
                Action
            )
            .WithProperty(HostListPropertyKey, "true");

    /// <summary>
    /// Reports a context that does not retry. If its strategy omits only the error for a lost connection, the finding is
    /// informational, because most failovers are retried.
    /// </summary>
    private RuleFinding? AnalyzeMissingRetry(
        IOperation call,
        string? contextName,
        Server server,
        List<IInvocationOperation> retries,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var errorNumber = server.Driver?.UnretriedConnectionErrorNumber?.ToString(CultureInfo.InvariantCulture);

        if (retries.Count == 0)
        {
            return Report("does not retry transient faults");
        }

        var omitsLostConnection =
            retries.TrueForAll(retry => LostConnectionRetries.AreExcluded(retry, server))
            && !CompilationIdentifiers.Get(context).ContainsAny(WindowsHostingMethodNames, cancellationToken);
        return omitsLostConnection
            ? Report($"does not retry error {errorNumber} (connection lost on Linux)").WithCaveat(OtherErrorsCaveat)
            : null;

        RuleFinding Report(string problem) =>
            CreateFinding(call.GetNameLocation(), FixText, contextName ?? "The DbContext", problem, server.Product!, Action);
    }

    /// <summary>
    /// Returns true if the call passes a connection string or a data source. Otherwise the connection is created or configured
    /// elsewhere.
    /// </summary>
    public static bool HasConnectionStringOrDataSource(IInvocationOperation call) =>
        (call.Arguments.FindArgument("connectionString") ?? call.Arguments.FindArgument("dataSource"))
            is { ConstantValue: not { HasValue: true, Value: null } };
}
