namespace SpofAnalyzers.Code;

/// <summary>Provides common helpers for navigating operations and symbols.</summary>
/// <remarks>C# has no operations for parentheses and the null-forgiving operator, so the helpers need not skip them.</remarks>
internal static class OperationNavigationExtensions
{
    /// <summary>Returns the operand inside any conversions.</summary>
    public static IOperation UnwrapConversions(this IOperation value)
    {
        while (value is IConversionOperation conversion)
        {
            value = conversion.Operand;
        }

        return value;
    }

    /// <summary>Returns the operand inside any conversions, <c>await</c> expressions and <c>ConfigureAwait</c> calls.</summary>
    public static IOperation UnwrapConversionsAndAwaits(this IOperation value)
    {
        while (true)
        {
            switch (value)
            {
                case IConversionOperation conversion:
                    value = conversion.Operand;
                    break;
                case IAwaitOperation await:
                    value = await.Operation;
                    break;
                case IInvocationOperation { TargetMethod.Name: "ConfigureAwait", Instance: { } task }:
                    value = task;
                    break;
                default:
                    return value;
            }
        }
    }

    /// <summary>Returns the operation that consumes a value: its nearest ancestor that is not a conversion.</summary>
    public static IOperation? GetParentSkippingConversions(this IOperation value)
    {
        var parent = value.Parent;
        while (parent is IConversionOperation)
        {
            parent = parent.Parent;
        }

        return parent;
    }

    /// <summary>Returns the outermost operation of the member or top-level statements that contain an operation.</summary>
    public static IOperation GetRootOperation(this IOperation operation)
    {
        while (operation.Parent is { } parent)
        {
            operation = parent;
        }

        return operation;
    }

    /// <summary>Returns the innermost lambda or local function that contains an operation, or else its root.</summary>
    public static IOperation GetEnclosingFunction(this IOperation operation) =>
        operation.GetAncestors().FirstOrDefault(a => a is IAnonymousFunctionOperation or ILocalFunctionOperation)
        ?? operation.GetRootOperation();

    /// <summary>Returns the ancestors of an operation, innermost first.</summary>
    public static IEnumerable<IOperation> GetAncestors(this IOperation operation)
    {
        for (var ancestor = operation.Parent; ancestor is not null; ancestor = ancestor.Parent)
        {
            yield return ancestor;
        }
    }

    /// <summary>Returns true if an operation is inside a loop of the same lambda or method.</summary>
    public static bool IsInLoop(this IOperation operation) =>
        operation.GetAncestors().TakeWhile(a => a is not IAnonymousFunctionOperation).Any(a => a is ILoopOperation);

    /// <summary>Returns true for <c>while (true)</c> and for a <c>for</c> loop without a condition.</summary>
    public static bool IsInfiniteLoop(this ILoopOperation loop) =>
        loop
            is IWhileLoopOperation { Condition.ConstantValue: { HasValue: true, Value: true } }
                or IForLoopOperation { Condition: null };

    /// <summary>Returns true if the body of a loop or method calls <c>Task.Delay</c> or <c>Thread.Sleep</c>.</summary>
    public static bool HasDelay(this IOperation code) =>
        ((code as ILoopOperation)?.Body ?? code)
            .GetOperationsInSameFunction()
            .OfType<IInvocationOperation>()
            .Any(call =>
                call.TargetMethod
                    is { Name: "Delay", ContainingType.Name: "Task" }
                        or { Name: "Sleep", ContainingType.Name: "Thread" }
            );

    /// <summary>Returns an operation and its descendants, excluding nested lambdas and local functions.</summary>
    public static IEnumerable<IOperation> GetOperationsInSameFunction(this IOperation root)
    {
        var pending = new Stack<IOperation>();
        pending.Push(root);
        while (pending.Count > 0)
        {
            var operation = pending.Pop();
            yield return operation;
            foreach (var child in operation.ChildOperations.Reverse())
            {
                if (child is not (IAnonymousFunctionOperation or ILocalFunctionOperation))
                {
                    pending.Push(child);
                }
            }
        }
    }

