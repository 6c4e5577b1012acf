using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

internal sealed partial class CSharpInterpreter
{
    private const int BudgetStepsPerCall = 20;

    private readonly HashSet<SyntaxNode> _activeExtensionMembers = [];

    /// <summary>Calls a function value. The result is unknown if the value is not a function.</summary>
    public Value CallFunction(Value function, params Value[] arguments) =>
        Dispatch(function, new(nameof(Action.Invoke), null, [.. arguments.Select(a => ((string?)null, a))]));

    /// <summary>Applies a function to a value, or to each object that the value may be, and merges the results.</summary>
    public Value MapAlternatives(Value value, Func<Value, Value> selector)
    {
        if (value.Data is not ConditionalObject either)
        {
            return selector(value);
        }

        return evaluation.EvaluateWithDepthLimit(() =>
            Branches.EvaluateConditional(
                either.Condition,
                () => MapAlternatives(either.WhenTrue, selector),
                () => MapAlternatives(either.WhenFalse, selector)
            )
        );
    }

    private static IReadOnlyList<ParameterSyntax> GetParameters(SyntaxNode function) =>
        function is SimpleLambdaExpressionSyntax lambda
            ? [lambda.Parameter]
            : [.. function.ChildNodes().OfType<ParameterListSyntax>().SelectMany(list => list.Parameters)];

    private static SyntaxNode? GetBody(SyntaxNode? function) =>
        function switch
        {
            CompilationUnitSyntax => function,
            AnonymousFunctionExpressionSyntax lambda => lambda.Body,
            PropertyDeclarationSyntax { AccessorList.Accessors: var accessors } => GetBody(
                accessors.FirstOrDefault(a => a.IsKind(SyntaxKind.GetAccessorDeclaration))
            ),
            _ => function
                ?.ChildNodes()
                .Select(child => (SyntaxNode?)(child as BlockSyntax) ?? (child as ArrowExpressionClauseSyntax)?.Expression)
                .FirstOrDefault(body => body is not null),
        };

    private static bool IsParamsParameter(ParameterSyntax parameter) => parameter.Modifiers.Any(SyntaxKind.ParamsKeyword);

    /// <summary>Evaluates the arguments and type arguments of a call.</summary>
    private InterpretedCall CreateCall(
        string name,
        SyntaxNode callSyntax,
        BaseArgumentListSyntax? arguments,
        InterpreterScope scope
    )
    {
        var evaluatedArguments = (arguments?.Arguments ?? default).Select(argument =>
            (argument.NameColon?.Name.Identifier.ValueText, EvaluateArgument(argument, scope))
        );
        var typeArguments = ((callSyntax as GenericNameSyntax)?.TypeArgumentList.Arguments ?? default).Select(type =>
            ResolveType(type, scope) with
            {
                DeclaredType = ResolveType(GetElementType(type) ?? type, scope).DeclaredType,
            }
        );
        return new(name, ProgramSyntaxIndex.GetPosition(callSyntax), [.. evaluatedArguments])
        {
            TypeArguments = [.. typeArguments],
        };
    }

    /// <summary>Evaluates an argument. An <c>out</c> or <c>ref</c> argument becomes an <see cref="ByRefArgument"/>.</summary>
    private Value EvaluateArgument(ArgumentSyntax argument, InterpreterScope scope)
    {
        if (argument.RefKindKeyword.Text is not ("out" or "ref"))
        {
            return Evaluate(argument.Expression, scope);
        }

        var initialValue = Evaluate(argument.Expression is DeclarationExpressionSyntax ? null : argument.Expression, scope);
        return new(new ByRefArgument(initialValue, value => Assign(argument.Expression, value, scope)));
    }

    private Value EvaluateInvocation(InvocationExpressionSyntax invocation, InterpreterScope scope)
    {
        if (invocation is { Expression: IdentifierNameSyntax { Identifier.Text: "nameof" }, ArgumentList.Arguments: [var named] })
        {
            return ProgramSyntaxIndex.GetSimpleName(named.Expression);
        }

        (Value Receiver, SimpleNameSyntax? Name) called = invocation.Expression switch
        {
            MemberAccessExpressionSyntax access => (Evaluate(access.Expression, scope), access.Name),
            MemberBindingExpressionSyntax binding => (LookupName(ConditionalReceiverVariable, scope) ?? Value.Null, binding.Name),
            SimpleNameSyntax { Identifier.ValueText: var name } simple when scope.FindDeclaringScope(name) is null => (
                GetImplicitReceiver(name, scope),
                simple
            ),
            var function => (Evaluate(function, scope), null),
        };
        var methodName = called.Name?.Identifier.ValueText ?? nameof(Action.Invoke);
        var call = CreateCall(methodName, called.Name ?? invocation.Expression, invocation.ArgumentList, scope);
        return Dispatch(called.Receiver, call);
    }

