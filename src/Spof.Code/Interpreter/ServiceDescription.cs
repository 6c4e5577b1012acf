using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

internal enum RegistrationKind
{
    Add,

    /// <summary>Applies only if the service has no registration yet.</summary>
    TryAdd,

    /// <summary>Wraps the earlier registrations.</summary>
    Decorate,

    /// <summary>Removes the earlier registrations.</summary>
    Remove,
}

/// <summary>A service descriptor.</summary>
/// <param name="Service">The service type. It has unbound type parameters if the registration is an open generic.</param>
/// <param name="Call">The call that adds it, with its condition.</param>
internal sealed record ServiceDescription(ClosedType Service, EvaluatedCall Call) : Value
{
    public RegistrationKind Kind { get; init; }

    /// <summary>The key of a keyed service; null for others.</summary>
    public Value? Key { get; init; }

    /// <summary>The class that the container instantiates; null if <see cref="Source"/> supplies the object.</summary>
    public ClosedType? Implementation { get; init; }

    /// <summary>The factory or the instance; null if the container calls a constructor.</summary>
    public Value? Source { get; init; }

    public bool IsSingleton { get; init; }

    /// <summary>
    /// Constructor arguments that the registration supplies. All services of one Autofac component share the list.
    /// </summary>
    public List<Value> Arguments { get; } = [];

    /// <summary>The calls that configure the <c>HttpClient</c> of a typed client; null for other services.</summary>
    public IReadOnlyList<EvaluatedCall>? HttpRegistrations { get; init; }

    public bool IsOpenGeneric => Service.Arguments.Any(argument => argument.IsTypeParameter);

    /// <summary>True if a library model names the service, which leaves out its type arguments.</summary>
    public bool IsNamedByModel { get; init; }

    /// <summary>Returns true if the registration applies to a requested type.</summary>
    public bool Provides(ClosedType type) => IsNamedByModel ? !type.IsSource && type.Name == Service.Name : Service.Matches(type);
}