    /// <summary>Returns true if the code awaits something outside of its lambdas and local functions.</summary>
    public static bool HasAwait(this IOperation code) => code.GetOperationsInSameFunction().Any(o => o is IAwaitOperation);

    /// <summary>Returns the innermost symbol that contains an operation, such as a lambda, method, field or property.</summary>
    public static ISymbol? GetEnclosingSymbol(this IOperation operation) =>
        operation.SemanticModel?.GetEnclosingSymbol(operation.Syntax.SpanStart);

    /// <summary>Returns the method, local function, field or property that contains the operation. Lambdas are skipped.</summary>
    public static ISymbol? GetEnclosingMember(this IOperation operation)
    {
        var symbol = operation.GetEnclosingSymbol();
        while (symbol is IMethodSymbol { MethodKind: MethodKind.AnonymousFunction })
        {
            symbol = symbol.ContainingSymbol;
        }

        return symbol;
    }

    /// <summary>Returns the member of a type that contains the operation, outside of all lambdas and local functions.</summary>
    public static ISymbol? GetEnclosingTypeMember(this IOperation operation)
    {
        var member = operation.GetEnclosingSymbol();
        while (member is IMethodSymbol { MethodKind: MethodKind.AnonymousFunction or MethodKind.LocalFunction })
        {
            member = member.ContainingSymbol;
        }

        return member;
    }

