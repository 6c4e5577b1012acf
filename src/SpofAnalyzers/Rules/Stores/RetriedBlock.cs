using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>A write that a retry loses or repeats.</summary>
internal sealed record RetryHarm(string Description, IOperation Write);

/// <summary>The code that one call of an execution strategy repeats, including the methods that it calls.</summary>
internal sealed class RetriedBlock(
    IInvocationOperation execution,
    List<IOperation> operations,
    bool runsUnknownCode,
    FactContext context
)
{
    private IEnumerable<IInvocationOperation> Calls => operations.OfType<IInvocationOperation>();

    /// <summary>The type of the context that saves first, or null.</summary>
    public ITypeSymbol? ContextType =>
        Calls.Where(RetriedWritesRule.IsSave).Select(call => call.Instance?.Type).FirstOrDefault(IsContext);

    /// <summary>Returns the block of a call. If the enclosing method receives a delegate, returns a block for each caller.</summary>
    public static IEnumerable<RetriedBlock> FindAll(
        IInvocationOperation execution,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (execution.Arguments.FindArgument("operation") is not { } operation)
        {
            yield break;
        }

        var passedDelegates =
            from reference in operation.DescendantsAndSelf().OfType<IParameterReferenceOperation>()
            where reference.Type?.TypeKind == TypeKind.Delegate && reference.Parameter.ContainingSymbol is IMethodSymbol
            from caller in Callers
                .Get(context)
                .FindKnownCalls((IMethodSymbol)reference.Parameter.ContainingSymbol, cancellationToken)
            select Callers.GetArgument(caller, reference.Parameter);
        foreach (var passed in passedDelegates.OfType<IOperation>().DefaultIfEmpty(operation))
        {
            var bodies = new[] { operation, passed }
                .Select(code => SourceOperations.Get(context).GetDelegateBody(code, cancellationToken))
                .OfType<IOperation>();
            var search = Callees.Get(context).Search(bodies, Callees.GetCalls, cancellationToken);
            yield return new(
                execution,
                [.. search.GetNodes().SelectMany(body => body.Descendants())],
                passed == operation
                    && operation
                        .Descendants()
                        .Any(value =>
                            value
                                is IInvalidOperation
                                    or IInvocationOperation { TargetMethod.MethodKind: MethodKind.DelegateInvoke }
                        ),
                context
            );
        }
    }

    /// <summary>Returns what a second attempt does wrong, or null.</summary>
    public RetryHarm? FindHarm()
    {
        var saves = Calls.Where(call => RetriedWritesRule.IsSave(call) && IsContext(call.Instance?.Type)).ToList();
        if (saves.Count == 0 || operations.Exists(ResetsTracker))
        {
            return null;
        }

        var attachments = Calls
            .Where(call =>
                call.TargetMethod.ContainingType.Name is "DbSet" or "DbContext"
                && call.TargetMethod.Name.Replace("Range", "").Replace("Async", "") is "Add" or "Update" or "Remove"
            )
            .ToList();
        if (attachments.Find(AddsNewEntity) is { } addition)
        {
            return new("A retry inserts its new rows twice", addition);
        }

        if (operations.Find(IsRelativeUpdate) is { } update)
        {
            return new("A retry applies its change to a tracked entity twice", update);
        }

        // An entity that each attempt attaches again is saved again.
        var accepting = saves.Find(save =>
            save.Arguments.FindArgument("acceptAllChangesOnSuccess") is null or { ConstantValue.Value: true }
        );
        if (
            accepting is null
            || !HasTransaction()
            || attachments.Exists(call => operations.IndexOf(call) < operations.IndexOf(accepting))
        )
        {
            return null;
        }

        return new(
            runsUnknownCode
                ? "A retry loses or repeats the writes of its delegate"
                : "A retry loses the changes that the first attempt saved",
            accepting
        );
    }

    private bool HasTransaction() =>
        execution.TargetMethod.Name.Contains("Transaction")
        || operations.Exists(operation => operation.Type?.Name is "IDbContextTransaction" or "TransactionScope");

    private bool ResetsTracker(IOperation operation) =>
        operation switch
        {
            IObjectCreationOperation => IsContext(operation.Type),
            IInvocationOperation { TargetMethod: var method } => method
                is { Name: "Clear", ContainingType.Name: "ChangeTracker" }
                    or { Name: "Reload" or "ReloadAsync", ContainingType.Name: "EntityEntry" }
                    or { Name: "CreateDbContext" or "CreateDbContextAsync" or "CreateScope" or "CreateAsyncScope" }
                || (method.MethodKind == MethodKind.DelegateInvoke && IsContext(method.ReturnType)),
            IFieldReferenceOperation { Field: { Name: "Detached", ContainingType.Name: "EntityState" } } => true,
            _ => false,
        };

    private bool AddsNewEntity(IInvocationOperation call) =>
        call.TargetMethod.Name.StartsWith("Add", StringComparison.Ordinal)
        && FindValueInBlock(call.Arguments[0].Value) is IObjectCreationOperation;

    private bool IsRelativeUpdate(IOperation operation)
    {
        var target = operation switch
        {
            ICompoundAssignmentOperation { OperatorKind: not (BinaryOperatorKind.Or or BinaryOperatorKind.And) } compound =>
                compound.Target,
            IIncrementOrDecrementOperation step => step.Target,
            ISimpleAssignmentOperation { Value: IBinaryOperation sum } simple
                when $"{sum.LeftOperand.Syntax}" == $"{simple.Target.Syntax}" => simple.Target,
            _ => null,
        };
        if (target is not IPropertyReferenceOperation { Instance: { } entity })
        {
            return false;
        }

        var entityTypes = operations
            .Select(use => use.Type)
            .Where(IsContext)
            .SelectMany(type => type!.GetMembers().OfType<IPropertySymbol>())
            .Select(property => property.Type is INamedTypeSymbol { Name: "DbSet", TypeArguments: [var type] } ? type : null);
        var isFresh = FindValueInBlock(entity)
            .DescendantsAndSelf()
            .Any(value => value is IObjectCreationOperation or IInvocationOperation { TargetMethod.Name: "AsNoTracking" });
        return !isFresh && entityTypes.Any(type => CrossCompilationSymbolComparer.Instance.Equals(type, entity.Type));
    }

    /// <summary>Returns the expression that produces a value in each attempt; null if that runs before the block.</summary>
    private IOperation? FindValueInBlock(IOperation value)
    {
        var origin = value.UnwrapConversions() is ILocalReferenceOperation local ? LocalWrites.GetSingleValue(local) : value;
        return origin is not null && operations.Contains(origin) ? origin.UnwrapConversions() : null;
    }

    private bool IsContext(ITypeSymbol? type) => context.IsOrInherits(type, RetryingDbContexts.DbContextType);
}
