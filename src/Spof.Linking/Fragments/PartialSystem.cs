using Spof.Shared;

namespace Spof.Linking;

/// <summary>Represents a repository that was linked as one part of a larger system.</summary>
public sealed class PartialSystem
{
    private readonly (DeploymentTarget Target, CrossRepositoryNames Ends)[] _analyzedTargets;
    private readonly string? _environment;
    private readonly ILookup<string, ImageBuild> _imagesByProject;

    internal PartialSystem(
        SystemModel system,
        CrossRepositoryNames[] names,
        string? environment,
        ILookup<string, ImageBuild> imagesByProject
    )
    {
        (System, _analyzedTargets) = (system, [.. system.AnalyzedTargets.Zip(names)]);
        (_environment, _imagesByProject) = (environment, imagesByProject);
    }

    /// <summary>
    /// The repository's model, with unqualified ids and a placeholder for each host expected in another repository.
    /// </summary>
    public SystemModel System { get; }

    /// <summary>Returns a copy for the same system after its analysis, which refines the code findings.</summary>
    public PartialSystem WithSystem(SystemModel analyzed) =>
        new(analyzed, [.. _analyzedTargets.Select(t => t.Ends)], _environment, _imagesByProject);

    /// <summary>
    /// Creates the fragment of the repository: the model that is stored and later merged with those of other repositories. File
    /// paths are prefixed with the repository name only when it is stored.
    /// </summary>
    /// <param name="header">The identity of the repository.</param>
    /// <param name="findings">The errors and warnings from the analysis of <see cref="System"/>.</param>
    /// <param name="findingsWithAcceptances">The same findings with their risk acceptances applied.</param>
    /// <param name="settings">The settings from <c>spof.yml</c>.</param>
    /// <param name="catalog">The Backstage entities that the repository declares.</param>
    /// <param name="getCodeOwner">Returns the owner of a path according to CODEOWNERS, or null if it has none.</param>
    public RepositoryFragment ToFragment(
        FragmentHeader header,
        IEnumerable<Finding> findings,
        IEnumerable<Finding> findingsWithAcceptances,
        SpofSettings settings,
        IReadOnlyList<BackstageEntity> catalog,
        Func<string, string?> getCodeOwner
    )
    {
        var name = header.Repository;
        var codeQualifier = new FragmentIdQualifier(name, name, hasOwnHosts: false);
        var qualifiersByTargetId = _analyzedTargets.ToDictionary(
            t => t.Target.Id,
            t => new FragmentIdQualifier(
                name,
                _analyzedTargets.Length == 1 ? name : $"{name}/{t.Target.Id}",
                hasOwnHosts: !t.Target.EffectivePlatform.RunsInCluster
            )
        );
        var entities = new BackstageEntityMap(catalog, [.. _analyzedTargets.Select(t => t.Target)], System.Projects);
        var sharedProjects = GetSharedProjects()
            .Select(p => (Project: p, Code: CreateSharedCode(p, codeQualifier)))
            .Where(s => s.Project.Kind != ProjectKind.Library || !s.Code.Calls.IsEmpty || !s.Code.Packages.IsEmpty)
            .ToArray();
        var providedNames = CollectProvidedNames();
        var requiredNames = CollectRequiredNames();
        var acceptedFindings = findingsWithAcceptances
            .Where(f => f is { TargetRole: TargetRole.Analyzed, Acceptance: not null })
            .Where(f => f is not { TargetId: null, Stated: not null });
        return new(
            header with
            {
                Provides = ToNameKeys(providedNames),
                Needs = ToNameKeys(requiredNames),
            },
            new()
            {
                Provides = providedNames,
                Needs = requiredNames,
                System = QualifySystem(),
                Findings = [.. findings.Select(QualifyFinding)],
                Risks = [.. acceptedFindings.Select(ToStoredAcceptance)],
                Rules = settings.Rules,
                Checks = CollectFromTargets((t, _, qualifier) => GetFailedChecks(t, qualifier)),
                Parts = CollectFromTargets((_, ends, qualifier) => GetServedRouteGroups(ends, qualifier)),
                Hosts = CollectFromTargets(
                    (_, ends, qualifier) => ends.CodeHosts.Select(h => h with { NodeId = qualifier.QualifyId(h.NodeId) })
                ),
                Code = [.. sharedProjects.Select(s => s.Code)],
            }
        );

        ImmutableArray<SharedName> CollectProvidedNames()
        {
            var targetNames = CollectFromTargets(
                (t, ends, qualifier) =>
                    ends.ProvidedNames.Concat(entities.GetApiNames(t, e => e.Provides)).Select(qualifier.Qualify)
            );
            var isOnlyProgram = sharedProjects.Count(s => s.Project.Kind != ProjectKind.Library) == 1;
            var codeNames = sharedProjects.SelectMany(s => GetProvidedNames(s.Project, name, isOnlyProgram, s.Code.ProjectId));
            var autoscalerNames = System
                .Gaps.Where(IsAutoscalerForOtherRepository)
                .Select(g => codeQualifier.Qualify(g.ProvidedScale!));
            return SortDistinct(targetNames.Concat(codeNames).Concat(autoscalerNames));
        }

        ImmutableArray<SharedName> CollectRequiredNames()
        {
            var targetNames = CollectFromTargets(
                (t, ends, qualifier) => ends.RequiredNames.Concat(entities.GetApiNames(t, e => e.Needs)).Select(qualifier.Qualify)
            );
            var codeNames = sharedProjects.SelectMany(s => GetRequiredNames(s.Project, s.Code));
            return SortDistinct(targetNames.Concat(codeNames));
        }

        SystemModel QualifySystem() =>
            System with
            {
                Targets = CollectFromTargets<DeploymentTarget>((t, _, qualifier) => [qualifier.Qualify(t)]),
                Repositories = [FileOwners.AssignOwners(new(name) { Commit = header.Commit }, System, FindOwner)],
                Variants = [],
                Suppressions = [],
                Gaps = [.. System.Gaps.Select(MarkIfResolvableByMerge), .. entities.Gaps],
                Inputs = [.. System.Inputs.Select(i => i with { Path = codeQualifier.QualifyPath(i.Path) })],
                Projects = [.. System.Projects.Select(codeQualifier.Qualify)],
                CodeFindings = [.. System.CodeFindings.Select(QualifyCodeFinding)],
            };

        string? FindOwner(string path) => settings.Owner ?? entities.FindOwner(path) ?? getCodeOwner(path);

        CodeFinding QualifyCodeFinding(CodeFinding finding) =>
            finding with
            {
                NodeId = codeQualifier.QualifyCodeId(finding.NodeId),
                ProjectId = codeQualifier.QualifyCodeId(finding.ProjectId),
            };

        StoredAcceptance ToStoredAcceptance(Finding finding)
        {
            var acceptance = finding.Acceptance!;
            return new StoredAcceptance(
                finding.RuleId,
                QualifyFinding(finding).NodeId,
                acceptance.Owner,
                acceptance.Reason,
                acceptance.Until,
                acceptance.Ticket,
                acceptance.At
            );
        }

        ImmutableArray<T> CollectFromTargets<T>(
            Func<DeploymentTarget, CrossRepositoryNames, FragmentIdQualifier, IEnumerable<T>> selector
        ) => [.. _analyzedTargets.SelectMany(t => selector(t.Target, t.Ends, qualifiersByTargetId[t.Target.Id]))];

        Finding QualifyFinding(Finding finding) =>
            (finding.TargetId is { } target ? qualifiersByTargetId[target] : codeQualifier).Qualify(finding);
    }

