using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>
/// Adds possible calls to the user code that a library can reach through an object, such as its <c>CompareTo</c> method.
/// </summary>
/// <remarks>Each type is evaluated once, for any object. Most have no remote calls, and then add no edge.</remarks>
internal sealed class LibraryCallbackIntrinsics(CallGraph graph) : IIntrinsic
{
    private readonly Dictionary<(ClosedType Type, ClosedType? Contract), CallNode> _callbacks = [];
    private readonly Dictionary<ClosedType, CallNode> _creations = [];
    private readonly Dictionary<ClosedType, CallNode> _initializers = [];
    private readonly Dictionary<ClosedType, ClosedType[]> _relatedTypes = [];
    private readonly Dictionary<ClosedType, HashSet<string>> _methodNames = [];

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

        foreach (var related in _relatedTypes.GetOrAdd(type.Definition, FindRelatedTypes))
        {
            AddCallbacks(related, contract: null, scope);
        }
    }

    /// <summary>Returns the types that the attributes of a type name, and the types of the properties of a record.</summary>
    private ClosedType[] FindRelatedTypes(ClosedType type)
    {
        var properties = type.Symbol.GetMembers().RemoveAll(member => member is not IPropertySymbol);
        List<ITypeSymbol?> related = [];
        foreach (var member in properties.Add(type.Symbol))
        {
            foreach (var attribute in member.GetAttributes())
            {
                var typeArguments = attribute.ConstructorArguments.Where(argument => argument.Kind == TypedConstantKind.Type);
                related.AddRange(typeArguments.Select(argument => argument.Value as ITypeSymbol));
                related.Add(attribute.AttributeClass);
            }
        }

        if (type.Symbol.IsRecord)
        {
            related.AddRange(properties.Select(property => ((IPropertySymbol)property).Type));
        }

        // Without its type arguments, a type cannot lead to ever larger ones.
        return
        [
            .. related.ConvertAll(symbol => graph.Types.Close(symbol?.OriginalDefinition, bindings: null)).OfType<ClosedType>(),
        ];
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
    private HashSet<IMethodSymbol> FindCallbacks(ClosedType type, ClosedType? contract)
    {
        var owners = Array.FindAll(type.Supertypes, owner => owner.IsSource);
        var declaredNames = Array.ConvertAll(owners, owner => _methodNames.GetOrAdd(owner.Definition, GetMethodNames));
        var callbacks = new HashSet<IMethodSymbol>(SymbolEqualityComparer.Default);
        foreach (var supertype in Array.FindAll(type.Supertypes, supertype => DeclaresCallbacks(supertype, contract)))
        {
            foreach (var method in supertype.DeclaredMethods)
            {
                if (
                    Array.Exists(declaredNames, names => names.Contains(method.Name))
                    && IsCallback(method, isInContract: supertype == contract)
                    && graph.Members.FindTarget(type, method, supertype) is { } target
                )
                {
                    callbacks.Add(target.Method);
                }
            }
        }

        return callbacks;
    }

    private static HashSet<string> GetMethodNames(ClosedType type)
    {
        var methods = Array.FindAll(type.DeclaredMethods, method => !method.IsImplicitlyDeclared);
        return [.. Array.ConvertAll(methods, method => MemberGroup.RemoveQualifier(method.Name))];
    }

    /// <remarks>Message handlers and service providers have models of their own.</remarks>
    private static bool DeclaresCallbacks(ClosedType supertype, ClosedType? contract) =>
        (supertype.IsSystem || supertype.Definition == contract?.Definition)
        && supertype.Name
            is not (
                nameof(HttpMessageHandler)
                or nameof(DelegatingHandler)
                or nameof(HttpClientHandler)
                or nameof(IServiceProvider)
            );

    private static bool IsCallback(IMethodSymbol method, bool isInContract) =>
        MemberLookup.IsOverridable(method)
        && method.Name != "Finalize"
        && (isInContract || method.Name is not ("Dispose" or "DisposeAsync"));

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
