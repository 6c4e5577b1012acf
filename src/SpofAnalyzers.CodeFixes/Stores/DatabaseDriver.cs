using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Describes an ADO.NET driver and its helper classes.</summary>
/// <param name="Server">The server.</param>
/// <param name="Namespace">The namespace of the driver.</param>
/// <param name="Prefix">The start of its type names.</param>
internal sealed record DatabaseDriver(Server Server, string Namespace, string Prefix)
{
    private const string EntityFramework = SharedDatabase.EntityFramework;

    private static readonly DatabaseDriver[] All =
    [
        new(Server.PostgreSql, "Npgsql", "Npgsql"),
        new(Server.SqlServer, "Microsoft.Data.SqlClient", "Sql"),
        new(Server.SqlServer, "System.Data.SqlClient", "Sql"),
        new(Server.MySql, "MySqlConnector", "MySql"),
        new(Server.MySql, "MySql.Data.MySqlClient", "MySql"),
    ];

    /// <summary>The time from the start of an opening after which its helper makes no further attempt.</summary>
    /// <remarks>After a failure, the pool of SqlClient repeats its error for 5 s, 10 s and then 20 s, so it connects again at 35 s.</remarks>
    public int DeadlineSeconds => Server == Server.SqlServer ? 40 : 30;

    private string ConnectionType => $"{Namespace}.{Prefix}Connection";

    private string[] CommonUsings =>
        ["System", "System.Data.Common", "System.Threading", "System.Threading.Tasks", Namespace, "Polly"];

    /// <summary>Returns the class through which ADO.NET code opens its connections with retries.</summary>
    public HelperClass GetRetries(FixContext context) =>
        new(Prefix + "Retries", "ConnectionRetries", CommonUsings)
        {
            Package = Package.Polly,
            MinDotNetVersion = 6,
            Values = [("RetryOptions", FormatRetryOptions(context)), ("Seconds", $"{DeadlineSeconds}")],
        };

    /// <summary>Returns the EF Core interceptor that retries opening a connection.</summary>
    public HelperClass GetInterceptor(FixContext context) =>
        GetRetries(context) with
        {
            Name = Prefix + "RetryInterceptor",
            Template = "RetryInterceptor",
            Variants = Server == Server.MySql && context.FindMention("AutoDetect") is not null ? ["AutoDetect"] : [Prefix],

            // From version 9.0.4, the PostgreSQL provider takes a suppressed opening as proof that the database exists.
            Values =
            [
                ("RetryOptions", FormatRetryOptions(context, FormatStrategyCondition(context))),
                ("Seconds", $"{DeadlineSeconds}"),
                ("Of", Server == Server.PostgreSql ? "<InterceptionResult>" : ""),
                ("Result", Server == Server.PostgreSql ? "result" : "InterceptionResult.Suppress()"),
            ],
            Usings =
            [
                .. CommonUsings,
                EntityFramework,
                $"{EntityFramework}.Diagnostics",
                $"{EntityFramework}.Infrastructure",
                $"{EntityFramework}.Storage",
                "Microsoft.Extensions.Logging",
            ],
        };

    /// <summary>Returns the relational servers that the application registers a client for.</summary>
    public static List<Server> FindUsedServers(FixContext context)
    {
        var servers =
            from tree in context.Application.Trees
            from name in SyntaxNameIndex.Get(tree, context.CancellationToken).FindCallNames("Use*", "Add*")
            from api in context.Application.Options.Models.GetMethodModels(name)
            select api.Server;
        return [.. All.Select(driver => driver.Server).Intersect(servers).OfType<Server>()];
    }

    /// <summary>Returns the driver that a provider call, a data source or a connection uses; null if it is unknown.</summary>
    public static DatabaseDriver? Find(SyntaxNode call, FixContext context)
    {
        var model = context.GetModel(call);
        var library = model.GetSymbolInfo(call, context.CancellationToken).Symbol?.ContainingAssembly;
        var assemblies = library?.Modules.SelectMany(module => module.ReferencedAssemblySymbols).Prepend(library) ?? [];
        var referenced = assemblies.SelectMany(assembly =>
            All.Where(driver => assembly.GetTypeByMetadataName(driver.ConnectionType) is not null)
        );

        // In a project that is not restored, only the model of the call may be known.
        var name = call is InvocationExpressionSyntax invocation ? SyntaxNameIndex.GetSimpleName(invocation) : null;
        var modeled =
            from api in context.Application.Options.Models.GetMethodModels(name ?? "")
            from driver in All
            where driver.Server == api.Server && model.Compilation.GetTypeByMetadataName(driver.ConnectionType) is not null
            select driver;
        return referenced.Concat(modeled).FirstOrDefault();
    }

    /// <summary>Returns the condition that leaves an error to a running execution strategy if that retries it.</summary>
    /// <remarks>Otherwise, each attempt of the strategy would wait for the whole time again.</remarks>
    private string FormatStrategyCondition(FixContext context)
    {
        var unretried =
            Server == Server.PostgreSql ? "not DbException { IsTransient: true }"
            : FindOmittedErrors(context) is [_, ..] numbers ? $"SqlException {{ Number: {string.Join(" or ", numbers)} }}"
            : null;
        return unretried is null
            ? "ExecutionStrategy.Current is null"
            : $"(ExecutionStrategy.Current is null || attempt.Outcome.Exception is {unretried})";
    }

    /// <summary>Returns the connection errors that EF Core retries only if they are added, and that no code may add.</summary>
    private List<int> FindOmittedErrors(FixContext context)
    {
        var calls = CallSearch.FindCallsByName("EnableRetryOnFailure", context.Application, context.CancellationToken).ToList();
        int?[] errors = [Server.Driver?.UnretriedConnectionErrorNumber, Server.Driver?.UnretriedRefusalErrorNumber];
        return [.. errors.OfType<int>().Where(error => calls.TrueForAll(call => LostConnectionRetries.Omits(call, error)))];
    }

    /// <summary>Returns the lines that set which errors are retried, and for how long.</summary>
    private string FormatRetryOptions(FixContext context, params string[] conditions)
    {
        // EF Core expects error 4060 when it checks whether it must create the database.
        var createsDatabase = context.FindMention("Migrate", "MigrateAsync", "EnsureCreated", "EnsureCreatedAsync") is not null;
        var errors = Prefix switch
        {
            "Npgsql" =>
                "System.Net.Sockets.SocketException\n        or NpgsqlException and not PostgresException { IsTransient: false } and not { InnerException: TimeoutException }",
            "Sql" => $"SqlException {{ Number: not {(createsDatabase ? "(18456 or 4060)" : "18456")} }}",
            _ => "MySqlException { Number: 1042 or 1053 }",
        };
        string[] all =
        [
            "DateTime.UtcNow < attempt.Context.Properties.GetValue(Deadline, default)",
            .. conditions,
            $"attempt.Outcome.Exception is {errors}",
        ];
        var lines = $"""
            ShouldHandle = attempt => ValueTask.FromResult({string.Join("\n    && ", all)}),
            Delay = TimeSpan.FromSeconds(1),
            MaxRetryAttempts = {DeadlineSeconds},
            """;
        return string.Join("\n", lines.Replace("\r", "").Split('\n').Select(line => new string(' ', 12) + line));
    }
}
