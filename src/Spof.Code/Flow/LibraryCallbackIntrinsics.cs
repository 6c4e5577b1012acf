using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Flow;

namespace Spof.Code.Flow;

/// <summary>
/// Adds possible calls to the user code that a library can reach through an object, such as its <c>CompareTo</c> method.
/// </summary>
/// <remarks>Each type is evaluated once, for any object. Most have no remote calls, and then add no edge.</remarks>
internal sealed class LibraryCallbackIntrinsics(CallGraph graph) : IIntrinsic
{
    private readonly Dictionary<(ClosedType Type, ClosedType? Contract), CallNode> _callbacks = [];
    private readonly Dictionary<ClosedType, CallNode> _creations = [];
    private readonly Dictionary<ClosedType, CallNode> _initializers = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        var isBaseConstructorCall = call is { Kind: CallKind.Method, Method.MethodKind: MethodKind.Constructor };
        if (
            call is { Method: null, Receiver: not Instance { Type.IsSource: true } }
            || scope.Edges is null
            || isBaseConstructorCall
            || call is { Kind: CallKind.Get, IsBound: true, Arguments: [] }
            || (scope.IsStartup && LibraryCalls.IsSetupMethodName(call.Name))
        )
        {
            return null;
        }

        AddCallbacks(call.Receiver, call.ReceiverType, contract: null, scope);
        foreach (var argument in call.Arguments)
        {
            var contract = graph.Types.Close(argument.Operation?.Type, bindings: null);
            var isUsedAtOnce = call.Kind == CallKind.Method ? contract is { IsSource: false } : contract is { IsSystem: true };
            AddCallbacks(argument.Value, argument.Type, isUsedAtOnce ? contract : null, scope);
        }

        foreach (var created in GetCreatedTypes(call))
        {
            AddEdge(_creations, created, scope, inner => CallMethods(created, IsUsedToCreate, inner));
            AddCallbacks(created, contract: null, scope);
        }

