namespace Spof.Analysis.Acceptances;

/// <summary>
/// Validates an <c>[AcceptSpof]</c> attribute or a manifest comment by the rules of <c>.spof/risks.yml</c>, which require an
/// owner, a reason and an expiry date.
/// </summary>
internal static class InlineAcceptanceConverter
{
    /// <exception cref="SettingsException">A field is missing or invalid.</exception>
    public static RiskEntry ToRiskEntry(DeclaredAcceptance stated, Finding finding, DateOnly today) =>
        new()
        {
            FingerprintPrefix = finding.Fingerprint,
            Owner = stated.Owner ?? throw CreateMissingFieldException(stated, "Owner"),
            Reason = stated.Reason ?? throw CreateMissingFieldException(stated, "Reason"),
            ExpiryDate = RiskEntry.ParseExpiryDate(
                stated.Until ?? throw CreateMissingFieldException(stated, "Until"),
                stated.At,
                today
            ),
            Ticket = stated.Ticket,
            Location = stated.At,
        };

    private static SettingsException CreateMissingFieldException(DeclaredAcceptance stated, string field) =>
        new(stated.At, $"'{field}' is missing");
}
