namespace SpofAnalyzers.Rules;

/// <summary>
/// Records the vendor SDKs that the compilation calls inside a Polly policy or pipeline. A vendor is identified by its root
/// namespace.
/// </summary>
internal sealed class PollyWrappedSdkIndex
{
    private static readonly string[] ExecuteMethodNames =
    [
        "Execute",
        "ExecuteAsync",
        "ExecuteAndCapture",
        "ExecuteAndCaptureAsync",
        "ExecuteOutcomeAsync",
    ];

    private readonly HashSet<string> _rootNamespaces = new(StringComparer.Ordinal);
    private bool _isSearchIncomplete;

    public static PollyWrappedSdkIndex GetOrCreate(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => Build(c, cancellationToken));

    /// <summary>
    /// Returns true if a pipeline calls a client of the vendor. Also returns true if the search reached its limit and may have
    /// missed one.
    /// </summary>
    public bool MayContain(string rootNamespace) => _isSearchIncomplete || _rootNamespaces.Contains(rootNamespace);

    private static PollyWrappedSdkIndex Build(FactContext context, CancellationToken cancellationToken)
    {
        var index = new PollyWrappedSdkIndex();
        foreach (var tree in context.Trees)
        {
            var wordFilter = FileWordFilter.Get(tree, cancellationToken);
            var executeCalls = ExecuteMethodNames
                .Where(wordFilter.MayMention)
                .SelectMany(name => SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(name));
            foreach (var syntax in executeCalls)
            {
                if (
                    context.GetSemanticModel(tree).GetOperation(syntax, cancellationToken) is IInvocationOperation execution
                    && execution.TargetMethod.ContainingType.IsInNamespace("Polly")
                )
                {
                    foreach (var argument in execution.Arguments)
                    {
                        if (SourceOperations.Get(context).GetDelegateBody(argument.Value, cancellationToken) is { } body)
                        {
                            index.AddVendors(body, context, cancellationToken);
                        }
                    }
                }
            }
        }

        return index;
    }

    private void AddVendors(IOperation body, FactContext context, CancellationToken cancellationToken)
    {
        var bodies = Callees.Get(context).Search([body], Callees.GetCalls, cancellationToken);
        foreach (var call in bodies.GetNodes().SelectMany(Callees.GetCalls))
        {
            ITypeSymbol?[] usedTypes = [call.TargetMethod.ContainingType, call.GetReceiver()?.UnwrapConversionsAndAwaits().Type];
            _rootNamespaces.UnionWith(usedTypes.Select(GetRootNamespace).OfType<string>());
        }

        _isSearchIncomplete |= bodies.IsCutShort;
    }

    private static string? GetRootNamespace(ITypeSymbol? type) =>
        type?.ContainingNamespace is { IsGlobalNamespace: false } inner ? inner.ToDisplayString().Split('.')[0] : null;
}
