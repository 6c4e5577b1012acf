using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Represents a statement of a Go template.</summary>
internal abstract record TemplateStatement(SourcePosition At)
{
    public sealed record Text(SourcePosition At, string Content) : TemplateStatement(At);

    /// <summary>Represents an action that writes the value of its pipeline, unless the pipeline sets variables.</summary>
    public sealed record Action(SourcePosition At, TemplateExpression.Pipeline Pipeline) : TemplateStatement(At);

    /// <summary>Represents an <c>if</c>, <c>with</c> or <c>range</c> block.</summary>
    public sealed record Control(
        SourcePosition At,
        string Keyword,
        TemplateExpression.Pipeline Pipeline,
        List<TemplateStatement> Body,
        List<TemplateStatement> ElseBody
    ) : TemplateStatement(At);

    /// <summary>Represents a <c>break</c> or <c>continue</c> action.</summary>
    public sealed record Jump(SourcePosition At, bool IsBreak) : TemplateStatement(At);
}

/// <summary>Represents an expression of a Go template. The pipeline <c>a | f b</c> is stored as the call <c>f b a</c>.</summary>
internal abstract record TemplateExpression
{
    public sealed record Literal(Value Value) : TemplateExpression;

    public sealed record Dot : TemplateExpression;

    public sealed record Variable(string Name) : TemplateExpression;

    /// <summary>
    /// Represents a function call if the target is null; otherwise a key access or a method call on the target.
    /// </summary>
    public sealed record Call(TemplateExpression? Target, string Name, TemplateExpression[] Arguments) : TemplateExpression;

    public sealed record Pipeline(string[] Variables, bool IsDeclaration, TemplateExpression Value) : TemplateExpression;
}
