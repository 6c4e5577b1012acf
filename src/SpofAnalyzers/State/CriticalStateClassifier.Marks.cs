namespace SpofAnalyzers.State;

/// <content>
/// Detects collections of simple keys and flags by their names. A set of processed message IDs, which later requests rely on, has
/// the same type as a set that only prevents repeated log messages. Because only the name tells them apart, such findings are
/// informational.
/// </content>
internal sealed partial class CriticalStateClassifier
{
    private static readonly (string Word, string Meaning)[] DescriptionsByNameWord =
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

    /// <summary>
    /// Describes a collection of simple values based on the member or type name. Returns null if no word matches.
    /// </summary>
    private string? DescribeByName(StateMember member)
    {
        if (member.Container is not { } container || !IsSimpleValueType(container.ElementType))
        {
            return null;
        }

        if (container.KeyType is not null && !CanBeEntityIdType(container.KeyType))
        {
            return null;
        }

        var match = DescriptionsByNameWord.FirstOrDefault(m =>
            ContainsWord(member.Symbol.Name, m.Word) || ContainsWord(owner.Name, m.Word)
        );
        return match.Meaning;
    }

    private static bool IsSimpleValueType(ITypeSymbol type) =>
        DomainTypeClassifier.UnwrapNullable(type) is var underlyingType
        && (
            underlyingType.SpecialType is SpecialType.System_String or SpecialType.System_Boolean or SpecialType.System_DateTime
            || underlyingType.Name is "Guid" or "DateTimeOffset"
            || DomainTypeClassifier.IsNumericType(underlyingType)
        );

    /// <summary>Classifies an insertion as original data if its key, or the item of a set, comes from external input.</summary>
    private static InsertedDataKind ClassifyKeyInsertion(StateUse use, ValueOriginTracer origins)
    {
        var keyOrigin = use.Key is null ? origins.TraceOrigin([.. use.Values]) : origins.TraceOrigin(use.Key);
        return keyOrigin.HasExternalInput && !keyOrigin.IsReadFromStore ? InsertedDataKind.Original : InsertedDataKind.None;
    }
}
