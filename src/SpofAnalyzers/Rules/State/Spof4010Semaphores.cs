using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Reports SPOF4010 for an in-process semaphore that serializes a read and a write of a database. All replicas share the database
/// but not the semaphore. Semaphores that guard in-process state are not reported.
/// </summary>
internal sealed class Spof4010Semaphores() : OperationRule(Spof4010.Rule)
{
    private const string SaveChanges = "SaveChanges";

    /// <summary>The words in member and type names that indicate initialization or cache loading.</summary>
    private static readonly string[] Local = ["init", "seed", "migrat", "cache", "warm", "refresh", "load"];

    /// <summary>The Entity Framework Core methods that execute a query.</summary>
    private static readonly string[] Asking =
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

    public override IReadOnlyList<string> Assemblies => ["Microsoft.EntityFrameworkCore"];

    public override IReadOnlyList<string> Calls => ["Wait", "WaitAsync"];

    public override bool MayConcern(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        TreeSummary.SummaryOfFile(node.SyntaxTree, cancellationToken).MayMention("SemaphoreSlim");

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { Instance: IFieldReferenceOperation { Field: var gate } } wait
            || !context.Is(wait.TargetMethod.ContainingType, "System.Threading.SemaphoreSlim")
            || IsLocal(gate.Name)
            || IsLocal(gate.ContainingType.Name)
            || !IsOneForAll(gate, context, cancellationToken)
            || operation.EnclosingSymbol() is not { } method
            || IsLocal(method.Name)
            || Change(wait, context, cancellationToken) is not { } change
            || DevelopmentOnly.Covers(operation)
            || CodePhase.GetPhase(operation, context, cancellationToken) == UsePhase.Startup
            || CallSearch.Mentions(context, cancellationToken, "UseSqlite")
        )
        {
            return null;
        }

        return Finding(wait.NameLocation(), Spof4010.Fix, $"The semaphore '{gate.Name}' around '{change.TargetMethod.Name}'")
            .AlsoAt(change.NameLocation())
            .With("dependencyKind", "lock");
    }

    /// <summary>Returns true if the semaphore is shared by the whole process and has an initial count of one.</summary>
    private static bool IsOneForAll(IFieldSymbol gate, FactContext context, CancellationToken cancellationToken) =>
        SourceBodies.BodiesInCompilation(context).Initializer(gate, cancellationToken)?.Core()
            is IObjectCreationOperation creation
        && creation.Arguments.Argument("initialCount") is { ConstantValue: { HasValue: true, Value: 1 } }
        && (
            gate.IsStatic
            || (
                !CodePhase.IsHosted(gate.ContainingType)
                && StateIndex.StateInCompilation(context).SingletonForms(gate.ContainingType, cancellationToken).Count > 0
            )
        );

    /// <summary>Returns a <c>SaveChanges</c> call that follows the wait and a query, in this method or its callees.</summary>
    private static IInvocationOperation? Change(
        IInvocationOperation wait,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var guarded = wait.Root()
            .Descendants()
            .OfType<IInvocationOperation>()
            .Where(c => c.Syntax.SpanStart > wait.Syntax.SpanStart)
            .ToArray();
        var callees = Callees.Get(context);
        var bodies = guarded.Select(c => callees.FindBody(c.TargetMethod, cancellationToken)).OfType<IOperation>();
        var all = guarded.Concat(
            callees.Search(bodies, Callees.GetCalls, cancellationToken).GetNodes().SelectMany(Callees.GetCalls)
        );
        var isAsked = false;
        foreach (var call in all)
        {
            isAsked |= Asks(call.TargetMethod);
            if (
                isAsked
                && call.TargetMethod.Name is SaveChanges or SaveChanges + "Async"
                && context.IsOrInherits(call.TargetMethod.ContainingType, "Microsoft.EntityFrameworkCore.DbContext")
            )
            {
                return call;
            }
        }

        return null;
    }

    private static bool Asks(IMethodSymbol method) =>
        Asking.Contains(method.Name, StringComparer.Ordinal)
        && (
            method.ContainingType is { Name: "Queryable", ContainingNamespace.Name: "Linq" }
            || method.ContainingType.IsInNamespace("Microsoft")
        );

    private static bool IsLocal(string name) => Local.Any(w => name.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0);
}
