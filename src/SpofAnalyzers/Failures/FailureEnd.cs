namespace SpofAnalyzers.Failures;

/// <summary>Specifies where the exception of a remote call ends.</summary>
internal enum FailureEndKind
{
    /// <summary>The code does not show it.</summary>
    Unknown,

    /// <summary>It leaves the function at which the trace stops.</summary>
    Escapes,

    /// <summary>A handler catches it, and the function does not make the call again.</summary>
    Caught,

    /// <summary>A handler catches it, and the function makes the call again.</summary>
    Repeated,

    /// <summary>It stays in a task that nothing waits for, or a framework only logs it.</summary>
    Dropped,

    /// <summary>A field or property holds the faulted task or the lazy value.</summary>
    Stored,

    /// <summary>A framework or the runtime keeps it, and throws it again on each later use.</summary>
    Cached,

    /// <summary>It leaves <c>BackgroundService.ExecuteAsync</c>, or its handler stops the host.</summary>
    StopsHost,

    /// <summary>It leaves an <c>async void</c> function, a thread or a timer callback, and the runtime ends the process.</summary>
    Crashes,
}

/// <summary>Describes the end of an exception.</summary>
/// <param name="Kind">Where it ends.</param>
/// <param name="Failure">The failure, with its path up to there.</param>
internal sealed record FailureEnd(FailureEndKind Kind, RemoteFailure Failure)
{
    /// <summary>What crashes or keeps the exception, as a noun phrase such as "a timer callback"; otherwise null.</summary>
    public string? Place { get; init; }

    /// <summary>The member of <see cref="FailureEndKind.Stored"/>; otherwise null.</summary>
    public ISymbol? Member { get; init; }

    /// <summary>The catch clauses that have run, innermost first.</summary>
    public IReadOnlyList<ICatchClauseOperation> Handlers { get; init; } = [];

    /// <summary>True if a handler catches the exception, and its function then returns an error.</summary>
    public bool IsReported { get; init; }

    public bool EndsProcess => Kind is FailureEndKind.StopsHost or FailureEndKind.Crashes;
}
