namespace Spof.Reporting;

/// <summary>Chooses the one input that the user should add to make an incomplete result more complete.</summary>
internal static class MissingInput
{
    /// <summary>
    /// Returns the request as a clause, or null if little is missing. Files that are not fetched hide whole services, so they
    /// come before a program without a workload.
    /// </summary>
    public static string? FindRequest(Assessment assessment)
    {
        var system = assessment.System;
        if (!system.Repositories.IsEmpty)
        {
            return null;
        }

        if (system.Gaps.Select(g => g.FetchCommand).OfType<string>().CountBy(text => text).ToList() is [_, ..] commands)
        {
            return $"run '{commands.MaxBy(command => command.Value).Key}', and scan again";
        }

        if (system.HasProductionDeployment && system.UnjoinedPrograms.FirstOrDefault() is { } program)
        {
            return $"run 'spof init', and state where {program.Text} runs";
        }

        return
            assessment.Basis == AssessmentBasis.Inconclusive
            && !system.HasProductionDeployment
            && system.Gaps.FirstOrDefault(gap => gap.Deploys is not null) is { } unread
            ? UnreadFormatAdvice.GetFirstStep(unread.Deploys!)
            : null;
    }
}
