using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>The relational database that a program already uses, in which its instances can share a table.</summary>
/// <param name="Service">The context or data source that the program registers.</param>
/// <param name="IsContext">True for an EF Core context.</param>
internal sealed record SharedDatabase(ITypeSymbol Service, bool IsContext)
{
    public const string EntityFramework = "Microsoft.EntityFrameworkCore";
    public const string ContextType = $"{EntityFramework}.DbContext";
    public const string ServicesNamespace = "Microsoft.Extensions.DependencyInjection";

    /// <summary>The class that runs statements in this database.</summary>
    public HelperClass Table
    {
        get
        {
            string[] provider = IsContext ? [$"{EntityFramework}.Infrastructure", $"{EntityFramework}.Storage"] : [];
            return new("SharedTable", "SharedTable")
            {
                Usings = ["System", "System.Data.Common", "System.Transactions", .. provider, ServicesNamespace],
                RequiredTypes = [],
                RelatedNames = [],
                RequiresOwnFile = true,
                Variants = [IsContext ? "EntityFramework" : "DataSource"],
                Values = [("Service", Service.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat))],
            };
        }
    }

    /// <summary>Returns the database of the user accounts, or else the only one; null if there is none or no clear choice.</summary>
    public static SharedDatabase? Find(FixContext context)
    {
        // EnsureCreated does nothing if any table exists, so it must not run after the host has started.
        if (context.FindMention("EnsureCreated", "EnsureCreatedAsync") is { } creation && !RunsBeforeHost(creation, context))
        {
            return null;
        }

        var registrations = FindRegistrations(context);
        if (FindContexts(registrations, context) is [var first, ..] contexts)
        {
            return contexts.Count == 1 ? new(first, IsContext: true) : null;
        }

        var dataSource = registrations.Exists(method => method.Name == "AddNpgsqlDataSource")
            ? context.Model.Compilation.GetTypeByMetadataName("Npgsql.NpgsqlDataSource")
            : FindServices(registrations, "System.Data.Common.DbDataSource", context).FirstOrDefault();
        return dataSource is null ? null : new(dataSource, IsContext: false);
    }

    /// <summary>Returns a sentence that names the contexts if there is no clear choice among them; otherwise null.</summary>
    public static string? DescribeChoice(FixContext context) =>
        FindContexts(FindRegistrations(context), context) is { Count: > 1 } contexts
            ? $"The program has several databases ({string.Join(", ", contexts.Select(type => type.Name))})."
            : null;

    /// <summary>Returns why an edit that adds a table is unsafe, with the statement to run.</summary>
    public static string DescribeSchemaChange(string definition) =>
        $"It creates a table on first use. If the program may not create tables, run this first: {definition};";

    private static List<IMethodSymbol> FindRegistrations(FixContext context) =>
        context
            .Application.Trees.SelectMany(tree =>
                SyntaxNameIndex
                    .Get(tree, context.CancellationToken)
                    .FindMatchingCalls(
                        "Add*DbContext",
                        "AddDbContextPool",
                        "AddDbContextFactory",
                        "AddNpgsql*",
                        "AddSqlServer",
                        "AddEntityFrameworkStores",
                        "AddSingleton"
                    )
            )
            .Select(context.GetOperation)
            .OfType<IInvocationOperation>()
            .Select(call => call.TargetMethod)
            .ToList();

    private static List<ITypeSymbol> FindContexts(List<IMethodSymbol> registrations, FixContext context)
    {
        if (DatabaseDriver.FindUsed(context).Count == 0)
        {
            return [];
        }

        var accounts = FindServices(
            registrations.Where(method => method.Name == "AddEntityFrameworkStores"),
            ContextType,
            context
        );
        return accounts.Count == 0 ? FindServices(registrations, ContextType, context) : accounts;
    }

    private static List<ITypeSymbol> FindServices(IEnumerable<IMethodSymbol> methods, string baseType, FixContext context) =>
        [
            .. methods
                .SelectMany(method => method.TypeArguments.Take(1))
                .Where(type => context.Application.IsOrInherits(type, baseType))
                .Distinct<ITypeSymbol>(CrossCompilationSymbolComparer.Instance),
        ];

    private static bool RunsBeforeHost(SyntaxNode name, FixContext context) =>
        name.FirstAncestorOrSelf<InvocationExpressionSyntax>() is { } call
        && context.GetOperation(call) is { } operation
        && Callers
            .Get(context.Application)
            .SearchOnlyCallers(operation, context.CancellationToken)
            .Any(site => CodePhase.IsHostedService(site.GetEnclosingSymbol()?.ContainingType)) == false;
}
