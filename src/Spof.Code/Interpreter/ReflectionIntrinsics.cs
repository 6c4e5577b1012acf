using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>Models common reflection: scanning assemblies, constructing generic types and invoking methods.</summary>
internal sealed class ReflectionIntrinsics : IIntrinsic
{
    public Value? Evaluate(EvaluatedCall call, CallScope scope) =>
        call.Receiver switch
        {
            TypeValue type => EvaluateOnType(type.Type, call, scope),
            AssemblyValue assembly => EvaluateOnAssembly(assembly, call, scope),
            MethodValue method => EvaluateOnMethod(method, call, scope),
            Closure when call.Name == nameof(System.Linq.Expressions.LambdaExpression.Compile) => call.Receiver,
            _ when call.Name == nameof(GetType) && call.Arguments.IsEmpty => GetRuntimeType(call),
            _ => EvaluateOnUnknown(call, scope),
        };

    private static Value GetRuntimeType(EvaluatedCall call) =>
        call.Receiver switch
        {
            Instance { IsExact: true, Type: { } type } => new TypeValue(type),
            _ when call.ReceiverType is { IsSource: true, IsConcrete: true } type => new TypeValue(type),
            _ => Value.Unknown,
        };

    private static Value? EvaluateOnUnknown(EvaluatedCall call, CallScope scope) =>
        (call.DeclaringType?.Name, call.Name) switch
        {
            ("Assembly", "GetExecutingAssembly") => new AssemblyValue(scope.Node.Context?.Body.Model.Compilation.AssemblyName),
            ("Assembly", "GetEntryAssembly") => new AssemblyValue(scope.Graph.Program.Compilations[0].AssemblyName),
            ("Assembly", "GetAssembly") when call[0] is TypeValue type => new AssemblyValue(type.Type.AssemblyName),
            ("Assembly", _) when call.Receiver is not null => EvaluateOnAssembly(new(Name: null), call, scope),
            ("AppDomain", "GetAssemblies") => Instance.CreateSequence([new AssemblyValue(Name: null)]),
            ("Activator", "CreateInstance") => CreateInstance(call, scope),
            ("Type", "GetMethod") when call[0].AsString is { } name => new MethodValue(null, name),
            _ => null,
        };

    private static Value CreateInstance(EvaluatedCall call, CallScope scope)
    {
        var arguments = call
            .ArgumentValues.Skip(1)
            .OfType<Instance>()
            .SelectMany(array => array.Elements ?? [])
            .Select(element => element.Value);
        var types = call.TypeArguments is [var typeArgument] ? new TypeValue(typeArgument) : call[0];
        return scope.EvaluateForEachAlternative(types, (option, inner) =>
        {
            if (option is not TypeValue { Type: { IsSource: true, IsConcrete: true } type })
            {
                return Value.Unknown;
            }

            var construction = new EvaluatedCall(CallKind.Construction, type.Name, call.Syntax)
            {
                Arguments = EvaluatedCall.CreateArguments(arguments),
            };
            return scope.Graph.Dispatcher.ConstructInstance(construction, type, inner);
        });
    }

    private static Value? EvaluateOnAssembly(AssemblyValue assembly, EvaluatedCall call, CallScope scope)
    {
        if (call.Name is "GetName" or "Name" && assembly.Name is not null)
        {
            return call.Name == "Name" ? new Constant(assembly.Name) : assembly;
        }

        if (call.Name is not ("GetTypes" or "GetExportedTypes" or "DefinedTypes" or "ExportedTypes"))
        {
            return null;
        }

        var types = Array.FindAll(scope.Types.SourceTypes, type => assembly.Name is null || type.AssemblyName == assembly.Name);
        return types.IsEmpty ? Value.Unknown : ToSequence(types);
    }

