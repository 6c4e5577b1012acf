using Microsoft.CodeAnalysis.Operations;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Decides whether <c>EnableRetryOnFailure</c> is safe for a program.</summary>
/// <remarks>
/// That option repeats a write whose commit was not answered. So all code that can reach the context must be in one project, and
/// must only run queries.
/// </remarks>
internal static class RetrySafety
{
    private const string EntityFramework = "Microsoft.EntityFrameworkCore";

    /// <summary>The unaffected members, without the suffix <c>Async</c>.</summary>
    private static readonly HashSet<string> SafeMembers =
    [
        "UseNpgsql",
        "UseSqlServer",
        "Set",
        "Find",
        "AsNoTracking",
        "AsEnumerable",
        "Include",
        "ThenInclude",
        "ToList",
        "ToArray",
        "First",
        "FirstOrDefault",
        "Single",
        "SingleOrDefault",
        "Any",
        "Count",
        "Sum",
    ];

    /// <summary>Returns true if no code of the program can write through a context.</summary>
    public static bool OnlyQueries(DatabaseDriver driver, FixContext context)
    {
        var program = context.Model.Compilation;
        string[] dataNamespaces = [EntityFramework, "System.Data", "System.Transactions", driver.Namespace];
        var otherLibraries = program.SourceModule.ReferencedAssemblySymbols.Where(assembly =>
            !IsInAny(assembly.Name, [EntityFramework, "System", "netstandard", "mscorlib", driver.Namespace])
        );
        if (
            context.Application.Sources is not { HasAllCallers: true, AnalyzedCompilations.Count: 1 }
            || otherLibraries.Any(MayUseData)
        )
        {
            return false;
        }

        return program.SyntaxTrees.SelectMany(tree => tree.GetRoot(context.CancellationToken).DescendantNodes()).All(IsSafe);

        bool MayUseData(IAssemblySymbol assembly) =>
            assembly
                .Modules.SelectMany(module => module.ReferencedAssemblies)
                .Any(reference =>
                    IsInAny(reference.Name, [EntityFramework])
                    || (IsInAny(reference.Name, ["System.Transactions"]) && !IsInAny(assembly.Name, ["Microsoft"]))
                );

        bool IsSafe(SyntaxNode node)
        {
            if (node is not ExpressionSyntax || context.GetOperation(node) is not { } operation)
            {
                return true;
            }

            var member = operation switch
            {
                IInvocationOperation call => call.TargetMethod,
                IObjectCreationOperation creation => creation.Type,
                IMemberReferenceOperation reference => reference.Member,
                _ => null,
            };
            return operation is not (IInvalidOperation or { Type.TypeKind: TypeKind.Dynamic or TypeKind.Error })
                && (member is null || !IsInAny($"{member.ContainingNamespace}", dataNamespaces) || IsSafeMember(member));
        }
    }

    private static bool IsSafeMember(ISymbol member) => SafeMembers.Contains(member.Name.Replace("Async", ""));

    private static bool IsInAny(string name, string[] prefixes) =>
        prefixes.Any(prefix => (name + ".").StartsWith(prefix + ".", StringComparison.Ordinal));
}
