namespace Spof.Linking;

/// <summary>
/// Selects the targets and programs to analyze. What a production job applies is production. For the programs that no job
/// deploys, names select the deployment that is closest to production.
/// </summary>
internal sealed class TargetSelection
{
    /// <summary>
    /// The most production-like purpose found in the repository. For example, it is Example if there are only samples.
    /// </summary>
    private readonly FolderPurpose _analyzedPurpose;
    private readonly HashSet<string> _runningProjectPaths;
    private readonly HashSet<string> _analyzedFolders;

    /// <summary>The files with gaps that production is known not to use, because jobs deploy all programs from other files.</summary>
    private readonly HashSet<string> _unusedPaths;
    private readonly Func<TargetDeclaration, DeploymentCandidate> _describe;

    public TargetSelection(
        CodeModel code,
        ManifestModel manifests,
        ProjectMatcher matcher,
        string environment,
        LinkOptions options
    )
    {
        Jobs = new ProductionJobs(manifests.Jobs);
        _describe = target => new(target, matcher, environment, Jobs);
        Stated = new StatedTargets(manifests.Targets, options);
        DeploymentCandidate[] deployments =
        [
            .. manifests
                .Targets.Where(t => !t.Workloads.IsEmpty)
                .Where(t => !t.IsVariant || Stated.Contains(t) || options.AlternativeTargetIds.Contains(t.Id))
                .Select(_describe),
        ];
        var projects = code
            .Projects.Where(p => p.Kind is not (ProjectKind.Test or ProjectKind.Tool or ProjectKind.AppHost))
            .ToArray();

        // In a part of a larger system, a local Compose project still shows the names by which others call its programs.
        var keepsLocalCompose = options.IsFragment || options.Settings.MinimumCoverage <= 0;
        DeveloperTargetIds =
        [
            .. deployments
                .Where(f => !keepsLocalCompose && LocalCompose.IsForDevelopersOnly(f, manifests.Gaps, Jobs))
                .Select(f => f.Target.Id),
        ];
        var candidates = deployments
            .Where(f => f.Target is { OtherEnvironment: null, IsVariant: false } && !IsSupportOnly(f, projects))
            .Where(f => !DeveloperTargetIds.Contains(f.Target.Id) && (f.Evidence != JobEvidence.Tests || f.IsMarkedAsProduction))
            .ToArray();
        _analyzedPurpose = projects
            .Select(p => NonProductFolders.GetPurpose(p.Path))
            .Concat(candidates.Select(f => f.Purpose))
            .Concat(manifests.Gaps.Where(g => g.Deploys is not null).Select(_ => FolderPurpose.Tool))
            .DefaultIfEmpty()
            .Min();

        var hasUnreadDeployment = manifests.Gaps.Any(g =>
            g.Deploys is not null && NonProductFolders.GetPurpose(g.At.Path) == FolderPurpose.Product
        );
        var analyzed = Stated.IsSpecified
            ? [.. deployments.Where(f => Stated.Contains(f.Target))]
            : SelectClosestToProduction([
                .. candidates.Where(f =>
                    f.Purpose <= _analyzedPurpose
                    || f is { Evidence: JobEvidence.Production, HasProductionProjects: true }
                    || (f is { Purpose: FolderPurpose.Example, HasProductionProjects: true } && !hasUnreadDeployment)
                ),
            ]);
        var references = new ProjectReferenceGraph(code.Projects);
        var editions = new ProductEditions(references);
        if (!Stated.IsSpecified && !options.IsFragment)
        {
            analyzed = PrimaryDeployments.Select(
                analyzed,
                [.. matcher.DeployableProjects.Where(matcher.IsExpected)],
                manifests.Gaps,
                editions
            );
        }

        analyzed = [.. analyzed.Union(deployments.Where(f => options.AlternativeTargetIds.Contains(f.Target.Id)))];
        AnalyzedDeployments = [.. analyzed];
        OtherEditions =
        [
            .. deployments
                .Except(analyzed)
                .Where(f => f is { HasProductionProjects: true, Purpose: not FolderPurpose.Test })
                .Select(f => f.Target),
            .. manifests.Targets.Where(t => t.IsVariant && !t.Workloads.IsEmpty),
        ];
        SkippedTargets = [.. deployments.Except(analyzed).Select(f => f.Target)];

        if (analyzed.Any(f => !f.Projects.IsEmpty))
        {
            var unrelated = deployments
                .Except(analyzed)
                .Where(f => f is { Target.Kind.IsSingleHost: true, Projects.IsEmpty: true });
            DeveloperTargetIds.UnionWith(unrelated.Select(f => f.Target.Id));
        }

        // The programs of another edition are not missing from the analyzed one.
        var alternatives = deployments.Except(analyzed).Where(other => analyzed.Any(f => editions.AreAlternatives(f, other)));
        var deployed = analyzed
            .Concat(alternatives)
            .SelectMany(f => f.Projects)
            .Select(p => p.Path)
            .ToHashSet(StringComparer.Ordinal);
        var programs = matcher
            .DeployableProjects.Where(p => !deployed.Contains(p.Path))
            .ToLookup(p => NonProductFolders.GetPurpose(p.Path) <= _analyzedPurpose);
        UndeployedPrograms = [.. programs[true]];
        NonProductionPrograms = programs[false]
            .ToLookup(p => "code:" + NonProductFolders.GetOutermostNonProductFolder(p.Path), StringComparer.Ordinal);

        var runsNoProgram = analyzed.All(f => f.Projects.IsEmpty && !TargetLinker.HasOnlyBackingServices(f.Target));
        var missesServices = runsNoProgram && !options.IsFragment && UndeployedPrograms.Any(matcher.IsExpected);
        ShouldAnalyzeCodeAlone = analyzed.Length == 0 || missesServices;

        CodeProject[] running =
        [
            .. analyzed
                .SelectMany(f => f.Projects)
                .Concat(UndeployedPrograms)
                .Concat(NonProductionPrograms[options.AnalyzedTarget ?? ""])
                .SelectMany(references.GetProjectAndReferences),
        ];
        _unusedPaths =
            analyzed.Any(f => f.IsDeployed) && !analyzed.Any(f => f.IsLocal) && !UndeployedPrograms.Any(matcher.IsExpected)
                ?
                [
                    .. manifests
                        .Gaps.Select(g => g.At.Path)
                        .Except(analyzed.SelectMany(f => f.Target.Sources))
                        .Where(path => !Jobs.MayUse(path)),
                ]
                : [];
        _runningProjectPaths = [.. running.Select(p => p.Path)];
        _analyzedFolders =
        [
            .. AnalyzedDeployments
                .SelectMany(f => f.Target.Workloads, (_, w) => w.At.At.Path)
                .Concat(_runningProjectPaths)
                .Select(NonProductFolders.GetOutermostNonProductFolder),
        ];
    }

