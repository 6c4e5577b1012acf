namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Finds and evaluates the target of a call: a method in source by virtual dispatch, and any other method by its library model.
/// </summary>
internal sealed class CallDispatcher(CallGraph graph)
{
    public const string UnknownClassReason = "the implementing class could not be determined";

    private readonly Dictionary<DispatchKey, DispatchTarget> _targets = [];
    private readonly Dictionary<DispatchKey, SubclassGroup[]> _subclassGroups = [];
    private (EvaluatedCall? Call, CallNode? Callee, Value? Output) _lastCall;

    /// <summary>The delegates that were stored in members and collections.</summary>
    public StoredDelegates Delegates { get; } = new(graph);

    /// <summary>Evaluates a call and adds its edges to the scope.</summary>
    public Value Dispatch(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind == CallKind.Construction)
        {
            if (call.DeclaringType is not { IsSource: true } type)
            {
                return LibraryCalls.Evaluate(call, scope);
            }

            var instance = ConstructInstance(call, type, scope);
            return (Value?)ResponseSerialization.ExecuteResult(instance, scope) ?? instance;
        }

        if (call is { DeclaringType: { IsSource: true } owner, Method.MethodKind: MethodKind.Constructor })
        {
            RunConstructor(call, owner, scope);
            return Value.Unknown;
        }

        if (call is { Method.MethodKind: MethodKind.Constructor, Receiver: Instance derived })
        {
            graph.Framework.OnCallingLibraryBase(derived, call);
        }

        if (graph.Framework.EvaluateModeledSourceCall(call, scope) is { } modeledResult)
        {
            return modeledResult;
        }

        if (FindStaticallyBoundBody(call) is { } body)
        {
            return EnterCallee(call, body, call.DeclaringType!, scope);
        }

        if (call.Receiver is null)
        {
            return DispatchStatic(call, scope);
        }

