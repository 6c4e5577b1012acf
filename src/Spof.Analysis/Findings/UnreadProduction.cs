namespace Spof.Analysis.Findings;

/// <summary>What only the deployment to production could confirm is a note while that is not read.</summary>
internal static class UnreadProduction
{
    private const string NoAnswerToProbes = "SPOF5002";

    public static Finding Weigh(Finding finding, SystemModel system) =>
        Doubt(finding, system) is { } reason && !finding.Properties.ContainsKey(CodeFinding.LevelStated) ? finding with { Level = FindingLevel.Note, LevelReason = reason } : finding;

    private static string? Doubt(Finding finding, SystemModel system) => finding switch
    {
        // Nobody runs two of anything on a developer's machine; a third party is the same in production.
        { Level: > FindingLevel.Note, Class: not FailureClass.ThirdParty } when system.Targets.FirstOrDefault(t => t.Id == finding.TargetId)?.StandsInFor is { } format =>
            $"it is so in development; {format}, which deploys to production, is not read",
        { Level: FindingLevel.Warning, RuleId: NoAnswerToProbes } when !system.IsProductionRead && system.Gaps.Any(g => g.Deploys is not null) =>
            "what deploys the program is not read, so nothing shows that a probe asks",
        _ => null,
    };
}
