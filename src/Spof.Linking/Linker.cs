namespace Spof.Linking;

/// <summary>
/// Combines the model of the code and the model of the deployment manifests into one model of the system. This "linking" matches
/// projects to the workloads that run them, and addresses in the code to the components that they refer to.
/// </summary>
public static class Linker
{
    /// <summary>Links a repository as a complete system.</summary>
    /// <exception cref="SettingsException">A name in <c>spof.yml</c> matches several components of one deployment.</exception>
    public static SystemModel Link(CodeModel code, ManifestModel manifests, LinkOptions options)
    {
        var system = LinkTargets(code, manifests, options).System;
        ImmutableArray<string> alternatives = [.. SelectAlternatives(system, options)];
        return alternatives.IsEmpty
            ? system
            : LinkTargets(code, manifests, options with { AlternativeTargetIds = alternatives }).System with
            {
                ProductionCandidates = system.ProductionCandidates,
                AlternativeTargetIds = alternatives,
            };
    }

    /// <summary>Links a repository as one part of a larger system.</summary>
    /// <inheritdoc cref="Link"/>
    public static PartialSystem LinkAsFragment(CodeModel code, ManifestModel manifests, LinkOptions options)
    {
        var (system, targetLinker) = LinkTargets(code, manifests, options with { IsFragment = true });
        return new(
            system,
            [.. system.AnalyzedTargets.Select(t => targetLinker.ExternalConnectionsByTargetId[t.Id])],
            options.Environment ?? options.Settings.Environment,
            targetLinker.ImagesByProject
        );
    }

    private static IEnumerable<string> SelectAlternatives(SystemModel system, LinkOptions options)
    {
        if (options.IncludesAlternatives)
        {
            return system.SkippedCandidateIds;
        }

        // A harmful change can also make an alternative look less like production.
        var isSelectedByUser = options.AnalyzedTarget is not null || !options.Settings.Targets.IsEmpty;
        return options
            .BaselineTargets.Where(t =>
                t.IsAlternative ? !isSelectedByUser : t.IsAnalyzed && system.SkippedCandidateIds.Contains(t.Id)
            )
            .Select(t => t.Id)
            .Except(system.AnalyzedTargets.Select(t => t.Id));
    }

    private static (SystemModel System, TargetLinker Targets) LinkTargets(
        CodeModel code,
        ManifestModel manifests,
        LinkOptions options
    )
    {
        manifests = manifests with { Targets = CloudTargetMerger.MergeCloudTargets(manifests.Targets) };
        var matcher = new ProjectMatcher(code.Projects, manifests, options.Settings.Programs);
        var overlay = new SettingsOverlay(options.Settings);
        var environment = options.Environment ?? options.Settings.Environment ?? "Production";
        var selection = new TargetSelection(code, manifests, matcher, environment, options);
        var targets = new TargetLinker(
            code,
            matcher,
            options,
            overlay,
            selection.UndeployedPrograms,
            OwnDomains.Collect(code, manifests)
        );

        // A target counts as production if the user selects it explicitly or disables the minimum coverage.
        var isProduction = selection.Stated.IsSpecified || options.Settings.MinimumCoverage <= 0;
        var manifestGaps = isProduction ? [] : manifests.Gaps.Select(selection.DowngradeIfOutOfScope);
        var mayBeDeployedElsewhere =
            options.IsFragment
            || (
                manifests.Targets.Any(t => t.IsCloud)
                && !selection.AnalyzedDeployments.Any(f => f is { IsLocal: true, IsDeployed: true })
            );
        var analyzedTargets = selection.AnalyzedDeployments.Select(f =>
            targets.Link(f.Target, TargetRole.Analyzed) with
            {
                UnreadProductionFormat = f.FindUnreadProductionFormat(manifestGaps, selection.Jobs),
                IsUnpublished =
                    !isProduction
                    && (
                        f.Target.IsUnpublished
                        || (f.IsDevelopmentCompose && (mayBeDeployedElsewhere || f.IsNamedAfterOtherEnvironment))
                    ),
            }
        );
        var forwardingTargets = manifests
            .Targets.Where(t => options.IsFragment && IsForwardingOnly(t))
            .Select(t => targets.Link(t, TargetRole.Analyzed));
        var developmentTargets = selection.SkippedTargets.Select(t =>
            targets.Link(t, TargetRole.Development) with
            {
                IsUnpublished = selection.DeveloperTargetIds.Contains(t.Id),
            }
        );
        var codeOnlyTargets = LinkCodeOnlyTargets(code, selection, targets)
            .Select(t => ApplyTargetSelection(t, options.AnalyzedTarget));
        var linkedTargets = analyzedTargets
            .Concat(forwardingTargets)
            .Concat(developmentTargets)
            .Concat(codeOnlyTargets)
            .OrderBy(t => t.Role)
            .ThenBy(t => t is { Role: TargetRole.Analyzed, Kind.HasManifests: false })
            .ThenBy(t => t.Id, StringComparer.Ordinal)
            .ToImmutableArray();
        var excludedProjectIds = code
            .Projects.Where(p => !selection.ShouldReportFindings(p))
            .Select(p => p.Id)
            .ToHashSet(StringComparer.Ordinal);

        var sharedKeyIds = PlatformKeys.FindProjectIds(code, matcher, selection);
        var guessedTools = selection.ShouldAnalyzeCodeAlone ? [] : selection.UndeployedPrograms.Where(matcher.IsGuessedTool);
        var guessedTests = selection
            .NonProductionPrograms.SelectMany(folder => folder)
            .Where(ExpectedPrograms.IsExcludedByOwnFolder);
        var hasProduction = linkedTargets.Any(t =>
            t is { Role: TargetRole.Analyzed, Kind.HasManifests: true, IsDevelopmentSetup: false }
        );
        var system = new SystemModel
        {
            Name = options.Settings.SystemName ?? options.SystemName,
            Environment = environment,
            Targets = linkedTargets,
            ProductionCandidates = options.IsFragment ? null : selection.FindProductionCandidates(hasProduction),
            Variants = VariantComparison.Compare(manifests.Targets, [.. selection.AnalyzedDeployments.Select(f => f.Target)]),
            Inputs = [.. manifests.Inputs, .. code.Projects.Select(p => new InputFile(p.Path, "C# project"))],
            // The code reader and the manifest reader walk the same tree, so they can report the same gap.
            Gaps =
            [
                .. code
                    .Gaps.Concat(manifests.Gaps)
                    .Concat(selection.AnalyzedDeployments.SelectMany(f => f.Target.Gaps))
                    .DistinctBy(gap => gap with { ContentHash = null, MajorVersionHash = null })
                    .Select(selection.DowngradeIfOutOfScope)
                    .OrderBy(g => g.At),
            ],
            Remarks =
            [
                .. overlay
                    .GetRemarks(linkedTargets)
                    .Concat(selection.Stated.Remarks)
                    .Concat(matcher.FindRedundantSettings())
                    .Concat(matcher.FindContradictions(selection.AnalyzedDeployments.Select(f => f.Target)))
                    .Concat(options.Remarks)
                    .OrderBy(r => r.At),
            ],
            Suppressions = manifests.Suppressions,
            Downloads = manifests.Downloads,
            Assumptions =
            [
                .. DeploymentAssumptions.Collect(linkedTargets, manifests.Targets, guessedTools.Concat(guessedTests)),
                .. code.Assumptions,
            ],
            Projects = code.Projects,
            CodeFindings = code.Findings.RemoveAll(f =>
                excludedProjectIds.Contains(f.ProjectId) || (f.Properties.UsesDefaultKeys && sharedKeyIds.Contains(f.ProjectId))
            ),
            ProgramDeployments =
            [
                .. ProgramDeployments.Describe(
                    targets.RunningPrograms,
                    code.DeferredFindings.Where(deferred => !excludedProjectIds.Contains(deferred.Finding.ProjectId))
                ),
            ],
            PremiseSettings = options.Settings.Premises,
        };
        return (system, targets);
    }

