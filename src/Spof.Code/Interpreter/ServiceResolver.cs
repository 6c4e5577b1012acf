using Spof.Shared;
using SpofAnalyzers.Interpreter;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.Interpreter;

/// <summary>
/// Models dependency injection: resolves a service type to the object that the container returns. An interface that is declared
/// in source and has no known registration resolves to its implementations, because a library can register them by scanning.
/// </summary>
internal sealed class ServiceResolver(CallGraph graph)
{
    private const string SingletonReason = "it is used only when a singleton is created";

    private readonly Dictionary<string, List<ServiceDescription>> _registrations = new(StringComparer.Ordinal);
    private readonly Dictionary<
        (SyntaxNode Call, ClosedType Service, object? Implementation, Value? Key),
        int
    > _registrationCounts = [];
    private readonly Dictionary<object, (CallNode Node, Value? Value)> _createdServices = [];

    public OptionsResolver Options { get; } = new(graph);

    /// <summary>Returns the key that <c>[FromKeyedServices]</c> gives to a parameter; null if it has none.</summary>
    public static Value? GetKey(ISymbol parameter, CallGraph graph) =>
        parameter
            .GetAttributes()
            .FirstOrDefault(a => a.ApplicationSyntaxReference is not null && a.IsOrDerivesFrom("FromKeyedServices"))
            ?.ToCall(graph)[0];

    /// <summary>Adds a registration, or an unresolved call if the same code has made it too often.</summary>
    /// <remarks>
    /// Such code fills a container for each tenant or actor. Its new services make new calling contexts, which can repeat the
    /// registration without end.
    /// </remarks>
    public void Add(ServiceDescription registration, CallScope scope)
    {
        var implementation = (object?)(registration.Source as Function)?.Method
            ?? (registration.Source as Instance)?.Type
            ?? registration.Implementation;
        var site = (registration.Call.Syntax, registration.Service, implementation, registration.Key);
        var count = _registrationCounts[site] = _registrationCounts.GetValueOrDefault(site) + 1;
        if (
            count
            > (
                scope.IsStartup
                    ? InterpreterLimits.MaxRepeatedRegistrations
                    : InterpreterLimits.MaxRepeatedRegistrationsAfterStartup
            )
        )
        {
            scope.AddUnresolvedCall("the service is registered more often than the analysis follows");
            return;
        }

        _registrations.GetOrAddNew(registration.Service.Name).Add(registration);
        _createdServices.Clear();
    }

    /// <summary>Simplifies the conditions of all registrations, given that the host has started.</summary>
    public void AssumeHostStarted(Condition hostCondition)
    {
        if (hostCondition.IsTrue)
        {
            return;
        }

        foreach (var list in _registrations.Values)
        {
            for (var index = 0; index < list.Count; index++)
            {
                var call = list[index].Call;
                list[index] = list[index] with { Call = call with { Condition = call.Condition.Assume(hostCondition) } };
            }
        }
    }

    public bool IsRegistered(ClosedType type) =>
        _registrations.TryGetValue(type.Name, out var all) && all.Exists(r => r.Provides(type));

    /// <summary>Returns the class that all registrations of a service name; null if there is no such class.</summary>
    public ClosedType? FindOnlyImplementation(ClosedType? service) =>
        service is not null
        && FindRegistrations(service, key: null, prefersClosed: true)
            is [{ Source: null, Implementation: { IsConcrete: true } type }]
            ? type
            : null;

    /// <summary>Returns the registered service types of a name, such as each <c>IValidateOptions&lt;T&gt;</c>.</summary>
    public List<ClosedType> GetServiceTypes(string name) =>
        [.. (_registrations.GetValueOrDefault(name) ?? []).Select(registration => registration.Service).Distinct()];

    /// <summary>Returns true if <see cref="InferValue"/> knows more about a library type than its name.</summary>
    public bool CanInferValue(ClosedType type) =>
        ConfigurationIntrinsics.IsConfiguration(type) || IsRegistered(type) || graph.Dependencies.FindByType(type) is not null;

