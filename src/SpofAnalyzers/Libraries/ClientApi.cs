namespace Spof.Libraries;

internal enum ApiForm
{
    /// <summary>A constructor; the owners are namespaces.</summary>
    New,

    /// <summary>A method called on a type, which declares it, inherits it, or is extended by it.</summary>
    On,

    /// <summary>A static method of a type.</summary>
    Static,

    /// <summary>A property.</summary>
    Set,
}

/// <summary>
/// One member that a client is made with or told an address by. A line of <see cref="Library.Clients"/> has these columns:
/// <list type="number">
/// <item><c>new</c>, <c>on</c>, <c>static</c> or <c>set</c>, see <see cref="ApiForm"/>;</item>
/// <item>the namespaces of what is made, else the type. A type that is written with its namespace is that one; without, the library must declare the member;</item>
/// <item>the names of the members;</item>
/// <item>
/// what carries the address, best first, also in an object that is passed: a parameter, a property (<c>=Name</c>) or an entry of a dictionary (<c>[name]</c>).
/// <c>connectionName</c> is the name of a connection string, <c>serviceName</c> one of service discovery. <c>&lt;T&gt;</c> first is the type argument that selects the line;
/// </item>
/// <item>options that the member itself brings, each after a <c>+</c>; <c>+told</c> is for a type whose later calls say where it connects;</item>
/// <item>of an integration of Aspire, after an <c>@</c>, the section below <c>Aspire</c> that holds its settings.</item>
/// </list>
/// </summary>
internal sealed record ClientApi(Library Library, ApiForm Form, string[] Owners, string Name)
{
    private const string ConnectionName = "connectionName";

    private const string ServiceName = "serviceName";

    /// <summary>Parameters, properties (<c>=Name</c>) and keys (<c>[name]</c>) that hold the address, best first.</summary>
    public string[] Carriers { get; private init; } = [];

    /// <summary>Simple name of the type argument without which the member means another server; null when there is none.</summary>
    public string? TypeArgument { get; private init; }

    /// <summary>What the member itself brings.</summary>
    public string[] Options { get; private init; } = [];

    /// <summary>Of an integration of Aspire, the configuration section with its settings; null for one without a health check.</summary>
    public string? Section { get; private init; }

    /// <summary>False for a member that is told the address of a client which is found elsewhere.</summary>
    public bool IsConnection { get; private init; }

    public Server Server => Library.Server;

    /// <summary>True when an app host decides where the connection points.</summary>
    public bool IsNamed => Carriers is [ConnectionName or ServiceName];

    /// <summary>True where that name is one of service discovery, and not of a connection string.</summary>
    public bool IsDiscovered => Carriers is [ServiceName];

    /// <summary>False where a reader of its own knows how the address is told: databases, Redis, and the factory of RabbitMQ.</summary>
    public bool IsCarried =>
        !IsNamed && !Server.IsRelational && Server != Server.Redis && (Server != Server.RabbitMq || Form != ApiForm.New);

    /// <summary>Simple names of the types that the member is called on.</summary>
    public string[] Receivers { get; } = [.. Owners.Select(o => o.Substring(o.LastIndexOf('.') + 1))];

    /// <summary>True for a creation that is a connection only when it is told an address; else a later call says where it goes.</summary>
    public bool IsToldLater => Options.Contains("told");

    /// <summary>The members of a library.</summary>
    public static IEnumerable<ClientApi> Read(Library library) =>
        Lines(library, library.Clients, isConnection: true).Concat(Lines(library, library.Told, isConnection: false));

    /// <summary>True when the line means this member, which has its name.</summary>
    public bool Means(ISymbol member)
    {
        var type = member.ContainingType;
        if (Form == ApiForm.New)
        {
            foreach (var space in Owners)
            {
                if (type.ContainingNamespace.IsNamed(space, space.Length))
                {
                    return true;
                }
            }

            return false;
        }

        return Form == ApiForm.On
            ? IsReceiver((member as IMethodSymbol)?.Extended()?.Type ?? type, member.ContainingAssembly)
                && (TypeArgument is null || ((IMethodSymbol)member).TypeArguments.Any(a => a.Name == TypeArgument))
            : type.IsCalled(Owners[0]);
    }

    private bool IsReceiver(ITypeSymbol type, IAssemblySymbol declaring)
    {
        for (var at = type; at is not null; at = at.BaseType)
        {
            for (var i = 0; i < Owners.Length; i++)
            {
                if (
                    at.Name == Receivers[i]
                    && (Owners[i].Length == at.Name.Length ? Library.Owns(declaring.Name) : at.IsCalled(Owners[i]))
                )
                {
                    return true;
                }
            }
        }

        return false;
    }

    private static IEnumerable<ClientApi> Lines(Library library, string table, bool isConnection)
    {
        foreach (var line in table.Split('\n'))
        {
            var cells = line.Split([' ', '\r'], StringSplitOptions.RemoveEmptyEntries);
            if (cells.Length == 0)
            {
                continue;
            }

            var carriers = cells.Length > 3 ? cells[3].Split(',') : [];
            var selects = carriers is [var first, ..] && first[0] == '<';
            foreach (var name in cells[2].Split(','))
            {
                yield return new(
                    library,
                    (ApiForm)Enum.Parse(typeof(ApiForm), cells[0], ignoreCase: true),
                    cells[1].Split(','),
                    name
                )
                {
                    Carriers = selects ? [.. carriers.Skip(1)] : carriers,
                    TypeArgument = selects ? carriers[0].Trim('<', '>') : null,
                    Options =
                    [
                        .. carriers is [ConnectionName] ? [ClientApis.Aspire] : Array.Empty<string>(),
                        .. cells.Skip(4).Where(o => o[0] == '+').Select(o => o.Substring(1)),
                    ],
                    Section = cells.Skip(4).FirstOrDefault(o => o[0] == '@')?.Replace("@", "Aspire:"),
                    IsConnection = isConnection,
                };
            }
        }
    }
}
