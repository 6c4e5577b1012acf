namespace Spof.Analysis.Acceptances;

/// <summary>
/// Validates an <c>[AcceptSpof]</c> attribute or a manifest comment by the rules of <c>.spof/risks.yml</c>, which require an
/// owner, a reason and an expiry date.
/// </summary>
internal static class StatedRisk
{
    /// <exception cref="SettingsException">A field is missing or invalid.</exception>
    public static RiskEntry RiskOfStated(StatedAcceptance stated, Finding finding, DateOnly today) =>
        new()
        {
            Finding = finding.Fingerprint,
            Owner = stated.Owner ?? throw Missing(stated, "Owner"),
            Reason = stated.Reason ?? throw Missing(stated, "Reason"),
            Until = RiskEntry.LastDay(stated.Until ?? throw Missing(stated, "Until"), stated.At, today),
            Ticket = stated.Ticket,
            At = stated.At,
        };

    private static SettingsException Missing(StatedAcceptance stated, string field) => new(stated.At, $"'{field}' is missing");
}
