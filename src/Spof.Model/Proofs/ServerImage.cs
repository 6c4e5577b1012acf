using System.Data.Common;

namespace Spof.Model;

/// <summary>The login of a server. The password may be a secret.</summary>
internal sealed class ServerLogin(string? user, string? password)
{
    public string? User => user;

    public string? Password => password;

    /// <summary>Returns the part of a URL before its host, with the '@'; empty without a user.</summary>
    public string FormatUserInfo() => user is null ? "" : $"{Uri.EscapeDataString(user)}:{Uri.EscapeDataString(password ?? "")}@";
}

/// <summary>Describes how the official container image of a server is configured.</summary>
/// <param name="Server">The server.</param>
/// <param name="Name">The image for a CI job; null if its license must be accepted first.</param>
internal sealed record ServerImage(Server Server, string? Name)
{
    /// <summary>The password of the containers of a CI job. They hold no data, and only that job reaches them.</summary>
    private const string JobPassword = "only-for-this-job";

    public static readonly ImmutableArray<ServerImage> All =
    [
        new(Server.PostgreSql, "postgres:18")
        {
            DefaultUser = "postgres",
            UserVariable = "POSTGRES_USER",
            PasswordVariable = "POSTGRES_PASSWORD",
            DatabaseVariable = "POSTGRES_DB",
        },
        new(Server.MySql, "mysql:9")
        {
            DefaultUser = "root",
            PasswordVariable = "MYSQL_ROOT_PASSWORD",
            DatabaseVariable = "MYSQL_DATABASE",
        },
        new(Server.SqlServer, Name: null) { DefaultUser = "sa", PasswordVariable = "MSSQL_SA_PASSWORD" },
        new(Server.Redis, "redis:8"),
        new(Server.RabbitMq, "rabbitmq:4")
        {
            DefaultUser = "guest",
            DefaultPassword = "guest",
            UserVariable = "RABBITMQ_DEFAULT_USER",
            PasswordVariable = "RABBITMQ_DEFAULT_PASS",
        },
        new(Server.MongoDb, "mongo:8")
        {
            UserVariable = "MONGO_INITDB_ROOT_USERNAME",
            PasswordVariable = "MONGO_INITDB_ROOT_PASSWORD",
        },
    ];

    /// <summary>The administrator; null if the server needs no login by default.</summary>
    public string? DefaultUser { get; init; }

    public string? DefaultPassword { get; init; }

    public string? UserVariable { get; init; }

    public string? PasswordVariable { get; init; }

    public string? DatabaseVariable { get; init; }

    public int Port => Server.DefaultPort!.Value;

    /// <summary>The login of the container in a CI job.</summary>
    public ServerLogin JobLogin => new(DefaultUser, DefaultUser is null ? null : JobPassword);

    public static ServerImage? Find(Server? server) => All.FirstOrDefault(image => image.Server == server);

    /// <summary>Returns the server whose clients an image serves; null if it is unknown.</summary>
    public static Server? FindServer(string image) =>
        Server.FindByProduct(ProductImages.GetProtocolProduct(ProductImages.FindProductByImage(image)?.Technology) ?? "");

    /// <summary>Returns the connection string or URL for the default port of a host.</summary>
    public string FormatConnectionString(string host, ServerLogin login, string? database)
    {
        if (Server == Server.Redis)
        {
            return login.Password is null ? $"{host}:{Port}" : $"{host}:{Port},password={login.Password}";
        }

        if (!Server.IsRelational)
        {
            var path = database is null ? "" : $"/{database}{(login.User is null ? "" : "?authSource=admin")}";
            return $"{(Server == Server.MongoDb ? "mongodb" : "amqp")}://{login.FormatUserInfo()}{host}:{Port}{path}";
        }

        var address =
            Server == Server.SqlServer ? $"Server={host},{Port};TrustServerCertificate=true"
            : Server == Server.MySql ? $"Server={host};Port={Port}"
            : $"Host={host};Port={Port}";

        // A null value sets no key.
        var builder = new DbConnectionStringBuilder
        {
            ConnectionString = address,
            ["User ID"] = login.User,
            ["Password"] = login.Password,
            ["Database"] = database,
        };
        return builder.ConnectionString;
    }
}
