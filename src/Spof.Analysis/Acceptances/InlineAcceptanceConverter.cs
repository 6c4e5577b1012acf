namespace Spof.Analysis.Acceptances;

/// <summary>
/// Validates an <c>[AcceptSpof]</c> attribute or a manifest comment by the rules of <c>.spof/risks.yml</c>, which require an
/// owner, a reason and an expiry date.
/// </summary>
internal static class InlineAcceptanceConverter
{
    /// <exception cref="SettingsException">A field is missing or invalid.</exception>
    public static RiskEntry ToRiskEntry(DeclaredAcceptance acceptance, Finding finding, DateOnly today) =>
        new()
        {
            FingerprintPrefix = finding.Fingerprint,
            Owner = acceptance.Owner ?? throw CreateMissingFieldException(acceptance, "Owner"),
            Reason = acceptance.Reason ?? throw CreateMissingFieldException(acceptance, "Reason"),
            ExpiryDate = RiskEntry.ParseExpiryDate(
                acceptance.Until ?? throw CreateMissingFieldException(acceptance, "Until"),
                acceptance.At,
                today
            ),
            Ticket = acceptance.Ticket,
            Location = acceptance.At,
        };

    private static SettingsException CreateMissingFieldException(DeclaredAcceptance acceptance, string field) =>
        new(acceptance.At, $"'{field}' is missing");
}
