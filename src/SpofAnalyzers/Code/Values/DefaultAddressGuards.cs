namespace SpofAnalyzers.Code;

/// <summary>Detects default addresses, which code sets only if no address is configured yet.</summary>
internal static class DefaultAddressGuards
{
    /// <summary>
    /// Returns true for <c>if (http.BaseAddress is null) http.BaseAddress = …</c>, for
    /// <c>if (!options.IsConfigured) options.UseSqlServer(…)</c>, and for the same checks written as an early return.
    /// </summary>
    /// <param name="operation">The assignment or call that sets the address.</param>
    public static bool RunsOnlyIfUnset(IOperation operation)
    {
        var member = (operation as ISimpleAssignmentOperation)?.Target is IMemberReferenceOperation target ? target.Member : null;
        for (
            IOperation? ancestor = operation.Parent, child = operation;
            ancestor is not null;
            child = ancestor, ancestor = ancestor.Parent
        )
        {
            if (ancestor is IAnonymousFunctionOperation or ILocalFunctionOperation)
            {
                return false;
            }

            if (
                ancestor is IConditionalOperation conditional
                && child != conditional.Condition
                && ClassifyUnsetCheck(conditional.Condition, member) is { } isUnset
                && isUnset == (child == conditional.WhenTrue)
            )
            {
                return true;
            }

            if (
                ancestor is IBlockOperation block
                && block.Operations.TakeWhile(o => o != child).Any(o => IsEarlyReturnIfSet(o, member))
            )
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns true if a later branch of the same function assigns the same property again.</summary>
    public static bool MayBeOverwritten(IOperation operation) =>
        operation
            is ISimpleAssignmentOperation
            {
                Target: IPropertyReferenceOperation target,
                Parent: IExpressionStatementOperation { Parent: { } block }
            }
        && block
            .FindPropertyAssignments(target.Property.Name)
            .Any(other =>
                other.Syntax.SpanStart > operation.Syntax.SpanStart
                && SyntaxFactory.AreEquivalent(other.Target.Syntax, target.Syntax)
                && BranchAnalysis.IsConditional(other.Syntax)
                && !DevelopmentOnlyCode.IsDevelopmentOnly(other)
            );

    private static bool IsEarlyReturnIfSet(IOperation statement, ISymbol? member) =>
        statement is IConditionalOperation { WhenFalse: null } guard
        && ClassifyUnsetCheck(guard.Condition, member) == false
        && guard.WhenTrue is IReturnOperation or IBlockOperation { Operations: [.., IReturnOperation] };

    /// <summary>
    /// Returns true if a condition can be true only when the member is unset, false if it can be false only then, else null.
    /// </summary>
    private static bool? ClassifyUnsetCheck(IOperation condition, ISymbol? member) =>
        condition switch
        {
            IUnaryOperation { OperatorKind: UnaryOperatorKind.Not } not => !ClassifyUnsetCheck(not.Operand, member),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.ConditionalAnd } and => ClassifyConjunction(and, member),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Equals } equality when ComparesWithNull(equality, member) => true,
            IBinaryOperation { OperatorKind: BinaryOperatorKind.NotEquals } inequality
                when ComparesWithNull(inequality, member) => false,
            IIsPatternOperation { Pattern: IConstantPatternOperation { Value: var value } } matched
                when IsReferenceTo(matched.Value, member) && IsNull(value) => true,
            IIsPatternOperation
            {
                Pattern: INegatedPatternOperation { Pattern: IConstantPatternOperation { Value: var value } }
            } matched when IsReferenceTo(matched.Value, member) && IsNull(value) => false,
            IPropertyReferenceOperation { Property: { Name: "IsConfigured", ContainingType.Name: "DbContextOptionsBuilder" } } =>
                false,
            _ => null,
        };

    private static bool? ClassifyConjunction(IBinaryOperation conjunction, ISymbol? member)
    {
        var requiresUnset =
            ClassifyUnsetCheck(conjunction.LeftOperand, member) == true
            || ClassifyUnsetCheck(conjunction.RightOperand, member) == true;
        return requiresUnset ? true : null;
    }

    private static bool ComparesWithNull(IBinaryOperation comparison, ISymbol? member) =>
        (IsReferenceTo(comparison.LeftOperand, member) && IsNull(comparison.RightOperand))
        || (IsReferenceTo(comparison.RightOperand, member) && IsNull(comparison.LeftOperand));

    private static bool IsReferenceTo(IOperation operation, ISymbol? member) =>
        member is not null
        && operation.UnwrapConversionsAndAwaits() is IMemberReferenceOperation reference
        && SymbolEqualityComparer.Default.Equals(reference.Member, member);

    private static bool IsNull(IOperation operation) =>
        operation.UnwrapConversionsAndAwaits().ConstantValue is { HasValue: true, Value: null };
}
