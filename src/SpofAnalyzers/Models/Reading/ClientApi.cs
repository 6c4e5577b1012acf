namespace Spof.Libraries;

internal enum ApiMemberKind
{
    /// <summary>A constructor. The owner is the namespace of the type.</summary>
    Constructor,

    /// <summary>A method that is called on a type that declares it, inherits it, or is extended by it.</summary>
    InstanceMethod,

    /// <summary>A static method of a type.</summary>
    StaticMethod,

    /// <summary>A property.</summary>
    Property,
}

/// <summary>Selects how the address of a client is determined.</summary>
internal enum AddressKind
{
    /// <summary>The listed parameters, properties and keys hold the address.</summary>
    Value,

    /// <summary>The parameter holds the name of a connection string.</summary>
    ConnectionName,

    /// <summary>The parameter holds a service discovery name.</summary>
    ServiceName,

    /// <summary>The method takes a configuration string or options of StackExchange.Redis.</summary>
    RedisConfiguration,

    /// <summary>The constructor creates a connection factory of RabbitMQ.Client.</summary>
    RabbitMqFactory,
}

/// <summary>
/// Describes where a member receives its address. Each list is in order of preference and also applies to nested settings
/// objects.
/// </summary>
/// <param name="Form">How the address is determined.</param>
/// <param name="Parameters">Names of parameters.</param>
/// <param name="Properties">Names of properties of the client or its settings.</param>
/// <param name="Keys">Keys of a settings dictionary.</param>
internal sealed record AddressModel(AddressKind Form, string[] Parameters, string[] Properties, string[] Keys)
{
    /// <summary>Names of the methods in the same statement whose first argument is the address.</summary>
    public string[] Setters { get; init; } = [];

    /// <summary>The default configuration section of a method that binds its settings itself; null for other members.</summary>
    public string? Section { get; init; }

    /// <summary>True if only properties hold the address.</summary>
    public bool IsInPropertiesOnly => Parameters.Length == 0 && Keys.Length == 0 && Setters.Length == 0;
}

/// <summary>A member of a library that creates a client or sets its address.</summary>
/// <param name="Library">The library. It has a server.</param>
/// <param name="Form">The kind of member.</param>
/// <param name="Owners">
/// For a constructor, the namespace of the constructed type; otherwise, the types that the member is used on. A type that is
/// written without a namespace matches only if the member is declared in one of the library's packages.
/// </param>
/// <param name="Name">The name of the member, or the simple name of the constructed type.</param>
internal sealed record ClientApi(Library Library, ApiMemberKind Form, string[] Owners, string Name)
{
    /// <summary>Where the member receives the address.</summary>
    public required AddressModel Address { get; init; }

    /// <summary>The simple name of a type argument that the call must have. Null if any call matches.</summary>
    public string? TypeArgument { get; init; }

    /// <summary>The <see cref="ClientOptions"/> that the member turns on.</summary>
    public string[] Options { get; init; } = [];

    /// <summary>The configuration section of an Aspire client integration that adds a health check; otherwise null.</summary>
    public string? SettingsSection { get; init; }

    /// <summary>False if the member only sets the address of a client that is created elsewhere.</summary>
    public bool CreatesConnection { get; init; }

    /// <summary>
    /// True if the member creates a connection only when it receives an address. Otherwise, a later call supplies one.
    /// </summary>
    public bool IsAddressOptional { get; init; }

    /// <summary>The number of arguments below which a call that does not bind is another overload.</summary>
    public int MinArgumentCount { get; init; }

    public Server Server => Library.Server!;

    /// <summary>True if the member takes a name, and the AppHost or configuration supplies the address.</summary>
    public bool TakesConnectionOrServiceName => Address.Form is AddressKind.ConnectionName or AddressKind.ServiceName;

    /// <summary>True if the member takes a service discovery name.</summary>
    public bool UsesServiceDiscovery => Address.Form == AddressKind.ServiceName;

    /// <summary>
    /// True if the address is read from the parameters, properties and keys that the model lists. False if a specialized reader
    /// determines it: for names, relational databases, Redis and RabbitMQ factories.
    /// </summary>
    public bool HasPlainAddress => Address.Form == AddressKind.Value && !Server.IsRelational;

    /// <summary>Simple names of the types that the member is called on.</summary>
    public string[] ReceiverTypeNames { get; } = Array.ConvertAll(Owners, MemberGroup.RemoveQualifier);

    /// <summary>Returns true if this model describes the symbol. The caller has already compared the names.</summary>
    public bool Matches(ISymbol member)
    {
        var type = member.ContainingType;
        if (Form == ApiMemberKind.Constructor)
        {
            foreach (var namespaceName in Owners)
            {
                if (type.ContainingNamespace.MatchesNamePrefix(namespaceName, namespaceName.Length))
                {
                    return true;
                }
            }

            return false;
        }

        if (Form != ApiMemberKind.InstanceMethod)
        {
            return type.HasFullName(Owners[0]);
        }

        var receiverType = (member as IMethodSymbol)?.GetReceiverParameter()?.Type ?? type;
        return IsReceiver(receiverType, member.ContainingAssembly)
            && (TypeArgument is null || ((IMethodSymbol)member).TypeArguments.Any(argument => argument.Name == TypeArgument));
    }

    private bool IsReceiver(ITypeSymbol type, IAssemblySymbol declaringAssembly)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            for (var i = 0; i < Owners.Length; i++)
            {
                if (current.Name != ReceiverTypeNames[i])
                {
                    continue;
                }

                var isOwnerUnqualified = Owners[i].Length == current.Name.Length;
                var isMatch = isOwnerUnqualified
                    ? Library.MatchesPackage(declaringAssembly.Name)
                    : current.HasFullName(Owners[i]);
                if (isMatch)
                {
                    return true;
                }
            }
        }

        return false;
    }
}
