using System.Globalization;

namespace Spof.Analysis.Findings;

/// <summary>Words the steps that must precede a second instance.</summary>
internal static class ScaleOutSteps
{
    public const string SharedStateCaution =
        "Until the state is shared, two instances return different results. The shared store needs a standby too.";

    private const string MoveStepFormat = "move {0} to a shared store";

    /// <summary>Returns the step that must precede a second instance, without a period; null when there is none.</summary>
    public static string? Describe(IEnumerable<ScaleOutBlocker> blockers)
    {
        var steps = blockers
            .GroupBy(GetStepFormat, blocker => blocker.Name)
            .OrderByDescending(names => names.Key == MoveStepFormat)
            .Select(names => string.Format(CultureInfo.InvariantCulture, names.Key, FormatNames([.. names.Distinct()])))
            .ToList();
        return steps.Count == 0 ? null : Phrases.Capitalize(string.Join(", ", steps));
    }

    private static string FormatNames(string[] names) =>
        names.Length > 2 || names.Any(name => name.Contains(" and ", StringComparison.Ordinal))
            ? Phrases.FormatList(names, maxShown: 2)
            : Phrases.FormatAll(names);

    private static string GetStepFormat(ScaleOutBlocker blocker) =>
        blocker switch
        {
            { Kind: ScaleOutBlockerKind.Migration } => "run {0} under a lock",
            { Kind: ScaleOutBlockerKind.Identity } => "replace {0}",
            { Kind: ScaleOutBlockerKind.Timer } => "run the timer of {0} once per period",
            { HoldsConnections: true } => "add a backplane for {0}",
            _ => MoveStepFormat,
        };
}
