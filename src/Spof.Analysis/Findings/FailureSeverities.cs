namespace Spof.Analysis.Findings;

/// <summary>Chooses the severity of a failure from its certainty, its effect and the tier of the affected entry point.</summary>
internal static class FailureSeverities
{
    public const string LowConfidenceReason = "the confidence is low";

    /// <summary>The highest tier number that counts as critical. Entry points with a higher number tolerate downtime.</summary>
    public const int MaxCriticalTier = 1;

    /// <summary>The tier of operator tools and of entry points that the user allows to be unavailable for days.</summary>
    private const int LeastCriticalTier = 3;

    /// <summary>Returns the severity of a single failure.</summary>
    /// <param name="failureClass">The class of the failure.</param>
    /// <param name="certainty">The certainty of the outage. An outage that depends on an unknown value is only a note.</param>
    /// <param name="mode">The mode in which the entry point is down.</param>
    /// <param name="tier">The tier of the entry point, from 0 (most critical) to 3.</param>
    /// <param name="confidence">The confidence. An error requires high confidence, and a warning requires medium.</param>
    public static SeverityDecision GetSingleFailureSeverity(
        FailureClass failureClass,
        OutageCertainty certainty,
        OperationMode mode,
        int tier,
        Confidence confidence
    )
    {
        if (certainty == OutageCertainty.Possible)
        {
            return SeverityDecision.CreateNote("the outage depends on an unknown value");
        }

        if (confidence == Confidence.Low)
        {
            return SeverityDecision.CreateNote(LowConfidenceReason);
        }

        return failureClass switch
        {
            FailureClass.Instance or FailureClass.ThirdParty => GetComponentFailureSeverity(mode, tier, confidence),
            FailureClass.Host or FailureClass.Zone => tier <= MaxCriticalTier
                ? SeverityDecision.CreateWarning(
                    $"a {FormatFailureClass(failureClass)} failure is at most a warning, and this one takes down an entry point of tier {tier}"
                )
                : SeverityDecision.CreateNote(
                    $"a {FormatFailureClass(failureClass)} failure that takes down an entry point of tier {tier} is a note"
                ),
            _ => SeverityDecision.CreateNote($"a {FormatFailureClass(failureClass)} failure is at most a note"),
        };
    }

    /// <summary>Returns at most a warning, because an overload assumes measured figures and evenly spread load.</summary>
    public static SeverityDecision GetOverloadSeverity(
        FailureClass failureClass,
        OutageCertainty certainty,
        int tier,
        Confidence confidence
    )
    {
        var severity = GetSingleFailureSeverity(failureClass, certainty, OperationMode.Read, tier, confidence);
        return severity.Level <= FindingLevel.Warning
            ? severity
            : SeverityDecision.CreateWarning("an overload is at most a warning");
    }

    public static SeverityDecision GetDoubleFailureSeverity(int tier, Confidence confidence)
    {
        if (confidence < Confidence.Medium)
        {
            return SeverityDecision.CreateNote(LowConfidenceReason);
        }

        return tier == 0
            ? SeverityDecision.CreateWarning(
                "a double failure is at most a warning, and this one takes down an entry point of tier 0"
            )
            : SeverityDecision.CreateNote($"a double failure that takes down an entry point of tier {tier} is a note");
    }

    private static SeverityDecision GetComponentFailureSeverity(OperationMode mode, int tier, Confidence confidence)
    {
        if (tier == LeastCriticalTier)
        {
            return SeverityDecision.CreateNote($"the entry point has tier {tier}, the least critical");
        }

        var downgradeReasons = new List<string>();
        if (mode == OperationMode.Start)
        {
            downgradeReasons.Add("it only blocks startup");
        }

        if (tier > MaxCriticalTier)
        {
            downgradeReasons.Add($"the entry point has tier {tier}");
        }

        if (confidence < Confidence.High)
        {
            downgradeReasons.Add("the confidence is medium");
        }

        return downgradeReasons.Count == 0
            ? new SeverityDecision(FindingLevel.Error, $"it certainly takes down an entry point of tier {tier}")
            : SeverityDecision.CreateWarning($"not an error, because {string.Join(" and ", downgradeReasons)}");
    }

    private static string FormatFailureClass(FailureClass failureClass) => failureClass.ToString().ToLowerInvariant();
}