    /// <summary>Returns the possible values of an unknown expression, based on its static type.</summary>
    public Value InferValue(ClosedType type, CallScope scope)
    {
        if (IsRegistered(type) && type.Name != "IHostedService" && !IsPlainSystemType(type))
        {
            // A library may have generated the registered object. Calls to it must stay visible as unresolved.
            var unknown = type is { IsSource: true, IsInterface: true } ? type.GetPlaceholder(isExact: false) : Value.Unknown;
            return Resolve(type, scope).Map(service => service.IsUnknown ? unknown : service);
        }

        return CreateConfigurationOrClient(type, null)
            ?? (IsImplementedInSource(type) ? type.GetPlaceholder(isExact: false) : Value.Unknown);
    }

    /// <summary>Returns true for a type of the System namespaces that is not a client of a remote dependency.</summary>
    private bool IsPlainSystemType(ClosedType type) =>
        type.IsSystem && type.Name != "HttpClient" && graph.Dependencies.FindByType(type) is null;

    /// <summary>Returns the service of a type, and adds an edge to the code that creates it.</summary>
    /// <param name="type">The service type.</param>
    /// <param name="scope">The code that requests it.</param>
    /// <param name="key">The key of a keyed service.</param>
    /// <param name="isOptional">True if the result is null where the service is not registered.</param>
    public Value Resolve(ClosedType type, CallScope scope, Value? key = null, bool isOptional = false) =>
        GetOrCreate((type, key, isOptional), scope, inner =>
        {
            var registrations = FindRegistrations(type, key, prefersClosed: true);
            if (IsRegisteredByLibrary(type))
            {
                registrations.RemoveAll(registration => registration.Kind == RegistrationKind.TryAdd);
            }

            var value =
                registrations.Count == 0
                    ? ResolveUnregistered(type, key, inner)
                    : ResolveLastRegistration(type, registrations, isOptional, inner);

            if (isOptional && registrations.Count == 0 && value.IsUnknown && type is { IsSource: true, IsInterface: true })
            {
                // No class implements the service.
                return Value.Null;
            }

            // The result of a factory that could not be evaluated is one of the implementations.
            var isAbstract = registrations.Count > 0 && !type.IsConcrete && !type.IsSystem;
            return value.Map(option =>
            {
                if (!option.IsUnknown)
                {
                    return option;
                }

                return CreateConfigurationOrClient(type, key) ?? (isAbstract ? ResolveUnregistered(type, key, inner) : option);
            });
        });

    /// <summary>Returns all services of a type, as a sequence.</summary>
    public Value ResolveAll(ClosedType type, CallScope scope, Value? key = null) => GetOrCreate((type, key), scope, inner =>
        {
            var elements = CreateServiceForEachRegistration(type, key, inner)
                .ConvertAll(service => new Element(service.Value, service.Registration.Call.Condition));
            if (elements.Count == 0 && IsImplementedInSource(type))
            {
                elements =
                [
                    .. FindImplementations(type, includesGeneric: true)
                        .Select(implementation => new Element(Activate(implementation, inner), Condition.True)),
                ];
            }

            return Instance.CreateSequence(elements, hasUnknownElements: elements.Count == 0 && !type.IsSource);
        });

    /// <summary>Returns each registration of a type with its object.</summary>
    public List<(ServiceDescription Registration, Value Value)> CreateServiceForEachRegistration(
        ClosedType type,
        Value? key,
        CallScope scope
    )
    {
        var registrations = FindRegistrations(type, key, prefersClosed: false);
        var lastRemovalIndex = registrations.FindLastIndex(registration =>
            registration is { Kind: RegistrationKind.Remove, Call.Condition.IsTrue: true }
        );
        var effectiveRegistrations = registrations
            .Skip(lastRemovalIndex + 1)
            .Where(
                (registration, index) =>
                    registration.Kind == RegistrationKind.Add || (registration.Kind == RegistrationKind.TryAdd && index == 0)
            );
        var services = new List<(ServiceDescription Registration, Value Value)>();
        foreach (var registration in effectiveRegistrations)
        {
            var conditionalScope = scope.WithCondition(registration.Call.Condition);
            services.Add((registration, CreateService(registration, type, decorated: null, conditionalScope)));
        }

        return services;
    }

