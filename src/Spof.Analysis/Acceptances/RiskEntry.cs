using System.Globalization;

namespace Spof.Analysis.Acceptances;

/// <summary>An entry of <c>.spof/risks.yml</c>. It identifies a finding, the owner of the risk and an expiry date.</summary>
public sealed record RiskEntry
{
    /// <summary>The first 8 or more digits of the finding's fingerprint, or null when the rule and node identify it.</summary>
    public string? FingerprintPrefix { get; init; }

    public string? Rule { get; init; }

    /// <summary>The ID, alias, name or unique suffix of the node.</summary>
    public string? Node { get; init; }

    /// <summary>The names or IDs of the entry points whose outage is accepted. Empty means all.</summary>
    public ImmutableArray<string> EntryPoints { get; init; } = [];

    public required string Owner { get; init; }

    public required string Reason { get; init; }

    /// <summary>The last day on which the acceptance is valid.</summary>
    public required DateOnly ExpiryDate { get; init; }

    public string? Ticket { get; init; }

    public required SourcePosition Location { get; init; }

    /// <summary>The maximum number of days for which a risk can be accepted.</summary>
    private const int MaxAcceptanceDays = 365;

    /// <summary>A description of the accepted finding, for use in messages.</summary>
    public string FindingDescription => FingerprintPrefix ?? $"{Rule} of '{Node}'";

    /// <summary>Parses and validates the expiry date of an acceptance.</summary>
    /// <exception cref="SettingsException">The text is not a date, or the date is too far in the future.</exception>
    public static DateOnly ParseExpiryDate(string text, SourcePosition location, DateOnly today)
    {
        if (!DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var expiryDate))
        {
            throw new SettingsException(location, $"'until' is not a date; write it as 2027-03-31");
        }

        if (expiryDate.DayNumber - today.DayNumber > MaxAcceptanceDays)
        {
            throw new SettingsException(location, $"'until' is more than {MaxAcceptanceDays} days away");
        }

        return expiryDate;
    }
}

/// <summary>The contents of <c>.spof/risks.yml</c>.</summary>
/// <param name="Entries">The valid entries, in file order.</param>
/// <param name="Remarks">One remark for each invalid entry, naming the invalid field.</param>
public sealed record AcceptedRisks(ImmutableArray<RiskEntry> Entries, ImmutableArray<SettingRemark> Remarks)
{
    public static AcceptedRisks None { get; } = new([], []);

    /// <summary>True when all acceptances are ignored, including those in code and manifests.</summary>
    public bool ShouldIgnoreAcceptances { get; init; }

    /// <summary>True when only part of the system is analyzed, so an entry without a finding is not necessarily stale.</summary>
    public bool IsPartialAnalysis { get; init; }

    /// <summary>Creates the remark for an entry that is invalid because of <paramref name="problem"/>.</summary>
    public static SettingRemark CreateInvalidEntryRemark(SettingsException problem) =>
        new(problem.At, "the acceptance is invalid: " + problem.Problem);
}
