namespace Spof.Libraries;

/// <summary>Converts the <c>clients</c> and <c>addressSetters</c> of a library model.</summary>
internal static class ClientApiReader
{
    private static readonly AddressModel NoAddress = new(AddressKind.Value, [], [], []);

    private static readonly string[] MemberProperties = ["constructor", "method", "staticMethod", "property"];

    /// <summary>
    /// Returns one item for each member that the library lists. Errors are reported through <paramref name="fields"/>.
    /// </summary>
    public static List<ClientApi> Read(JsonFields fields, Library library)
    {
        var apis = new List<ClientApi>();
        foreach (var members in fields.GetObjects("clients", client => ReadMembers(client, library, createsConnection: true)))
        {
            apis.AddRange(members);
        }

        foreach (
            var members in fields.GetObjects("addressSetters", setter => ReadMembers(setter, library, createsConnection: false))
        )
        {
            apis.AddRange(members);
        }

        return apis;
    }

    private static List<ClientApi> ReadMembers(JsonFields fields, Library library, bool createsConnection)
    {
        var memberKind = ReadMemberKind(fields);
        var address = fields.GetObject("address", value => ReadAddress(value, memberKind)) ?? NoAddress;
        var options = ReadOptions(fields, address);
        var typeArgument = fields.GetString("typeArgument");
        var section = fields.GetString("settingsSection");
        var minArgumentCount = fields.GetNonNegativeInteger("minArguments") ?? 0;
        var isAddressOptional = fields.GetBoolean("addressOptional");
        if (memberKind != ApiMemberKind.Property)
        {
            fields.Require("address");
        }
        else if (createsConnection)
        {
            fields.ReportError("a property cannot create a client. List it under 'addressSetters'", fields.Get("property"));
        }

        if (typeArgument is not null && memberKind != ApiMemberKind.InstanceMethod)
        {
            fields.ReportError("'typeArgument' requires 'method'", fields.Get("typeArgument"));
        }

        var apis = new List<ClientApi>();
        foreach (var group in ReadGroups(fields, memberKind))
        {
            foreach (var name in group.Names)
            {
                apis.Add(
                    new ClientApi(library, memberKind, group.Types, name)
                    {
                        Address = address,
                        Options = options,
                        TypeArgument = typeArgument,
                        SettingsSection = section,
                        IsAddressOptional = isAddressOptional,
                        MinArgumentCount = minArgumentCount,
                        CreatesConnection = createsConnection,
                    }
                );
            }
        }

        return apis;
    }

    private static ApiMemberKind ReadMemberKind(JsonFields fields)
    {
        var presentProperties = Array.FindAll(MemberProperties, name => fields.Get(name) is not null);
        if (presentProperties.Length != 1)
        {
            fields.ReportError("exactly one of 'constructor', 'method', 'staticMethod' and 'property' is required");
        }

        return presentProperties.FirstOrDefault() switch
        {
            "constructor" => ApiMemberKind.Constructor,
            "staticMethod" => ApiMemberKind.StaticMethod,
            "property" => ApiMemberKind.Property,
            _ => ApiMemberKind.InstanceMethod,
        };
    }

    /// <summary>
    /// Reads the listed members. Only a method can have several owners. The owner of a constructor is its namespace.
    /// </summary>
    private static IEnumerable<MemberGroup> ReadGroups(JsonFields fields, ApiMemberKind memberKind) =>
        memberKind switch
        {
            ApiMemberKind.Constructor => ReadConstructors(fields),
            ApiMemberKind.StaticMethod => SplitByType(fields, "staticMethod"),
            ApiMemberKind.Property => SplitByType(fields, "property"),
            _ => LibraryReader.ReadMembers(fields, "method"),
        };

    private static List<MemberGroup> ReadConstructors(JsonFields fields)
    {
        var groups = new List<MemberGroup>();
        foreach (var type in LibraryReader.ReadNames(fields, "constructor"))
        {
            if (RequireNamespace(fields, "constructor", type))
            {
                var dot = type.LastIndexOf('.');
                groups.Add(new MemberGroup([type.Substring(0, dot)], [type.Substring(dot + 1)]));
            }
        }

        return groups;
    }

    private static List<MemberGroup> SplitByType(JsonFields fields, string property)
    {
        var groups = new List<MemberGroup>();
        foreach (var group in LibraryReader.ReadMembers(fields, property))
        {
            foreach (var type in group.Types)
            {
                if (RequireNamespace(fields, property, type))
                {
                    groups.Add(new MemberGroup([type], group.Names));
                }
            }
        }

        return groups;
    }

    private static bool RequireNamespace(JsonFields fields, string property, string type)
    {
        var hasNamespace = type.IndexOf('.') > 0;
        if (!hasNamespace)
        {
            fields.ReportError($"the type '{type}' must be written with its namespace", fields.Get(property));
        }

        return hasNamespace;
    }

    private static AddressModel ReadAddress(JsonFields fields, ApiMemberKind member)
    {
        var form = fields.GetChoiceIndex(
            "form",
            "value",
            "connectionName",
            "serviceName",
            "redisConfiguration",
            "rabbitMqFactory"
        );
        var address = new AddressModel(
            (AddressKind)(form ?? 0),
            LibraryReader.ReadNames(fields, "parameter"),
            LibraryReader.ReadNames(fields, "property"),
            fields.GetStrings("key")
        )
        {
            Setters = LibraryReader.ReadNames(fields, "setter"),
            Section = fields.GetString("section"),
        };
        var error = address switch
        {
            { IsInPropertiesOnly: true, Properties: [] } => "an address needs a 'parameter', a 'property' or a 'key'",
            { Section: not null, Properties: [] } => "a 'section' needs a 'property'",
            { Form: AddressKind.Value } => null,
            { Form: AddressKind.RabbitMqFactory } when member != ApiMemberKind.Constructor =>
                "this address form requires 'constructor'",
            { Form: AddressKind.RabbitMqFactory } => null,
            _ when member is ApiMemberKind.Constructor or ApiMemberKind.Property =>
                "this address form requires 'method' or 'staticMethod'",
            { Form: not AddressKind.RedisConfiguration, Parameters.Length: not 1 } => "a name needs exactly one 'parameter'",
            _ => null,
        };
        if (error is not null)
        {
            fields.ReportError(error);
        }

        return address;
    }

    private static string[] ReadOptions(JsonFields fields, AddressModel address)
    {
        var options = new List<string>();
        AddIf(address.Form == AddressKind.ConnectionName, ClientOptions.Aspire);
        AddIf(fields.GetBoolean("retriesOnFailure"), ClientOptions.RetryOnFailure);
        AddIf(fields.GetBoolean("managedService"), ClientOptions.Managed);
        AddIf(fields.GetBoolean("multiHost"), ClientOptions.MultiHost);
        AddIf(fields.GetBoolean("connectsInBackground"), ClientOptions.ConnectsLater);
        return [.. options];

        void AddIf(bool isSet, string option)
        {
            if (isSet)
            {
                options.Add(option);
            }
        }
    }
}