    public ImmutableArray<DeploymentCandidate> AnalyzedDeployments { get; }

    public StatedTargets Stated { get; }

    public ProductionJobs Jobs { get; }

    /// <summary>The deployments and variants that are not analyzed, but may run the same programs.</summary>
    public ImmutableArray<TargetDeclaration> OtherEditions { get; }

    public ImmutableArray<TargetDeclaration> SkippedTargets { get; }

    /// <summary>The ids of the Compose projects that run only on the machines of developers.</summary>
    public HashSet<string> DeveloperTargetIds { get; }

    /// <summary>The programs of the system that no analyzed target runs.</summary>
    public ImmutableArray<CodeProject> UndeployedPrograms { get; }

    /// <summary>True if no analyzed deployment runs a program, so that only the code shows what the programs require.</summary>
    public bool ShouldAnalyzeCodeAlone { get; }

    /// <summary>The non-production programs, such as samples and tools, by the id of the target for their folder.</summary>
    public ILookup<string, CodeProject> NonProductionPrograms { get; }

    /// <summary>Returns true if findings in a project's code are reported.</summary>
    public bool ShouldReportFindings(CodeProject project) =>
        project.Kind != ProjectKind.Tool
        && (NonProductFolders.GetPurpose(project.Path) <= _analyzedPurpose || _runningProjectPaths.Contains(project.Path));

    /// <inheritdoc cref="ProductionQuestion.FindCandidates"/>
    public ImmutableArray<ProductionCandidate>? FindProductionCandidates(bool hasProduction)
    {
        var editions = OtherEditions
            .Where(t => !DeveloperTargetIds.Contains(t.Id))
            .Select(_describe)
            .Where(f => !f.IsLocal || f.IsComposeForServers || AnalyzedDeployments.All(analyzed => analyzed.IsLocal));
        return Stated.IsSpecified
            ? null
            : new ProductionQuestion(AnalyzedDeployments, [.. editions], _analyzedPurpose).FindCandidates(hasProduction, Jobs);
    }

    /// <summary>Downgrades a gap in a test, a sample or an unused file to a note, because it does not affect the analyzed system.</summary>
    public Gap DowngradeIfOutOfScope(Gap gap)
    {
        if (gap.Kind == GapKind.Note)
        {
            return gap;
        }

        var isBrokenFile =
            gap is { IsError: true, IsMissingInput: false, IsInternalError: false, IsOverLimit: false }
            && (gap.Deploys is not null || Path.GetExtension(gap.At.Path) is ".yaml" or ".yml");
        if (isBrokenFile && _unusedPaths.Contains(gap.At.Path))
        {
            return gap with { Kind = GapKind.Note, Deploys = null };
        }

        var path = gap.At.Path + "/";
        var purpose = NonProductFolders.GetPurpose(path);
        if (purpose == FolderPurpose.Tool || purpose <= _analyzedPurpose)
        {
            return gap;
        }

        var isAnalyzed = _analyzedFolders.Contains(NonProductFolders.GetOutermostNonProductFolder(path));
        return isAnalyzed ? gap : gap with { Kind = GapKind.Note, Deploys = null };
    }

    /// <summary>
    /// Returns the deployments that no other deployment is preferred over. A deployment that does not run on a developer's
    /// machine is dropped only if no third deployment is preferred over the one that replaces it.
    /// </summary>
    private static DeploymentCandidate[] SelectClosestToProduction(DeploymentCandidate[] deployments)
    {
        return Array.FindAll(deployments, deployment => !deployments.Any(rival => Replaces(rival, deployment)));

        bool Replaces(DeploymentCandidate rival, DeploymentCandidate deployment) =>
            rival.IsPreferredOver(deployment)
            && (deployment.IsLocal || !deployments.Any(better => better.IsPreferredOver(rival)));
    }

    /// <summary>
    /// Returns true for a target that runs only operations tools, or only local dependencies for development or tests.
    /// </summary>
    private static bool IsSupportOnly(DeploymentCandidate deployment, CodeProject[] projects)
    {
        if (
            !deployment.HasOnlyOperationsTools
            && (!deployment.IsLocal || !deployment.IsMostlyOffTheShelf || deployment.HasWebServer)
        )
        {
            return false;
        }

        // An unknown image may be one of the repository's programs, unless the repository has none.
        var product = Array.FindAll(projects, p => NonProductFolders.GetPurpose(p.Path) <= deployment.Purpose);
        return product.Length > 0 && (!deployment.HasCustomServices || product.All(p => p.Kind == ProjectKind.Library));
    }
}
