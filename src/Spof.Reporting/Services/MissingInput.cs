namespace Spof.Reporting;

/// <summary>Chooses the one input that the user should add to make an incomplete result more complete.</summary>
internal static class MissingInput
{
    /// <summary>At this coverage, the findings matter more than what is missing.</summary>
    private const double SufficientCoverage = 0.9;

    /// <summary>
    /// Returns the request as a clause, or null if little is missing. Files that are not fetched hide whole services, and a
    /// program without a workload hides all its dependencies, so these come before the facts about one dependency.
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
            return $"state where {program.Text} runs, under 'programs' in spof.yml";
        }

        if (!(system.Coverage.Share < SufficientCoverage))
        {
            return null;
        }

        if (FindMostRequiredUnknownComponent(assessment) is { } name)
        {
            return $"state the redundancy of {name}, under 'nodes' in spof.yml";
        }

        var address = system
            .AnalyzedTargets.SelectMany(t => t.Unlinked)
            .Where(u => u is { IsProject: false, IsSoft: false })
            .MaxBy(u => u.UsedBy?.Length ?? 0);
        return address is null ? null : $"state where {address.Describe()} leads, under 'links' in spof.yml";
    }

    /// <summary>Returns the dependency of unknown redundancy that the most services may need, preferably a store; or null.</summary>
    private static string? FindMostRequiredUnknownComponent(Assessment assessment)
    {
        var unknown = assessment
            .System.AnalyzedTargets.SelectMany(t => t.Components)
            .Where(c => c.Instances.Min is null && (c.Projects.IsEmpty || assessment.System.HasProductionDeployment))
            .ToLookup(c => c.Id, StringComparer.Ordinal);
        return assessment
            .UnacceptedFindings.Where(f => f is { Class: FailureClass.Instance } && unknown.Contains(f.NodeId))
            .MaxBy(f => (unknown[f.NodeId].First().Kind.IsStore(), f.AffectedServices.Count, f.Stops.Length))
            ?.NodeName;
    }
}
