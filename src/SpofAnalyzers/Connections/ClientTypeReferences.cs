using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>Determines whether code references a type to obtain a client, not only to declare or register it.</summary>
internal static class ClientTypeReferences
{
    /// <summary>Returns true if any of the files references one of the types to obtain the client.</summary>
    public static bool IsAnyReferenced(
        IReadOnlyCollection<string> types,
        IEnumerable<SyntaxTree> trees,
        CancellationToken cancellationToken
    ) =>
        types.Count > 0
        && trees.Any(tree =>
            types.Any(type =>
                IdentifierSearch.FindIdentifiers(type, tree, cancellationToken).Any(m => !IsDeclarationOrRegistration(m, types))
            )
        );

    /// <summary>Returns true if any of the files names a type outside its declaration.</summary>
    public static bool IsReferencedOrRegistered(
        string type,
        IEnumerable<SyntaxTree> trees,
        CancellationToken cancellationToken
    ) =>
        trees
            .SelectMany(tree => IdentifierSearch.FindIdentifiers(type, tree, cancellationToken))
            .Any(m => !IsInDeclaration(m, [type]));

    private static bool IsInDeclaration(SimpleNameSyntax mention, IReadOnlyCollection<string> types) =>
        mention.Ancestors().OfType<BaseTypeDeclarationSyntax>().Any(d => types.Contains(d.Identifier.ValueText));

    /// <summary>Returns true if the reference is in the type's own declaration or in a client registration.</summary>
    private static bool IsDeclarationOrRegistration(SimpleNameSyntax mention, IReadOnlyCollection<string> types)
    {
        if (
            mention.FirstAncestorOrSelf<TypeArgumentListSyntax>()
                is { Parent: GenericNameSyntax { Identifier.ValueText: var method } }
            && (HttpMentions.IsRegistrationMethod(method) || method == "AddTypedClient")
        )
        {
            return true;
        }

        return IsInDeclaration(mention, types);
    }
}