    /// <summary>Creates an object of a class by constructor injection, whether or not the class is registered.</summary>
    public Value Activate(ClosedType type, CallScope scope) => GetOrCreate(type, scope, inner => Construct(type, [], inner));

    /// <summary>
    /// Calls the constructor with the most parameters. The supplied arguments are used where their types match.
    /// </summary>
    public Value Construct(ClosedType type, IReadOnlyList<Value> explicitArguments, CallScope scope)
    {
        if (!type.IsSource || !type.IsConcrete)
        {
            return CreateConfigurationOrClient(type, null) ?? Value.Unknown;
        }

        var constructor = ((INamedTypeSymbol)type.Symbol)
            .InstanceConstructors.OrderByDescending(candidate => candidate.DeclaredAccessibility == Accessibility.Public)
            .ThenByDescending(candidate => candidate.Parameters.Length)
            .FirstOrDefault();
        var remaining = explicitArguments.ToList();
        var arguments = (constructor?.Parameters ?? ImmutableArray<IParameterSymbol>.Empty).Select(parameter =>
            GetArgument(parameter, graph.Types.Close(parameter.Type, type.Bindings), remaining, scope)
        );
        var location = type.Symbol.DeclaringSyntaxReferences[0].GetSyntax(graph.Program.CancellationToken);
        var call = new EvaluatedCall(CallKind.Construction, type.Name, location)
        {
            Method = constructor,
            Arguments = EvaluatedCall.CreateArguments([.. arguments]),
        };
        var instance = graph.Dispatcher.ConstructInstance(call, type, scope with { Location = location });
        instance.IsPinned = true;
        graph.ReachedTypes.Add(type.Definition);
        return instance;
    }

    private static bool IsAssignableTo(Value value, ClosedType type) =>
        value
            .GetAlternatives()
            .Any(option =>
                option.Value switch
                {
                    Instance { Type: { } instanceType } => instanceType.IsSubtypeOf(type)
                        && type.Symbol.SpecialType != SpecialType.System_Object,
                    Function => type.Symbol.TypeKind == TypeKind.Delegate,
                    Setting { IsSection: false } or Constant or TextValue or EnumMember => type.IsScalar,
                    _ => false,
                }
            );

    /// <summary>
    /// Returns true for a service that its library registers, which overrides a <c>TryAdd</c> default in source.
    /// </summary>
    private bool IsRegisteredByLibrary(ClosedType type) =>
        !type.IsSource && graph.Dependencies.Models.Mediators.Any(mediator => mediator.Dispatchers.Any(type.HasName));

    private Value GetArgument(IParameterSymbol parameter, ClosedType? type, List<Value> explicitArguments, CallScope scope)
    {
        if (type is not null && explicitArguments.FindIndex(value => IsAssignableTo(value, type)) is >= 0 and var index)
        {
            var value = explicitArguments[index];
            explicitArguments.RemoveAt(index);
            return value;
        }

        if (type is null or { IsScalar: true } or { IsTypeParameter: true })
        {
            return Value.Unknown;
        }

        return type.Name == "RequestDelegate"
            ? Value.NextStep
            : Resolve(type, scope, GetKey(parameter, graph), parameter.IsOptional);
    }

