namespace Spof.Analysis.Findings;

/// <summary>Chooses the severity of a failure from its certainty, its effect and the tier of the affected entry point.</summary>
internal static class Levels
{
    public const string LowConfidence = "the confidence is low";

    /// <summary>The highest tier number that counts as critical. Entry points with a higher number tolerate downtime.</summary>
    public const int LeastCritical = 1;

    /// <summary>The tier of operator tools and of entry points that the user allows to be unavailable for days.</summary>
    private const int LastTier = 3;

    /// <summary>Returns the severity of a single failure.</summary>
    /// <param name="failureClass">The class of the failure.</param>
    /// <param name="verdict">The certainty of the outage. An outage that depends on an unknown value is only a note.</param>
    /// <param name="mode">The mode in which the entry point is down.</param>
    /// <param name="tier">The tier of the entry point, from 0 (most critical) to 3.</param>
    /// <param name="confidence">The confidence. An error requires high confidence, and a warning requires medium.</param>
    public static JudgedLevel OfSingle(FailureClass failureClass, Verdict verdict, Mode mode, int tier, Confidence confidence)
    {
        if (verdict == Verdict.Possible)
        {
            return JudgedLevel.Note("the outage depends on an unknown value");
        }

        if (confidence == Confidence.Low)
        {
            return JudgedLevel.Note(LowConfidence);
        }

        return failureClass switch
        {
            FailureClass.Instance or FailureClass.ThirdParty => OfComponent(mode, tier, confidence),
            FailureClass.Host or FailureClass.Zone => tier <= LeastCritical
                ? JudgedLevel.Warning(
                    $"a {Word(failureClass)} failure is at most a warning, and this one takes down an entry point of tier {tier}"
                )
                : JudgedLevel.Note($"a {Word(failureClass)} failure that takes down an entry point of tier {tier} is a note"),
            _ => JudgedLevel.Note($"a {Word(failureClass)} failure is at most a note"),
        };
    }

    /// <summary>Returns at most a warning, because an overload assumes measured figures and evenly spread load.</summary>
    public static JudgedLevel OfOverload(FailureClass failureClass, Verdict verdict, int tier, Confidence confidence)
    {
        var level = OfSingle(failureClass, verdict, Mode.Read, tier, confidence);
        return level.Level <= FindingLevel.Warning ? level : JudgedLevel.Warning("an overload is at most a warning");
    }

    public static JudgedLevel OfPair(int tier, Confidence confidence)
    {
        if (confidence < Confidence.Medium)
        {
            return JudgedLevel.Note(LowConfidence);
        }

        return tier == 0
            ? JudgedLevel.Warning("a double failure is at most a warning, and this one takes down an entry point of tier 0")
            : JudgedLevel.Note($"a double failure that takes down an entry point of tier {tier} is a note");
    }

    private static JudgedLevel OfComponent(Mode mode, int tier, Confidence confidence)
    {
        if (tier == LastTier)
        {
            return JudgedLevel.Note($"the entry point has tier {tier}, the least critical");
        }

        var downgradeReasons = new List<string>();
        if (mode == Mode.Start)
        {
            downgradeReasons.Add("it only blocks startup");
        }

        if (tier > LeastCritical)
        {
            downgradeReasons.Add($"the entry point has tier {tier}");
        }

        if (confidence < Confidence.High)
        {
            downgradeReasons.Add("the confidence is medium");
        }

        return downgradeReasons.Count == 0
            ? new JudgedLevel(FindingLevel.Error, $"it certainly takes down an entry point of tier {tier}")
            : JudgedLevel.Warning($"not an error, because {string.Join(" and ", downgradeReasons)}");
    }

    private static string Word(FailureClass failureClass) => failureClass.ToString().ToLowerInvariant();
}