        var receiver = call.Receiver is Union ? call.Receiver : InferReceiver(call.Receiver, call, scope);
        return receiver is Union
            ? DispatchOnAlternatives(call, receiver, scope)
            : DispatchOnReceiver(WithReceiver(call, receiver), scope);
    }

    /// <summary>Invokes a delegate. Omitted arguments are unknown.</summary>
    public Value Invoke(Value function, IReadOnlyList<Value> arguments, CallScope scope)
    {
        var call = new EvaluatedCall(CallKind.Method, nameof(Action.Invoke), scope.Location)
        {
            Arguments = EvaluatedCall.CreateArguments(arguments),
        };
        return scope.EvaluateForEachAlternative(function, (option, inner) =>
            option is Function target ? InvokeFunction(target, call, inner) : Value.Unknown
        );
    }

    /// <summary>Creates an object of a source class with its parameterless constructor, or with given arguments.</summary>
    public Instance ConstructInstance(EvaluatedCall call, ClosedType type, CallScope scope)
    {
        var instance = scope.Allocate(call, type, isExact: true);
        var constructors = ((INamedTypeSymbol)type.Symbol).InstanceConstructors;
        var constructor = call.Method
            ?? Overloads.FindApplicable(constructors, call with { TypeArguments = [] }, graph.Types).FirstOrDefault();
        graph.Heap.RunStaticConstructor(type, scope);
        graph.Framework.OnConstructing(instance, call, scope);
        if (constructor is not null)
        {
            RunConstructor(call with { Receiver = instance, Method = constructor, TypeArguments = [] }, type, scope);
        }

        graph.Framework.OnConstructed(instance, scope);
        return instance;
    }

    /// <summary>Returns the value that the last dispatched call assigned to an <c>out</c> or <c>ref</c> parameter.</summary>
    public Value GetOutValue(EvaluatedCall call, IParameterSymbol parameter)
    {
        if (_lastCall.Call?.Syntax != call.Syntax || call.Receiver is Union)
        {
            return Value.Unknown;
        }

        var calleeParameter = _lastCall.Callee?.Context!.Body.Parameters.ElementAtOrDefault(parameter.Ordinal);
        var assignedValue = calleeParameter is null ? null : _lastCall.Callee!.ExitState?[calleeParameter];
        return _lastCall.Output ?? assignedValue ?? Value.Unknown;
    }

    /// <summary>Supplies the value of the <c>out</c> parameter of a library call.</summary>
    public void SetOutValue(EvaluatedCall call, Value value) => _lastCall = (call, null, value);

    private static EvaluatedCall WithReceiver(EvaluatedCall call, Value receiver) =>
        receiver == call.Receiver ? call : call with { Receiver = receiver };

    /// <summary>Returns the body of a static method or of a member of an extension block, which is a type without a name.</summary>
    private MethodBody? FindStaticallyBoundBody(EvaluatedCall call) =>
        call is { Method: { } method, DeclaringType: { IsSource: true } owner }
        && (owner.Name.Length == 0 || method is { IsStatic: true, IsAbstract: false, IsVirtual: false })
            ? graph.Program.GetBody(method)
            : null;

    private Value DispatchOnAlternatives(EvaluatedCall call, Value receiver, CallScope scope)
    {
        if (call is { DeclaringType.Name: nameof(Nullable), Name: not nameof(Nullable<>.Value) })
        {
            // Members such as HasValue are valid for null too.
            return receiver.Map(option => DispatchOnReceiver(WithReceiver(call, option), scope));
        }

        if (call.Receiver is Union)
        {
            receiver = receiver.Map(option => InferReceiver(option, call, scope));
        }

        return scope.EvaluateForEachAlternative(receiver, (option, inner) =>
            DispatchOnReceiver(WithReceiver(call, option), inner)
        );
    }

    /// <summary>
    /// Replaces an unknown receiver with what its static type implies: a service, a client or any object of the type.
    /// </summary>
    private Value InferReceiver(Value receiver, EvaluatedCall call, CallScope scope)
    {
        // A member that reflection assigns, such as an injected property, appears to be null.
        var appearsNull = call.Receiver == Value.Null && call.ReceiverType?.Name != nameof(Nullable);
        if (receiver == Value.Unassigned || appearsNull)
        {
            receiver = Value.Unknown;
        }
        if (call.ReceiverType is not { IsScalar: false, IsTypeParameter: false } type)
        {
            return receiver;
        }

        if (receiver is Setting section && type.IsSource)
        {
            return graph.Heap.GetBoundObject(type, section);
        }

        return receiver.IsUnknown ? graph.Framework.InferValue(type, scope) : receiver;
    }

    private Value DispatchStatic(EvaluatedCall call, CallScope scope)
    {
        if (
            call.ReceiverType is { IsSource: true } type
            && call.Method is { IsStatic: true } method
            && MemberLookup.IsOverridable(method)
        )
        {
            return graph.Members.FindTarget(type, method, call.DeclaringType) is { } target
                ? EnterCallee(call, target, scope)
                : Value.Unknown;
        }

        if (call is { DeclaringType: { IsSource: true } owner, Member: { } member })
        {
            return AccessMember(call, graph.Heap.GetStatics(owner), member, owner, scope);
        }

        return LibraryCalls.Evaluate(call, scope);
    }

    /// <summary>
    /// Returns true for a gRPC client whose generated source is present. Its methods are analyzed as remote calls, like those of
    /// a library's client.
    /// </summary>
    private static bool IsGeneratedClient(Instance instance) =>
        instance.Connection is not null && instance.Type?.FindLibraryType("ClientBase") is not null;

    private Value DispatchOnReceiver(EvaluatedCall call, CallScope scope)
    {
        if (call.Receiver is Function function && call.Name is nameof(Action.Invoke) or nameof(Delegate.DynamicInvoke))
        {
            return InvokeFunction((Function)call.Receiver, call, scope);
        }

        if (call is { Receiver: Instance, DeclaringType.Name: "ConfiguredAsyncDisposable" })
        {
            return scope.CallByName(call.Receiver, call.Name);
        }

        if (call is { Receiver: Closure expression, Name: "Compile" })
        {
            return expression;
        }

        if (call.Receiver is not Instance { Type: { } type } instance || IsGeneratedClient(instance))
        {
            return DispatchUnresolved(call, scope);
        }

        var mayBeSubclass = !instance.IsExact && instance.Connection is null && (type.IsSource || instance.IsPlaceholder);
        if (
            mayBeSubclass
            && call.IsVirtual
            && (call.Method is null ? call.Member is null : MemberLookup.IsOverridable(call.Method))
        )
        {
            return DispatchOnSubclasses(call, instance, type, scope);
        }

        return type.IsSource ? DispatchOnClass(call, instance, type, scope) : LibraryCalls.Evaluate(call, scope);
    }

    private Value DispatchUnresolved(EvaluatedCall call, CallScope scope)
    {
        if (
            call.Receiver!.IsUnknown
            && call.Name == nameof(Action.Invoke)
            && call.Method is null or { MethodKind: MethodKind.DelegateInvoke }
        )
        {
            Delegates.AddUnresolvedInvocation(call, scope);
        }

        return LibraryCalls.Evaluate(call, scope);
    }

    /// <summary>Dispatches the call to the override in every subclass (class hierarchy analysis).</summary>
    private Value DispatchOnSubclasses(EvaluatedCall call, Instance instance, ClosedType type, CallScope scope)
    {
        var groups = call.Method is null
            ? GroupSubclasses(call, type)
            : _subclassGroups.GetOrAdd(new(type, call), _ => GroupSubclasses(call, type));
        if (groups.Length == 0 || (groups.Length == 1 && type.IsConcrete))
        {
            return type.IsSource ? DispatchOnClass(call, instance, type, scope) : LibraryCalls.Evaluate(call, scope);
        }

        var results = new List<GuardedValue>(groups.Length);
        foreach (var (subclass, receiver, choice) in groups)
        {
            var result = DispatchOnClass(call with { Receiver = receiver }, receiver, subclass, scope.WithCondition(choice));
            results.Add(new(result, choice));
        }

        return Union.Create(results);
    }

    private SubclassGroup[] GroupSubclasses(EvaluatedCall call, ClosedType type)
    {
        var groups = graph
            .Types.GetImplementations(type)
            .GroupBy(subclass => FindTargets(call, subclass).FirstOrDefault()?.Method, SymbolEqualityComparer.Default)
            .ToList();
        return groups.Count == 0
            ? []
            : [.. groups.Zip(Condition.CreateChoice($"{type.Id}:{call.Name}", groups.Count, UnknownClassReason), CreateGroup)];

        SubclassGroup CreateGroup(IEnumerable<ClosedType> subclasses, Condition choice)
        {
            var first = subclasses.First();
            var isExact = subclasses.Count() == 1;
            var owner = isExact ? first : FindTargets(call, first).FirstOrDefault()?.Owner;
            return new(first, (owner is { IsSource: true } ? owner : first).GetPlaceholder(isExact), choice);
        }
    }

    private Value DispatchOnClass(EvaluatedCall call, Instance instance, ClosedType type, CallScope scope)
    {
        var target = GetTarget(call, type);
        if (target.Body is { } body)
        {
            return EnterCallee(call, body, target.Method!.Owner, scope);
        }

        if (target.MemberOwner is { } owner)
        {
            return AccessMember(call, instance, target.Member!, owner, scope);
        }

        // The object does not have the member. Either it cannot be the receiver (a cast in the code rules it out), or the
        // member belongs to a base class from a library.
        var isExcluded = call.DeclaringType is { IsSource: true } && target.Method is null && instance.Connection is null;
        if (
            isExcluded
            && !type.IsConcrete
            && !scope.IsStartup
            && graph.Program.MayBind is null
            && !graph.Types.GetImplementations(type).Any()
        )
        {
            // A package or a generated proxy implements it.
            scope.AddPackageCall($"no class in the scanned source implements '{type.Name}'", UnresolvedTarget.PackageHelper);
        }

        return isExcluded ? Value.Unknown : LibraryCalls.Evaluate(call, scope);
    }

    private DispatchTarget GetTarget(EvaluatedCall call, ClosedType type)
    {
        // The target of an unbound call depends on its arguments, and a query for a single method binds only some bodies.
        if (!call.IsBound || graph.Program.MayBind is not null)
        {
            return ResolveTarget(call, type);
        }

        var key = new DispatchKey(type, call);
        return _targets.TryGetValue(key, out var target) ? target : _targets[key] = ResolveTarget(call, type);
    }

    private DispatchTarget ResolveTarget(EvaluatedCall call, ClosedType type)
    {
        var target = FindTargets(call, type).FirstOrDefault();
        if (target is not null && graph.Program.GetBody(target.Method) is { } body)
        {
            return new(target, body);
        }

        var member = target?.Method.AssociatedSymbol ?? call.Member;
        if (!call.IsBound && call.Kind != CallKind.Method)
        {
            member = MemberLookup.FindValueMember(type, call.Name);
        }

        var declaringType = graph.Types.Close(member?.ContainingType.OriginalDefinition, bindings: null);
        var owner = declaringType is { IsSource: true, IsInterface: false }
            ? type.Supertypes.FirstOrDefault(declaringType.HasSameDefinitionAs)
            : null;
        return new(target, Body: null, member, owner);
    }

    private IEnumerable<ClosedMethod> FindTargets(EvaluatedCall call, ClosedType type)
    {
        if (call.Method is { } method)
        {
            // A generated class, such as that of Refit, inherits the default methods of its interface.
            var inheritsDefaultMethod = type.IsInterface && !method.IsAbstract;
            var target =
                call.IsVirtual && !inheritsDefaultMethod
                    ? graph.Members.FindTarget(type, method, call.DeclaringType)
                    : graph.Members.FindOwner(type, method);
            return target is null ? [] : [target];
        }

        if (call.Member is not null || !call.IsVirtual)
        {
            return [];
        }

        var name = call.Kind switch
        {
            CallKind.Get => "get_" + call.Name,
            CallKind.Set => "set_" + call.Name,
            _ => call.Name,
        };
        var methodsWithName = MemberLookup.FindByName(type, name).ToList();
        var selected = Overloads.FindApplicable(methodsWithName.Select(candidate => candidate.Method), call, graph.Types);
        return selected.Select(overload => methodsWithName.Find(candidate => ReferenceEquals(candidate.Method, overload)));
    }

    private Value AccessMember(EvaluatedCall call, Instance instance, ISymbol member, ClosedType owner, CallScope scope)
    {
        if (call.Kind != CallKind.Set)
        {
            return graph.Heap.Read(instance, member, owner, scope);
        }

        graph.Heap.Write(instance, member, call, scope);
        return Value.Unknown;
    }

    private Value InvokeFunction(Function function, EvaluatedCall call, CallScope scope)
    {
        if (function is Closure closure)
        {
            var types = call.TypeArguments.IsEmpty
                ? closure.Types
                : TypeBinding.Bind(closure.Types, closure.Method.TypeParameters, call.TypeArguments);
            var context = new CallingContext(closure.Body, closure.This, types, BindArguments(call, closure.Body.Parameters))
            {
                Captures = closure.Captures,
            };
            return EnterCallee(call, context, scope);
        }

        var target = ((MethodGroup)function).Call;
        if (target is { Receiver: null, Method.IsExtensionMethod: true })
        {
            // The delegate's first argument is the receiver of the extension method.
            var remainingArguments = EvaluatedCall.CreateArguments(call.ArgumentValues.Skip(1));
            return Dispatch(target with { Receiver = call[0], Arguments = remainingArguments }, scope);
        }

        return Dispatch(target with { Arguments = EvaluatedCall.CreateArguments(call.ArgumentValues) }, scope);
    }

    private void RunConstructor(EvaluatedCall call, ClosedType type, CallScope scope)
    {
        if (call.Receiver is not Instance instance)
        {
            return;
        }

        var constructor = call.Method!.OriginalDefinition;
        if (!instance.IsPlaceholder && MethodBody.IsPrimaryConstructor(constructor))
        {
            var arguments = BindArguments(call, constructor.Parameters);
            foreach (var parameter in constructor.Parameters)
            {
                graph.Heap.WritePrimaryConstructorParameter(instance, parameter, arguments[parameter.Ordinal]);
            }
        }

        var body = graph.Program.GetBody(constructor)?.Graph.OriginalOperation;
        var callsOtherConstructor = body is IConstructorBodyOperation { Initializer: not null };
        if (!callsOtherConstructor)
        {
            RunImplicitBaseConstructor(instance, type, call.Syntax, scope);
        }

        EnterCallee(call, new ClosedMethod(constructor, type), scope);
    }

    private void RunImplicitBaseConstructor(Instance instance, ClosedType type, SyntaxNode syntax, CallScope scope)
    {
        if (type.BaseType is not { IsSource: true, Symbol: INamedTypeSymbol symbol } baseType)
        {
            return;
        }

        var constructor = symbol.InstanceConstructors.FirstOrDefault(candidate =>
            MemberLookup.AcceptsArgumentCount(candidate, 0)
        );
        if (constructor is not null)
        {
            var call = new EvaluatedCall(CallKind.Method, constructor.Name, syntax) { Method = constructor, Receiver = instance };
            RunConstructor(call, baseType, scope);
        }
    }

    private Value EnterCallee(EvaluatedCall call, ClosedMethod target, CallScope scope) =>
        graph.Program.GetBody(target.Method) is { } body ? EnterCallee(call, body, target.Owner, scope) : Value.Unknown;

    private Value EnterCallee(EvaluatedCall call, MethodBody body, ClosedType owner, CallScope scope)
    {
        if (body.Method is not { } method)
        {
            return Value.Unknown;
        }

        if (method.IsStatic)
        {
            graph.Heap.RunStaticConstructor(owner, scope);
        }

        var arguments = BindArguments(call, body.Parameters);
        var typeArguments =
            call.TypeArguments.IsEmpty && method.Arity > 0
                ? Overloads.InferTypeArguments(method, call, graph.Types)
                : call.TypeArguments;
        var types = method.Arity == 0 ? owner.Bindings : TypeBinding.Bind(owner.Bindings, method.TypeParameters, typeArguments);
        var receiver = method.IsStatic ? Value.Unknown : call.Receiver ?? Value.Unknown;

        return EnterCallee(call, new CallingContext(body, receiver, types, arguments), scope);
    }

    private Value EnterCallee(EvaluatedCall call, CallingContext context, CallScope scope)
    {
        var callee = graph.EnterBody(context, scope);
        _lastCall = (call, callee, null);
        return callee.Result;
    }

    /// <summary>Returns the values of the parameters of a method, in their order.</summary>
    public static ValueList<Value> BindArguments(EvaluatedCall call, ImmutableArray<IParameterSymbol> parameters)
    {
        if (parameters.IsEmpty)
        {
            return ValueList<Value>.Empty;
        }

        var offset = parameters[0].ContainingSymbol is IMethodSymbol { IsExtensionMethod: true } ? 1 : 0;
        var values = new Value[parameters.Length];
        for (var index = 0; index < values.Length; index++)
        {
            values[index] =
                index < offset
                    ? call.Receiver ?? Value.Unknown
                    : FindArgument(call, parameters[index].Name, index - offset) ?? GetDefaultValue(call, index);
        }

        return new(values);
    }

    private static Value? FindArgument(EvaluatedCall call, string name, int position)
    {
        // The name takes precedence, because a named argument of an unbound call can be at the wrong position. The position is
        // the fallback, because an override can rename a parameter.
        Value? byPosition = null;
        foreach (var argument in call.Arguments)
        {
            if (argument.Name == name && call.Method?.MethodKind != MethodKind.DelegateInvoke)
            {
                return argument.Value;
            }

            byPosition ??= argument.Position == position ? argument.Value : null;
        }

        return byPosition;
    }

    private static Value GetDefaultValue(EvaluatedCall call, int ordinal)
    {
        var declared = call.Method?.Parameters.ElementAtOrDefault(ordinal);
        if (declared is not { HasExplicitDefaultValue: true })
        {
            return Value.Unknown;
        }

        var isDefaultOfValueType = declared.ExplicitDefaultValue is null && declared.Type.IsValueType;
        return isDefaultOfValueType ? Value.Unknown : ValueOperators.CreateConstant(declared.ExplicitDefaultValue, declared.Type);
    }

    /// <summary>Everything that selects the target of a bound call.</summary>
    private readonly record struct DispatchKey(ClosedType Class, ISymbol Member, ClosedType? DeclaringType, bool IsVirtual)
    {
        public DispatchKey(ClosedType type, EvaluatedCall call)
            : this(type, (call.Method ?? call.Member)!.OriginalDefinition, call.DeclaringType, call.IsVirtual) { }
    }

    /// <summary>The method that a call runs, or else the field or auto-property that it accesses.</summary>
    private sealed record DispatchTarget(
        ClosedMethod? Method,
        MethodBody? Body,
        ISymbol? Member = null,
        ClosedType? MemberOwner = null
    );

    /// <summary>The subclasses that share an override, represented by the first of them.</summary>
    private sealed record SubclassGroup(ClosedType Class, Instance Receiver, Condition Choice);
}
