namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4008: Reports saga or outbox state that is kept in memory. Sagas and outboxes exist so that work survives a crash; in
/// memory, a crash leaves workflows half done and messages unsent.
/// </summary>
internal sealed class InMemorySagaRule() : OperationRule(Rule)
{
    private const string FixText = "Store sagas and outbox messages in the service's database.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.InMemorySaga,
        DiagnosticSeverity.Warning,
        "Saga or outbox state is stored in memory",
        "'{0}' keeps {1} in process memory. Work in progress is lost on restart. Store it in the service's database.",
        "Sagas and outboxes exist to survive a process failure. They cannot do that if their state is in process memory."
    );

    public override IReadOnlyList<string> CalledMethodNames =>
        [
            "InMemoryRepository",
            "SetInMemorySagaRepositoryProvider",
            "AddInMemoryInboxOutbox",
            "UsePersistence",
            "UseInMemoryStorage",
        ];

    public override IReadOnlyList<string> CreatedTypeNames => ["InMemorySagaRepository"];

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation switch
        {
            IObjectCreationOperation creation when creation.Type.IsInNamespace("MassTransit") => AnalyzeLibraryStore(
                creation,
                "InMemorySagaRepository",
                "saga state",
                isAlternativeMethodName: null,
                context,
                cancellationToken
            ),
            IInvocationOperation { TargetMethod: { ContainingType: { } type } method } call => AnalyzeRegistrationCall(
                call,
                method,
                type,
                context,
                cancellationToken
            ),
            _ => null,
        };

    private RuleFinding? AnalyzeRegistrationCall(
        IInvocationOperation call,
        IMethodSymbol method,
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        switch (method.Name)
        {
            case "InMemoryRepository" when type.IsInNamespace("MassTransit"):
                return AnalyzeLibraryStore(
                    call,
                    method.Name,
                    "saga state",
                    IsPersistentSagaRepositoryMethodName,
                    context,
                    cancellationToken
                );

            case "SetInMemorySagaRepositoryProvider" when type.IsInNamespace("MassTransit"):
                return AnalyzeDefaultSagaRepository(call, method.Name, context, cancellationToken);
            case "AddInMemoryInboxOutbox" when type.IsInNamespace("MassTransit"):
                return AnalyzeLibraryStore(
                    call,
                    method.Name,
                    "the inbox and outbox",
                    IsPersistentOutboxMethodName,
                    context,
                    cancellationToken
                );
            case "UsePersistence"
                when type.IsInNamespace("NServiceBus")
                    && method.TypeArguments.FirstOrDefault()?.Name is "NonDurablePersistence" or "InMemoryPersistence":
                return AnalyzeLibraryStore(
                    call,
                    method.TypeArguments[0].Name,
                    "sagas, outbox and timeouts",
                    n => n == "UsePersistence",
                    context,
                    cancellationToken
                );
            case "UseInMemoryStorage"
                when type.ContainingAssembly.Name.StartsWith("DotNetCore.CAP", StringComparison.Ordinal)
                    || ExtendsCapOptions(method):
                return AnalyzeLibraryStore(
                    call,
                    method.Name,
                    "published and received messages",
                    IsPersistentCapStorageMethodName,
                    context,
                    cancellationToken
                );
            default:
                return null;
        }
    }

    private RuleFinding? AnalyzeDefaultSagaRepository(
        IInvocationOperation call,
        string apiName,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        // The provider is only a default, so it has no effect if a saga has its own repository or if there is no saga.
        if (CallSearch.HasCallWithName(IsPersistentSagaRepositoryMethodName, context, cancellationToken))
        {
            return null;
        }

        var hasSaga = CallSearch.HasCallWithName(
            n => n.StartsWith("AddSaga", StringComparison.Ordinal),
            context,
            cancellationToken
        );
        if (!hasSaga)
        {
            return null;
        }

        return AnalyzeLibraryStore(call, apiName, "saga state", isAlternativeMethodName: null, context, cancellationToken);
    }

    /// <summary>Reports the in-memory store of a messaging library, unless it is meant for development or is optional.</summary>
    /// <param name="operation">The call or object creation that selects the in-memory store.</param>
    /// <param name="apiName">The name of the API, for the message.</param>
    /// <param name="contents">A description of the data that is kept in memory.</param>
    /// <param name="isAlternativeMethodName">Returns true for the name of a method that selects a persistent store. Can be null.</param>
    /// <param name="context">The analysis context of the compilation.</param>
    /// <param name="cancellationToken">Cancels the search for other calls.</param>
    private RuleFinding? AnalyzeLibraryStore(
        IOperation operation,
        string apiName,
        string contents,
        Func<string, bool>? isAlternativeMethodName,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            DevelopmentOnlyCode.IsDevelopmentOnly(operation) || RegistrationConditions.IsGuardedByInMemoryOption(operation.Syntax)
        )
        {
            return null;
        }

        if (CallSearch.ContainsAnyIdentifier(context, cancellationToken, "AddMassTransitTestHarness"))
        {
            return null;
        }

        var hasPersistentAlternative =
            isAlternativeMethodName is not null
            && RegistrationConditions.IsConditional(operation.Syntax)
            && CountAlternativeCalls(isAlternativeMethodName, operation, context, cancellationToken) > 0;
        return hasPersistentAlternative ? null : CreateStoreFinding(operation, apiName, contents);
    }

    private RuleFinding CreateStoreFinding(IOperation operation, string apiName, string contents) =>
        CreateFinding(operation.GetNameLocation(), FixText, apiName, contents).WithProperty("dependencyKind", "inProcessState");

    private static int CountAlternativeCalls(
        Func<string, bool> isAlternativeMethodName,
        IOperation excludedCall,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        context.Trees.Sum(t =>
        {
            var names = SyntaxNameIndex.Get(t, cancellationToken);
            return names
                .CallNames.Where(isAlternativeMethodName)
                .Sum(n => names.GetCalls(n).Count(c => c != excludedCall.Syntax));
        });

    private static bool ExtendsCapOptions(IMethodSymbol method) =>
        (method.ReducedFrom ?? method).Parameters.FirstOrDefault()?.Type.Name == "CapOptions";

    private static bool IsPersistentSagaRepositoryMethodName(string name)
    {
        if (name.IndexOf("InMemory", StringComparison.Ordinal) >= 0)
        {
            return false;
        }

        if (name.StartsWith("Get", StringComparison.Ordinal) || name.StartsWith("Add", StringComparison.Ordinal))
        {
            return false;
        }

        return name.EndsWith("Repository", StringComparison.Ordinal)
            || name.EndsWith("SagaRepositoryProvider", StringComparison.Ordinal);
    }

    private static bool IsPersistentOutboxMethodName(string name) =>
        name.EndsWith("Outbox", StringComparison.Ordinal) && name.IndexOf("InMemory", StringComparison.Ordinal) < 0;

    private static bool IsPersistentCapStorageMethodName(string name) =>
        name
            is "UsePostgreSql"
                or "UseSqlServer"
                or "UseMySql"
                or "UseMongoDB"
                or "UseEntityFramework"
                or "UseSqlite"
                or "UseOracle";
}