    /// <summary>
    /// Evaluates the creation of a service once, in a separate call-graph node. A service that depends on itself receives an
    /// unknown value for that dependency.
    /// </summary>
    private Value GetOrCreate(object key, CallScope scope, Func<CallScope, Value> create)
    {
        if (!_createdServices.TryGetValue(key, out var entry))
        {
            var inner = graph.CreateScope(scope.Location);
            _createdServices[key] = (inner.Node, null);
            _createdServices[key] = entry = (inner.Node, graph.TrySpendSteps(1) ? create(inner) : Value.Unknown);
        }

        if (entry.Node.Edges.Count > 0 || entry.Value is null)
        {
            scope.WithCallbackMode().AddEdge(entry.Node);
        }

        return entry.Value ?? Value.Unknown;
    }

    private List<ServiceDescription> FindRegistrations(ClosedType type, Value? key, bool prefersClosed)
    {
        if (!_registrations.TryGetValue(type.Name, out var named))
        {
            return [];
        }

        var matching = named.FindAll(registration =>
            registration.Provides(type) && MayMatchKey(registration.Key, key) && CanImplement(registration, type)
        );
        if (key is not (null or Constant or EnumMember or TypeValue { Type.IsTypeParameter: false }))
        {
            matching = SelectByKey(matching, key, type);
        }

        var hasClosed =
            prefersClosed
            && matching.Exists(registration => !registration.IsOpenGeneric && registration.Kind != RegistrationKind.Decorate);
        return hasClosed
            ? matching.FindAll(registration => !registration.IsOpenGeneric || registration.Kind == RegistrationKind.Decorate)
            : matching;
    }

    private static bool MayMatchKey(Value? registeredKey, Value? requestedKey)
    {
        if (registeredKey is null)
        {
            return requestedKey is null;
        }

        return requestedKey is not null && !ValueOperators.TestEqual(registeredKey, requestedKey).WhenTrue.IsFalse;
    }

    private bool CanImplement(ServiceDescription registration, ClosedType service)
    {
        if (!registration.IsOpenGeneric || registration.Implementation is not { IsSource: true } openImplementation)
        {
            return true;
        }

        return graph.Types.CloseAs(openImplementation, service) is not null;
    }

    /// <summary>
    /// For a key that is a setting or is unknown, adds to each registration the condition that the key selects it.
    /// </summary>
    private static List<ServiceDescription> SelectByKey(List<ServiceDescription> registrations, Value key, ClosedType type)
    {
        var choices = Condition.CreateChoice(
            $"key {type.Id}",
            Math.Max(registrations.Count, 1),
            CallDispatcher.UnknownClassReason
        );
        return [.. registrations.Select(AddKeyCondition)];

        ServiceDescription AddKeyCondition(ServiceDescription registration, int index)
        {
            var test = ValueOperators.TestEqual(registration.Key!, key);
            var isSelected = test.WhenTrue.And(test.WhenFalse.Not().Or(choices[index]));
            var conditionalCall = registration.Call with { Condition = registration.Call.Condition.And(isSelected) };
            return registration with { Call = conditionalCall };
        }
    }

    /// <summary>Applies the rule that the last registration wins, for registrations that have conditions.</summary>
    private Value ResolveLastRegistration(
        ClosedType type,
        List<ServiceDescription> registrations,
        bool isOptional,
        CallScope scope
    )
    {
        var winners = new List<(ServiceDescription Registration, Condition Condition, int Index)>();
        var isRegistered = Condition.False;
        foreach (var (registration, index) in registrations.Select((registration, index) => (registration, index)))
        {
            var condition = registration.Kind switch
            {
                RegistrationKind.TryAdd => registration.Call.Condition.And(isRegistered.Not()),
                _ => registration.Call.Condition,
            };
            winners = winners.ConvertAll(winner => winner with { Condition = winner.Condition.And(condition.Not()) });
            winners.RemoveAll(winner => winner.Condition.IsFalse);
            isRegistered =
                registration.Kind == RegistrationKind.Remove ? isRegistered.And(condition.Not()) : isRegistered.Or(condition);
            if (registration.Kind != RegistrationKind.Remove)
            {
                winners.Add((registration, condition, index));
            }
        }

        var options = new List<GuardedValue>();
        foreach (var (registration, winsWhen, index) in winners.Where(winner => !winner.Condition.IsFalse))
        {
            // A required service is assumed to be registered, because otherwise its consumer would fail even without an outage.
            // So the first candidate also covers the case in which no registration applies.
            var condition =
                options.Count == 0 && !isOptional
                    ? winsWhen.Or(isRegistered.Not().And(winsWhen.GetPossibleSettings()))
                    : winsWhen;
            var inner = scope.WithCondition(condition);
            var decorated =
                registration.Kind == RegistrationKind.Decorate
                    ? ResolveDecoratedService(type, registrations.GetRange(0, index), inner)
                    : null;
            options.Add(new(CreateService(registration, type, decorated, inner), condition));
        }

        return Union.Create(isOptional ? options.Append(new(Value.Null, isRegistered.Not())) : options);
    }

