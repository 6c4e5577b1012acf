using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Calls application code as a framework does: creates the class and injects services into the method.</summary>
internal static class HandlerInvoker
{
    /// <summary>Returns the declaration of a symbol.</summary>
    public static SyntaxNode GetSyntax(this ISymbol symbol) => symbol.DeclaringSyntaxReferences[0].GetSyntax();

    /// <summary>Returns the attributes of a class and of its base classes that are declared in source.</summary>
    public static IEnumerable<AttributeData> GetAttributes(this ClosedType type) =>
        type
            .Supertypes.Where(owner => owner is { IsSource: true, IsInterface: false })
            .SelectMany(owner => owner.Symbol.GetAttributes())
            .Where(IsInSource);

    /// <summary>Returns the attributes of a method, of the methods that it overrides and of its parameters.</summary>
    public static IEnumerable<AttributeData> GetAllAttributes(this IMethodSymbol method) =>
        GetOverrideChain(method)
            .SelectMany(overridden => overridden.GetAttributes())
            .Concat(method.Parameters.SelectMany(p => p.GetAttributes()))
            .Where(IsInSource);

    public static IEnumerable<IMethodSymbol> GetOverrideChain(IMethodSymbol method)
    {
        for (var current = method; current is not null; current = current.OverriddenMethod)
        {
            yield return current;
        }
    }

    /// <summary>Returns the public instance methods that a class declares or inherits from source.</summary>
    public static IEnumerable<ClosedMethod> GetPublicMethods(ClosedType type) =>
        MemberLookup
            .GetMethods(type)
            .Where(candidate =>
                candidate.Method
                    is {
                        MethodKind: MethodKind.Ordinary,
                        DeclaredAccessibility: Accessibility.Public,
                        IsStatic: false,
                        IsAbstract: false,
                        IsImplicitlyDeclared: false
                    }
            );

    /// <summary>
    /// Creates an instance of the type. It is marked as escaped (changeable by code that is not analyzed), because the framework
    /// can set its properties.
    /// </summary>
    public static Value CreateInstance(ClosedType type, CallScope scope, bool isWorker = false)
    {
        var value = type.IsConcrete ? scope.Graph.Services.Activate(type, scope) : scope.Graph.Services.Resolve(type, scope);
        if (value is Instance instance)
        {
            instance.HasEscaped = true;
            instance.IsWorker |= isWorker;
        }

        return value;
    }

    /// <summary>Calls a method with injected parameters.</summary>
    public static void CallWithInjection(Value receiver, ClosedMethod method, CallScope scope) =>
        EnumerateResult(scope.CallMethod(receiver, method, (parameter, type) => ResolveParameter(parameter, type, scope)), scope);

    /// <summary>Calls the object's methods that have any of the specified names, with injected parameters.</summary>
    public static void CallWithInjection(Value receiver, CallScope scope, params IEnumerable<string> names)
    {
        foreach (var name in names)
        {
            scope.CallByName(receiver, name, (parameter, type) => ResolveParameter(parameter, type, scope));
        }
    }

    /// <summary>Invokes a delegate with injected parameters.</summary>
    public static void InvokeWithInjection(Value handler, CallScope scope) =>
        scope.EvaluateForEachAlternative(handler, (option, inner) =>
        {
            if (option is Function function)
            {
                var bindings = (function as Closure)?.Types;
                var parameters = function is MethodGroup { Call: { Receiver: not null, Method.IsExtensionMethod: true } }
                    ? function.Method.Parameters.Skip(1)
                    : function.Method.Parameters;
                var arguments = parameters.Select(parameter =>
                    ResolveParameter(parameter, scope.Types.Close(parameter.Type, bindings), inner)
                );
                var result = inner.Invoke(function, [.. arguments]);
                EnumerateResult(result, inner);
            }

            return Value.Unknown;
        });

    /// <summary>Evaluates a step that many entry points share, such as middleware, in a separate call-graph node.</summary>
    public static CallNode CreateSharedStep(
        CallGraph graph,
        SyntaxNode location,
        Action<CallScope> evaluateStep,
        bool isFilter = true
    )
    {
        var scope = graph.CreateScope(location) with { IsFilter = isFilter };
        evaluateStep(scope);
        return scope.Node;
    }

    private static bool IsInSource(AttributeData attribute) => attribute.ApplicationSyntaxReference is not null;

    private static Value ResolveParameter(IParameterSymbol parameter, ClosedType? type, CallScope scope)
    {
        if (type is null or { IsScalar: true } or { IsTypeParameter: true })
        {
            return Value.Unknown;
        }

        var services = scope.Graph.Services;
        if (type.Symbol.TypeKind == TypeKind.Delegate && !services.IsRegistered(type))
        {
            return Value.NextStep;
        }

        var bind = type.IsSource
            ? MemberLookup
                .FindByName(type, "BindAsync")
                .Concat(MemberLookup.FindByName(type, "TryParse"))
                .FirstOrDefault(binder => binder.Method.IsStatic)
            : null;
        if (bind is not null)
        {
            scope.CallMethod(Value.Unknown, bind);
        }

        var key = ServiceResolver.GetKey(parameter, scope.Graph);
        var isService = key is not null || IsServiceParameter(parameter, type, services);
        return isService ? services.Resolve(type, scope with { IsFilter = false }, key) : Value.Unknown;
    }

    private static bool IsServiceParameter(IParameterSymbol parameter, ClosedType type, ServiceResolver services)
    {
        if (services.IsRegistered(type) || parameter.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom("FromServices")))
        {
            return true;
        }

        var isSourceInterface = type.IsSource && type.IsInterface;
        var isMissingInterface = type.IsMissing && type.Name is ['I', >= 'A' and <= 'Z', ..];
        if (isSourceInterface || isMissingInterface)
        {
            return true;
        }

        return type is { IsSystem: true, Arguments: [var element] } && services.IsRegistered(element);
    }

    /// <summary>Models the serialization of a handler's result, which executes any deferred query that it contains.</summary>
    private static void EnumerateResult(Value result, CallScope scope) =>
        scope.EvaluateForEachAlternative(result, static (option, inner) =>
        {
            ResponseSerialization.Serialize(option, inner);
            inner.Node.Result = inner.Node.Result.IsUnknown ? option : inner.Node.Result;

            return option;
        });
}
