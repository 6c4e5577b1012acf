namespace SpofAnalyzers.Interpreter;

/// <summary>Evaluates calls to methods without source, using an intrinsic model or else default assumptions.</summary>
internal static class LibraryCalls
{
    /// <summary>Name prefixes of the startup methods that store their delegates instead of invoking them immediately.</summary>
    private static readonly string[] SetupMethodPrefixes =
    [
        "Add",
        "TryAdd",
        "Map",
        "Use",
        "Using",
        "Configure",
        "PostConfigure",
        "With",
        "Register",
        "Require",
        "Validate",
        "Schedule",
    ];

    /// <summary>The names of the parameter types that make a callback part of the startup code.</summary>
    private static readonly HashSet<string> HostBuilderTypeNames =
    [
        "IServiceCollection",
        "IWebHostBuilder",
        "IHostBuilder",
        "IApplicationBuilder",
        "IEndpointRouteBuilder",
        "IConfigurationBuilder",
    ];

    private static readonly HashSet<string> HostTypeNames = [.. HostTypes.Hosts, "IHostBuilder"];

    /// <summary>Returns true for a call that runs the host.</summary>
    public static bool IsHostStart(EvaluatedCall call) =>
        call
            is {
                Kind: CallKind.Method,
                Name: "Run" or "RunAsync" or "Start" or "StartAsync" or "RunConsoleAsync",
                Callback: null
            }
        && (
            call.ReceiverType is { IsMissing: false } type
                ? HostTypeNames.Contains(type.Name)
                : call.PreviousInChain?.Name == "Build"
        );

    /// <summary>Returns true for a call that its caller must reach to succeed: it starts the host or grants access.</summary>
    public static bool IsSuccessCall(EvaluatedCall call) =>
        IsHostStart(call) || call is { Name: "Succeed", ReceiverType.Name: "AuthorizationHandlerContext" };

