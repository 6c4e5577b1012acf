namespace Spof.Linking;

/// <summary>
/// Selects one deployment for each program. Other editions and the deployments of unrelated tools are only listed.
/// </summary>
internal static class PrimaryDeployments
{
    /// <param name="candidates">The deployments that are closest to production.</param>
    /// <param name="programs">The programs that are expected to run in production.</param>
    /// <param name="gaps">The gaps, which include the deployment files that were not read.</param>
    /// <param name="editions">Recognizes the editions that run different programs.</param>
    public static DeploymentCandidate[] Select(
        DeploymentCandidate[] candidates,
        CodeProject[] programs,
        ImmutableArray<Gap> gaps,
        ProductEditions editions
    )
    {
        var selected = new List<DeploymentCandidate>();
        var deployedPaths = new HashSet<string>(StringComparer.Ordinal);
        var bestFirst = candidates
            .OrderBy(c => c.IsDeployed ? c.Evidence : JobEvidence.None)
            .ThenByDescending(c => c.IsNamedAfterEnvironment || c.IsTaggedForEnvironment)
            .ThenBy(c => c.IsNamedAfterOtherEnvironment)
            .ThenByDescending(c => c.Projects.Length)
            // Of equal editions, the least redundant is analyzed, so that adding an edition cannot clear a finding.
            .ThenByDescending(c => c.SingleInstanceProgramCount)
            .ThenBy(c => c.Target.Id, StringComparer.Ordinal);
        foreach (var candidate in bestFirst.Where(c => c.Projects.Any(p => c.IsDeployed || !deployedPaths.Contains(p.Path))))
        {
            if (selected.Exists(other => IsRepeatedBy(other, candidate)))
            {
                continue;
            }

            if (candidate.IsDeployed || !selected.Exists(other => editions.AreAlternatives(other, candidate)))
            {
                selected.Add(candidate);
            }

            deployedPaths.UnionWith(candidate.Projects.Select(p => p.Path));
        }

        var areAllDeployed = selected.Count > 0 && programs.All(p => deployedPaths.Contains(p.Path));
        return Array.FindAll(candidates, c => c.Projects.IsEmpty ? MayBelongToSystem(c) : selected.Contains(c));

        // A cluster or a cloud deployment without a program may run the front end or the stores of the system.
        bool MayBelongToSystem(DeploymentCandidate candidate)
        {
            if (areAllDeployed && !candidate.IsDeployed && IsDetachedDemo(candidate, selected))
            {
                return false;
            }

            if (!candidate.IsLocal || candidate.IsDeployed)
            {
                return true;
            }

            if (programs.Length == 0)
            {
                return IsExposed(candidate) || !candidates.Any(IsExposed);
            }

            return !areAllDeployed && IsExposed(candidate) && !gaps.Any(gap => gap.Deploys is not null);
        }
    }

    /// <summary>
    /// Returns true for a separate deployment without a store or proxy that the system never addresses. A front end from another
    /// repository looks the same, so its folder and its workloads must also be named like a demo or a tool.
    /// </summary>
    private static bool IsDetachedDemo(DeploymentCandidate candidate, List<DeploymentCandidate> system)
    {
        var workloads = system.SelectMany(deployment => deployment.Target.Workloads).ToList();
        var demoWords = NonProductNames
            .ToolWords.Intersect(candidate.Target.Workloads[0].At.At.Path.Split('/'), StringComparer.OrdinalIgnoreCase)
            .Except(workloads.SelectMany(w => ProgramNames.SplitIntoWords(w.Name)))
            .ToHashSet();
        var addressedNames = workloads
            .SelectMany(w => w.Containers)
            .SelectMany(c => c.Environment)
            .Concat(
                system
                    .SelectMany(deployment => deployment.Projects)
                    .SelectMany(p => p.Configuration)
                    .SelectMany(file => file.Settings)
            )
            .SelectMany(setting => setting.Endpoints, (_, endpoint) => endpoint.Host.Split('.')[0]);
        var ownNames = candidate.Target.Workloads.Select(w => w.Name).Concat(candidate.Target.Names.Select(name => name.Name));
        return candidate.Target.Workloads.All(w =>
                WorkloadTraits.FindMainContainer(w) is not null && demoWords.Overlaps(ProgramNames.SplitIntoWords(w.Name))
            ) && !ownNames.Intersect(addressedNames).Any();
    }

    /// <summary>
    /// Returns true if a candidate runs a program of a deployed one with weaker evidence, or from the same files, as a second
    /// cluster does.
    /// </summary>
    private static bool IsRepeatedBy(DeploymentCandidate deployed, DeploymentCandidate candidate) =>
        deployed.IsDeployed
        && deployed.SharesProgramWith(candidate)
        && (deployed.Evidence < candidate.Evidence || deployed.Target.Sources.ToHashSet().SetEquals(candidate.Target.Sources));

    private static bool IsExposed(DeploymentCandidate candidate) => !candidate.Target.Exposures.IsEmpty;
}
