namespace Spof.Libraries;

/// <summary>
/// Types of libraries whose members ask a server, beyond those by which the container gives its client out: what a client gives in turn, and what
/// stands before it.
/// </summary>
internal static class ClientTypes
{
    /// <summary>The call that tells ASP.NET Core Identity which context keeps its users.</summary>
    public const string IdentityStores = "AddEntityFrameworkStores";

    /// <summary>The call that gives it a store of one's own, which names the context where it extends that of the library.</summary>
    public const string OwnIdentityStore = "AddUserStore";

    /// <summary>The call that keeps sessions and cached values in Redis.</summary>
    public const string RedisCache = "AddStackExchangeRedisCache";

    /// <summary>The type of <c>HttpContext.Session</c>.</summary>
    public const string Session = "ISession";

    /// <summary>Types of ASP.NET Core Identity that ask where its users are kept.</summary>
    public static string[] Identities { get; } = ["UserManager", "SignInManager", "RoleManager", "IUserStore", "IRoleStore"];

    /// <summary>By server, for code that names no row of <see cref="LibraryTable"/>.</summary>
    private static readonly Dictionary<string, string[]> Further = new(StringComparer.Ordinal)
    {
        [Server.RabbitMq.Name] =
        [
            "IModel",
            "IChannel",
            "ConnectionFactory",
            "IPublishEndpoint",
            "IBus",
            "ISendEndpointProvider",
            "ISendEndpoint",
            "IRequestClient",
            "IMessageScheduler",
        ],
        [Server.MongoDb.Name] = ["IMongoCollection", "IMongoQueryable"],
        [Server.EventStore.Name] = ["EventStoreClient", "KurrentDBClient"],
        [Server.Redis.Name] = ["IServer"],
    };

    private static readonly List<ServerCalls> Spared = [.. LibraryTable.Rows.Select(l => l.Calls?.Spared).OfType<ServerCalls>()];

    private static readonly List<ServerCalls> Returning =
    [
        .. LibraryTable.Rows.Select(l => l.ReturningFailure).OfType<ServerCalls>(),
    ];

    /// <summary>How the names of the exceptions begin that the clients of some servers throw, and no client of the others here.</summary>
    private static readonly (string Start, Server[] Servers)[] Exceptions =
    [
        ("Redis", [Server.Redis]),
        ("Npgsql", [Server.PostgreSql]),
        ("Postgres", [Server.PostgreSql]),
        ("SqlException", [Server.SqlServer]),
        ("MySql", [Server.MySql]),
        ("Db", [Server.PostgreSql, Server.SqlServer, Server.MySql]),
        ("Mongo", [Server.MongoDb]),
        ("RpcException", [Server.Grpc]),
        ("HttpRequestException", [Server.Http]),
    ];

    /// <summary>True for an exception, by its simple name, that only the clients of some servers throw.</summary>
    public static bool IsOfSomeServers(string exception) => ThrowersOf(exception) is not null;

    /// <summary>True where it is known that the client of that server does not throw it.</summary>
    public static bool IsOfOtherServer(string exception, string server) =>
        ThrowersOf(exception)?.All(s => s.Name != server) == true && Array.Exists(Exceptions, e => e.Servers[0].Name == server);

    private static Server[]? ThrowersOf(string exception) =>
        Array.Find(Exceptions, e => exception.StartsWith(e.Start, StringComparison.Ordinal)).Servers;

    /// <summary>Simple names of the types through which code asks what a member of a library connects to.</summary>
    /// <param name="server">The server.</param>
    /// <param name="member">The method or type that makes the client, by its simple name.</param>
    public static IReadOnlyCollection<string> AskedThrough(Server server, string member)
    {
        var apis = ClientApis
            .MethodsNamed(member)
            .Concat(ClientApis.ConstructorsOf(member))
            .Where(a => a.Server == server)
            .ToArray();
        var libraries = (apis.Length > 0 ? apis.Select(a => a.Library) : LibraryTable.Rows.Where(r => r.Server == server))
            .Distinct()
            .ToArray();
        var entries = apis.Where(a => a.Form == ApiForm.Static).Select(a => a.Receivers[0]);
        var made = libraries
            .SelectMany(ClientApi.Read)
            .Where(a => a is { Form: ApiForm.New, IsConnection: true })
            .Select(a => a.Name);
        var types = libraries.SelectMany(l => l.Services.Concat(l.Calls?.Receivers ?? [])).Concat(made).Concat(entries);
        return
        [
            .. types
                .Concat(
                    Further.TryGetValue(server.Name, out var further) && Array.Exists(libraries, l => l.Services.Length > 0)
                        ? further
                        : []
                )
                .Distinct(),
        ];
    }

    /// <summary>True for a call that goes on without its server, only slower.</summary>
    public static bool IsSpared(string type, string method) => Include(Spared, type, method);

    /// <summary>True for a call whose failure stands in its answer.</summary>
    public static bool ReturnsFailure(string type, string method) => Include(Returning, type, method);

    private static bool Include(List<ServerCalls> all, string type, string method)
    {
        foreach (var calls in all)
        {
            if (calls.Include(type, method))
            {
                return true;
            }
        }

        return false;
    }
}