    public static bool IsSetupMethodName(string name) =>
        Array.Exists(SetupMethodPrefixes, prefix => name.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Returns true for a lambda that becomes an expression tree, so that it does not run where it is passed.</summary>
    public static bool IsExpressionTree(EvaluatedArgument argument) =>
        argument.Operation?.Type?.Name == nameof(System.Linq.Expressions.Expression);

    public static Value Evaluate(EvaluatedCall call, CallScope scope)
    {
        call = scope.Graph.Log.Add(call, scope);
        foreach (var intrinsic in scope.Graph.Intrinsics)
        {
            if (intrinsic.Evaluate(call, scope) is { } result)
            {
                return result;
            }
        }

        return EvaluateDefault(call, scope);
    }

    /// <summary>Evaluates a call that no intrinsic describes.</summary>
    public static Value EvaluateDefault(EvaluatedCall call, CallScope scope) =>
        call.Kind switch
        {
            CallKind.Get => EvaluateRead(call, scope),
            CallKind.Set => EvaluateWrite(call, scope),
            CallKind.Subscription => EvaluateSubscription(call, scope),
            CallKind.Construction => EvaluateConstruction(call, scope),
            _ => EvaluateMethodCall(call, scope),
        };

    /// <summary>Invokes the delegates among the arguments. Returns the result of the last one.</summary>
    public static Value InvokeCallbacks(EvaluatedCall call, CallScope scope, params Value[] arguments)
    {
        var result = Value.Unknown;
        foreach (
            var argument in Array.FindAll(call.Arguments, argument => MayHoldDelegate(argument) && !IsExpressionTree(argument))
        )
        {
            var values = argument.Value is Instance { Elements: { } elements }
                ? elements.ConvertAll(e => e.Value)
                : [argument.Value];
            if (argument is { Value.IsUnknown: true, Type.Symbol.TypeKind: TypeKind.Delegate, Operation: { } expression })
            {
                scope.Graph.Dispatcher.Delegates.AddUnresolvedInvocation(expression.Syntax.GetLastToken().ValueText, scope);
            }

            foreach (var function in values.FindAll(EvaluatedCall.IsFunction))
            {
                result = scope.Invoke(function, arguments);
            }
        }

        return result is AbortedResult ? Value.Unknown : result;
    }

    /// <summary>Returns an object that records the call that created it, or an unknown value if that is not needed.</summary>
    public static Value CreateResult(EvaluatedCall call, ClosedType? type, CallScope scope)
    {
        if (
            type is { IsScalar: true } or { IsSource: true } or { IsSystem: true }
            || (type is not null && scope.Graph.Framework.CanInferValue(type))
        )
        {
            return Value.Unknown;
        }

        var instance = scope.Allocate(call, type, isExact: false);
        instance.Origin = call;
        return instance;
    }

    /// <summary>Evaluates a startup call that configures a library, and stores the delegates that handle requests.</summary>
    public static Value EvaluateSetup(EvaluatedCall call, CallScope scope)
    {
        var callbacks = call.ArgumentValues.OfType<Function>().Where(function => IsConfigurationCallback(call, function));
        foreach (var callback in callbacks)
        {
            RunConfigurationCallback(call, callback, scope);
        }

        return CreateResult(call, call.ResultType, scope);
    }

    /// <summary>Evaluates a callback that configures a library. Its parameters record the call that received it.</summary>
    public static void RunConfigurationCallback(EvaluatedCall call, Function callback, CallScope scope)
    {
        var types = callback
            .Method.Parameters.Select(parameter => scope.Types.Close(parameter.Type, (callback as Closure)?.Types))
            .ToList();
        var origin = call with { IsCallback = true };
        Value[] arguments = [.. types.Select((type, index) => CreateCallbackArgument(origin, type, index, scope))];
        var isStartupCode = types.Exists(type => type is not null && HostBuilderTypeNames.Contains(type.Name));
        var inner = isStartupCode ? scope.WithCallbackMode() : scope with { Edges = null };
        if (isStartupCode || (types.Count < 2 && !types.Exists(type => type?.Name == nameof(IServiceProvider))))
        {
            inner.Invoke(callback, arguments);
        }
        else
        {
            // The callback can resolve services, so it is deferred until all services are registered.
            scope.Graph.Defer(() => inner.Invoke(callback, arguments));
        }
    }

    private static bool MayHoldDelegate(EvaluatedArgument argument) =>
        argument
            is { Value: Function or Union or Instance { Elements: not null } }
                or { Type.Symbol.TypeKind: TypeKind.Delegate };

    private static Value CreateCallbackArgument(EvaluatedCall origin, ClosedType? type, int index, CallScope scope)
    {
        var value = CreateResult(origin with { Name = $"{origin.Name}#{index}" }, type, scope);
        (value as Instance)?.Origin = origin;
        return value;
    }

    private static Value EvaluateRead(EvaluatedCall call, CallScope scope)
    {
        if (call.Receiver is not Instance instance)
        {
            return ReadUnresolvedConstant(call) ?? Value.Unknown;
        }

        if (instance.FindMember(call.Name) is { } stored)
        {
            // The library can change its own objects at any time.
            var isFixed = instance.Type?.Symbol is { IsAnonymousType: true } or { IsTupleType: true } || scope.IsStartup;
            return stored.Map(value => IsKnown(value) ? value : Value.Unknown);

            bool IsKnown(Value value) => value != Value.Unassigned && (isFixed || value is not Constant);
        }

        if (instance.Section is { } section)
        {
            return section.GetChild(call.Name);
        }

        UnresolvedCalls.RecordReadIfUnresolved(call, scope);

        if (!scope.IsStartup || instance.IsPlaceholder || call.Name == EvaluatedCall.IndexerName)
        {
            return Value.Unknown;
        }

        var child = CreateResult(call, call.ResultType, scope);
        if (!child.IsUnknown)
        {
            instance.Members[call.Name] = child;
        }

        return child;
    }

    /// <summary>
    /// Represents a constant from a missing package, such as <c>JwtBearerDefaults.AuthenticationScheme</c>, by its type's name.
    /// </summary>
    private static EnumMember? ReadUnresolvedConstant(EvaluatedCall call)
    {
        if (call is not { IsBound: false, ReceiverType.IsMissing: true })
        {
            return null;
        }

        if (call.Syntax is not MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax owner })
        {
            return null;
        }

        var ownerName = owner.Identifier.ValueText;
        var isDefaultsType = ownerName == call.ReceiverType.Name && ownerName.EndsWith("Defaults", StringComparison.Ordinal);
        return isDefaultsType ? new(ownerName) : null;
    }

    private static Value EvaluateWrite(EvaluatedCall call, CallScope scope)
    {
        if (call.Receiver is Instance instance)
        {
            var key = call.Name == EvaluatedCall.IndexerName ? $"[{ValueOperators.FormatConstant(call[0])}]" : call.Name;
            AbstractHeap.Write(instance, key, call, scope);
        }

        return Value.Unknown;
    }

