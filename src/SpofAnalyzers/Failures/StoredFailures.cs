using SpofAnalyzers.State;

namespace SpofAnalyzers.Failures;

/// <summary>Determines whether a field or property keeps a faulted task or a lazy value until the process ends.</summary>
internal sealed class StoredFailures(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Returns the functions and initializers that may write a member, if nothing ever replaces its value.</summary>
    public IEnumerable<IOperation> FindWritersIfNeverRenewed(ISymbol member)
    {
        // A failure in a hosted service stops the process or its loop, which is another outcome.
        var type = member.ContainingType;
        if (
            CodePhase.IsHostedService(type)
            || !(member.IsStatic || ObjectLifetimes.Get(context).IsSingleton(type, cancellationToken))
        )
        {
            return [];
        }

        var uses = FindUses(member);
        var initializer = SourceOperations.Get(context).GetInitializer(member, cancellationToken);
        var isUsed = member.DeclaredAccessibility != Accessibility.Private || IsLazy(member) || uses.Exists(IsReadForItsResult);
        return !isUsed || uses.Exists(Renews) || uses.Exists(use => InspectsTask(use.GetRootOperation()))
            ? []
            : uses.Where(IsWrite).Prepend(initializer).OfType<IOperation>().Select(write => write.GetRootOperation()).Distinct();
    }

    /// <summary>Includes the uses of <c>field</c> in the accessors of a property.</summary>
    private List<IOperation> FindUses(ISymbol member)
    {
        var getter = member is IPropertySymbol { GetMethod: { } method }
            ? SourceOperations.Get(context).GetMethodBody(method, cancellationToken)
            : null;
        var backingField = getter
            .Descendants()
            .OfType<IFieldReferenceOperation>()
            .Where(use => use.Field.AssociatedSymbol is not null);
        return [.. MemberUses.Get(context).Find(member, cancellationToken), .. backingField];
    }

    private static bool IsLazy(ISymbol member) =>
        member is IFieldSymbol { Type.Name: "Lazy" } or IPropertySymbol { Type.Name: "Lazy" };

    /// <summary>A task that is only awaited at shutdown has no user that could fail.</summary>
    private static bool IsReadForItsResult(IOperation use) =>
        FindAssignment(use) is not ISimpleAssignmentOperation
        && use.GetEnclosingTypeMember()?.Name is not ("Dispose" or "DisposeAsync");

    private static bool IsWrite(IOperation use) =>
        FindAssignment(use) is not null
        || use.Parent is IInvocationOperation { TargetMethod.Name: "GetOrAdd" or "TryAdd" or "Add" };

    /// <summary>Returns the assignment to a member or to one of its elements; null if the use is no such target.</summary>
    private static IAssignmentOperation? FindAssignment(IOperation use)
    {
        var target = use.Parent is IPropertyReferenceOperation { Property.IsIndexer: true } element ? element : use;
        return target.Parent is IAssignmentOperation assignment && assignment.Target == target ? assignment : null;
    }

    private static bool Renews(IOperation use) =>
        use.Parent switch
        {
            IArgumentOperation { Parameter.RefKind: RefKind.Ref or RefKind.Out } => true,
            IInvocationOperation { TargetMethod.Name: "Remove" or "TryRemove" or "Clear" or "TryUpdate" or "AddOrUpdate" } =>
                true,
            _ => FindAssignment(use) is ISimpleAssignmentOperation assignment && !IsFirstWrite(assignment, use),
        };

    /// <summary>Returns true for a write in a constructor, or one that is made only while the member has no value.</summary>
    private static bool IsFirstWrite(IOperation assignment, IOperation target) =>
        assignment.GetEnclosingSymbol() is IMethodSymbol { MethodKind: MethodKind.Constructor or MethodKind.StaticConstructor }
        || assignment
            .GetAncestors()
            .OfType<IConditionalOperation>()
            .Any(choice => choice.WhenTrue.Syntax.Contains(assignment.Syntax) && TestsAbsence(choice.Condition, target.Syntax));

    private static bool TestsAbsence(IOperation condition, SyntaxNode member)
    {
        var tested = condition switch
        {
            IBinaryOperation
            {
                OperatorKind: BinaryOperatorKind.Equals,
                RightOperand.ConstantValue: { HasValue: true, Value: null }
            } test => test.LeftOperand,
            IIsPatternOperation { Pattern: IConstantPatternOperation } test => test.Value,
            IUnaryOperation { Operand: IInvocationOperation { TargetMethod.Name: "TryGetValue" or "ContainsKey" } test } =>
                test.Instance,
            _ => null,
        };
        return tested?.Syntax.IsEquivalentTo(member, topLevel: false) == true;
    }

    private static bool InspectsTask(IOperation code) =>
        code.Descendants()
            .Any(read =>
                read
                    is IPropertyReferenceOperation
                    {
                        Property:
                        { ContainingType.Name: "Task", Name: "IsFaulted" or "IsCompletedSuccessfully" or "Status" or "Exception" }
                    }
            );
}
