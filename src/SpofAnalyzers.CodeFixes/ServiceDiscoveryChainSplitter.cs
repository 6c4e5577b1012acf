namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Splits a call chain that contains <c>AddServiceDiscovery</c> into statements so that resilience is added first. That order
/// does not compile in a single chain, because adding the resilience handler returns a different builder type.
/// </summary>
internal static class ServiceDiscoveryChainSplitter
{
    private const string DiscoveryMethodName = "AddServiceDiscovery";

    public static bool ContainsServiceDiscovery(IEnumerable<InvocationExpressionSyntax> calls) =>
        calls.Any(l => BuilderChainSyntax.GetMethodName(l) == DiscoveryMethodName);

    /// <summary>Returns the statements that replace the chain, or null if the chain does not add service discovery.</summary>
    /// <param name="chain">The outermost call of the chain.</param>
    /// <param name="isResilience">Identifies the resilience call. That call and those after it are moved first.</param>
    /// <param name="addResilience">Appends a resilience call to a builder, or null if the chain already has one.</param>
    /// <param name="model">The semantic model of the document.</param>
    public static IReadOnlyList<StatementSyntax>? SplitIntoStatements(
        InvocationExpressionSyntax chain,
        Func<InvocationExpressionSyntax, bool> isResilience,
        Func<ExpressionSyntax, ExpressionSyntax>? addResilience,
        SemanticModel model
    )
    {
        var (head, calls) = BuilderChainSyntax.SplitChain(chain);
        var discoveryIndex = calls.FindIndex(l => BuilderChainSyntax.GetMethodName(l) == DiscoveryMethodName);
        if (discoveryIndex < 0)
        {
            return null;
        }

        var statements = new List<StatementSyntax>();
        var callsBeforeDiscovery = calls.Take(discoveryIndex).ToList();
        ExpressionSyntax builder = head.WithoutTrivia();
        if (callsBeforeDiscovery.Count > 0 || head is not IdentifierNameSyntax)
        {
            var name = FindUnusedClientName(chain, model);
            var start =
                callsBeforeDiscovery.Count == 0
                    ? head.WithoutTrivia()
                    : ((ExpressionSyntax)callsBeforeDiscovery[callsBeforeDiscovery.Count - 1]).WithoutTrivia();
            statements.Add(ParseStatement($"var {name} = {start.ToFullString()};"));
            builder = SyntaxFactory.IdentifierName(name);
        }

        var resilienceIndex = calls.FindIndex(discoveryIndex, l => isResilience(l));
        var resilienceCalls = resilienceIndex < 0 ? [] : calls.Skip(resilienceIndex).ToList();
        var discoveryCalls = calls
            .Skip(discoveryIndex)
            .Take((resilienceIndex < 0 ? calls.Count : resilienceIndex) - discoveryIndex)
            .ToList();
        var resilienceChain = addResilience is null
            ? BuilderChainSyntax.RebuildChain(builder, resilienceCalls)
            : addResilience(builder);
        statements.Add(ParseStatement(resilienceChain.ToFullString() + ";"));
        statements.Add(ParseStatement(BuilderChainSyntax.RebuildChain(builder, discoveryCalls).ToFullString() + ";"));
        return statements;
    }

    private static StatementSyntax ParseStatement(string text) => SyntaxFactory.ParseStatement(text);

    /// <summary>Returns a name for a client builder that no variable of the file has.</summary>
    public static string FindUnusedClientName(SyntaxNode node, SemanticModel model)
    {
        const string name = "client";
        var taken = new HashSet<string>(model.LookupSymbols(node.SpanStart).Select(s => s.Name), StringComparer.Ordinal);
        taken.UnionWith(
            node.SyntaxTree.GetRoot().DescendantNodes().OfType<VariableDeclaratorSyntax>().Select(v => v.Identifier.ValueText)
        );
        return taken.Contains(name) ? Enumerable.Range(2, 1000).Select(i => name + i).First(n => !taken.Contains(n)) : name;
    }
}
