using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the relational database that a program already uses, in which its instances can share a table.</summary>
internal static class SharedDatabase
{
    public const string EntityFramework = "Microsoft.EntityFrameworkCore";
    public const string ContextType = $"{EntityFramework}.DbContext";
    public const string ServicesNamespace = "Microsoft.Extensions.DependencyInjection";

    /// <summary>Returns the context of the user accounts, or else all contexts that the program registers.</summary>
    public static List<ITypeSymbol> FindContexts(FixContext context)
    {
        if (DatabaseDriver.FindUsedServers(context).Count == 0)
        {
            return [];
        }

        var accounts = FindRegistered(context, "AddEntityFrameworkStores");
        return accounts.Count > 0
            ? accounts
            : FindRegistered(context, "Add*DbContext", "AddDbContextPool", "AddDbContextFactory", "AddNpgsql", "AddSqlServer");
    }

    private static List<ITypeSymbol> FindRegistered(FixContext context, params string[] methods) =>
        [
            .. context
                .Application.Trees.SelectMany(tree =>
                    SyntaxNameIndex.Get(tree, context.CancellationToken).FindMatchingCalls(methods)
                )
                .Select(context.GetOperation)
                .OfType<IInvocationOperation>()
                .SelectMany(call => call.TargetMethod.TypeArguments.Take(1))
                .Where(type => context.Application.IsOrInherits(type, ContextType))
                .Distinct<ITypeSymbol>(CrossCompilationSymbolComparer.Instance),
        ];
}
