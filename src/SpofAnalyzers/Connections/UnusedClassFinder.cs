namespace SpofAnalyzers.Connections;

/// <summary>
/// Finds the classes of a program that nothing constructs, registers or references. Excludes classes that a framework may
/// discover by base type, interface, attribute or name, and classes whose members can be called without naming the class.
/// </summary>
internal sealed class UnusedClassFinder(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
{
    /// <summary>EF Core calls only the interceptors that the program adds.</summary>
    private const string InterceptorNamespace = "Microsoft.EntityFrameworkCore.Diagnostics";

    /// <summary>The calls with which a program or a container finds classes that no code mentions.</summary>
    private static readonly string[] ReflectionCallPatterns = ["*Assembl*", "*Types", "CreateInstance", "Scan"];

    private readonly Dictionary<INamedTypeSymbol, bool> _isUnusedByType = new(SymbolEqualityComparer.Default);

    private bool? _usesReflection;
    private bool? _loadsTypesByName;

    /// <summary>True to also decide for the classes of libraries, and for those with an interface that no code scans for.</summary>
    public bool SearchesAllProjects { get; init; }

    private IEnumerable<SyntaxTree> AllTrees =>
        SearchesAllProjects ? context.Sources.AllCompilations.SelectMany(c => c.SyntaxTrees) : trees;

    /// <summary>Returns true if the code mentions a class, or may find it by reflection.</summary>
    public static bool MayCreate(string className, IEnumerable<SyntaxTree> trees, CancellationToken cancellationToken) =>
        trees.Any(tree =>
            ClientTypeReferences.IsReferencedOrRegistered(className, [tree], cancellationToken)
            || UsesReflection(tree, cancellationToken)
            || LoadsTypesByName(tree, cancellationToken)
        );

    /// <summary>Returns the name of the class that contains the node if that class is unused; otherwise, null.</summary>
    public string? FindUnusedContainingClass(SyntaxNode node)
    {
        var isLibrary = context.Compilation.Options.OutputKind == OutputKind.DynamicallyLinkedLibrary;
        if (
            (isLibrary && !(SearchesAllProjects && context.Sources.HasAllCallers)) || !context.Sources.IsAnalyzed(node.SyntaxTree)
        )
        {
            return null;
        }

        if (node.FirstAncestorOrSelf<ClassDeclarationSyntax>() is not { } declaration)
        {
            return null;
        }

        if (context.GetSemanticModel(declaration.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken) is not { } type)
        {
            return null;
        }

        var isUnused = _isUnusedByType.GetOrAdd(type, _ =>
            IsUndiscoverableByFrameworks(type) && !IsReferenced(type) && !LoadsTypesByName()
        );
        return isUnused ? type.Name : null;
    }

    /// <summary>A registration is a use if other code can obtain the class through an interface.</summary>
    private bool IsReferenced(INamedTypeSymbol type) =>
        type.AllInterfaces.IsEmpty
            ? ClientTypeReferences.IsAnyReferenced([type.Name], AllTrees, cancellationToken)
            : ClientTypeReferences.IsReferencedOrRegistered(type.Name, AllTrees, cancellationToken);

    private bool IsUndiscoverableByFrameworks(INamedTypeSymbol type) =>
        type is { IsStatic: false, BaseType: { } baseType }
        && (baseType.SpecialType == SpecialType.System_Object || baseType.IsInNamespace(InterceptorNamespace))
        && (
            type.AllInterfaces.IsEmpty
            || (
                (SearchesAllProjects || type.AllInterfaces.All(contract => contract.IsInNamespace(InterceptorNamespace)))
                && !type.AllInterfaces.Any(MayBeScannedByPackage)
                && !UsesReflection()
            )
        )
        && type.GetAttributes().IsEmpty
        && !LibraryUsage.IsFoundByConvention(type, context)
        && !type.GetMembers().Any(member => member is IMethodSymbol { Name: "Main" or "<Main>$" });

    /// <summary>Returns false for an interface of the program or of .NET. Only Razor and Blazor find classes by an interface.</summary>
    private static bool MayBeScannedByPackage(INamedTypeSymbol contract)
    {
        var isInFramework =
            contract.IsInNamespace("System")
            || contract.IsInNamespace("Microsoft.Extensions")
            || contract.IsInNamespace(InterceptorNamespace)
            || contract.IsInNamespace("Microsoft.AspNetCore");
        return isInFramework
            ? contract.IsInNamespace("Microsoft.AspNetCore.Razor") || contract.IsInNamespace("Microsoft.AspNetCore.Components")
            : contract.DeclaringSyntaxReferences.IsEmpty;
    }

    private bool LoadsTypesByName() => _loadsTypesByName ??= AllTrees.Any(tree => LoadsTypesByName(tree, cancellationToken));

    private bool UsesReflection() =>
        _usesReflection ??= context
            .Sources.AllCompilations.SelectMany(compilation => compilation.SyntaxTrees)
            .Any(tree => UsesReflection(tree, cancellationToken));

    /// <summary>Returns true if the code calls <c>GetType</c> with a name, which a setting can supply.</summary>
    private static bool LoadsTypesByName(SyntaxTree tree, CancellationToken cancellationToken) =>
        SyntaxNameIndex.Get(tree, cancellationToken).GetCalls("GetType").Any(call => call.ArgumentList.Arguments.Count > 0);

    private static bool UsesReflection(SyntaxTree tree, CancellationToken cancellationToken) =>
        IdentifierSearch.FindIdentifiers("Assembly", tree, cancellationToken).Any()
        || SyntaxNameIndex.Get(tree, cancellationToken).FindCallNames(ReflectionCallPatterns).Any();
}
