namespace Spof.Reporting;

/// <summary>Holds the text of one row of the failure mode table.</summary>
/// <param name="Row">The result of the analysis.</param>
/// <param name="Name">What fails, unique among all deployments.</param>
/// <param name="Why">The causes in a few words, such as "1 instance, no retries".</param>
/// <param name="Fix">The change to the user's system in a few words; empty if none is known.</param>
/// <param name="Risks">The open errors and warnings, starting with the one that the fix resolves.</param>
internal sealed record FailureModeCells(FailureModeRow Row, string Name, string Why, string Fix, List<Finding> Risks)
{
    public string Loss => Row.DescribeLoss();

    /// <summary>The guess that the row requires, such as "if 'web' runs Shop.Web"; null if there is none.</summary>
    public string? Condition => Row.Condition is { } premise ? $"if {premise}" : null;

    /// <summary>The causes, followed by the <see cref="Condition"/>.</summary>
    public string ConditionalWhy => Condition is null ? Why : $"{Why}, {Condition}";

    /// <summary>The line to change; null if the row has no error or warning.</summary>
    public SourcePosition? Location => Risks.FirstOrDefault()?.PrimaryEvidence?.At;

    /// <summary>True if the row has an error or a warning that no baseline contains.</summary>
    public bool IsNew => Risks.Exists(finding => !finding.IsInBaseline);

    /// <summary>The conclusion about the component together with its clients.</summary>
    public FailureModeStatus Status =>
        Risks.Max(finding => (FindingLevel?)finding.Level) switch
        {
            FindingLevel.Error => FailureModeStatus.Error,
            FindingLevel.Warning => FailureModeStatus.Warning,
            _ => Row.Status,
        };
}