    /// <summary>Returns the receiver of a call that names none: <c>this</c>, or the type in scope that declares the method.</summary>
    private Value GetImplicitReceiver(string methodName, InterpreterScope scope)
    {
        if (scope.This?.DeclaredType?.GetMembersByName(methodName).Any() == true)
        {
            return new(scope.This);
        }

        var declaringType = GetTypesInScope(scope).FirstOrDefault(type => type.GetMembersByName(methodName).Any());
        return new(new StaticSymbolName("", declaringType));
    }

    private Value Dispatch(Value receiver, InterpretedCall call) => MapAlternatives(receiver, alternative =>
        {
            evaluation.Budget.Spend(BudgetStepsPerCall);
            var type = (alternative.Data as StaticSymbolName)?.DeclaredType
                ?? (alternative.Data as InterpretedObject)?.DeclaredType;
            if (FindBestOverload(type, call) is { } method)
            {
                var scope = new InterpreterScope(null)
                {
                    This = alternative.Data as InterpretedObject,
                    ContainingType = source.GetContainingType(method),
                };
                return RunFunction(new InterpretedFunction(method, scope), call);
            }

            var result = alternative.Data switch
            {
                InterpretedFunction function => RunFunction(function, call),
                StaticSymbolName name => library.InvokeStatic(name.SimpleName, call)
                    ?? new BaseClassLibraryEmulator(this, library).InvokeStatic(name.SimpleName, call),
                _ => InvokeExtensionMember(alternative, call)
                    ?? (alternative.Data as InterpretedObject)?.Invoke(call)
                    ?? new BaseClassLibraryEmulator(this, library).Invoke(alternative, call),
            };
            return result ?? HandleUnresolvedCall(alternative, call);
        });

    /// <summary>Returns the applicable method with the most exact parameter type matches, or null if there is none.</summary>
    private SyntaxNode? FindBestOverload(InterpretedType? type, InterpretedCall call) =>
        type
            ?.GetMembersByName(call.Name)
            .Where(member => member is MethodDeclarationSyntax && GetBody(member) is not null && AcceptsArguments(member, call))
            .MaxBy(method =>
                GetParameters(method)
                    .Zip(call.ArgumentValues)
                    .Count(pair =>
                        ProgramSyntaxIndex.GetSimpleName(pair.First.Type) == (pair.Second.Data as InterpretedObject)?.Type
                    )
            );

    private Value HandleUnresolvedCall(Value receiver, InterpretedCall call)
    {
        library.OnUnresolvedCall(receiver, call);
        var unknown = CreateUnknown(receiver.Unknown?.Reason ?? $"the result of '{call.Name}' is unknown");
        call.ArgumentValues.Select(value => value.Data).OfType<ByRefArgument>().ToList().ForEach(output => output.Write(unknown));
        if (
            receiver.Data is List<Value> changed
            && call.Name is "Sort" or "Reverse" or "Insert" or "InsertRange" or "RemoveAt" or "RemoveRange"
        )
        {
            CollectionEmulator.ReplaceItems(changed, [.. changed.Select(item => item.WithUnknownReason(unknown.Unknown))]);
        }

        return unknown;
    }

    /// <summary>
    /// Invokes a matching extension member declared in source, or returns null if there is none. A member that calls its own name
    /// is assumed to call another overload.
    /// </summary>
    private Value? InvokeExtensionMember(Value receiver, InterpretedCall call)
    {
        var candidates = source.GetMembers(null, call.Name).Where(m => (m is PropertyDeclarationSyntax) == call.IsPropertyRead);
        foreach (var member in candidates)
        {
            var receiverParameter = ProgramSyntaxIndex.GetReceiverParameter(member)!;
            var fullCall =
                member.Parent is ExtensionBlockDeclarationSyntax
                    ? call
                    : call with
                    {
                        Arguments = [(null, receiver), .. call.Arguments],
                    };
            if (
                IsAssignableTo(receiver, receiverParameter.Type)
                && AcceptsArguments(member, fullCall)
                && _activeExtensionMembers.Add(member)
            )
            {
                var scope = new InterpreterScope(null)
                {
                    ContainingType = source.GetContainingType(member),
                    Members = { [receiverParameter.Identifier.ValueText] = receiver },
                };
                var result = RunFunction(new(member, scope), fullCall);
                _activeExtensionMembers.Remove(member);
                return result;
            }
        }

        return null;
    }

