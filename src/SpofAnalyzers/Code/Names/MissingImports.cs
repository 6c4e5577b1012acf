using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>Finds the imported namespaces that no reference declares. An unresolved type usually comes from one of them.</summary>
internal static class MissingImports
{
    private static readonly ConditionalWeakTable<Compilation, string[]> GlobalImports = new();
    private static readonly ConditionalWeakTable<SemanticModel, string[]> FileImports = new();

    /// <summary>Returns the missing namespaces of a file, including those of global directives.</summary>
    public static IReadOnlyList<string> Find(SemanticModel file) =>
        FileImports.GetValue(file, _ =>
            [
                .. FindInFile(file.SyntaxTree, file.Compilation, isGlobal: false)
                    .Union(GlobalImports.GetValue(file.Compilation, FindGlobal)),
            ]
        );

    private static string[] FindGlobal(Compilation compilation) =>
        [.. compilation.SyntaxTrees.SelectMany(tree => FindInFile(tree, compilation, isGlobal: true))];

    private static IEnumerable<string> FindInFile(SyntaxTree tree, Compilation compilation, bool isGlobal) =>
        from directive in tree.GetRoot()
            .DescendantNodes(node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax)
            .OfType<UsingDirectiveSyntax>()
        where directive.Name is not null && directive.GlobalKeyword.IsKind(SyntaxKind.GlobalKeyword) == isGlobal
        where SemanticModels.Get(compilation, tree).GetSymbolInfo(directive.Name!).Symbol is null
        select ImportedNamespaces.RemoveGlobalPrefix(directive.Name!.ToString());
}
