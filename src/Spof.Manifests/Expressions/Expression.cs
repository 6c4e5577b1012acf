using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>An expression of HCL, Bicep or ARM JSON.</summary>
internal abstract record Expression;

internal sealed record Literal(Value Value) : Expression;

internal sealed record Variable(string Name) : Expression;

/// <summary>An attribute or an item; a safe access gives null where there is none.</summary>
internal sealed record MemberAccess(Expression Target, Expression Key, bool IsSafe = false) : Expression;

/// <summary>A function or an operator.</summary>
internal sealed record Call(string Name, params Expression[] Arguments) : Expression
{
    /// <summary>The operator that joins the parts of a text.</summary>
    public const string Interpolate = "${}";
}

internal sealed record Conditional(Expression Condition, Expression Then, Expression Else) : Expression;

/// <summary>The items of a list, as items or arguments.</summary>
internal sealed record Spread(Expression List) : Expression;

internal sealed record ListExpression(IReadOnlyList<Expression> Items) : Expression;

internal sealed record ObjectExpression(IReadOnlyList<Property> Properties) : Expression
{
    public Property? this[string key] =>
        Properties.LastOrDefault(p => key.Equals((p.Key as Literal)?.Value.Text, StringComparison.OrdinalIgnoreCase));
}

/// <param name="Key">Null where the value is an object whose properties are taken over.</param>
/// <param name="Value">The value.</param>
/// <param name="At">Null in what the tool brings along.</param>
internal sealed record Property(Expression? Key, Expression Value, SourcePosition? At);

/// <summary>What a loop runs over, and what it calls the index or key and the item.</summary>
internal sealed record Loop(string? KeyName, string ItemName, Expression Source);

/// <summary>Makes a list or, with a key, an object; one that groups holds a list for each key.</summary>
internal sealed record For(Loop Loop, Expression Body, Expression? Filter = null, Expression? Key = null, bool Groups = false)
    : Expression;

internal sealed record Lambda(IReadOnlyList<string> Parameters, Expression Body) : Expression;

/// <summary>The names that loops and lambdas around an expression bind, the innermost first.</summary>
internal sealed record Scope(string? Name, Value Value, Scope? Outer = null)
{
    public Value? Find(string name)
    {
        var scope = this;
        while (scope is not null && scope.Name != name)
        {
            scope = scope.Outer;
        }

        return scope?.Value;
    }
}
