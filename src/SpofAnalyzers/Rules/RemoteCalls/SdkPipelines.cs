namespace SpofAnalyzers.Rules;

/// <summary>
/// Records the vendor SDKs that the compilation calls inside a Polly policy or pipeline. A vendor is identified by its root
/// namespace.
/// </summary>
internal sealed class SdkPipelines
{
    private static readonly string[] Executions =
    [
        "Execute",
        "ExecuteAsync",
        "ExecuteAndCapture",
        "ExecuteAndCaptureAsync",
        "ExecuteOutcomeAsync",
    ];

    private readonly HashSet<string> _roots = new(StringComparer.Ordinal);
    private bool _isCutShort;

    public static SdkPipelines PipelinesInCompilation(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => Find(c, cancellationToken));

    /// <summary>Returns true if a pipeline calls a client of the vendor, or runs more code than was searched.</summary>
    public bool MayContain(string root) => _isCutShort || _roots.Contains(root);

    private static SdkPipelines Find(FactContext context, CancellationToken cancellationToken)
    {
        var pipelines = new SdkPipelines();
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            var summary = TreeSummary.SummaryOfFile(tree, cancellationToken);
            foreach (
                var syntax in Executions
                    .Where(summary.MayMention)
                    .SelectMany(e => TreeNames.NamesInFile(tree, cancellationToken).Calls(e))
            )
            {
                if (
                    context.Model(tree).GetOperation(syntax, cancellationToken) is IInvocationOperation execution
                    && execution.TargetMethod.ContainingType.IsInNamespace("Polly")
                )
                {
                    foreach (var argument in execution.Arguments)
                    {
                        if (SourceBodies.BodiesInCompilation(context).OfDelegate(argument.Value, cancellationToken) is { } body)
                        {
                            pipelines.AddVendors(body, context, cancellationToken);
                        }
                    }
                }
            }
        }

        return pipelines;
    }

    private void AddVendors(IOperation body, FactContext context, CancellationToken cancellationToken)
    {
        var bodies = Callees.Get(context).Search([body], Callees.GetCalls, cancellationToken);
        foreach (var call in bodies.GetNodes().SelectMany(Callees.GetCalls))
        {
            _roots.UnionWith(
                new[] { call.TargetMethod.ContainingType, call.Receiver()?.Core().Type }.Select(GetRootNamespace).OfType<string>()
            );
        }

        _isCutShort |= bodies.IsCutShort;
    }

    private static string? GetRootNamespace(ITypeSymbol? type) =>
        type?.ContainingNamespace is { IsGlobalNamespace: false } inner ? inner.ToDisplayString().Split('.')[0] : null;
}
