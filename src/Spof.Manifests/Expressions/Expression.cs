using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Represents an expression in HCL, Bicep or an ARM template.</summary>
internal abstract record Expression;

internal sealed record LiteralExpression(Value Value) : Expression;

internal sealed record VariableExpression(string Name) : Expression;

/// <summary>Represents access to an attribute or item. A safe access evaluates to null if it does not exist.</summary>
internal sealed record MemberAccessExpression(Expression Target, Expression Key, bool IsSafe = false) : Expression;

/// <summary>Represents a function call or an operator.</summary>
internal sealed record CallExpression(string Name, params Expression[] Arguments) : Expression
{
    /// <summary>The operator that concatenates the parts of an interpolated string.</summary>
    public const string InterpolationOperator = "${}";
}

internal sealed record ConditionalExpression(Expression Condition, Expression Then, Expression Else) : Expression;

/// <summary>Represents a list that is expanded into the enclosing list or argument list.</summary>
internal sealed record SpreadExpression(Expression List) : Expression;

internal sealed record ListExpression(IReadOnlyList<Expression> Items) : Expression;

internal sealed record ObjectExpression(IReadOnlyList<ObjectPropertySyntax> Properties) : Expression
{
    public ObjectPropertySyntax? this[string key] =>
        Properties.LastOrDefault(p => key.Equals((p.Key as LiteralExpression)?.Value.Text, StringComparison.OrdinalIgnoreCase));
}

/// <summary>Represents a property of an object expression.</summary>
/// <param name="Key">The key, or null if the value is an object whose properties are spread into this one.</param>
/// <param name="Value">The value.</param>
/// <param name="At">The source position, or null in a template that is built into this tool.</param>
internal sealed record ObjectPropertySyntax(Expression? Key, Expression Value, SourcePosition? At);

/// <summary>Represents the collection that a loop iterates over and the names of its key and item variables.</summary>
internal sealed record LoopClause(string? KeyName, string ItemName, Expression Source);

/// <summary>Represents a loop that builds a list or, if it has a key, an object. Grouping builds a list per key.</summary>
internal sealed record ForExpression(
    LoopClause Loop,
    Expression Body,
    Expression? Filter = null,
    Expression? Key = null,
    bool IsGrouped = false
) : Expression;

internal sealed record LambdaExpression(IReadOnlyList<string> Parameters, Expression Body) : Expression;

/// <summary>Represents the variables bound by enclosing loops and lambdas, as a linked list from the innermost.</summary>
internal sealed record BindingScope(string? Name, Value Value, BindingScope? Outer = null)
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
