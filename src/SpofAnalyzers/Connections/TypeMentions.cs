using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>Determines whether code references a type to obtain a client, not only to declare or register it.</summary>
internal static class TypeMentions
{
    /// <summary>Returns true if any of the files references one of the types to obtain the client.</summary>
    public static bool Exist(
        IReadOnlyCollection<string> types,
        IEnumerable<SyntaxTree> trees,
        CancellationToken cancellationToken
    ) =>
        types.Count > 0
        && trees.Any(tree =>
            types.Any(type => NameMentions.MentionsOfName(type, tree, cancellationToken).Any(m => !IsOwn(m, types)))
        );

    /// <summary>Returns true if the reference is in the type's own declaration or in a client registration.</summary>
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
