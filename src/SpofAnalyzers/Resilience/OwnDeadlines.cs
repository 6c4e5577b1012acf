namespace SpofAnalyzers.Resilience;

/// <summary>
/// Tells, by names alone, whether a program ends some of its calls earlier than their clients do: with a token that expires, a time limit of
/// each request, or a timeout given to a command. Which calls these are is not followed, so the limits of all are then upper bounds.
/// </summary>
internal static class OwnDeadlines
{
    private static readonly string[] Calls = ["CancelAfter", "AddRequestTimeouts", "WithRequestTimeout", "SetCommandTimeout"];

    /// <summary>How a gRPC call gets a deadline; without one it has none.</summary>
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

    /// <summary>True when some gRPC calls may have a deadline.</summary>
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
