namespace SpofAnalyzers.Entries;

/// <summary>Conditions of which some parts are known. Null stands for what is open.</summary>
internal static class Condition
{
    /// <param name="condition">Parts, joined by <c>!</c>, <c>&amp;&amp;</c> and <c>||</c>.</param>
    /// <param name="partHolds">What one part says.</param>
    public static bool? Holds(ExpressionSyntax condition, Func<ExpressionSyntax, bool?> partHolds) =>
        condition switch
        {
            ParenthesizedExpressionSyntax parenthesized => Holds(parenthesized.Expression, partHolds),
            PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalNotExpression } not => !Holds(not.Operand, partHolds),
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalAndExpression } and => Holds(and.Left, partHolds)
                & Holds(and.Right, partHolds),
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalOrExpression } or => Holds(or.Left, partHolds)
                | Holds(or.Right, partHolds),
            _ => partHolds(condition),
        };
}
