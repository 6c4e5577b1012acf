using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4008: Reports saga or outbox state that is kept in memory. Sagas and outboxes exist so that work survives a crash; in
/// memory, a crash leaves workflows half done and messages unsent.
/// </summary>
internal sealed class Spof4008() : OperationRule(Rule)
{
    private const string Fix = "Store sagas and outbox messages in the service's database.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4008",
        DiagnosticSeverity.Warning,
        "Saga or outbox state is stored in memory",
        "'{0}' keeps {1} in process memory. Work in progress is lost on restart. Store it in the service's database.",
        "Sagas and outboxes exist to survive a process failure. They cannot do that if their state is in process memory."
    );

    public override IReadOnlyList<string> Calls =>
        [
            "InMemoryRepository",
            "SetInMemorySagaRepositoryProvider",
            "AddInMemoryInboxOutbox",
            "UsePersistence",
            "UseInMemoryStorage",
            .. ServiceRegistrations.SingletonMethods,
        ];

    public override IReadOnlyList<string> Creations => ["InMemorySagaRepository"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IObjectCreationOperation creation when creation.Type.IsInNamespace("MassTransit") => Library(
                creation,
                "InMemorySagaRepository",
                "saga state",
                null,
                context,
                cancellationToken
            ),
            IInvocationOperation { TargetMethod: { ContainingType: { } type } method } call => OfCall(
                call,
                method,
                type,
                context,
                cancellationToken
            ),
            _ => null,
        };

    private RuleFinding? OfCall(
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
                return Library(call, method.Name, "saga state", IsRepository, context, cancellationToken);

            // The provider is only a default, so it has no effect if a saga has its own repository or if there is no saga.
            case "SetInMemorySagaRepositoryProvider" when type.IsInNamespace("MassTransit"):
                return
                    CallSearch.AnyName(IsRepository, context, cancellationToken)
                    || !CallSearch.AnyName(n => n.StartsWith("AddSaga", StringComparison.Ordinal), context, cancellationToken)
                    ? null
                    : Library(call, method.Name, "saga state", null, context, cancellationToken);
            case "AddInMemoryInboxOutbox" when type.IsInNamespace("MassTransit"):
                return Library(call, method.Name, "the inbox and outbox", IsOutbox, context, cancellationToken);
            case "UsePersistence"
                when type.IsInNamespace("NServiceBus")
                    && method.TypeArguments.FirstOrDefault()?.Name is "NonDurablePersistence" or "InMemoryPersistence":
                return Library(
                    call,
                    method.TypeArguments[0].Name,
                    "sagas, outbox and timeouts",
                    n => n == "UsePersistence",
                    context,
                    cancellationToken
                );
            case "UseInMemoryStorage"
                when type.ContainingAssembly.Name.StartsWith("DotNetCore.CAP", StringComparison.Ordinal) || IsCap(method):
                return Library(call, method.Name, "published and received messages", IsStorage, context, cancellationToken);
            default:
                return ServiceRegistrations.IsSingleton(call) ? OwnStore(call, context, cancellationToken) : null;
        }
    }

    /// <summary>Reports the in-memory store of a messaging library, unless it is meant for development or is optional.</summary>
    /// <param name="at">The call or object creation that selects the in-memory store.</param>
    /// <param name="marker">The name of the API, for the message.</param>
    /// <param name="what">A description of the data that is kept in memory.</param>
    /// <param name="isAlternative">Returns true for the name of a method that selects a persistent store. Can be null.</param>
    /// <param name="context">The analysis context of the compilation.</param>
    /// <param name="cancellationToken">Cancels the search for other calls.</param>
    private RuleFinding? Library(
        IOperation at,
        string marker,
        string what,
        Func<string, bool>? isAlternative,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        DevelopmentOnly.Covers(at)
        || RegistrationBranch.AsksForMemory(at.Syntax)
        || CallSearch.Mentions(context, cancellationToken, "AddMassTransitTestHarness")
        || (
            isAlternative is not null
            && RegistrationBranch.IsConditional(at.Syntax)
            && Count(isAlternative, at, context, cancellationToken) > 0
        )
            ? null
            : FindingAt(at, marker, what);

    private RuleFinding FindingAt(IOperation at, string marker, string what) =>
        Finding(at.NameLocation(), Fix, marker, what).With("dependencyKind", "inProcessState");

    /// <summary>Reports a custom singleton that implements a saga or outbox interface and keeps its data in memory.</summary>
    private RuleFinding? OwnStore(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            !call.TargetMethod.TypeArguments.Any(IsContract)
            && !call.Arguments.Any(a =>
                a.Value.Unwrapped() is ITypeOfOperation { TypeOperand: var operand } && IsContract(operand)
            )
        )
        {
            return null;
        }

        var root = call.Syntax.SyntaxTree.GetRoot(cancellationToken);
        if (
            ServiceRegistrations.Read(root, call.NameLocation().SourceSpan.Start, context, cancellationToken)
            is not { Implementation: var store }
        )
        {
            return null;
        }

        var index = StateIndex.StateInCompilation(context);
        if (
            index.SingletonForms(store, cancellationToken).Count == 0
            || StateFacts.OfType(store, index, cancellationToken).FirstOrDefault(f => f.IsMessagingPersistence) is not { } fact
        )
        {
            return null;
        }

        var finding = FindingAt(call, store.Name, fact.Element + " (" + fact.Description + ")");
        return finding with { AdditionalLocations = ImmutableArray.Create(fact.Location) };
    }

    private static bool IsContract(ITypeSymbol type) =>
        type.TypeKind == TypeKind.Interface
        && (
            type.Name.IndexOf("Outbox", StringComparison.Ordinal) >= 0
            || type.Name.IndexOf("Saga", StringComparison.Ordinal) >= 0
            || type.Name.IndexOf("MessagePersistence", StringComparison.Ordinal) >= 0
        );

    private static int Count(
        Func<string, bool> isAlternative,
        IOperation at,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        context.Compilation.SyntaxTrees.Sum(t =>
        {
            var names = TreeNames.NamesInFile(t, cancellationToken);
            return names.CallNames.Where(isAlternative).Sum(n => names.Calls(n).Count(c => c != at.Syntax));
        });

    private static bool IsCap(IMethodSymbol method) =>
        (method.ReducedFrom ?? method).Parameters.FirstOrDefault()?.Type.Name == "CapOptions";

    private static bool IsRepository(string name) =>
        name.IndexOf("InMemory", StringComparison.Ordinal) < 0
        && !name.StartsWith("Get", StringComparison.Ordinal)
        && !name.StartsWith("Add", StringComparison.Ordinal)
        && (
            name.EndsWith("Repository", StringComparison.Ordinal)
            || name.EndsWith("SagaRepositoryProvider", StringComparison.Ordinal)
        );

    private static bool IsOutbox(string name) =>
        name.EndsWith("Outbox", StringComparison.Ordinal) && name.IndexOf("InMemory", StringComparison.Ordinal) < 0;

    private static bool IsStorage(string name) =>
        name
            is "UsePostgreSql"
                or "UseSqlServer"
                or "UseMySql"
                or "UseMongoDB"
                or "UseEntityFramework"
                or "UseSqlite"
                or "UseOracle";
}
