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
}
