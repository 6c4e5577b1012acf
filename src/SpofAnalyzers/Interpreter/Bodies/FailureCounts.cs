using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Interpreter;

/// <summary>Models counters and collection sizes after a failure. Handlers often count failures and throw later.</summary>
internal static class FailureCounts
{
    /// <summary>Every failure pass of a method searches the same blocks.</summary>
    private static readonly ConditionalWeakTable<SyntaxNode, IdentifierNameSyntax[]> Changes = new();

    /// <summary>A number that is at least 1.</summary>
    public static Value Positive { get; } = new MarkerValue(nameof(Positive));

    /// <summary>Compares a count with a constant. Returns null if the result is unknown.</summary>
    public static bool? Compare(Value left, BinaryOperatorKind comparison, Value right)
    {
        if (right is not Constant { Content: int bound })
        {
            return null;
        }

        if (left is Constant { Content: int number })
        {
            return Compare(number, comparison, bound);
        }

        var isDecidedByMinimum =
            bound < 1 || (bound == 1 && comparison is BinaryOperatorKind.GreaterThanOrEqual or BinaryOperatorKind.LessThan);
        return left == Positive && isDecidedByMinimum ? Compare(1, comparison, bound) : null;
    }

    /// <summary>Returns the locals that stay 0 during an outage, because only the rest of the failed call's try block increments them.</summary>
    public static IEnumerable<ILocalSymbol> FindSuccessCounters(SyntaxNode failedCall, MethodBody body)
    {
        var block = failedCall.FirstAncestorOrSelf<TryStatementSyntax>()?.Block;
        if (block is null || !block.Contains(failedCall) || !body.Syntax.Contains(block))
        {
            return [];
        }

        return FindChanges(block)
            .Where(name => name.SpanStart > failedCall.Span.End)
            .Select(name => body.Model.GetSymbolInfo(name).Symbol)
            .OfType<ILocalSymbol>()
            .Where(local => StartsAtZero(local, body))
            .Where(local => FindChanges(body.Syntax).Count(name => name.Identifier.ValueText == local.Name) == 1);
    }

    private static bool StartsAtZero(ILocalSymbol local, MethodBody body)
    {
        var declaration = CodeAccessLog.ReadSyntax(local.DeclaringSyntaxReferences[0]) as VariableDeclaratorSyntax;
        return declaration?.Initializer?.Value is LiteralExpressionSyntax { Token.Value: 0 } && body.Syntax.Contains(declaration);
    }

    private static IdentifierNameSyntax[] FindChanges(SyntaxNode code) =>
        Changes.GetValue(code, node =>
            [.. node.DescendantNodes(inner => inner is not TypeDeclarationSyntax).OfType<IdentifierNameSyntax>().Where(IsChanged)]
        );

    private static bool IsChanged(IdentifierNameSyntax name) =>
        name.Parent switch
        {
            AssignmentExpressionSyntax assignment => assignment.Left == name,
            ArgumentSyntax argument => !argument.RefKindKeyword.IsKind(SyntaxKind.None),
            var parent => parent
                is PrefixUnaryExpressionSyntax { OperatorToken.ValueText: "++" or "--" }
                    or PostfixUnaryExpressionSyntax { OperatorToken.ValueText: "++" or "--" },
        };

    private static bool? Compare(int left, BinaryOperatorKind comparison, int right) =>
        comparison switch
        {
            BinaryOperatorKind.Equals => left == right,
            BinaryOperatorKind.NotEquals => left != right,
            BinaryOperatorKind.LessThan => left < right,
            BinaryOperatorKind.LessThanOrEqual => left <= right,
            BinaryOperatorKind.GreaterThan => left > right,
            BinaryOperatorKind.GreaterThanOrEqual => left >= right,
            _ => null,
        };
}
