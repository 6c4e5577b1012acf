namespace SpofAnalyzers.Interpreter;

/// <summary>Specifies the reasons on which a later decision depends.</summary>
internal enum ReasonKind
{
    Other,
    FallbackCall,
    NotAwaited,
    Handled,
    Outbox,
    MissingPackage,
}

/// <summary>Explains why a call is not a hard dependency, or why it is unresolved.</summary>
/// <param name="Text">A clause for the user.</param>
/// <param name="Kind">What the reason means to the analysis.</param>
internal sealed record CallReason(string Text, ReasonKind Kind)
{
    public static CallReason FallbackCall { get; } =
        new("it is called only after another call has failed", ReasonKind.FallbackCall);

    public static CallReason NotAwaited { get; } = new("the call does not wait for a response", ReasonKind.NotAwaited);

    public static CallReason Queued { get; } =
        new("the call only queues the message, which a long outage or a restart loses", ReasonKind.NotAwaited);

    public static CallReason Handled { get; } =
        new("its failure is handled, and the work continues without it", ReasonKind.Handled);

    public static CallReason Outbox { get; } =
        new("an outbox keeps the messages until the broker is available", ReasonKind.Outbox);

    /// <summary>The type or package that an unresolved call belongs to; null if that is unknown.</summary>
    public string? Client { get; init; }

    /// <summary>Explains an unresolved call into a package that was not found.</summary>
    public static CallReason InMissingPackage(string text, string? client = null) =>
        new(text, ReasonKind.MissingPackage) { Client = client };

    /// <summary>Explains an unresolved call of a type or package.</summary>
    public static CallReason OfClient(string client, string text) => new(text, ReasonKind.Other) { Client = client };

    public static implicit operator CallReason(string text) => new(text, ReasonKind.Other);
}
