using Mono.Cecil;
using Spof.Code.Mapping;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Packages;

/// <summary>Finds the types and extension methods of a package that source code names. It needs no compilation, so it may find too many.</summary>
internal sealed class SourceMentions(IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
{
    private static readonly string[] MvcSetupMethods = ["AddControllers", "AddControllersWithViews", "AddMvc", "MapControllers"];

    private readonly Dictionary<string, bool> _mayImportByNamespace = [];
    private readonly Dictionary<string, SourcePosition?> _positionsByName = [];

    /// <summary>Returns the first mention of a type; null if there is none.</summary>
    public SourcePosition? FindType(TypeDefinition type) =>
        IsVisible(type)
            ? FindName(type.GetSimpleName()) ?? FindName(RouteNames.RemoveSuffix(type.GetSimpleName(), "Attribute"))
            : null;

    /// <summary>Returns the first mention of each public method of a static class.</summary>
    public IEnumerable<(MethodDefinition Method, SourcePosition Position)> FindStaticMethods(TypeDefinition type) =>
        from method in type is { IsAbstract: true, IsSealed: true } && IsVisible(type) ? type.Methods : []
        where method.IsPublic
        let position = HasExtensions(type) ? FindName(method.Name) : FindType(type)
        where position is not null && FindName(method.Name) is not null
        select (method, position);

    /// <summary>Returns the call that adds MVC if a type is a controller, because MVC also finds those of packages; otherwise null.</summary>
    public SourcePosition? FindControllerSetup(TypeDefinition type) =>
        type is { IsPublic: true, IsAbstract: false } && type.IsController()
            ? MvcSetupMethods.Select(FindName).FirstOrDefault(position => position is not null)
            : null;

    private static bool HasExtensions(TypeDefinition type) =>
        type.CustomAttributes.Any(attribute => attribute.AttributeType.Name == "ExtensionAttribute");

    private bool IsVisible(TypeDefinition type) =>
        type.IsPublic
        && _mayImportByNamespace.GetOrAdd(type.Namespace, name => name.Length == 0 || trees.Any(tree => MayImport(tree, name)));

    private bool MayImport(SyntaxTree tree, string name) =>
        name.Split('.').All(FileWordFilter.Get(tree, cancellationToken).MayMention);

    private SourcePosition? FindName(string name) =>
        _positionsByName.GetOrAdd(name, _ =>
            trees
                .SelectMany(tree => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken))
                .Select(mention => EvidenceMapper.ToEvidence(mention).At)
                .FirstOrDefault()
        );
}
