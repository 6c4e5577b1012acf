namespace SpofAnalyzers.Resilience;

/// <summary>
/// Detects, by name only, whether a program ends some calls before the client timeout: with an expiring token, a request timeout or
/// a command timeout. The affected calls are not identified, so all client timeouts then become upper bounds.
/// </summary>
internal static class OwnDeadlines
{
    private static readonly string[] Calls = ["CancelAfter", "AddRequestTimeouts", "WithRequestTimeout", "SetCommandTimeout"];

    /// <summary>The identifiers that can give a gRPC call a deadline. By default, a gRPC call has none.</summary>
    private static readonly string[] OfGrpc =
    [
        "deadline",
        "Deadline",
        "CallOptions",
        "EnableCallContextPropagation",
        "AddInterceptor",
        "Intercept",
    ];

    public static bool In(IEnumerable<SyntaxTree> trees, CancellationToken cancellationToken) =>
        trees.Any(t => In(t, cancellationToken));

    /// <summary>Returns true if some gRPC calls may have a deadline.</summary>
    public static bool OfGrpcIn(IEnumerable<SyntaxTree> trees, CancellationToken cancellationToken) =>
        trees.Any(t =>
            TreeSummary.SummaryOfFile(t, cancellationToken) is var summary && Array.Exists(OfGrpc, summary.MayMention)
        );

    private static bool In(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var names = TreeNames.NamesInFile(tree, cancellationToken);
        return Array.Exists(Calls, c => names.Calls(c).Count > 0)
            || names.Creations("CancellationTokenSource").Any(c => c.ArgumentList?.Arguments.Count > 0)
            || names.Assignments("CommandTimeout").Count > 0
            || TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention("commandTimeout")
            || names
                .Calls("WaitAsync")
                .Any(c => c.Expression is MemberAccessExpressionSyntax { Expression: InvocationExpressionSyntax });
    }
}
