namespace Spof.Linking;

/// <summary>Links the code model and the manifest model into one model of the system.</summary>
public static class Linker
{
    /// <summary>Links a repository as a complete system.</summary>
    /// <exception cref="SettingsException">A statement in <c>spof.yml</c> matches several nodes of one target.</exception>
    public static SystemModel Link(CodeModel code, ManifestModel manifests, LinkOptions options) =>
        LinkTargets(code, manifests, options).System;

    /// <summary>Links a repository as one part of a larger system.</summary>
    /// <inheritdoc cref="Link"/>
    public static OpenSystem LinkOpen(CodeModel code, ManifestModel manifests, LinkOptions options)
    {
        var (system, targets) = LinkTargets(code, manifests, options with { IsFragment = true });
        return new(
            system,
            [.. system.JudgedTargets.Select(t => targets.Ends[t.Id])],
            options.Environment ?? options.Settings.Environment
        );
    }

    private static (SystemModel System, TargetLinker Targets) LinkTargets(
        CodeModel code,
        ManifestModel manifests,
        LinkOptions options
    )
    {
        manifests = manifests with { Targets = CloudJoins.Join(manifests.Targets) };
        var matcher = new ProjectMatcher(code.Projects, manifests.Targets);
        var overlay = new SettingsOverlay(options.Settings);
        var environment = options.Environment ?? options.Settings.Environment ?? "Production";
        var choice = new SystemChoice(code, manifests, matcher, environment, options.JudgedTarget);
        var targets = new TargetLinker(code, matcher, options, overlay, choice.NotDeployed, OwnDomains.Collect(code, manifests));

        // A target counts as production if the user selects it explicitly or disables the minimum coverage.
        var isProduction = options.JudgedTarget is not null || options.Settings.LeastCoverage <= 0;
        var manifestGaps = isProduction ? [] : manifests.Gaps.Select(choice.Weigh);
        var analyzedTargets = choice.Judged.Select(f =>
            targets.Link(f.Target, TargetRole.Judged) with
            {
                StandsInFor = f.StandsInFor(manifestGaps),
                IsUnpublished = !isProduction && (f.Target.IsUnpublished || (options.IsFragment && f.IsDevelopersCompose)),
            }
        );
        var forwardingTargets = manifests
            .Targets.Where(t => options.IsFragment && OnlyForwards(t))
            .Select(t => targets.Link(t, TargetRole.Judged));
        var developmentTargets = choice.Others.Select(t => targets.Link(t, TargetRole.Development));
        var codeOnlyTargets = OfCodeAlone(code, choice, targets).Select(t => ApplyTargetSelection(t, options.JudgedTarget));
        var linked = analyzedTargets
            .Concat(forwardingTargets)
            .Concat(developmentTargets)
            .Concat(codeOnlyTargets)
            .OrderBy(t => t.Role)
            .ThenBy(t => t.Id, StringComparer.Ordinal)
            .Select(t => DeployedFindings.AddScaleOutBlockers(t, code, targets.Running))
            .ToImmutableArray();
        var aside = code.Projects.Where(p => !choice.Counts(p)).Select(p => p.Id).ToHashSet(StringComparer.Ordinal);

        var system = new SystemModel
        {
            Name = options.Settings.System ?? options.SystemName,
            Environment = environment,
            Targets = linked,
            Variants = VariantComparison.Compare(manifests.Targets, [.. choice.Judged.Select(f => f.Target)]),
            Inputs = [.. manifests.Inputs, .. code.Projects.Select(p => new InputFile(p.Path, "C# project"))],
            // The code reader and the manifest reader walk the same tree, so they can report the same gap.
            Gaps =
            [
                .. code
                    .Gaps.Concat(manifests.Gaps)
                    .Concat(choice.Judged.SelectMany(f => f.Target.Gaps))
                    .Distinct()
                    .Select(choice.Weigh)
                    .OrderBy(g => g.At),
            ],
            Remarks = [.. overlay.Unmatched(linked).OrderBy(r => r.At)],
            Suppressions = manifests.Suppressions,
            Assumptions = [.. Assumptions.AssumptionsOfTargets(linked, manifests.Targets), .. code.Assumptions],
            Projects = code.Projects,
            CodeFindings =
            [
                .. DeployedFindings
                    .Judge(code, targets.Running, linked)
                    .Where(f => !overlay.Contradicts(f) && !aside.Contains(f.ProjectId)),
            ],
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
        return target with { Role = isSelected ? TargetRole.Judged : TargetRole.Development };
    }

    /// <summary>Returns true for a target with routes or names but no workloads, which run in other repositories.</summary>
    private static bool OnlyForwards(TargetDeclaration target) =>
        target is { Kind: TargetKind.Kubernetes, Workloads.IsEmpty: true, IsVariant: false, OtherEnvironment: null }
        && target
            .Routes.Select(r => r.At)
            .Concat(target.Names.Select(n => n.At))
            .Any(e => SideFolders.PurposeOf(e.At.Path) is Purpose.Product or Purpose.Tool);

    /// <summary>
    /// Creates targets from code alone, for programs that are not services and, if no manifest is analyzed, for undeployed ones.
    /// </summary>
    private static IEnumerable<DeploymentTarget> OfCodeAlone(CodeModel code, SystemChoice choice, TargetLinker targets)
    {
        var aside = choice.Aside.Select(folder => targets.LinkCodeAlone(folder.Key, [.. folder], TargetRole.Development));
        if (!choice.Judged.IsEmpty || choice.NotDeployed.IsEmpty)
        {
            return aside;
        }

        var together = targets.LinkCodeAlone("code", choice.NotDeployed, TargetRole.Judged);
        var systems = ConnectedPrograms.Divide(choice.NotDeployed, code.Projects, together);

        // If there is a server, unconnected console programs without endpoints are treated as development tools.
        var hasServer = choice.NotDeployed.Any(p => p.Kind != ProjectKind.Console);
        if (systems.Count == 1)
        {
            return aside.Concat([together]);
        }

        var separateTargets = systems.Select(system =>
        {
            var target = targets.LinkCodeAlone("code:" + system.Name, [.. system.Programs], TargetRole.Judged);
            var isTool = hasServer && system.Programs.All(p => p.Kind == ProjectKind.Console) && target.Coverage.Endpoints == 0;
            return isTool ? target with { Role = TargetRole.Development } : target;
        });
        return aside.Concat(separateTargets);
    }
}
