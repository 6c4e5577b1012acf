using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>A part of a template of Go's <c>text/template</c>.</summary>
internal abstract record Statement(SourcePosition At)
{
    public sealed record Text(SourcePosition At, string Content) : Statement(At);

    /// <summary>Writes the value of its pipeline, unless that sets variables.</summary>
    public sealed record Action(SourcePosition At, Expression.Pipeline Pipeline) : Statement(At);

    /// <summary><c>if</c>, <c>with</c> or <c>range</c>.</summary>
    public sealed record Control(
        SourcePosition At,
        string Keyword,
        Expression.Pipeline Pipeline,
        List<Statement> Body,
        List<Statement> Otherwise
    ) : Statement(At);

    /// <summary><c>break</c> or <c>continue</c>.</summary>
    public sealed record Jump(SourcePosition At, bool IsBreak) : Statement(At);
}

/// <summary>What has a value. <c>a | f b</c> is kept as <c>f b a</c>.</summary>
internal abstract record Expression
{
    public sealed record Literal(Value Value) : Expression;

    public sealed record Dot : Expression;

    public sealed record Variable(string Name) : Expression;

    /// <summary>A function where there is no target; else a key or a method of the target.</summary>
    public sealed record Call(Expression? Target, string Name, Expression[] Arguments) : Expression;

    public sealed record Pipeline(string[] Variables, bool Declares, Expression Value) : Expression;
}