    private static Value? EvaluateOnType(ClosedType type, EvaluatedCall call, CallScope scope)
    {
        if (type.IsTypeParameter)
        {
            return EvaluateOnUnknown(call, scope);
        }

        var symbol = type.Symbol;
        return call.Name switch
        {
            "Name" => new Constant(symbol.MetadataName),
            "Namespace" => new Constant(symbol.ContainingNamespace?.ToDisplayString()),
            "FullName" when type.Arguments.IsEmpty => new Constant(symbol.ToDisplayString()),
            "Assembly" => new AssemblyValue(type.AssemblyName),
            "GetTypeInfo" or "AsType" => call.Receiver,
            "BaseType" => type.BaseType is { } baseType ? new TypeValue(baseType) : Value.Null,
            "GetInterfaces" or "ImplementedInterfaces" => ToSequence(type.Supertypes.Skip(1).Where(IsInterface)),
            "GetInterface" when call[0].AsString is { } name => FindInterface(type, name),
            "GetGenericArguments" or "GenericTypeArguments" => ToSequence(type.Arguments),
            "GetGenericTypeDefinition" => new TypeValue(scope.Types.Close(symbol, null) ?? type),
            "MakeGenericType" => new TypeValue(scope.Types.Construct(type, GetTypeArguments(call, scope))),
            "IsAssignableFrom" => ValueOperators
                .TestEachAlternative(call[0], other => TestSubtype((other as TypeValue)?.Type, type))
                .Simplify(),
            "IsAssignableTo" => TestSubtype(type, (call[0] as TypeValue)?.Type).Simplify(),
            "IsSubclassOf" => call[0] == call.Receiver ? Value.False : TestSubtype(type, (call[0] as TypeValue)?.Type).Simplify(),
            "IsDefined" or "GetCustomAttribute" or "GetCustomAttributes" => FindAttributes(type, call, scope),
            "GetMethod" when call[0].AsString is { } name => new MethodValue(type, name),
            "GetMethods" when type.IsSource => Instance.CreateSequence(
                GetMethodNames(type).Select(name => new MethodValue(type, name))
            ),
            _ => EvaluateBooleanProperty(type, call.Name) is { } flag ? Value.FromBoolean(flag) : null,
        };
    }

    /// <summary>Returns true for an interface, or for an unresolved type that is named like one.</summary>
    private static bool IsInterface(ClosedType type) =>
        type.IsInterface || (type.IsMissing && type.Name is ['I', >= 'A' and <= 'Z', ..]);

    private static bool? EvaluateBooleanProperty(ClosedType type, string name) =>
        name switch
        {
            "IsInterface" => IsInterface(type),
            "IsGenericType" => !type.Arguments.IsEmpty,
            "IsGenericTypeDefinition" or "ContainsGenericParameters" => type.Arguments.Any(argument => argument.IsTypeParameter),
            _ when type.IsMissing => null,
            "IsClass" => type.Symbol.TypeKind is TypeKind.Class or TypeKind.Delegate,
            "IsAbstract" => type.Symbol.IsAbstract || type.Symbol.IsStatic,
            "IsSealed" => type.Symbol.IsSealed || type.Symbol.IsStatic,
            "IsPublic" => type.Symbol is { DeclaredAccessibility: Accessibility.Public, ContainingType: null },
            "IsNested" => type.Symbol.ContainingType is not null,
            "IsValueType" => type.Symbol.IsValueType,
            "IsEnum" => type.Symbol.TypeKind == TypeKind.Enum,
            _ => null,
        };

    private static IEnumerable<string> GetMethodNames(ClosedType type) =>
        MemberLookup
            .GetMethods(type)
            .Where(method => method.Method.MethodKind == MethodKind.Ordinary)
            .Select(method => method.Method.Name)
            .Distinct();

    private static Instance ToSequence(IEnumerable<ClosedType> types) =>
        Instance.CreateSequence(types.Select(type => new TypeValue(type)));

    private static Value FindInterface(ClosedType type, string name)
    {
        var simpleName = name.Substring(name.LastIndexOf('.') + 1);
        var found = type.Supertypes.Skip(1).FirstOrDefault(contract => contract.Symbol.MetadataName == simpleName);
        return found is null ? Value.Null : new TypeValue(found);
    }

