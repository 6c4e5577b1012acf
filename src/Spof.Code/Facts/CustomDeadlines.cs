using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;

namespace Spof.Code.Facts;

/// <summary>
/// Detects, by name only, whether a program ends some calls before the client timeout: with an expiring token, a request timeout
/// or a command timeout. The affected calls are not identified, so client timeouts then become upper bounds.
/// </summary>
internal static class CustomDeadlines
{
    private static readonly string[] DeadlineMethodNames =
    [
        "CancelAfter",
        "AddRequestTimeouts",
        "WithRequestTimeout",
        "SetCommandTimeout",
    ];

    /// <summary>The identifiers that can give a gRPC call a deadline. By default, a gRPC call has none.</summary>
    private static readonly string[] GrpcDeadlineNames =
    [
        "deadline",
        "Deadline",
        "CallOptions",
        "EnableCallContextPropagation",
        "AddInterceptor",
        "Intercept",
    ];

    public static IReadOnlyList<SyntaxTree> FindFiles(IEnumerable<SyntaxTree> trees, CancellationToken cancellationToken) =>
        [.. trees.Where(t => MayExistIn(t, cancellationToken))];

    /// <summary>Returns true if some gRPC calls may have a deadline.</summary>
    public static bool MayExistForGrpcIn(IEnumerable<SyntaxTree> trees, CancellationToken cancellationToken) =>
        trees.Any(t =>
            FileWordFilter.Get(t, cancellationToken) is var wordFilter && Array.Exists(GrpcDeadlineNames, wordFilter.MayMention)
        );

    public static bool MayExistIn(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        if (Array.Exists(DeadlineMethodNames, name => names.GetCalls(name).Count > 0))
        {
            return true;
        }

        if (names.GetObjectCreations("CancellationTokenSource").Any(c => c.ArgumentList?.Arguments.Count > 0))
        {
            return true;
        }

        var maySetCommandTimeout =
            names.GetAssignments("CommandTimeout").Count > 0
            || FileWordFilter.Get(tree, cancellationToken).MayMention("commandTimeout");
        return maySetCommandTimeout || names.GetCalls("WaitAsync").Any(IsChainedToCall);

        static bool IsChainedToCall(InvocationExpressionSyntax call) =>
            call.Expression is MemberAccessExpressionSyntax { Expression: InvocationExpressionSyntax };
    }
}
