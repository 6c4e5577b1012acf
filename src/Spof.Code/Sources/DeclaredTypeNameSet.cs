using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Spof.Code.Sources;

/// <summary>Tracks the names of the top-level types that syntax trees declare, without semantic analysis.</summary>
internal sealed class DeclaredTypeNameSet
{
    /// <summary>Maps each qualified type name and arity to whether all declarations of the type are partial.</summary>
    private readonly Dictionary<string, bool> _isPartialByTypeName = new(StringComparer.Ordinal);

    public static DeclaredTypeNameSet FromSyntaxTrees(IEnumerable<SyntaxTree> trees)
    {
        var types = new DeclaredTypeNameSet();
        foreach (var tree in trees)
        {
            types.TryAdd(tree);
        }

        return types;
    }

    /// <summary>Adds the types of a tree. Adds nothing and returns false if one conflicts with an existing type.</summary>
    public bool TryAdd(SyntaxTree tree)
    {
        var declaredInTree = new Dictionary<string, bool>(StringComparer.Ordinal);
        var topLevelMembers = tree.GetRoot()
            .DescendantNodes(n => n is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax)
            .OfType<MemberDeclarationSyntax>();
        foreach (var member in topLevelMembers)
        {
            if (GetQualifiedTypeName(member) is { } name)
            {
                declaredInTree[name] =
                    member.Modifiers.Any(m => m.ValueText == "partial") && declaredInTree.GetValueOrDefault(name, true);
            }
        }

        // Two declarations of the same type are allowed only if both are partial.
        var hasConflict = declaredInTree.Any(declared =>
            _isPartialByTypeName.TryGetValue(declared.Key, out var isExistingPartial) && !(isExistingPartial && declared.Value)
        );
        if (hasConflict)
        {
            return false;
        }

        foreach (var (name, isPartial) in declaredInTree)
        {
            _isPartialByTypeName[name] = isPartial;
        }

        return true;
    }

    private static string? GetQualifiedTypeName(MemberDeclarationSyntax member)
    {
        var (name, arity) = member switch
        {
            TypeDeclarationSyntax type => (type.Identifier.ValueText, type.TypeParameterList?.Parameters.Count ?? 0),
            EnumDeclarationSyntax type => (type.Identifier.ValueText, 0),
            DelegateDeclarationSyntax type => (type.Identifier.ValueText, type.TypeParameterList?.Parameters.Count ?? 0),
            _ => (null, 0),
        };
        if (name is null)
        {
            return null;
        }

        var namespaces = member.Ancestors().OfType<BaseNamespaceDeclarationSyntax>().Reverse().Select(n => n.Name.ToString());
        return string.Join('.', namespaces.Append(name)) + "`" + arity;
    }
}