    private static IEnumerable<ClosedType> GetTypeArguments(EvaluatedCall call, CallScope scope) =>
        call
            .ArgumentValues.SelectMany(value => CollectionIntrinsics.GetElements(value, scope))
            .Select(element =>
                (element.Value as TypeValue)?.Type ?? scope.Types.Close(scope.Graph.Program.UnknownTypeParameter, null)!
            );

    private static SymbolicBoolean TestSubtype(ClosedType? type, ClosedType? other) =>
        type is null || other is null or { IsTypeParameter: true }
            ? SymbolicBoolean.Undecided
            : SymbolicBoolean.From(Value.FromBoolean(ValueOperators.IsSubtype(type, other)));

    private static Value FindAttributes(ClosedType type, EvaluatedCall call, CallScope scope)
    {
        if (call.GetNamedTypes().FirstOrDefault() is not { } attributeType || !type.IsSource)
        {
            return Value.Unknown;
        }

        var found = type
            .Supertypes.Where(owner => owner.IsSource && !owner.Symbol.GetAttributes().IsEmpty)
            .SelectMany(owner => owner.Symbol.GetAttributes())
            .Where(attribute => scope.Types.Close(attribute.AttributeClass, null)?.IsSubtypeOf(attributeType) == true)
            .Select(attribute => AttributeValues.Instantiate(attribute, scope))
            .ToList();
        return call.Name switch
        {
            "IsDefined" => Value.FromBoolean(found.Count > 0),
            "GetCustomAttribute" => found.FirstOrDefault() ?? Value.Null,
            _ => Instance.CreateSequence(found),
        };
    }

    private static Value? EvaluateOnMethod(MethodValue method, EvaluatedCall call, CallScope scope) =>
        call.Name switch
        {
            "Name" => new Constant(method.Name),
            "MakeGenericMethod" => method with { TypeArguments = new(GetTypeArguments(call, scope)) },
            "Invoke" => EvaluateMethodInvoke(method, call, scope),
            _ => null,
        };

    private static Value EvaluateMethodInvoke(MethodValue method, EvaluatedCall call, CallScope scope)
    {
        var target = new EvaluatedCall(CallKind.Method, method.Name, call.Syntax)
        {
            Receiver = call[0],
            ReceiverType = method.Owner,
            TypeArguments = [.. method.TypeArguments],
            Arguments = EvaluatedCall.CreateArguments(
                (call.Arguments.Last().Value as Instance)?.Elements?.Select(element => element.Value) ?? []
            ),
        };
        var declared = method.Owner is null ? null : MemberLookup.FindByName(method.Owner, method.Name).FirstOrDefault();
        if (declared is { Method.IsStatic: true })
        {
            var arguments = declared.Method.IsExtensionMethod
                ? EvaluatedCall.CreateArguments(target.ArgumentValues.Skip(1))
                : target.Arguments;
            var receiver = declared.Method.IsExtensionMethod ? target[0] : null;
            target = target with
            {
                Method = declared.Method,
                DeclaringType = declared.Owner,
                Receiver = receiver,
                Arguments = arguments,
            };
        }
        else if (call[0] is not Instance && method.Owner is null)
        {
            var uncertain = scope.WithMaxStrength(
                CallDependencyStrength.Unknown,
                "a method with this name may be called through reflection"
            );
            scope.Graph.Dispatcher.Delegates.CallAllMethodsWithName(target, matchesArguments: false, uncertain);
            return Value.Unknown;
        }

        return scope.Graph.Dispatcher.Dispatch(target, scope);
    }

    /// <summary>Represents an assembly of the program, or any of them if the name is null.</summary>
    private sealed record AssemblyValue(string? Name) : Value;

    /// <summary>Represents a <c>MethodInfo</c>. The owner is null if it is unknown.</summary>
    private sealed record MethodValue(ClosedType? Owner, string Name) : Value
    {
        public ValueList<ClosedType> TypeArguments { get; init; } = ValueList<ClosedType>.Empty;
    }
}
