namespace SpofAnalyzers.Connections;

/// <summary>Infers when an injected connection is used from the locations that reference its type.</summary>
internal static class TypeReferencePhase
{
    /// <summary>
    /// Returns <see cref="UsePhase.Background"/> if only the program's hosted services reference the type. Returns null if other
    /// code references it or other programs may. Services resolved during startup are ignored.
    /// </summary>
    public static UsePhase? InferPhase(
        IOperation operation,
        INamedTypeSymbol? contextType,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        string[] names = [];
        if (contextType is not null)
        {
            names = [contextType.Name];
        }
        else if (operation is IInvocationOperation { TargetMethod: { } method })
        {
            names = context.Options.Models.FindConnectionApi(method)?.Library.UsageNames ?? [];
        }
        if (names.Length == 0 || context.Compilation.Options.OutputKind == OutputKind.DynamicallyLinkedLibrary)
        {
            return null;
        }

        var referencedProjectTrees = context.Sources.ReferencedCompilations.SelectMany(c => c.SyntaxTrees);
        if (referencedProjectTrees.SelectMany(t => FindTypeReferences(names, t, cancellationToken)).Any())
        {
            return null;
        }

        var isUsedByHostedService = false;
        var mentions = context.Trees.SelectMany(t => FindTypeReferences(names, t, cancellationToken));
        foreach (var mention in mentions)
        {
            if (IsInHostedService(mention, context, cancellationToken))
            {
                isUsedByHostedService = true;
            }
            else if (!IsResolvedAtStartup(mention, context, cancellationToken))
            {
                return null;
            }
        }

        return isUsedByHostedService ? UsePhase.Background : null;
    }

    /// <summary>Returns the references to the types, except in their own declarations and in registrations.</summary>
    private static IEnumerable<SimpleNameSyntax> FindTypeReferences(
        string[] names,
        SyntaxTree tree,
        CancellationToken cancellationToken
    ) =>
        names
            .SelectMany(n => IdentifierSearch.FindIdentifiers(n, tree, cancellationToken))
            .Where(m => !IsInsideOwnDeclaration(m, names) && !IsRegistration(m));

    private static bool IsInsideOwnDeclaration(SyntaxNode mention, string[] names) =>
        mention.Ancestors().OfType<BaseTypeDeclarationSyntax>().Any(d => names.Contains(d.Identifier.ValueText));

    private static bool IsRegistration(SyntaxNode mention) =>
        mention.Parent is TypeArgumentListSyntax { Parent: GenericNameSyntax { Identifier.ValueText: var method } }
        && (method.StartsWith("Add", StringComparison.Ordinal) || method.StartsWith("TryAdd", StringComparison.Ordinal));

    private static bool IsInHostedService(SyntaxNode mention, FactContext context, CancellationToken cancellationToken) =>
        mention.FirstAncestorOrSelf<TypeDeclarationSyntax>() is { } declaration
        && context.GetSemanticModel(mention.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken) is INamedTypeSymbol type
        && CodePhase.IsHostedService(type);

    private static bool IsResolvedAtStartup(SyntaxNode mention, FactContext context, CancellationToken cancellationToken) =>
        mention.FirstAncestorOrSelf<TypeArgumentListSyntax>()?.FirstAncestorOrSelf<InvocationExpressionSyntax>() is { } call
        && context.GetSemanticModel(mention.SyntaxTree).GetOperation(call, cancellationToken) is { } operation
        && CodePhase.GetPhase(operation, context, cancellationToken) == UsePhase.Startup;
}
