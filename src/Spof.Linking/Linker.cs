namespace Spof.Linking;

/// <summary>Joins what the code says with what the manifests say into one model of the system.</summary>
public static class Linker
{
    /// <exception cref="SettingsException">A statement of <c>spof.yml</c> fits several nodes of one target.</exception>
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

        // Who names the target, or wants a verdict however little is known, takes it for production.
        var isProduction = options.JudgedTarget is not null || options.Settings.LeastCoverage <= 0;
        var unread = isProduction ? [] : manifests.Gaps.Select(choice.Weigh);
        var linked = choice
            .Judged.Select(f =>
                targets.Link(f.Target, TargetRole.Judged) with
                {
                    StandsInFor = f.StandsInFor(unread),
                    IsUnpublished = !isProduction && (f.Target.IsUnpublished || (options.IsFragment && f.IsDevelopersCompose)),
                }
            )
            .Concat(
                manifests
                    .Targets.Where(t => options.IsFragment && OnlyForwards(t))
                    .Select(t => targets.Link(t, TargetRole.Judged))
            )
            .Concat(choice.Others.Select(t => targets.Link(t, TargetRole.Development)))
            .Concat(
                OfCodeAlone(code, choice, targets)
                    .Select(t =>
                        options.JudgedTarget is not { } asked
                            ? t
                            : t with
                            {
                                Role = t.Id == asked || t.Name == asked ? TargetRole.Judged : TargetRole.Development,
                            }
                    )
            )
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
            // Both readers walk the tree: what neither can follow is told once.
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

    /// <summary>True for routes and names without a workload: what they lead to runs in other repositories.</summary>
    private static bool OnlyForwards(TargetDeclaration target) =>
        target is { Kind: TargetKind.Kubernetes, Workloads.IsEmpty: true, IsVariant: false, OtherEnvironment: null }
        && target
            .Routes.Select(r => r.At)
            .Concat(target.Names.Select(n => n.At))
            .Any(e => SideFolders.PurposeOf(e.At.Path) is Purpose.Product or Purpose.Tool);

    /// <summary>The systems of the programs where no judged manifest runs any, and the programs that are no services.</summary>
    private static IEnumerable<DeploymentTarget> OfCodeAlone(CodeModel code, SystemChoice choice, TargetLinker targets)
    {
        var aside = choice.Aside.Select(folder => targets.LinkCodeAlone(folder.Key, [.. folder], TargetRole.Development));
        if (!choice.Judged.IsEmpty || choice.NotDeployed.IsEmpty)
        {
            return aside;
        }

        var together = targets.LinkCodeAlone("code", choice.NotDeployed, TargetRole.Judged);
        var systems = ConnectedPrograms.Divide(choice.NotDeployed, code.Projects, together);

        // Beside a server, console programs that nothing joins with it and that talk to nothing are its tools.
        var hasServer = choice.NotDeployed.Any(p => p.Kind != ProjectKind.Console);
        return aside.Concat(
            systems.Count == 1
                ? [together]
                : from system in systems
                let target = targets.LinkCodeAlone("code:" + system.Name, [.. system.Programs], TargetRole.Judged)
                let isTool = hasServer
                    && system.Programs.All(p => p.Kind == ProjectKind.Console)
                    && target.Coverage.Endpoints == 0
                select isTool ? target with { Role = TargetRole.Development } : target
        );
    }
}
