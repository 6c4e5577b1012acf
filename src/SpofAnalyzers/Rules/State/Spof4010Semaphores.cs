using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Reports SPOF4010 for an in-process semaphore that serializes a read and a write of a database. All replicas share the database
/// but not the semaphore. Semaphores that guard in-process state are not reported.
/// </summary>
internal sealed class Spof4010Semaphores() : OperationRule(Spof4010.Rule)
{
    private const string SaveChangesMethodName = "SaveChanges";

    /// <summary>The words in member and type names that indicate initialization or cache loading.</summary>
    private static readonly string[] InitializationWords = ["init", "seed", "migrat", "cache", "warm", "refresh", "load"];

    /// <summary>The Entity Framework Core methods that execute a query.</summary>
    private static readonly string[] QueryMethodNames =
    [
        "Find",
        "FindAsync",
        "First",
        "FirstAsync",
        "FirstOrDefault",
        "FirstOrDefaultAsync",
        "Single",
        "SingleAsync",
        "SingleOrDefault",
        "SingleOrDefaultAsync",
        "Any",
        "AnyAsync",
        "Count",
        "CountAsync",
        "LongCountAsync",
        "Sum",
        "SumAsync",
        "Max",
        "MaxAsync",
        "Min",
        "MinAsync",
        "ToList",
        "ToListAsync",
        "ToArray",
        "ToArrayAsync",
        "ToDictionaryAsync",
        "LastOrDefaultAsync",
    ];

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.EntityFrameworkCore"];

    public override IReadOnlyList<string> CalledMethodNames => ["Wait", "WaitAsync"];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        FileWordFilter.Get(node.SyntaxTree, cancellationToken).MayMention("SemaphoreSlim");

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { Instance: IFieldReferenceOperation { Field: var semaphore } } wait
            || !context.IsType(wait.TargetMethod.ContainingType, "System.Threading.SemaphoreSlim")
        )
        {
            return null;
        }

        if (IsInitializationName(semaphore.Name) || IsInitializationName(semaphore.ContainingType.Name))
        {
            return null;
        }

        if (!IsProcessWideMutex(semaphore, context, cancellationToken))
        {
            return null;
        }

        if (operation.GetEnclosingSymbol() is not { } method || IsInitializationName(method.Name))
        {
            return null;
        }

        if (FindSaveAfterQuery(wait, context, cancellationToken) is not { } saveCall)
        {
            return null;
        }

        if (
            DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            || CodePhase.GetPhase(operation, context, cancellationToken) == UsePhase.Startup
        )
        {
            return null;
        }

        if (CallSearch.ContainsAnyIdentifier(context, cancellationToken, "UseSqlite"))
        {
            return null;
        }

        return CreateFinding(
                wait.GetNameLocation(),
                Spof4010.FixText,
                $"The semaphore '{semaphore.Name}' around '{saveCall.TargetMethod.Name}'"
            )
            .WithAdditionalLocations(saveCall.GetNameLocation())
            .WithProperty("dependencyKind", "lock");
    }

    /// <summary>Returns true if the semaphore is shared by the whole process and has an initial count of one.</summary>
    private static bool IsProcessWideMutex(IFieldSymbol semaphore, FactContext context, CancellationToken cancellationToken)
    {
        var initializer = SourceOperations.Get(context).GetInitializer(semaphore, cancellationToken);
        if (initializer?.UnwrapConversionsAndAwaits() is not IObjectCreationOperation creation)
        {
            return false;
        }

        if (creation.Arguments.FindArgument("initialCount") is not { ConstantValue: { HasValue: true, Value: 1 } })
        {
            return false;
        }

        if (semaphore.IsStatic)
        {
            return true;
        }

        var owner = semaphore.ContainingType;
        return !CodePhase.IsHostedService(owner) && ObjectLifetimes.Get(context).IsSingleton(owner, cancellationToken);
    }

    /// <summary>Returns a <c>SaveChanges</c> call that follows the wait and a query, in this method or its callees.</summary>
    private static IInvocationOperation? FindSaveAfterQuery(
        IInvocationOperation wait,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var callsAfterWait = wait.GetRootOperation()
            .Descendants()
            .OfType<IInvocationOperation>()
            .Where(c => c.Syntax.SpanStart > wait.Syntax.SpanStart)
            .ToArray();
        var callees = Callees.Get(context);
        var bodies = callsAfterWait.Select(c => callees.FindBody(c.TargetMethod, cancellationToken)).OfType<IOperation>();
        var reachableCalls = callsAfterWait.Concat(
            callees.Search(bodies, Callees.GetCalls, cancellationToken).GetNodes().SelectMany(Callees.GetCalls)
        );
        var hasQueried = false;
        foreach (var call in reachableCalls)
        {
            hasQueried |= IsQueryMethod(call.TargetMethod);
            if (
                hasQueried
                && call.TargetMethod.Name is SaveChangesMethodName or SaveChangesMethodName + "Async"
                && context.IsOrInherits(call.TargetMethod.ContainingType, "Microsoft.EntityFrameworkCore.DbContext")
            )
            {
                return call;
            }
        }

        return null;
    }

    private static bool IsQueryMethod(IMethodSymbol method) =>
        QueryMethodNames.Contains(method.Name, StringComparer.Ordinal)
        && (
            method.ContainingType is { Name: "Queryable", ContainingNamespace.Name: "Linq" }
            || method.ContainingType.IsInNamespace("Microsoft")
        );

    private static bool IsInitializationName(string name) =>
        InitializationWords.Any(w => name.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0);
}