        return null;
    }

    /// <summary>
    /// Adds the calls in the member initializers of a new object, which are otherwise evaluated only if they are read.
    /// </summary>
    public void AddInitializers(ClosedType type, CallScope scope) => AddEdge(_initializers, type, scope, inner =>
        {
            var initializers =
                from owner in type.Supertypes
                where owner.IsSource
                from member in owner.Symbol.GetMembers()
                where
                    !member.IsStatic
                    && member.DeclaringSyntaxReferences is [var declaration]
                    && HasCallInInitializer(declaration.GetSyntax())
                let body = graph.Program.GetBody(member)
                where body is not null
                select new CallingContext(body, type.GetPlaceholder(isExact: true), owner.Bindings, ValueList<Value>.Empty);
            foreach (var initializer in initializers)
            {
                graph.EnterBody(initializer, inner);
            }
        });

    private static bool HasCallInInitializer(SyntaxNode declaration)
    {
        var initializer = (declaration as VariableDeclaratorSyntax)?.Initializer
            ?? (declaration as PropertyDeclarationSyntax)?.Initializer;
        return initializer?.DescendantNodes().OfType<InvocationExpressionSyntax>().Any() == true;
    }

    private static bool IsUsedToCreate(IMethodSymbol method) =>
        method.MethodKind is MethodKind.Constructor or MethodKind.PropertySet;

    /// <summary>Returns the type arguments that a factory, such as a deserializer, may create.</summary>
    private static IEnumerable<ClosedType> GetCreatedTypes(EvaluatedCall call) =>
        call
            is { Receiver: null, Method.OriginalDefinition.ReturnType: ITypeParameterSymbol }
                or { Kind: CallKind.Construction, Name: "Lazy" }
        && call.Callback is null
            ? call.TypeArguments.Where(type =>
                type is { IsSource: true, IsConcrete: true } && !call.Arguments.Any(argument => argument.Type == type)
            )
            : [];

    /// <summary>Calls the callbacks of a type, of the classes that its attributes name, and of the members of a record.</summary>
    private void CallCallbacks(ClosedType type, ClosedType? contract, CallScope scope)
    {
        var callbacks = FindCallbacks(type, contract);
        var isRecord = type.Symbol.IsRecord;
        if (isRecord || callbacks.Count > 0)
        {
            CallMethods(
                type,
                method => callbacks.Contains(method) || (isRecord && method.MethodKind == MethodKind.PropertyGet),
                scope
            );
        }

        var properties = type.Symbol.GetMembers().OfType<IPropertySymbol>().ToList();
        var attributeTypes = properties
            .Append<ISymbol>(type.Symbol)
            .SelectMany(member => member.GetAttributes())
            .SelectMany(attribute =>
                attribute
                    .ConstructorArguments.Where(argument => argument.Kind == TypedConstantKind.Type)
                    .Select(argument => argument.Value as ITypeSymbol)
                    .Append(attribute.AttributeClass)
            );
        foreach (var related in attributeTypes.Concat(isRecord ? properties.Select(property => property.Type) : []))
        {
            // Without its type arguments, a type cannot lead to ever larger ones.
            AddCallbacks(graph.Types.Close(related?.OriginalDefinition, bindings: null), contract: null, scope);
        }
    }

    private void AddCallbacks(Value? value, ClosedType? staticType, ClosedType? contract, CallScope scope)
    {
        if (value is Function)
        {
            return;
        }

        AddCallbacks((value as Instance)?.Type ?? (value as TypeValue)?.Type ?? staticType, contract, scope);
        if (value is Instance { Elements: { } elements, Type.Arguments: [{ Symbol.SpecialType: SpecialType.System_Object }] })
        {
            elements.ToList().ForEach(element => AddCallbacks((element.Value as Instance)?.Type, contract: null, scope));
        }
    }

    private void AddCallbacks(ClosedType? type, ClosedType? contract, CallScope scope)
    {
        if (type is { IsSource: true })
        {
            AddEdge(_callbacks, (type, contract), scope, inner => CallCallbacks(type, contract, inner));
            return;
        }

        foreach (var argument in type?.Arguments ?? [])
        {
            AddCallbacks(argument, contract: null, scope);
        }
    }

    /// <summary>Returns the methods that implement a type of the base class library, or the type of the parameter.</summary>
    /// <remarks>Message handlers and service providers have models of their own.</remarks>
    private HashSet<IMethodSymbol> FindCallbacks(ClosedType type, ClosedType? contract)
    {
        var declaredNames = type
            .Supertypes.Where(owner => owner.IsSource)
            .SelectMany(owner => owner.Symbol.GetMembers())
            .Where(member => member is IMethodSymbol { IsImplicitlyDeclared: false })
            .Select(member => MemberGroup.RemoveQualifier(member.Name))
            .ToHashSet();
        var callbacks =
            from supertype in type.Supertypes
            where supertype.IsSystem || supertype.Definition == contract?.Definition
            where
                supertype.Name
                    is not (
                        nameof(HttpMessageHandler)
                        or nameof(DelegatingHandler)
                        or nameof(HttpClientHandler)
                        or nameof(IServiceProvider)
                    )
            from method in supertype.Symbol.GetMembers().OfType<IMethodSymbol>()
            where declaredNames.Contains(method.Name) && MemberLookup.IsOverridable(method) && method.Name != "Finalize"
            where supertype == contract || method.Name is not ("Dispose" or "DisposeAsync")
            select graph.Members.FindTarget(type, method, supertype)?.Method;
        return new(callbacks.OfType<IMethodSymbol>(), SymbolEqualityComparer.Default);
    }

    private void CallMethods(ClosedType type, Func<IMethodSymbol, bool> isCalled, CallScope scope)
    {
        foreach (var method in MemberLookup.GetMethods(type).Where(candidate => isCalled(candidate.Method)))
        {
            // The library also receives the result, such as an enumerator.
            var result = scope.CallMethod(type.GetPlaceholder(isExact: false), method);
            AddCallbacks((result as Instance)?.Type, contract: null, scope);
        }
    }

    private void AddEdge<TKey>(Dictionary<TKey, CallNode> nodes, TKey key, CallScope scope, Action<CallScope> evaluate)
        where TKey : notnull
    {
        if (!nodes.TryGetValue(key, out var node))
        {
            var inner = graph.CreateScope(scope.Location);
            nodes.Add(key, node = inner.Node);
            evaluate(inner);
        }

        if (node.Edges.Count > 0)
        {
            scope
                .WithCallbackMode()
                .WithMaxStrength(CallDependencyStrength.Unknown, "the runtime or a library may call this code")
                .AddEdge(node);
        }
    }
}