    /// <summary>Sets the role of a target according to the target that the user selected, if any.</summary>
    private static DeploymentTarget ApplyTargetSelection(DeploymentTarget target, string? selectedIdOrName)
    {
        if (selectedIdOrName is null)
        {
            return target;
        }

        var isSelected = target.Id == selectedIdOrName || target.Name == selectedIdOrName;
        return target with { Role = isSelected ? TargetRole.Analyzed : TargetRole.Development };
    }

    /// <summary>
    /// Returns true for a cluster deployment that declares only routes or service names. The workloads behind them are
    /// declared in other repositories.
    /// </summary>
    private static bool IsForwardingOnly(TargetDeclaration target) =>
        target is { Kind.RunsInCluster: true, Workloads.IsEmpty: true, IsVariant: false, OtherEnvironment: null }
        && target
            .Routes.Select(r => r.At)
            .Concat(target.Names.Select(n => n.At))
            .Any(e => NonProductFolders.GetPurpose(e.At.Path) is FolderPurpose.Product or FolderPurpose.Tool);

    /// <summary>
    /// Creates the deployments that are derived from code alone: one for each folder of non-production programs and, if no
    /// analyzed manifest runs a program, one for each group of connected programs that no manifest deploys.
    /// </summary>
    private static IEnumerable<DeploymentTarget> LinkCodeOnlyTargets(
        CodeModel code,
        TargetSelection selection,
        TargetLinker targetLinker
    )
    {
        var developmentTargets = selection.NonProductionPrograms.Select(folder =>
            targetLinker.LinkCodeOnlyTarget(folder.Key, [.. folder], TargetRole.Development)
        );
        if (!selection.ShouldAnalyzeCodeAlone || selection.UndeployedPrograms.IsEmpty)
        {
            return developmentTargets;
        }

        var combined = targetLinker.LinkCodeOnlyTarget("code", selection.UndeployedPrograms, TargetRole.Analyzed);
        var systems = ConnectedPrograms.GroupIntoSystems(selection.UndeployedPrograms, code.Projects, combined);

        // If there is a server, unconnected console programs without endpoints are treated as development tools.
        var hasServer = selection.UndeployedPrograms.Any(p => p.Kind != ProjectKind.Console);
        if (systems.Count == 1)
        {
            return developmentTargets.Concat([combined]);
        }

        var separateTargets = systems.Select(system =>
        {
            var target = targetLinker.LinkCodeOnlyTarget("code:" + system.Name, [.. system.Programs], TargetRole.Analyzed);
            var isTool = hasServer && system.Programs.All(p => p.Kind == ProjectKind.Console) && target.Coverage.Endpoints == 0;
            return isTool ? target with { Role = TargetRole.Development } : target;
        });
        return developmentTargets.Concat(separateTargets);
    }
}