    private Value ResolveDecoratedService(ClosedType type, List<ServiceDescription> earlier, CallScope scope) =>
        earlier.Count > 0
            ? ResolveLastRegistration(type, earlier, isOptional: false, scope)
            : ResolveUnregistered(type, null, scope);

    private Value CreateService(ServiceDescription registration, ClosedType service, Value? decorated, CallScope scope)
    {
        if (
            registration.Source is { } instance && !EvaluatedCall.IsFunction(instance)
            || service.Symbol.TypeKind == TypeKind.Delegate && IsDelegateInstance(registration)
        )
        {
            return registration.Source!;
        }

        var creationScope = scope with { Location = registration.Call.NameSyntax };
        creationScope = registration.IsSingleton
            ? creationScope.WithMaxStrength(CallDependencyStrength.Start, SingletonReason)
            : creationScope;
        return GetOrCreate((registration, service), creationScope, inner =>
            graph.RunWithObjectLifetime(
                registration.IsSingleton,
                () => Instantiate(registration, service, decorated, inner),
                registration.Call.Condition
            )
        );
    }

    /// <summary>
    /// Returns true if the registered delegate is the service itself, not a factory that takes the service provider. A parameter
    /// type that the compiler could not infer is named "" or "?", and is assumed to be the service provider.
    /// </summary>
    private static bool IsDelegateInstance(ServiceDescription registration) =>
        registration.Source is Function { Method.Parameters: not [{ Type.Name: nameof(IServiceProvider) or "" or "?" }, ..] };

    private Value Instantiate(ServiceDescription registration, ClosedType service, Value? decorated, CallScope scope)
    {
        if (registration.Source is { } factory)
        {
            var created = scope.Invoke(factory, decorated ?? Value.Unknown, registration.Key ?? Value.Unknown);
            var instances = created.GetAlternatives().Select(option => option.Value).OfType<Instance>();
            foreach (var instance in instances.Where(instance => !instance.IsPlaceholder))
            {
                instance.IsPinned = true;
            }

            return created is AbortedResult ? Value.Unknown : created;
        }

        var type = registration.Implementation!;
        type = registration.IsOpenGeneric ? graph.Types.CloseAs(type, service) ?? type : type;
        if (registration.HttpRegistrations is not { } http)
        {
            var constructed = Construct(type, decorated is null ? registration.Arguments : [decorated], scope);
            if (!registration.IsSingleton && type.FindLibraryType(nameof(IAsyncDisposable)) is not null)
            {
                var disposal = scope.WithMaxStrength(
                    CallDependencyStrength.Unknown,
                    "it is called when the scope of the service ends"
                );
                foreach (
                    var method in MemberLookup
                        .GetMethods(type)
                        .Where(candidate => candidate.Method.Name == nameof(IAsyncDisposable.DisposeAsync))
                )
                {
                    disposal.CallMethod(constructed, method);
                }
            }

            return constructed;
        }

        // Refit and gRPC generate the class, so the service itself is the client.
        var isGenerated = !type.IsSource || !type.IsConcrete || type.FindLibraryType("ClientBase") is not null;
        var client = new Instance(isGenerated ? type : graph.Types.GetByName("System.Net.Http.HttpClient")) { IsExact = true };
        HttpClientIntrinsics.ApplyRegistrations(http, client, scope);
        return isGenerated ? client : Construct(type, [client], scope);
    }

