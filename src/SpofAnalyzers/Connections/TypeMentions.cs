using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>Tells whether code writes a type to get hold of a client or connection, and not only to declare or register it.</summary>
internal static class TypeMentions
{
    /// <summary>True when one of the files writes one of the types to get hold of the client.</summary>
    public static bool Exist(
        IReadOnlyCollection<string> types,
        IEnumerable<SyntaxTree> trees,
        CancellationToken cancellationToken
    ) =>
        types.Count > 0
        && trees.Any(tree =>
            types.Any(type => NameMentions.MentionsOfName(type, tree, cancellationToken).Any(m => !IsOwn(m, types)))
        );

    /// <summary>Inside the declaration of one of the types, or a type argument of what registers clients.</summary>
    private static bool IsOwn(SimpleNameSyntax mention, IReadOnlyCollection<string> types)
    {
        if (
            mention.FirstAncestorOrSelf<TypeArgumentListSyntax>()
                is { Parent: GenericNameSyntax { Identifier.ValueText: var method } }
            && (HttpMentions.Registers(method) || method == "AddTypedClient")
        )
        {
            return true;
        }

        return mention.Ancestors().OfType<BaseTypeDeclarationSyntax>().Any(d => types.Contains(d.Identifier.ValueText));
    }
}
