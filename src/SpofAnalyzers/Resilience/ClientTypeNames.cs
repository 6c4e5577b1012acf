namespace SpofAnalyzers.Resilience;

/// <summary>
/// Finds the global aliases and subclasses of <c>HttpClient</c>, through which a file can use the type without naming it. Matching
/// is by syntax only, so it can include unrelated types.
/// </summary>
internal sealed class ClientTypeNames
{
    private const string Client = "HttpClient";

    private readonly HashSet<string> _aliases = new(StringComparer.Ordinal);

    private ClientTypeNames(FactContext context, CancellationToken cancellationToken)
    {
        foreach (
            var tree in context
                .Sources.Referenced.Append(context.Compilation)
                .SelectMany(c => c.SyntaxTrees)
                .Where(t => TreeSummary.SummaryOfFile(t, cancellationToken).MayMention(Client))
        )
        {
            foreach (
                var node in tree.GetRoot(cancellationToken)
                    .DescendantNodes(n => n is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax)
            )
            {
                if (
                    node is UsingDirectiveSyntax { Alias.Name.Identifier.ValueText: var alias, Name: { } target } directive
                    && directive.GlobalKeyword.IsKind(SyntaxKind.GlobalKeyword)
                    && TreeNames.NameOf(target) == Client
                )
                {
                    _aliases.Add(alias);
                }

                HasDerived |=
                    node is TypeDeclarationSyntax { BaseList: { } list }
                    && list.Types.Any(t => TreeNames.NameOf(t.Type) == Client);
            }
        }
    }

    /// <summary>True if any file may use <c>HttpClient</c> without naming it.</summary>
    public bool MayBeAnywhere => HasDerived || _aliases.Count > 0;

    private bool HasDerived { get; }

    public static ClientTypeNames NamesInCompilation(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new ClientTypeNames(c, cancellationToken));

    public bool IsAlias(string name) => _aliases.Contains(name);
}
