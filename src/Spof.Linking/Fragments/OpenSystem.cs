using Spof.Text;

namespace Spof.Linking;

/// <summary>Represents a repository that was linked as one part of a larger system.</summary>
public sealed class OpenSystem
{
    private readonly (DeploymentTarget Target, OpenEnds Ends)[] _judged;
    private readonly string? _environment;

    internal OpenSystem(SystemModel system, OpenEnds[] ends, string? environment) =>
        (System, _judged, _environment) = (system, [.. system.JudgedTargets.Zip(ends)], environment);

    /// <summary>
    /// The repository's model, with unqualified ids and a placeholder for each host expected in another repository.
    /// </summary>
    public SystemModel System { get; }

    /// <summary>Creates the repository's fragment. Source locations get the repository name later, when it is stored.</summary>
    /// <param name="head">The identity of the repository.</param>
    /// <param name="found">The findings from the analysis of <see cref="System"/>.</param>
    /// <param name="judged">The same findings with their risk acceptances applied.</param>
    /// <param name="settings">The settings from <c>spof.yml</c>.</param>
    /// <param name="catalog">The Backstage entities that the repository declares.</param>
    /// <param name="codeOwner">Returns the owner of a path according to CODEOWNERS, or null if it has none.</param>
    public Fragment ToFragment(
        FragmentHead head,
        IEnumerable<Finding> found,
        IEnumerable<Finding> judged,
        SpofSettings settings,
        IReadOnlyList<CatalogEntity> catalog,
        Func<string, string?> codeOwner
    )
    {
        var name = head.Repository;
        var ofCode = new FragmentIds(name, name, hasOwnHosts: false);
        var ids = _judged.ToDictionary(
            t => t.Target.Id,
            t => new FragmentIds(
                name,
                _judged.Length == 1 ? name : $"{name}/{t.Target.Id}",
                t.Target.RunsAs != TargetKind.Kubernetes
            )
        );
        var entities = new CatalogNodes(catalog, [.. _judged.Select(t => t.Target)], System.Projects);
        var shared = SharedProjects()
            .Select(p => (Project: p, Code: CodeOf(p, ofCode)))
            .Where(s => s.Project.Kind != ProjectKind.Library || !s.Code.Calls.IsEmpty || !s.Code.Packages.IsEmpty)
            .ToArray();
        var provides = Sorted(
            OfEach((t, ends, id) => ends.Provides.Concat(entities.Names(t, e => e.Provides)).Select(id.Apply))
                .Concat(
                    shared.SelectMany(s =>
                        NamesOf(s.Project, name, shared.Count(o => o.Project.Kind != ProjectKind.Library) == 1, s.Code.ProjectId)
                    )
                )
                .Concat(System.Gaps.Where(IsForOthers).Select(g => ofCode.Apply(g.Scale!)))
        );
        var needs = Sorted(
            OfEach((t, ends, id) => ends.Needs.Concat(entities.Names(t, e => e.Needs)).Select(id.Apply))
                .Concat(shared.SelectMany(s => NeedsOf(s.Project, s.Code)))
        );
        return new(
            head with
            {
                Provides = Bare(provides),
                Needs = Bare(needs),
            },
            new()
            {
                Provides = provides,
                Needs = needs,
                System = System with
                {
                    Targets = OfEach<DeploymentTarget>((t, _, id) => [id.Apply(t)]),
                    Repositories =
                    [
                        FileOwners.Describe(new(name) { Commit = head.Commit }, System, path =>
                            settings.Owner ?? entities.OwnerOf(path) ?? codeOwner(path)
                        ),
                    ],
                    Variants = [],
                    Suppressions = [],
                    Gaps = [.. System.Gaps.Select(NotJoined), .. entities.Gaps],
                    Inputs = [.. System.Inputs.Select(i => i with { Path = ofCode.Path(i.Path) })],
                    Projects = [.. System.Projects.Select(ofCode.Apply)],
                    CodeFindings =
                    [
                        .. System.CodeFindings.Select(f =>
                            f with
                            {
                                NodeId = ofCode.CodeId(f.NodeId),
                                ProjectId = ofCode.CodeId(f.ProjectId),
                            }
                        ),
                    ],
                },
                Findings =
                [
                    .. found.Where(f => f is { TargetRole: TargetRole.Judged, Level: >= FindingLevel.Warning }).Select(Unique),
                ],
                Risks =
                [
                    .. from finding in judged
                    where
                        finding
                            is { TargetRole: TargetRole.Judged, Acceptance: not null }
                                and not { TargetId: null, Stated: not null }
                    let taken = finding.Acceptance!
                    select new TakenRisk(
                        finding.RuleId,
                        Unique(finding).NodeId,
                        taken.Owner,
                        taken.Reason,
                        taken.Until,
                        taken.Ticket,
                        taken.At
                    ),
                ],
                Rules = settings.Rules,
                Checks = OfEach(
                    (t, _, id) => t.Components.Where(c => !c.Checks.IsEmpty).Select(c => new FailedChecks(id.Id(c.Id), c.Checks))
                ),
                Parts = OfEach(
                    (_, ends, id) => ends.AllParts.Select(p => p with { NodeId = id.Id(p.NodeId), PartId = id.Id(p.PartId) })
                ),
                Hosts = OfEach((_, ends, id) => ends.Hosts.Select(h => h with { NodeId = id.Id(h.NodeId) })),
                Code = [.. shared.Select(s => s.Code)],
            }
        );

        ImmutableArray<T> OfEach<T>(Func<DeploymentTarget, OpenEnds, FragmentIds, IEnumerable<T>> of) =>
            [.. _judged.SelectMany(t => of(t.Target, t.Ends, ids[t.Target.Id]))];

        Finding Unique(Finding finding) => (finding.TargetId is { } target ? ids[target] : ofCode).Apply(finding);
    }

