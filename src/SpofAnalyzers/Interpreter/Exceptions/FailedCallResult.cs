namespace SpofAnalyzers.Interpreter;

/// <summary>Specifies the effect of a failed call on the calling function.</summary>
internal enum CallOutcome
{
    /// <summary>No handler catches the exception.</summary>
    Propagates,

    /// <summary>The function continues with a fallback.</summary>
    Substitutes,

    /// <summary>A handler catches the exception, but the function still throws or returns an error.</summary>
    Rethrows,

    /// <summary>The code does not show whether the function fails.</summary>
    Unknown,
}

/// <summary>Describes how a function continues after one of its calls has failed.</summary>
/// <param name="Outcome">The effect of the failure on the function.</param>
internal sealed record FailedCallResult(CallOutcome Outcome)
{
    /// <summary>The catch clauses around the call that run, innermost first.</summary>
    public IReadOnlyList<ICatchClauseOperation> Handlers { get; init; } = [];

    /// <summary>The full names of the exceptions that the function throws on every path; null if a path returns.</summary>
    public IReadOnlyList<string>? ThrownTypes { get; init; }

    /// <summary>True if the function makes the call again.</summary>
    public bool IsRepeated { get; init; }

    /// <summary>True if the function repeats the call for as long as it fails.</summary>
    public bool IsEndless { get; init; }

    /// <summary>The fallback result if it can signal failure (null, false, an empty string or collection), else null.</summary>
    public Value? FallbackResult { get; init; }
}
