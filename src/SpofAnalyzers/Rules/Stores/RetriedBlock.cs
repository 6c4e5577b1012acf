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
        if (
            saves.Count == 0
            || operations.Exists(operation => ResetsTracker(operation) && !FollowsSaves(operation, saves))
            || (operations.Exists(CreatesContext) && !saves.Exists(UsesOuterContext))
        )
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
        if (accepting is null || !HasTransaction())
        {
            return null;
        }

        var attached = attachments
            .Concat(Calls.Where(SetsEntryState))
            .Where(call => operations.IndexOf(call) < operations.IndexOf(accepting))
            .SelectMany(call => call.Arguments[0].Descendants())
            .ToList();
        if (attached.Count > 0 && FindChangedEntities().All(entity => attached.Exists(value => MayBeSame(value, entity))))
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

    private static bool ResetsTracker(IOperation operation) =>
        operation
            is IInvocationOperation
                {
                    TargetMethod: { Name: "Clear", ContainingType.Name: "ChangeTracker" }
                        or { Name: "Reload" or "ReloadAsync", ContainingType.Name: "EntityEntry" }
                }
                or IFieldReferenceOperation { Field: { Name: "Detached", ContainingType.Name: "EntityState" } };

    /// <summary>Returns true for code that runs only after all saves have succeeded.</summary>
    private static bool FollowsSaves(IOperation operation, List<IInvocationOperation> saves) =>
        !operation.Syntax.Ancestors().Any(node => node is CatchClauseSyntax or FinallyClauseSyntax)
        && saves.TrueForAll(save =>
            save.GetEnclosingFunction() == operation.GetEnclosingFunction() && save.Syntax.SpanStart < operation.Syntax.SpanStart
        );

    private static bool SetsEntryState(IInvocationOperation call) =>
        call
            is {
                Type.Name: "EntityEntry",
                Arguments.IsEmpty: false,
                Parent: IPropertyReferenceOperation { Property.Name: "State", Parent: IAssignmentOperation }
            };

    private bool CreatesContext(IOperation operation) =>
        operation switch
        {
            IObjectCreationOperation => IsContext(operation.Type),
            IInvocationOperation { TargetMethod: var method } => method.Name
                is "CreateDbContext"
                    or "CreateDbContextAsync"
                    or "CreateScope"
                    or "CreateAsyncScope"
                || (method.MethodKind == MethodKind.DelegateInvoke && IsContext(method.ReturnType)),
            _ => false,
        };

    /// <summary>Returns true if the lambda of the block saves through a variable that it neither declares nor assigns.</summary>
    private bool UsesOuterContext(IInvocationOperation save)
    {
        var variable = save.SemanticModel!.GetSymbolInfo(save.Instance!.Syntax).Symbol;
        return execution.Syntax.Contains(save.Syntax)
            && variable is ILocalSymbol or IParameterSymbol or IFieldSymbol { IsReadOnly: true }
            && !save.SemanticModel!.AnalyzeDataFlow(execution.Syntax)
                .WrittenInside.Contains(variable, SymbolEqualityComparer.Default);
    }

    /// <summary>Returns true if each attempt creates the entities that a call adds.</summary>
    private bool AddsNewEntity(IInvocationOperation call)
    {
        if (
            !call.TargetMethod.Name.StartsWith("Add", StringComparison.Ordinal)
            || FindValueInBlock(call.Arguments[0].Value) is not { } value
        )
        {
            return false;
        }

        var isCaptured =
            value is IParameterReferenceOperation or IMemberReferenceOperation && execution.Syntax.Contains(value.Syntax);
        var created = operations.Where(creation => creation is IObjectCreationOperation && IsEntity(creation.Type));
        return value is IObjectCreationOperation
            || (!isCaptured && created.Any(entity => value.DescendantsAndSelf().Any(part => MayHaveSameType(part, entity))));
    }

    /// <summary>Returns the entities whose properties the function of the block assigns, before or in the block.</summary>
    private IEnumerable<IOperation> FindChangedEntities() =>
        execution
            .GetEnclosingFunction()
            .Descendants()
            .Where(write => write.Syntax.SpanStart < execution.Syntax.Span.End)
            .Select(write => (write as IAssignmentOperation)?.Target ?? (write as IIncrementOrDecrementOperation)?.Target)
            .Select(target => (target as IPropertyReferenceOperation)?.Instance)
            .OfType<IOperation>()
            .Where(entity => entity is not IInstanceReferenceOperation && IsEntity(entity.Type));

    /// <summary>Returns true if a value may be an entity. In a called method, only their types can be compared.</summary>
    private bool MayBeSame(IOperation value, IOperation entity) =>
        execution.Syntax.Contains(value.Syntax)
            ? value.Syntax.GetFirstToken().Text == entity.Syntax.GetFirstToken().Text
            : MayHaveSameType(value, entity);

    private static bool MayHaveSameType(IOperation value, IOperation entity) =>
        value.Type is ITypeParameterSymbol || value.Type?.Name == entity.Type!.Name;

    private bool IsEntity(ITypeSymbol? type) =>
        operations
            .Select(use => use.Type)
            .Where(IsContext)
            .SelectMany(owner => owner!.GetMembers().OfType<IPropertySymbol>())
            .Any(property =>
                property.Type is INamedTypeSymbol { Name: "DbSet", TypeArguments: [var entity] }
                && CrossCompilationSymbolComparer.Instance.Equals(entity, type)
            );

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

        var isFresh = FindValueInBlock(entity)
            .DescendantsAndSelf()
            .Any(value => value is IObjectCreationOperation or IInvocationOperation { TargetMethod.Name: "AsNoTracking" });
        return !isFresh && IsEntity(entity.Type);
    }

    /// <summary>Returns the expression that produces a value in each attempt; null if that runs before the block.</summary>
    private IOperation? FindValueInBlock(IOperation value)
    {
        var origin = value.UnwrapConversions() is ILocalReferenceOperation local ? LocalWrites.GetSingleValue(local) : value;
        return origin is not null && operations.Contains(origin) ? origin.UnwrapConversions() : null;
    }

    private bool IsContext(ITypeSymbol? type) => context.IsOrInherits(type, RetryingDbContexts.DbContextType);
}