    private static bool IsForOthers(Gap gap) => gap.Scale is not null && SideFolders.PurposeOf(gap.At.Path) == Purpose.Product;

    private static Gap NotJoined(Gap gap) =>
        IsForOthers(gap)
            ? gap with
            {
                Kind = GapKind.Unread,
                Reason = gap.Reason + " If another repository declares it, the replica count from that repository is used.",
            }
            : gap;

    private static ImmutableArray<BareName> Bare(IEnumerable<SharedName> names) =>
        [.. names.Select(n => new BareName(n.Kind, n.Name)).Distinct()];

    private static ImmutableArray<SharedName> Sorted(IEnumerable<SharedName> names) =>
        [
            .. names
                .DistinctBy(n => (n.Kind, n.Name, n.NodeId))
                .OrderBy(n => n.Kind)
                .ThenBy(n => n.Name, StringComparer.Ordinal)
                .ThenBy(n => n.NodeId, StringComparer.Ordinal),
        ];

    /// <summary>
    /// Returns the package name of a library, or the image names of a program: its assembly name, its project name and, for the
    /// only program, the repository name.
    /// </summary>
    private static IEnumerable<SharedName> NamesOf(CodeProject project, string repository, bool isOnlyProgram, string id)
    {
        var at = new Evidence(EvidenceLayer.Code, new(project.Path, 1), project.AssemblyName);
        string[] names =
        [
            project.AssemblyName,
            Path.GetFileNameWithoutExtension(project.Path),
            isOnlyProgram ? repository.Split('/')[^1] : project.AssemblyName,
        ];
        return project.Kind == ProjectKind.Library
            ? [new(NameKind.Package, project.AssemblyName.ToLowerInvariant(), id, at)]
            : names.Select(name => new SharedName(NameKind.Image, NameLikeness.Normalise(name), id, at));
    }

    /// <summary>Returns the hosts and packages that shared code requires regardless of where it runs.</summary>
    private static IEnumerable<SharedName> NeedsOf(CodeProject project, SharedCode code) =>
        code
            .Calls.SelectMany(
                call => call.Endpoints.Where(e => !SingleHost.IsLocal(e.Host)),
                (call, e) =>
                    new SharedName(
                        NameKind.Host,
                        OpenEnds.PlatformName(e.Host, null) ?? e.Host,
                        code.ProjectId,
                        call.Evidence[^1]
                    )
            )
            .Concat(
                code.Packages.Select(package => new SharedName(
                    NameKind.Package,
                    package,
                    code.ProjectId,
                    new(EvidenceLayer.Code, new(project.Path, 1), package)
                ))
            );

    /// <summary>Returns the production libraries, and the programs that no manifest in this repository deploys.</summary>
    private IEnumerable<CodeProject> SharedProjects()
    {
        var deployed = _judged
            .Where(t => t.Target is { StandsInFor: null, IsUnpublished: false })
            .SelectMany(t => t.Target.Components)
            .Where(c => c.Evidence.Any(e => e.Layer == EvidenceLayer.Manifest))
            .SelectMany(c => c.Projects)
            .ToHashSet();
        return System
            .Projects.Where(p =>
                p.Kind is ProjectKind.Library or ProjectKind.Web or ProjectKind.Worker or ProjectKind.Console
                && SideFolders.PurposeOf(p.Path) == Purpose.Product
                && !deployed.Contains(p.Id)
            )
            .DistinctBy(p => p.Id);
    }

    private SharedCode CodeOf(CodeProject project, FragmentIds ids)
    {
        var closure = new ProjectClosure(System.Projects).WithReferences(project).ToArray();
        var configuration = new EffectiveConfiguration(closure.Reverse().SelectMany(p => p.Configuration), null, _environment);
        var needs = new EntryNeeds(project);
        return new(
            ids.CodeId(project.Id),
            [
                .. from dependency in closure.SelectMany(p => p.Dependencies).Select(needs.Apply)
                let address = DaprEdges.IsCall(dependency) ? new() : configuration.Choose(dependency.Address)
                let setting = configuration.SettingOf(address)
                where dependency is { Phase: not 0, Evidence.IsEmpty: false }
                select new CodeCall(
                    dependency.Name,
                    GetAddressKey(address),
                    setting?.Endpoints ?? address.Endpoints,
                    dependency.Technology,
                    GetCallStrength(dependency),
                    dependency.Phase,
                    [dependency.Evidence[0], .. setting?.Evidence ?? []]
                ),
            ],
            [.. closure.SelectMany(p => p.Packages).Select(id => id.ToLowerInvariant()).Distinct().Order(StringComparer.Ordinal)]
        );
    }

    private static string? GetAddressKey(CodeAddress address) =>
        address switch
        {
            { Origin: AddressOrigin.ServiceDiscovery, Endpoints: [var named, ..] } => "services:"
                + HostText.WithoutEndpointName(named.Host),
            { Key: { } key } => ConfigurationKey.Normalize(key),
            _ => null,
        };

    private static Strength GetCallStrength(CodeDependency dependency)
    {
        if (dependency.Strength == Strength.Soft)
        {
            return Strength.Soft;
        }

        var isUnknown = !dependency.AlternativeTo.IsEmpty || dependency.Unknowns.Any(u => u.What == Unknown.Strength);
        return isUnknown ? Strength.Unknown : Strength.Hard;
    }
}
