namespace Spof.Analysis.Changes;

/// <summary>Decides which checks a baseline allows. A list that a file of an earlier version lacks is unknown, not empty.</summary>
internal static class BaselineContent
{
    extension(Baseline baseline)
    {
        /// <summary>True if it records retries, the counts of findings, and the content of unread files.</summary>
        public bool HasDetails => baseline.UnreadHashes is not null;

        /// <summary>True if it records deployments, components, unresolved addresses and unread inputs.</summary>
        public bool HasComponents => baseline.HasDetails || !baseline.Components.IsEmpty;

        /// <summary>Removes the alternative deployments that a system does not analyze, for example after the user has ruled them out.</summary>
        public Baseline RemoveAlternativesOutside(SystemModel system)
        {
            var ids = baseline.AlternativeTargetIds.Except(system.AnalyzedTargets.Select(t => t.Id)).ToHashSet<string?>();
            return baseline with
            {
                Findings = baseline.Findings.RemoveAll(finding => ids.Contains(finding.TargetId)),
                EntryPoints = baseline.EntryPoints.RemoveAll(entryPoint => ids.Contains(entryPoint.TargetId)),
                Components = baseline.Components.RemoveAll(component => ids.Contains(component.TargetId)),
                Targets = [.. baseline.Targets.Select(t => ids.Contains(t.Id) ? new(t.Id, IsAnalyzed: false, []) : t)],
            };
        }
    }

    /// <summary>Names the changes that a system may contain, and that a comparison with the baseline cannot find.</summary>
    /// <param name="baseline">The state before the change.</param>
    /// <param name="system">The system after the change.</param>
    /// <param name="findings">The findings after the change.</param>
    public static IEnumerable<string> FindSkippedChecks(
        Baseline baseline,
        SystemModel system,
        IEnumerable<BaselineFinding> findings
    )
    {
        if (baseline.HasDetails)
        {
            yield break;
        }

        if (!baseline.HasComponents)
        {
            yield return "outages";
            yield return "new unknowns";
            yield return "lost redundancy";
        }

        if (system.Projects.SelectMany(project => project.Dependencies).Any(client => client.Resilience?.HasRetry != true))
        {
            yield return "lost retries";
        }

        if (findings.Any(finding => finding.DependencyCount is not null))
        {
            yield return "added dependencies";
        }

        if (BaselineBuilder.GetUnreadInputs(system).Any(gap => gap.ContentHash is not null))
        {
            yield return "edits of unread files";
        }
    }
}
