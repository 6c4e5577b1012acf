namespace SpofAnalyzers.Rules;

/// <summary>Determines whether a project uses the service container or the host of Microsoft.Extensions.</summary>
/// <remarks>Since .NET 11, every project references their abstractions, so there the reference alone shows nothing.</remarks>
internal static class ExtensionsUsage
{
    private const int FirstDotNetWithAbstractions = 11;
    private const string Extensions = "Microsoft.Extensions";

    /// <summary>Returns true if the project registers services, or takes those of the container, such as a logger.</summary>
    public static bool UsesContainer(Compilation compilation) =>
        Uses(compilation, Extensions + ".DependencyInjection", Extensions);

    public static bool UsesHost(Compilation compilation) => Uses(compilation, Extensions + ".Hosting", Extensions + ".Hosting");

    private static bool Uses(Compilation compilation, string library, string namespacePrefix)
    {
        var isInFramework = compilation.ObjectType.ContainingAssembly?.Identity.Version.Major >= FirstDotNetWithAbstractions;
        var assembly = isInFramework ? library : library + ".Abstractions";
        return compilation.ReferencedAssemblyNames.Any(reference => reference.Name == assembly)
            || (isInFramework && compilation.SyntaxTrees.Any(tree => Imports(tree, namespacePrefix)));
    }

    private static bool Imports(SyntaxTree tree, string namespacePrefix) =>
        tree.GetRoot()
            .DescendantNodes(node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax)
            .Select(node => (node as UsingDirectiveSyntax)?.Name ?? (node as BaseNamespaceDeclarationSyntax)?.Name)
            .Any(name => name?.ToString().Replace("global::", "").StartsWith(namespacePrefix, StringComparison.Ordinal) == true);
}
