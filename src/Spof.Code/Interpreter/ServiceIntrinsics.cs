using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Search;

namespace Spof.Code.Interpreter;

/// <summary>The registration and resolution methods of Microsoft.Extensions.DependencyInjection, Scrutor and Autofac.</summary>
internal sealed class ServiceIntrinsics : IIntrinsic
{
    public const string HostedServiceTypeName = "Microsoft.Extensions.Hosting.IHostedService";

    /// <summary>The names of the methods that register a service with a lifetime.</summary>
    public static HashSet<string> RegistrationNames { get; } =
    [
        .. from prefix in new[] { "Add", "TryAdd", "AddKeyed", "TryAddKeyed" }
        from lifetime in ServiceRegistrations.LifetimeNames
        select prefix + lifetime,
    ];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind == CallKind.Construction)
        {
            return call.Name == "ServiceDescriptor" ? ReadDescriptor(call, scope) : null;
        }

        if (scope.Graph.Services.Options.EvaluateAccessorCall(call, scope) is { } options)
        {
            return options;
        }

        if (call.Kind != CallKind.Method)
        {
            return null;
        }

        return EvaluateResolution(call, scope)
            ?? scope.Graph.Services.Options.Evaluate(call, scope)
            ?? EvaluateRegistration(call, scope);
    }

    private static Value? EvaluateResolution(EvaluatedCall call, CallScope scope)
    {
        var services = scope.Graph.Services;
        var key = call.Name.Contains("Keyed") && !call.Arguments.IsEmpty ? call.Arguments.Last().Value : null;
        return call.Name switch
        {
            "GetService" or "GetKeyedService" or "ResolveOptional" => ResolveEachRequestedType(call, scope, (type, inner) =>
                services.Resolve(type, inner, key, isOptional: true)
            ),
            "GetRequiredService" or "GetRequiredKeyedService" or "ResolveKeyed" => ResolveEachRequestedType(
                call,
                scope,
                (type, inner) => services.Resolve(type, inner, key)
            ),
            "Resolve" when call.GetNamedTypes().Any() => ResolveEachRequestedType(call, scope, (type, inner) =>
                services.Resolve(type, inner)
            ),
            "GetServices" or "GetKeyedServices" => ResolveEachRequestedType(call, scope, (type, inner) =>
                services.ResolveAll(type, inner, key)
            ),
            "CreateInstance" or "GetServiceOrCreateInstance" when call.ReceiverType?.Name == "ActivatorUtilities" => Activate(
                call,
                scope
            ),
            "CreateDbContext" or "CreateDbContextAsync" when call.ReceiverType is { Arguments: [var context] } =>
                services.Resolve(context, scope),
            _ => null,
        };
    }

    private static Value ResolveEachRequestedType(EvaluatedCall call, CallScope scope, Func<ClosedType, CallScope, Value> resolve)
    {
        var types = call.TypeArguments is [var typeArgument]
            ? new TypeValue(typeArgument)
            : call.ArgumentValues.FirstOrDefault(HasType) ?? Value.Unknown;
        return scope.EvaluateForEachAlternative(types, (type, inner) =>
            type is TypeValue { Type.IsTypeParameter: false } known ? resolve(known.Type, inner) : Value.Unknown
        );

        static bool HasType(Value value) => value.GetAlternatives().Any(option => option.Value is TypeValue);
    }

    private static Value Activate(EvaluatedCall call, CallScope scope)
    {
        var explicitArguments = (call.Arguments.LastOrDefault()?.Value as Instance)?.Elements?.ConvertAll(element =>
            element.Value
        ) ?? [];
        return ResolveEachRequestedType(call, scope, (type, inner) =>
            explicitArguments.Count == 0
                ? scope.Graph.Services.Activate(type, inner)
                : scope.Graph.Services.Construct(type, explicitArguments, inner)
        );
    }

    private static Value? EvaluateRegistration(EvaluatedCall call, CallScope scope)
    {
        var kind = call.Name.StartsWith("TryAdd", StringComparison.Ordinal) ? RegistrationKind.TryAdd : RegistrationKind.Add;
        switch (call.Name)
        {
            case var name when RegistrationNames.Contains(name):
                return AddDescriptors(ReadDescriptor(call, scope), kind, call, scope);
            case "Decorate" or "TryDecorate":
                return AddDescriptors(ReadDescriptor(call, scope), RegistrationKind.Decorate, call, scope);
            case "RemoveAll" when call.ReceiverType?.Name == "IServiceCollection":
                return AddDescriptors(ReadDescriptor(call, scope), RegistrationKind.Remove, call, scope);
            case "AddHostedService":
                var hostedDescriptors = ReadDescriptor(call, scope).Map(value => ConvertToHostedService(value, scope));
                return AddDescriptors(hostedDescriptors, kind, call, scope);
            case "Add"
            or "TryAdd"
            or "TryAddEnumerable"
            or "Replace"
            or "Insert" when GetDescriptors(call, scope) is [_, ..] descriptors:
                kind = call.Name == "TryAddEnumerable" ? RegistrationKind.Add : kind;
                foreach (var descriptor in descriptors)
                {
                    var conditionalCall = call with { Condition = call.Condition.And(descriptor.Condition) };
                    AddDescriptors(descriptor.Value, kind, conditionalCall, scope);
                }
                return call.Receiver;
            case "AddDbContext" or "AddDbContextPool" when call.TypeArguments is [var contract, var context]:
                scope.Graph.Services.Add(new(contract, call) { Implementation = context }, scope);
                return null;
            default:
                return call.ReceiverType?.Name == "ServiceDescriptor"
                    ? ReadDescriptor(call, scope)
                    : RegisterWithAutofac(call, scope);
        }
    }

    /// <summary>Registers the instance or the factory that a method of a library receives, as a singleton.</summary>
    public static void AddSingleton(ClosedType service, EvaluatedCall call, CallScope scope)
    {
        if (ReadDescriptor(call with { TypeArguments = [service] }, scope) is ServiceDescription descriptor)
        {
            AddDescriptors(descriptor with { IsSingleton = true, IsNamedByModel = true }, RegistrationKind.Add, call, scope);
        }
    }

    private static Value ConvertToHostedService(Value value, CallScope scope)
    {
        if (value is not ServiceDescription descriptor)
        {
            return value;
        }

        return descriptor with
        {
            Service = scope.Types.GetByName(HostedServiceTypeName),
            IsSingleton = true,
        };
    }

    private static List<Element> GetDescriptors(EvaluatedCall call, CallScope scope) =>
        [
            .. call
                .ArgumentValues.SelectMany(value =>
                    value is Instance ? CollectionIntrinsics.GetElements(value, scope) : [new Element(value, Condition.True)]
                )
                .Where(element => element.Value is ServiceDescription),
        ];

    private static Value AddDescriptors(Value descriptors, RegistrationKind kind, EvaluatedCall call, CallScope scope)
    {
        foreach (var (value, condition) in descriptors.GetAlternatives())
        {
            if (value is ServiceDescription registration)
            {
                var conditionalCall = call with { Condition = call.Condition.And(condition) };
                scope.Graph.Services.Add(registration with { Kind = kind, Call = conditionalCall }, scope);
            }
        }

        return call.Receiver ?? Value.Unknown;
    }

    /// <summary>Reads the service, implementation, factory, instance and key from the arguments of a registration.</summary>
    private static Value ReadDescriptor(EvaluatedCall call, CallScope scope)
    {
        var arguments = call
            .Arguments.Where(argument => argument.Value is not EnumMember || call.Name.Contains("Keyed"))
            .ToList();
        var key = call.Name.Contains("Keyed") ? FindKey(call) : null;
        arguments.Remove(key!);
        var isSingleton =
            call.Name.EndsWith("Singleton", StringComparison.Ordinal)
            || call.ArgumentValues.Contains(new EnumMember("Singleton"));
        var typeArguments = arguments.FindAll(IsTypeArgument);
        var source = arguments.Except(typeArguments).FirstOrDefault();
        List<Value> types =
        [
            .. call.TypeArguments.Select(type => new TypeValue(type)),
            .. typeArguments.Select(argument => argument.Value),
        ];
        if (types.Count == 0 && InferServiceType(source, scope) is { } inferred)
        {
            types.Add(new TypeValue(inferred));
        }

        if (types.Count == 0)
        {
            return Value.Unknown;
        }

        return types[0]
            .Map(service =>
            {
                var implementations = types.Count > 1 ? types[1] : service;
                return implementations.Map(implementation => CreateDescriptor(service, implementation));
            });

        Value CreateDescriptor(Value service, Value implementation)
        {
            if (service is not TypeValue { Type: { IsTypeParameter: false } type } || implementation is not TypeValue concrete)
            {
                return Value.Unknown;
            }

            return new ServiceDescription(type, call)
            {
                Key = key?.Value,
                Implementation = source is null ? concrete.Type : null,
                Source = source?.Value,
                IsSingleton = isSingleton,
            };
        }
    }

    private static bool IsTypeArgument(EvaluatedArgument argument) =>
        argument.Type?.Name is nameof(Type) or "TypeInfo" || argument.Value is TypeValue;

    /// <summary>Returns the key of a keyed registration. It follows the service type, and it can be a type itself.</summary>
    private static EvaluatedArgument? FindKey(EvaluatedCall call)
    {
        var hasServiceArgument = call is { TypeArguments.IsEmpty: true, Arguments: [var first, ..] } && IsTypeArgument(first);
        return call.Arguments.FirstOrDefault(argument => argument.Position == (hasServiceArgument ? 1 : 0));
    }

    /// <summary>Returns the type that the compiler would infer for an unbound registration of a factory or an instance.</summary>
    private static ClosedType? InferServiceType(EvaluatedArgument? source, CallScope scope) =>
        source?.Value switch
        {
            Closure factory => scope.Types.Close(factory.Method.ReturnType, factory.Types)
                ?? ((scope with { Edges = null }).Invoke(factory) as Instance)?.Type,
            Instance instance => source.Type ?? instance.Type,
            _ => source?.Type,
        };

    private static Value? RegisterWithAutofac(EvaluatedCall call, CallScope scope)
    {
        if (call.Receiver is ServiceDescription component)
        {
            if (call is { Name: "WithParameter", Arguments: [_, var argument] })
            {
                component.Arguments.Add(argument.Value);
            }

            var exposedServices = call.Name switch
            {
                "As" => call.GetNamedTypes()
                    .Concat(
                        call.ArgumentValues.SelectMany(value => CollectionIntrinsics.GetElements(value, scope))
                            .Select(e => (e.Value as TypeValue)?.Type)
                            .OfType<ClosedType>()
                    ),
                "AsImplementedInterfaces" => component.Service.Supertypes.Skip(1).Where(type => type.IsInterface),
                _ => [],
            };
            foreach (var service in exposedServices.Where(type => type.Symbol.TypeKind != TypeKind.Array).ToList())
            {
                scope.Graph.Services.Add(component with { Service = service }, scope);
            }

            return component;
        }

        if (call.ReceiverType?.Name != "ContainerBuilder")
        {
            return null;
        }

        if (call.Name == "RegisterModule")
        {
            var module = call.TypeArguments is [var type] ? scope.Graph.Services.Activate(type, scope) : call[0];
            scope.CallByName(module, "Load");
            return Value.Unknown;
        }

        if (call.Name is not ("RegisterType" or "RegisterGeneric" or "RegisterInstance" or "Register"))
        {
            return null;
        }

        var registration = ReadDescriptor(call, scope);
        AddDescriptors(registration, RegistrationKind.Add, call, scope);
        return registration;
    }
}
