namespace SpofAnalyzers.Resilience;

/// <summary>
/// Finds the global aliases and subclasses of <c>HttpClient</c>, through which a file can use the type without naming it.
/// Matching is by syntax only, so it can include unrelated types.
/// </summary>
internal sealed class HttpClientAliases
{
    private const string HttpClientTypeName = "HttpClient";

    private readonly HashSet<string> _aliases = new(StringComparer.Ordinal);

    private HttpClientAliases(FactContext context, CancellationToken cancellationToken)
    {
        var candidateTrees = context
            .Sources.ReferencedCompilations.Concat(context.Sources.AnalyzedCompilations)
            .SelectMany(compilation => compilation.SyntaxTrees)
            .Where(tree => FileWordFilter.Get(tree, cancellationToken).MayMention(HttpClientTypeName));
        foreach (var tree in candidateTrees)
        {
            var declarations = tree.GetRoot(cancellationToken)
                .DescendantNodes(parent =>
                    parent is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax
                );
            foreach (var node in declarations)
            {
                if (
                    node is UsingDirectiveSyntax { Alias.Name.Identifier.ValueText: var alias, Name: { } target } directive
                    && directive.GlobalKeyword.IsKind(SyntaxKind.GlobalKeyword)
                    && SyntaxNameIndex.GetSimpleName(target) == HttpClientTypeName
                )
                {
                    _aliases.Add(alias);
                }

                HasSubclass |=
                    node is TypeDeclarationSyntax { BaseList: { } list }
                    && list.Types.Any(t => SyntaxNameIndex.GetSimpleName(t.Type) == HttpClientTypeName);
            }
        }
    }

    /// <summary>True if any file may use <c>HttpClient</c> without naming it.</summary>
    public bool HasAliasOrSubclass => HasSubclass || _aliases.Count > 0;

    /// <summary>The names of the global aliases.</summary>
    public IReadOnlyCollection<string> Names => _aliases;

    private bool HasSubclass { get; }

    public static HttpClientAliases Get(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new HttpClientAliases(c, cancellationToken));
}
