using Spof.Libraries;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Describes an ADO.NET driver and its helper classes.</summary>
/// <param name="Server">The server.</param>
/// <param name="Namespace">The namespace of the driver.</param>
/// <param name="Prefix">The start of its type names.</param>
internal sealed record DatabaseDriver(Server Server, string Namespace, string Prefix)
{
    private static readonly DatabaseDriver[] All =
    [
        new(Server.PostgreSql, "Npgsql", "Npgsql"),
        new(Server.SqlServer, "Microsoft.Data.SqlClient", "Sql"),
        new(Server.SqlServer, "System.Data.SqlClient", "Sql"),
        new(Server.MySql, "MySqlConnector", "MySql"),
        new(Server.MySql, "MySql.Data.MySqlClient", "MySql"),
    ];

    private string ConnectionType => $"{Namespace}.{Prefix}Connection";

    /// <summary>The class that retries opening a connection.</summary>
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
                "System.IO",
                "System.Net.Sockets",
                "System.Threading",
                "System.Threading.Tasks",
                "System.Transactions",
                Namespace,
            ],

            RequiredTypes = [ConnectionType],
            RelatedNames = ["DbContextOptions", "DbContext", Prefix + "Connection", Prefix + "DataSource"],
            Variants = [Prefix],
        };

    /// <summary>The connection wrapper through which Dapper calls <see cref="Failover"/>.</summary>
    public HelperClass Connection =>
        Failover with
        {
            Name = Prefix + "FailoverConnection",
            Template = "FailoverConnection",
            Usings = ["System.Data", "System.Data.Common", "System.Threading", "System.Threading.Tasks"],
            Dependency = Failover,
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
                "Microsoft.EntityFrameworkCore.Storage",
            ],
            RequiredTypes = [.. Failover.RequiredTypes, "Microsoft.EntityFrameworkCore.Diagnostics.DbConnectionInterceptor"],
            RelatedNames = Failover.RelatedNames,
            Dependency = Failover,
        };

    /// <summary>Returns the usual driver of a server.</summary>
    public static DatabaseDriver Get(Server server) => All.First(driver => driver.Server == server);

    /// <summary>Returns the usual driver of each server that the application registers a client for.</summary>
    public static List<DatabaseDriver> FindUsed(FixContext context)
    {
        var servers =
            from tree in context.Application.Trees
            from name in SyntaxNameIndex.Get(tree, context.CancellationToken).FindCallNames("Use*", "Add*")
            from api in context.Application.Options.Models.GetMethodModels(name)
            select api.Server;
        return [.. All.Select(driver => driver.Server).Intersect(servers).Select(server => Get(server!))];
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
}