    private static Value EvaluateSubscription(EvaluatedCall call, CallScope scope)
    {
        scope.Graph.Dispatcher.Delegates.Add(call.Name, call[0]);
        var background = scope with { Mode = CallMode.Background, StartupCondition = null };
        var isWorker = scope.Node.Context?.This is Instance { IsWorker: true };
        var handlerScope = isWorker
            ? background
            : background.WithMaxStrength(CallDependencyStrength.Unknown, "it runs only when an event is raised");
        handlerScope.Invoke(call[0]);
        return Value.Unknown;
    }

    private static Instance EvaluateConstruction(EvaluatedCall call, CallScope scope)
    {
        var instance = scope.Allocate(call, call.ResultType, isExact: true);
        instance.Origin = call;
        if (!scope.IsStartup)
        {
            InvokeCallbacks(call, scope.WithCallbackMode());
        }

        return instance;
    }

    private static Value EvaluateMethodCall(EvaluatedCall call, CallScope scope)
    {
        foreach (var argument in call.Arguments)
        {
            (argument.Value as Instance)?.HasEscaped |= call.DeclaringType is not { IsSystem: true };
        }

        if (call.Method is { IsImplicitlyDeclared: true, Name: "<Clone>$" } && call.Receiver is Instance original)
        {
            return Clone(original, call, scope);
        }

        if (
            scope.IsStartup
            && (
                IsSetupMethodName(call.Name)
                || (call.PreviousInChain is not null && !call.IsBound && !TaskIntrinsics.IsAwaited(call.Syntax))
            )
        )
        {
            UnresolvedCalls.RecordSetupIfUnresolved(call, scope);
            return EvaluateSetup(call, scope);
        }

        if (!call.IsBound)
        {
            UnresolvedCalls.RecordIfUnresolved(call, scope);
        }

        InvokeCallbacks(call, UnresolvedCalls.CreateCallbackScope(call, scope));
        return FindReturnedArgument(call)
            ?? FindConvertedObject(call)
            ?? (scope.IsStartup ? CreateResult(call, call.ResultType, scope) : Value.Unknown);
    }

    private static Instance Clone(Instance original, EvaluatedCall call, CallScope scope)
    {
        var copy = scope.Allocate(call, original.Type, original.IsExact);
        copy.Section = original.Section;
        foreach (var member in original.Members.ToList())
        {
            copy.Members[member.Key] = member.Value;
        }

        return copy;
    }

    /// <summary>
    /// Returns a placeholder for the result of an unbound generic call, such as <c>Map&lt;Order&gt;(dto)</c>, whose last type
    /// argument is declared in source. The call is assumed to return an object of that type.
    /// </summary>
    private static Instance? FindConvertedObject(EvaluatedCall call) =>
        call is { IsBound: false, TypeArguments: [.., { IsSource: true } type], Callback: null }
            ? type.GetPlaceholder(isExact: false)
            : null;

    /// <summary>Returns the argument of a guard method, which has the signature <c>T Method&lt;T&gt;(T value)</c>.</summary>
    private static Value? FindReturnedArgument(EvaluatedCall call)
    {
        if (
            call.Method?.OriginalDefinition
            is not { ReturnType: ITypeParameterSymbol { TypeParameterKind: TypeParameterKind.Method } returnType } method
        )
        {
            return null;
        }

        var parameters = method
            .Parameters.Where(parameter => SymbolEqualityComparer.Default.Equals(parameter.Type, returnType))
            .ToList();
        if (
            parameters is not [{ IsOptional: false } guarded]
            || method.Parameters.Any(parameter => parameter.Name == "defaultValue")
        )
        {
            return null;
        }

        var isReceiver = method.IsExtensionMethod && guarded.Ordinal == 0;
        return isReceiver ? null : call.FindArgument(guarded.Name);
    }

    /// <summary>Returns true if the callback configures a library, or false if it handles requests.</summary>
    private static bool IsConfigurationCallback(EvaluatedCall call, Function callback)
    {
        var method = callback.Method;
        if (method.IsAsync || method.Parameters.IsEmpty)
        {
            return false;
        }

        if (call.Name.StartsWith("Map", StringComparison.Ordinal) || call.Name is "Use" or "UseWhen")
        {
            return method.Parameters[0].Type.Name == "IApplicationBuilder" || call.Name == "MapReverseProxy";
        }

        return !call.IsBound
            || method.ReturnsVoid
            || SymbolEqualityComparer.Default.Equals(method.ReturnType, method.Parameters[0].Type);
    }
}