    /// <summary>Creates a service of a package that was not found. Its constructor or factory may make calls.</summary>
    private Instance CreateMissingService(ClosedType type, CallScope scope)
    {
        var isModeled = graph.Framework.Models.IsLocalService(type.Name) || IsRegisteredByLibrary(type);
        if (graph.UnresolvedSetupCall is not null && !isModeled)
        {
            scope.AddPackageCall(
                CallReason.InMissingPackage($"a package that was not found creates '{type.Name}'"),
                UnresolvedTarget.PackageSetup
            );
        }

        return new(type) { IsPinned = true };
    }

    private Value ResolveUnregistered(ClosedType type, Value? key, CallScope scope)
    {
        if (type is { IsSystem: true, Arguments: [var argument] })
        {
            return type.Name switch
            {
                "IEnumerable" or "IReadOnlyList" or "IReadOnlyCollection" or "IList" or "ICollection" => ResolveAll(
                    argument,
                    scope,
                    key
                ),
                _ => Value.Unknown,
            };
        }

        if (type is { IsSource: true, IsConcrete: true })
        {
            return Activate(type, scope);
        }

        var implementations = IsImplementedInSource(type) ? FindImplementations(type) : [];
        if (implementations.Count == 0 || (!type.IsSource && graph.Dependencies.FindByType(type) is not null))
        {
            return CreateConfigurationOrClient(type, key) ?? (type.IsMissing ? CreateMissingService(type, scope) : Value.Unknown);
        }

        var choices = Condition.CreateChoice($"service {type.Id}", implementations.Count, CallDispatcher.UnknownClassReason);
        return Union.Create([
            .. implementations.Zip(choices, (implementation, choice) =>
                new GuardedValue(Activate(implementation, scope.WithCondition(choice)), choice)
            ),
        ]);
    }

    /// <summary>
    /// Returns the classes that implement a service, without its decorators. A closed class wins over an open generic one.
    /// </summary>
    private List<ClosedType> FindImplementations(ClosedType service, bool includesGeneric = false)
    {
        var implementations = graph.Types.GetImplementations(service).ToList();
        implementations =
            implementations.Exists(type => type.Arguments.IsEmpty) && !includesGeneric
                ? implementations.FindAll(type => type.Arguments.IsEmpty)
                : implementations;
        var nonDecorators = implementations.FindAll(type =>
            !((INamedTypeSymbol)type.Symbol)
                .InstanceConstructors.SelectMany(constructor => constructor.Parameters)
                .Any(parameter =>
                    graph.Types.Close(parameter.Type, type.Bindings)?.Matches(service) == true
                    && parameter.Type.TypeKind != TypeKind.TypeParameter
                )
        );
        return nonDecorators.Count > 0 ? nonDecorators : implementations;
    }

    private bool IsImplementedInSource(ClosedType type) =>
        type.IsSource
        || (
            !type.IsSystem
            && !type.IsInRootNamespace("Microsoft")
            && !type.IsTypeParameter
            && !IsRegisteredByLibrary(type)
            && graph.Types.GetSubclasses(type.Name).Any()
        );

    /// <summary>Returns the configuration, or a client. Returns null for other types.</summary>
    private Value? CreateConfigurationOrClient(ClosedType type, Value? key)
    {
        if (ConfigurationIntrinsics.IsConfiguration(type))
        {
            return Setting.Root;
        }

        // A typed client is an ordinary class. Only its HttpClient is a client.
        var isOrdinary =
            type.IsSource
            && (
                type.IsInterface
                    ? graph.Types.GetImplementations(type).Length > 0
                    : type.Supertypes.All(s => s.IsSource || s.IsInterface || s.IsSystem)
            );
        return isOrdinary ? null : graph.Dependencies.FindByType(type, key)?.GetClient(type);
    }
}
