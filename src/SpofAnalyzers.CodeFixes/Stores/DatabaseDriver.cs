using Spof.Libraries;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Describes how an ADO.NET driver reports an unavailable server.</summary>
/// <param name="Server">The server.</param>
/// <param name="Namespace">The namespace of the driver.</param>
/// <param name="Prefix">The start of its type names.</param>
/// <param name="UnavailableTest">A C# condition on <c>error</c>.</param>
internal sealed record DatabaseDriver(Server Server, string Namespace, string Prefix, string UnavailableTest)
{
    /// <summary>Npgsql 8.0.11 to 10.0.3 do not call a host list without a primary transient.</summary>
    private const string NpgsqlTest = """
        error is PostgresException { SqlState: PostgresErrorCodes.AdminShutdown or PostgresErrorCodes.CrashShutdown or PostgresErrorCodes.CannotConnectNow }
                    or (NpgsqlException { InnerException: not TimeoutException } and not PostgresException)
                    or System.Net.Sockets.SocketException
        """;

    /// <summary>Class 20 is a failed connection. The numbers are those of availability groups and Azure SQL during a failover.</summary>
    private const string SqlClientTest =
        "error is SqlException { Class: >= 20 } or SqlException { Number: 976 or 983 or 40197 or 40613 }";

    /// <summary>The host is unreachable, or the server is shutting down.</summary>
    private const string MySqlTest = "error is MySqlException { Number: 1042 or 1053 }";

    private const string SqlClientCondition = """

                // Without pooling, a second connection would make an ambient transaction distributed.
                && (Transaction.Current is null || new SqlConnectionStringBuilder(connection.ConnectionString).Pooling)
        """;

    private static readonly DatabaseDriver[] All =
    [
        new(Server.PostgreSql, "Npgsql", "Npgsql", NpgsqlTest),
        new(Server.SqlServer, "Microsoft.Data.SqlClient", "Sql", SqlClientTest),
        new(Server.SqlServer, "System.Data.SqlClient", "Sql", SqlClientTest),
        new(Server.MySql, "MySqlConnector", "MySql", MySqlTest),
        new(Server.MySql, "MySql.Data.MySqlClient", "MySql", MySqlTest),
    ];

    public string ConnectionType => $"{Namespace}.{Prefix}Connection";

    /// <summary>The class that waits for the server.</summary>
    public HelperClass Failover =>
        new(Prefix + "Failover", "Failover")
        {
            Usings =
            [
                "System",
                "System.Collections.Concurrent",
                "System.Data",
                "System.Data.Common",
                "System.Diagnostics",
                "System.Threading",
                "System.Threading.Tasks",
                "System.Transactions",
                Namespace,
            ],

            // DbBatch stands for .NET 6 or later.
            RequiredTypes = [ConnectionType, "System.Data.Common.DbBatch"],
            RelatedNames = ["DbContextOptions", "DbContext", Prefix + "Connection", Prefix + "DataSource"],
            Values =
            [
                ("Connection", Prefix + "Connection"),
                ("Condition", Server == Server.SqlServer ? SqlClientCondition : ""),
                ("IsUnavailable", UnavailableTest),
            ],
        };

    /// <summary>The EF Core interceptor that calls <see cref="Failover"/>.</summary>
    public HelperClass Interceptor =>
        new(Prefix + "FailoverInterceptor", "FailoverInterceptor")
        {
            Usings =
            [
                "System",
                "System.Data.Common",
                "System.Diagnostics",
                "System.Threading",
                "System.Threading.Tasks",
                "Microsoft.EntityFrameworkCore.Diagnostics",
            ],
            RequiredTypes = [.. Failover.RequiredTypes, "Microsoft.EntityFrameworkCore.Diagnostics.DbConnectionInterceptor"],
            RelatedNames = Failover.RelatedNames,
            Dependency = Failover,
        };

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
}
