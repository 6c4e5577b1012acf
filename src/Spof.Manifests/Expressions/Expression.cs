using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Represents an expression in HCL, Bicep or an ARM template.</summary>
internal abstract record Expression;

internal sealed record Literal(Value Value) : Expression;

internal sealed record Variable(string Name) : Expression;

/// <summary>Represents access to an attribute or item. A safe access evaluates to null if it does not exist.</summary>
internal sealed record MemberAccess(Expression Target, Expression Key, bool IsSafe = false) : Expression;

/// <summary>Represents a function call or an operator.</summary>
internal sealed record Call(string Name, params Expression[] Arguments) : Expression
{
    /// <summary>The operator that concatenates the parts of an interpolated string.</summary>
    public const string Interpolate = "${}";
}

internal sealed record Conditional(Expression Condition, Expression Then, Expression Else) : Expression;

/// <summary>Represents a list that is expanded into the enclosing list or argument list.</summary>
internal sealed record Spread(Expression List) : Expression;

internal sealed record ListExpression(IReadOnlyList<Expression> Items) : Expression;

internal sealed record ObjectExpression(IReadOnlyList<Property> Properties) : Expression
{
    public Property? this[string key] =>
        Properties.LastOrDefault(p => key.Equals((p.Key as Literal)?.Value.Text, StringComparison.OrdinalIgnoreCase));
}

/// <summary>Represents a property of an object expression.</summary>
/// <param name="Key">The key, or null if the value is an object whose properties are spread into this one.</param>
/// <param name="Value">The value.</param>
/// <param name="At">The source position, or null in a template that is built into this tool.</param>
internal sealed record Property(Expression? Key, Expression Value, SourcePosition? At);

/// <summary>Represents the collection that a loop iterates over and the names of its key and item variables.</summary>
internal sealed record Loop(string? KeyName, string ItemName, Expression Source);

/// <summary>Represents a loop that builds a list or, if it has a key, an object. Grouping builds a list per key.</summary>
internal sealed record For(Loop Loop, Expression Body, Expression? Filter = null, Expression? Key = null, bool Groups = false)
    : Expression;

internal sealed record Lambda(IReadOnlyList<string> Parameters, Expression Body) : Expression;

/// <summary>Represents the variables bound by enclosing loops and lambdas, as a linked list from the innermost.</summary>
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
