namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Splits a call chain that contains <c>AddServiceDiscovery</c> into statements so that resilience is added first. That order
/// does not compile in a single chain, because adding the resilience handler returns a different builder type.
/// </summary>
internal static class DiscoveryOrder
{
    private const string Discovery = "AddServiceDiscovery";

    public static bool Holds(IEnumerable<InvocationExpressionSyntax> links) =>
        links.Any(l => BuilderChainSyntax.NameOf(l) == Discovery);

    /// <summary>Returns the statements that replace the chain, or null if the chain does not add service discovery.</summary>
    /// <param name="chain">The outermost call of the chain.</param>
    /// <param name="isResilience">Identifies the resilience call. That call and those after it are moved first.</param>
    /// <param name="added">Appends a resilience call to a builder, or null if the chain already has one.</param>
    /// <param name="model">The semantic model of the document.</param>
    public static IReadOnlyList<StatementSyntax>? Statements(
        InvocationExpressionSyntax chain,
        Func<InvocationExpressionSyntax, bool> isResilience,
        Func<ExpressionSyntax, ExpressionSyntax>? added,
        SemanticModel model
    )
    {
        var (head, links) = BuilderChainSyntax.Links(chain);
        var discovery = links.FindIndex(l => BuilderChainSyntax.NameOf(l) == Discovery);
        if (discovery < 0)
        {
            return null;
        }

        var statements = new List<StatementSyntax>();
        var before = links.Take(discovery).ToList();
        ExpressionSyntax builder = head.WithoutTrivia();
        if (before.Count > 0 || head is not IdentifierNameSyntax)
        {
            var name = FreeName(chain, model);
            var start = before.Count == 0 ? head.WithoutTrivia() : ((ExpressionSyntax)before[before.Count - 1]).WithoutTrivia();
            statements.Add(Statement($"var {name} = {start.ToFullString()};"));
            builder = SyntaxFactory.IdentifierName(name);
        }

        var from = links.FindIndex(discovery, l => isResilience(l));
        var resilience = from < 0 ? [] : links.Skip(from).ToList();
        var rest = links.Skip(discovery).Take((from < 0 ? links.Count : from) - discovery).ToList();
        var first = added is null ? BuilderChainSyntax.Apply(builder, resilience) : added(builder);
        statements.Add(Statement(first.ToFullString() + ";"));
        statements.Add(Statement(BuilderChainSyntax.Apply(builder, rest).ToFullString() + ";"));
        return statements;
    }

    private static StatementSyntax Statement(string text) => SyntaxFactory.ParseStatement(text);

    /// <summary>Returns a name for a client builder that no variable of the file has.</summary>
    public static string FreeName(SyntaxNode at, SemanticModel model)
    {
        const string name = "client";
        var taken = new HashSet<string>(model.LookupSymbols(at.SpanStart).Select(s => s.Name), StringComparer.Ordinal);
        taken.UnionWith(
            at.SyntaxTree.GetRoot().DescendantNodes().OfType<VariableDeclaratorSyntax>().Select(v => v.Identifier.ValueText)
        );
        return taken.Contains(name) ? Enumerable.Range(2, 1000).Select(i => name + i).First(n => !taken.Contains(n)) : name;
    }
}
