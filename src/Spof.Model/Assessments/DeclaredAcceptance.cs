namespace Spof.Model;

/// <summary>An accepted risk as it is written in the code or in a manifest, before validation.</summary>
/// <param name="Owner">The person or team that is responsible for the risk; null if none is specified.</param>
/// <param name="Reason">The reason for accepting the risk; null if none is specified.</param>
/// <param name="Until">The expiry date as it is written; null if none is specified.</param>
/// <param name="At">The location of the acceptance.</param>
public sealed record DeclaredAcceptance(string? Owner, string? Reason, string? Until, SourcePosition At)
{
    /// <summary>The ticket that tracks the fix; null if none is specified.</summary>
    public string? Ticket { get; init; }
}
