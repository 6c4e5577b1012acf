using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Represents a statement of a Go template.</summary>
internal abstract record Statement(SourcePosition At)
{
    public sealed record Text(SourcePosition At, string Content) : Statement(At);

    /// <summary>Represents an action that writes the value of its pipeline, unless the pipeline sets variables.</summary>
    public sealed record Action(SourcePosition At, Expression.Pipeline Pipeline) : Statement(At);

    /// <summary>Represents an <c>if</c>, <c>with</c> or <c>range</c> block.</summary>
    public sealed record Control(
        SourcePosition At,
        string Keyword,
        Expression.Pipeline Pipeline,
        List<Statement> Body,
        List<Statement> Otherwise
    ) : Statement(At);

    /// <summary>Represents a <c>break</c> or <c>continue</c> action.</summary>
    public sealed record Jump(SourcePosition At, bool IsBreak) : Statement(At);
}

/// <summary>Represents an expression of a Go template. The pipeline <c>a | f b</c> is stored as the call <c>f b a</c>.</summary>
internal abstract record Expression
{
    public sealed record Literal(Value Value) : Expression;

    public sealed record Dot : Expression;

    public sealed record Variable(string Name) : Expression;

    /// <summary>
    /// Represents a function call if the target is null; otherwise a key access or a method call on the target.
    /// </summary>
    public sealed record Call(Expression? Target, string Name, Expression[] Arguments) : Expression;

    public sealed record Pipeline(string[] Variables, bool Declares, Expression Value) : Expression;
}