    private bool AcceptsArguments(SyntaxNode function, InterpretedCall call)
    {
        var parameters = GetParameters(function);
        if (call.Arguments.Count > parameters.Count && !parameters.Any(IsParamsParameter))
        {
            return false;
        }

        var areNamesKnown = call.Arguments.All(a => a.Name is null || parameters.Any(p => p.Identifier.ValueText == a.Name));
        return areNamesKnown && parameters.Index().All(p => IsParamsParameter(p.Item) || CanBindParameter(p.Item, p.Index));

        bool CanBindParameter(ParameterSyntax parameter, int index) =>
            call.FindArgument(index, parameter.Identifier.ValueText) is { } argument
                ? IsAssignableTo(argument, parameter.Type)
                : parameter.Default is not null;
    }

    /// <summary>Returns false only if the value certainly cannot have the specified type.</summary>
    private bool IsAssignableTo(Value value, TypeSyntax? type) =>
        (value.Data, ProgramSyntaxIndex.GetSimpleName(type)) switch
        {
            (null or StaticSymbolName or ConditionalObject or ByRefArgument or InterpretedObject { IsEmptyPlaceholder: true }, _)
            or (_, "object") => true,
            (InterpretedObject instance, "IResourceBuilder") => instance.IsOfType("IResource") == true
                && ProgramSyntaxIndex.GetSimpleName(GetElementType(type)) is var resourceType
                && (instance.IsOfType(resourceType) ?? source.FindType(resourceType, null) is null),
            (InterpretedObject instance, "IDistributedApplicationBuilder" and var name) => instance.IsOfType(name) == true,
            (_, "IResourceBuilder" or "IDistributedApplicationBuilder") => false,
            (string, _) when value.Unknown is not null => true,
            (var data, "string") => data is string or long or bool,
            (var data, "int" or "long") => data is long,
            (var data, "bool") => data is bool,
            (var data, "Action" or "Func") => data is InterpretedFunction,
            _ => true,
        };

    private InterpreterScope BindArguments(InterpretedFunction function, InterpretedCall call)
    {
        var scope = new InterpreterScope(function.EnclosingScope);
        scope.InitializeMembers(
            function
                .Syntax.ChildNodes()
                .OfType<TypeParameterListSyntax>()
                .SelectMany(list => list.Parameters)
                .Zip(call.TypeArguments, (p, type) => (p.Identifier.ValueText, new Value(type)))
        );
        foreach (var (index, parameter) in GetParameters(function.Syntax).Index())
        {
            var argument = call.FindArgument(index, parameter.Identifier.ValueText);
            scope.Members[parameter.Identifier.ValueText] =
                IsParamsParameter(parameter) && argument?.Data is not List<Value>
                    ? CreateList(call.ArgumentValues.Skip(index))
                    : argument ?? Evaluate(parameter.Default?.Value, scope);
        }

        return scope;
    }

    private Value RunFunction(InterpretedFunction function, InterpretedCall call)
    {
        var scope = BindArguments(function, call);
        var outputs = scope.Members.Where(m => m.Value.Data is ByRefArgument).ToList();
        scope.InitializeMembers(outputs.Select(output => (output.Key, ((ByRefArgument)output.Value.Data!).InitialValue)));
        var result = RunBody(function.Syntax, scope);
        outputs.ForEach(output => ((ByRefArgument)output.Value.Data!).Write(scope[output.Key]));
        return result;
    }

    private Value RunBody(SyntaxNode function, InterpreterScope scope)
    {
        var (body, depth) = (GetBody(function), Branches.Depth);
        if (body is null or ExpressionSyntax)
        {
            return Evaluate(body as ExpressionSyntax, scope);
        }

        scope.Members[ReturnValuesVariable] = CreateList([]);
        Execute(
            body.ChildNodes().Select(child => (child as GlobalStatementSyntax)?.Statement ?? child).OfType<StatementSyntax>(),
            scope
        );
        Branches.CloseBranchesToDepth(depth);
        return scope[YieldedValuesVariable].DefaultIfNull(scope[ReturnValuesVariable].Items.LastOrDefault(Value.Null));
    }
}

/// <summary>Represents an <c>out</c> or <c>ref</c> argument.</summary>
internal sealed record ByRefArgument(Value InitialValue, Action<Value> Write);
