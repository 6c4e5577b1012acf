namespace SpofAnalyzers.Entries;

/// <summary>
/// A context that a generic method registers (<c>AddDbContext&lt;TContext></c>) is, in each program, the type that the program calls the method
/// with.
/// </summary>
internal static class GenericSetup
{
    public static IReadOnlyList<CalledDependency> Close(
        IReadOnlyList<CalledDependency> dependencies,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    ) =>
        [
            .. dependencies.Select(d =>
                TypeParameterOf(d, cancellationToken) is var (method, at)
                    ? d with
                    {
                        TypeNames = [.. ArgumentsOf(method, at, trees, cancellationToken)],
                    }
                    : d
            ),
        ];

    /// <summary>The generic method around the line that makes the client, and which of its type parameters the client is; null for any other client.</summary>
    private static (MethodDeclarationSyntax Method, int At)? TypeParameterOf(
        CalledDependency dependency,
        CancellationToken cancellationToken
    )
    {
        if (dependency is not { TypeNames: { Count: 1 } names, MadeAt: { SourceTree: { } tree, SourceSpan: var span } })
        {
            return null;
        }

        var method = tree.GetRoot(cancellationToken)
            .FindNode(span)
            .Ancestors()
            .OfType<MethodDeclarationSyntax>()
            .FirstOrDefault();
        var parameters = method?.TypeParameterList?.Parameters.Select(p => p.Identifier.ValueText).ToList();
        var at = parameters?.IndexOf(names.First()) ?? -1;
        return at < 0 ? null : (method!, at);
    }

    private static IEnumerable<string> ArgumentsOf(
        MethodDeclarationSyntax method,
        int at,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    ) =>
        (
            from tree in trees
            from call in TreeNames.NamesInFile(tree, cancellationToken).Calls(method.Identifier.ValueText)
            let written = RegistrationReader.TypeArgumentsOf(call)?.Arguments
            where written?.Count > at
            select TreeNames.NameOf(written.Value[at])
        )
            .OfType<string>()
            .Distinct();
}
