namespace SpofAnalyzers.State;

/// <content>
/// Bare keys and flags. By their types a set of processed messages and a set of texts that were logged once are the same; only a name tells that the
/// next request is decided by them. A name is no proof, so they are information.
/// </content>
internal sealed partial class StateDefinition
{
    private static readonly (string Word, string Meaning)[] Marks =
    [
        ("Idempotency", "the record of processed items"),
        ("Idempotent", "the record of processed items"),
        ("Processed", "the record of processed items"),
        ("Dedup", "the record of processed items"),
        ("Deduplication", "the record of processed items"),
        ("Nonce", "the record of used nonces"),
        ("Revoked", "the deny list"),
        ("Revocation", "the deny list"),
        ("Blacklist", "the deny list"),
        ("Blacklisted", "the deny list"),
        ("Blocklist", "the deny list"),
        ("RefreshToken", "the valid tokens"),
        ("ResetToken", "the valid tokens"),
        ("Otp", "the valid verification codes"),
        ("VerificationCode", "the valid verification codes"),
        ("Toggle", "the feature flag values"),
        ("FeatureFlag", "the feature flag values"),
    ];

    /// <summary>What the bare values of a member decide, by its name or that of its type; null for all others.</summary>
    private string? MeaningOf(StateMember member) =>
        member.Container is { } container && IsBare(container.Element) && (container.Key is null || IsIdentity(container.Key))
            ? Marks.FirstOrDefault(m => HasWord(member.Symbol.Name, m.Word) || HasWord(owner.Name, m.Word)).Meaning
            : null;

    private static bool IsBare(ITypeSymbol type) =>
        DomainContent.Unwrap(type) is var bare
        && (
            bare.SpecialType is SpecialType.System_String or SpecialType.System_Boolean or SpecialType.System_DateTime
            || bare.Name is "Guid" or "DateTimeOffset"
            || DomainContent.IsNumber(bare)
        );

    /// <summary>The key, or the item of a set, came from outside.</summary>
    private static InsertedContent ContentOfMark(StateUse use, ValueOrigins origins)
    {
        var mark = use.Key is null ? origins.OriginOfValues([.. use.Values]) : origins.OriginOfValues(use.Key);
        return mark.IsExternal && !mark.IsRead ? InsertedContent.Original : InsertedContent.None;
    }
}