    private static IEnumerable<FailedChecks> GetFailedChecks(DeploymentTarget target, FragmentIdQualifier ids) =>
        target.Components.Where(c => !c.Checks.IsEmpty).Select(c => new FailedChecks(ids.QualifyId(c.Id), c.Checks));

    private static IEnumerable<ServedRouteGroup> GetServedRouteGroups(CrossRepositoryNames names, FragmentIdQualifier ids) =>
        names.ServedRouteGroups.Select(p => p with { NodeId = ids.QualifyId(p.NodeId), PartId = ids.QualifyId(p.PartId) });

    private static bool IsAutoscalerForOtherRepository(Gap gap) =>
        gap.ProvidedScale is not null && NonProductFolders.GetPurpose(gap.At.Path) == FolderPurpose.Product;

    private static Gap MarkIfResolvableByMerge(Gap gap) =>
        IsAutoscalerForOtherRepository(gap)
            ? gap with
            {
                Kind = GapKind.Unread,
                Reason = gap.Reason + " If another repository declares it, the replica count from that repository is used.",
            }
            : gap;

    private static ImmutableArray<SharedNameKey> ToNameKeys(IEnumerable<SharedName> names) =>
        [.. names.Select(n => new SharedNameKey(n.Kind, n.Name)).Distinct()];

    private static ImmutableArray<SharedName> SortDistinct(IEnumerable<SharedName> names) =>
        [
            .. names
                .DistinctBy(n => (n.Kind, n.Name, n.NodeId))
                .OrderBy(n => n.Kind)
                .ThenBy(n => n.Name, StringComparer.Ordinal)
                .ThenBy(n => n.NodeId, StringComparer.Ordinal),
        ];