    /// <summary>Returns the location of a call's method name, or of the whole syntax for any other operation.</summary>
    /// <remarks>The name is short enough to underline, and a code fix can find the call from it.</remarks>
    public static Location GetNameLocation(this IOperation operation) =>
        operation.Syntax switch
        {
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member } => member.Name.GetLocation(),
            InvocationExpressionSyntax { Expression: MemberBindingExpressionSyntax member } => member.Name.GetLocation(),
            InvocationExpressionSyntax { Expression: var expression } => expression.GetLocation(),
            var syntax => syntax.GetLocation(),
        };

    /// <summary>Returns the operand before the <c>?.</c> operator.</summary>
    public static IOperation? GetConditionalAccessReceiver(this IConditionalAccessInstanceOperation instance)
    {
        for (
            IOperation? ancestor = instance.Parent, child = instance;
            ancestor is not null;
            child = ancestor, ancestor = ancestor.Parent
        )
        {
            if (ancestor is IConditionalAccessOperation access && access.WhenNotNull == child)
            {
                return access.Operation;
            }
        }

        return null;
    }

    /// <summary>Returns the call to which a lambda is passed as an argument; null if it is used in another way.</summary>
    public static IInvocationOperation? GetReceivingCall(this IAnonymousFunctionOperation lambda)
    {
        var argument = lambda.Parent;
        while (argument is IDelegateCreationOperation or IConversionOperation)
        {
            argument = argument.Parent;
        }

        return (argument as IArgumentOperation)?.Parent as IInvocationOperation;
    }

    /// <summary>Returns the argument for the named parameter; null if there is no such parameter or it is omitted.</summary>
    public static IOperation? FindArgument(this ImmutableArray<IArgumentOperation> arguments, string parameterName)
    {
        foreach (var argument in arguments)
        {
            if (argument.Parameter?.Name == parameterName && argument.ArgumentKind != ArgumentKind.DefaultValue)
            {
                return argument.Value;
            }
        }

        return null;
    }

    /// <summary>Returns the receiver of a call: the instance, or the first argument of an extension method.</summary>
    public static IOperation? GetReceiver(this IInvocationOperation invocation)
    {
        if (invocation.Instance is { } instance)
        {
            return instance;
        }

        return invocation.TargetMethod.IsExtensionMethod && invocation.Arguments.Length > 0
            ? invocation.Arguments.FirstOrDefault(a => a.Parameter?.Ordinal == 0)?.Value
            : null;
    }

    /// <summary>
    /// Returns true if a namespace's full name equals the first <paramref name="length"/> characters of a name.
    /// </summary>
    /// <remarks>The comparison does not allocate.</remarks>
    public static bool MatchesNamePrefix(this INamespaceSymbol? namespaceSymbol, string name, int length)
    {
        while (length > 0 && namespaceSymbol is { IsGlobalNamespace: false })
        {
            var start = length - namespaceSymbol.Name.Length;
            if (
                start < 0
                || string.CompareOrdinal(name, start, namespaceSymbol.Name, 0, namespaceSymbol.Name.Length) != 0
                || (start > 0 && name[start - 1] != '.')
            )
            {
                return false;
            }

            length = start - 1;
            namespaceSymbol = namespaceSymbol.ContainingNamespace;
        }

        return length <= 0 && namespaceSymbol is { IsGlobalNamespace: true };
    }

    /// <summary>Returns true if a top-level type has the specified full name. The assembly is not compared.</summary>
    public static bool HasFullName(this ITypeSymbol type, string fullName) =>
        fullName.EndsWith(type.Name, StringComparison.Ordinal)
        && type.ContainingType is null
        && type.ContainingNamespace.MatchesNamePrefix(fullName, fullName.Length - type.Name.Length - 1);

    /// <summary>Returns true if a type is in the namespace with the specified full name, or in one nested in it.</summary>
    public static bool IsInNamespace(this ITypeSymbol? type, string name)
    {
        for (
            var current = type?.ContainingNamespace;
            current is { IsGlobalNamespace: false };
            current = current.ContainingNamespace
        )
        {
            if (current.MatchesNamePrefix(name, name.Length))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns true if a type is, derives from or implements the type with the specified metadata name.</summary>
    public static bool IsOrInherits(this FactContext context, ITypeSymbol? type, string metadataName)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            if (context.IsType(current, metadataName))
            {
                return true;
            }
        }

        return type?.AllInterfaces.Any(i => context.IsType(i, metadataName)) == true;
    }

    /// <summary>Returns the seconds of a <c>TimeSpan</c> built from constants, which may be infinite; otherwise, null.</summary>
    public static double? GetConstantSeconds(this IOperation value)
    {
        var expression = value.UnwrapConversionsAndAwaits();
        if (expression is IFieldReferenceOperation { Field: { Name: "InfiniteTimeSpan", ContainingType.Name: "Timeout" } })
        {
            return double.PositiveInfinity;
        }

        if (
            expression
            is not IInvocationOperation { TargetMethod.ContainingType.Name: "TimeSpan", Arguments: [var amount, ..] } factoryCall
        )
        {
            return null;
        }

        if (amount.Value.UnwrapConversionsAndAwaits().ConstantValue is not { HasValue: true, Value: { } constant })
        {
            return null;
        }

        double? number = constant switch
        {
            int i => i,
            long l => l,
            double d => d,
            _ => null,
        };
        return factoryCall.TargetMethod.Name switch
        {
            "FromMilliseconds" => number / 1000,
            "FromSeconds" => number,
            "FromMinutes" => number * 60,
            "FromHours" => number * 3600,
            "FromDays" => number * 86400,
            _ => null,
        };
    }

    public static int? GetConstantInt32(this IOperation? value) =>
        value?.UnwrapConversionsAndAwaits().ConstantValue is { HasValue: true, Value: int number } ? number : null;

    /// <summary>
    /// Returns the assignments to properties with the specified name inside an operation, including its lambdas.
    /// </summary>
    public static IEnumerable<ISimpleAssignmentOperation> FindPropertyAssignments(this IOperation root, string propertyName) =>
        root.DescendantsAndSelf()
            .OfType<ISimpleAssignmentOperation>()
            .Where(a => a.Target is IPropertyReferenceOperation target && target.Property.Name == propertyName);

    /// <summary>Returns the name of the containing type, skipping extension blocks, or "Program" for top-level code.</summary>
    public static string GetContainingTypeName(this IOperation operation) =>
        operation
            .Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>(type => type.Identifier.ValueText.Length > 0)
            ?.Identifier.ValueText
        ?? "Program";
}
