namespace Spof.Analysis.Findings;

/// <summary>The level of a loss, from how sure it is, what it stops and how critical that is.</summary>
internal static class Levels
{
    public const string LowConfidence = "the confidence is low";

    /// <summary>Entry points of higher tiers may wait.</summary>
    public const int LeastCritical = 1;

    /// <summary>What may be away for days: what the user says so of, and tools of those who run the system.</summary>
    private const int LastTier = 3;

    /// <param name="failureClass">Class of the lost thing.</param>
    /// <param name="verdict">What depends on something unknown is never more than a note.</param>
    /// <param name="mode">What stops.</param>
    /// <param name="tier">Tier of the entry point that stops, 0 critical … 3.</param>
    /// <param name="confidence">An error needs high confidence, a warning medium.</param>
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

    /// <summary>An overload is a warning at most: it rests on figures that somebody measured, and on load that spreads evenly.</summary>
    public static JudgedLevel OfOverload(FailureClass failureClass, Verdict verdict, int tier, Confidence confidence)
    {
        var level = OfSingle(failureClass, verdict, Mode.Read, tier, confidence);
        return level.Level <= FindingLevel.Warning ? level : JudgedLevel.Warning("an overload is at most a warning");
    }

    public static JudgedLevel OfPair(int tier, Confidence confidence) =>
        confidence < Confidence.Medium ? JudgedLevel.Note(LowConfidence)
        : tier == 0
            ? JudgedLevel.Warning("a double failure is at most a warning, and this one takes down an entry point of tier 0")
        : JudgedLevel.Note($"a double failure that takes down an entry point of tier {tier} is a note");

    private static JudgedLevel OfComponent(Mode mode, int tier, Confidence confidence)
    {
        if (tier == LastTier)
        {
            return JudgedLevel.Note($"the entry point has tier {tier}, the least critical");
        }

        string[] missing =
        [
            .. mode == Mode.Start ? new[] { "it only blocks startup" } : [],
            .. tier > LeastCritical ? new[] { $"the entry point has tier {tier}" } : [],
            .. confidence < Confidence.High ? new[] { "the confidence is medium" } : [],
        ];
        return missing.Length == 0
            ? new JudgedLevel(FindingLevel.Error, $"it certainly takes down an entry point of tier {tier}")
            : JudgedLevel.Warning($"not an error, because {string.Join(" and ", missing)}");
    }

    private static string Word(FailureClass failureClass) => failureClass.ToString().ToLowerInvariant();
}