    /// <summary>
    /// Returns the package name of a library, or the image names of a program: those that pipelines build, its assembly name, its
    /// project name and, for the only program, the repository name.
    /// </summary>
    private IEnumerable<SharedName> GetProvidedNames(CodeProject project, string repository, bool isOnlyProgram, string id)
    {
        var evidence = new Evidence(EvidenceLayer.Code, new(project.Path, 1), project.AssemblyName);
        string[] names =
        [
            project.AssemblyName,
            Path.GetFileNameWithoutExtension(project.Path),
            isOnlyProgram ? repository.Split('/')[^1] : project.AssemblyName,
        ];
        var builtImages =
            from image in _imagesByProject[project.Path]
            select new SharedName(
                SharedNameKind.Image,
                NameNormalizer.Normalize(ImageName.GetDistinctiveName(image.Image)),
                id,
                image.Build.At
            );
        return project.Kind == ProjectKind.Library
            ? [new(SharedNameKind.Package, project.AssemblyName.ToLowerInvariant(), id, evidence)]
            : names
                .Select(name => new SharedName(SharedNameKind.Image, NameNormalizer.Normalize(name), id, evidence))
                .Concat(builtImages);
    }

    /// <summary>Returns the hosts and packages that shared code requires regardless of where it runs.</summary>
    private static IEnumerable<SharedName> GetRequiredNames(CodeProject project, SharedCode code)
    {
        foreach (var call in code.Calls)
        {
            foreach (var endpoint in call.Endpoints.Where(e => !SingleHostChecks.IsLocalOrPlaceholder(e.Host)))
            {
                var host = CrossRepositoryNames.GetCanonicalPlatformName(endpoint.Host, namespaceName: null) ?? endpoint.Host;
                yield return new SharedName(SharedNameKind.Host, host, code.ProjectId, call.Evidence[^1]);
            }
        }

        foreach (var package in code.Packages)
        {
            var evidence = new Evidence(EvidenceLayer.Code, new(project.Path, 1), package);
            yield return new SharedName(SharedNameKind.Package, package, code.ProjectId, evidence);
        }
    }

    /// <summary>Returns the production libraries, and the programs that no manifest in this repository deploys.</summary>
    private IEnumerable<CodeProject> GetSharedProjects()
    {
        var deployed = _analyzedTargets
            .Where(t => t.Target is { UnreadProductionFormat: null, IsUnpublished: false })
            .SelectMany(t => t.Target.Components)
            .Where(c => c.Evidence.Any(e => e.Layer == EvidenceLayer.Manifest))
            .SelectMany(c => c.Projects)
            .ToHashSet();
        return System
            .Projects.Where(p =>
                p.Kind is ProjectKind.Library or ProjectKind.Web or ProjectKind.Worker or ProjectKind.Console
                && NonProductFolders.GetPurpose(p.Path) == FolderPurpose.Product
                && !deployed.Contains(p.Id)
            )
            .DistinctBy(p => p.Id);
    }

    private SharedCode CreateSharedCode(CodeProject project, FragmentIdQualifier ids)
    {
        var closure = new ProjectReferenceGraph(System.Projects).GetProjectAndReferences(project).ToArray();
        var configuration = new EffectiveConfiguration(
            closure.Reverse().SelectMany(p => p.Configuration),
            container: null,
            _environment
        );
        var entryDependencyResolver = new EntryDependencyResolver(project, closure.SelectMany(p => p.Dependencies));
        var calls =
            from dependency in closure.SelectMany(p => p.Dependencies).SelectMany(entryDependencyResolver.Resolve)
            let address = DaprEdges.IsDaprCall(dependency) ? new() : configuration.SelectConfiguredAddress(dependency.Address)
            let setting = configuration.FindAddressSetting(address)
            where dependency is { Phase: not 0, Evidence.IsEmpty: false }
            select new SharedCodeDependency(
                dependency.Name,
                GetAddressKey(address),
                setting?.Endpoints ?? address.Endpoints,
                dependency.Technology,
                GetCallStrength(dependency),
                dependency.Phase,
                [dependency.Evidence[0], .. setting?.Evidence ?? []]
            );
        var packageIds = closure
            .SelectMany(p => p.Packages)
            .Select(id => id.ToLowerInvariant())
            .Distinct()
            .Order(StringComparer.Ordinal);
        return new(ids.QualifyCodeId(project.Id), [.. calls], [.. packageIds]);
    }

    private static string? GetAddressKey(CodeAddress address) =>
        address switch
        {
            { Origin: AddressOrigin.ServiceDiscovery, Endpoints: [var named, ..] } => "services:"
                + HostPortParser.RemoveEndpointName(named.Host),
            { Key: { } key } => ConfigurationKey.Normalize(key),
            _ => null,
        };

    private static DependencyStrength GetCallStrength(CodeDependency dependency)
    {
        if (dependency.Strength == DependencyStrength.Soft)
        {
            return DependencyStrength.Soft;
        }

        var isUnknown = !dependency.AlternativeTo.IsEmpty || dependency.Unknowns.Any(u => u.What == UnknownFact.StrengthSubject);
        return isUnknown ? DependencyStrength.Unknown : DependencyStrength.Hard;
    }
}
