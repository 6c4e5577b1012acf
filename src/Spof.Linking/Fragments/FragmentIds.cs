namespace Spof.Linking;

/// <summary>
/// Makes the ids and names of one repository globally unique by prefixing them with its name. External hosts, images, zones and
/// regions keep their ids, so that all repositories share them.
/// </summary>
/// <param name="repository">The name of the repository.</param>
/// <param name="prefix">
/// The prefix of a target's ids: the repository name, plus the target id if there are several targets.
/// </param>
/// <param name="hasOwnHosts">False if the machines are cluster nodes, which other repositories may also name.</param>
internal sealed class FragmentIds(string repository, string prefix, bool hasOwnHosts)
{
    private const string HostDomain = "domain:host/";

    public string Id(string id) =>
        hasOwnHosts && id.StartsWith(HostDomain, StringComparison.Ordinal)
            ? $"{HostDomain}{prefix}/{id[HostDomain.Length..]}"
            : Below(prefix, id);

    /// <summary>Qualifies the id of a project, or of an item in its code, with the repository name.</summary>
    public string CodeId(string id) => Below(repository, id);

    public string Path(string path) => $"{repository}/{path}";

    public SharedName Apply(SharedName name) =>
        name with
        {
            NodeId = Id(name.NodeId),
            Cluster = name.Cluster is null ? null : Id(name.Cluster),
        };

    public DeploymentTarget Apply(DeploymentTarget target) =>
        target with
        {
            Components = [.. target.Components.Select(c => QualifyComponentOfTarget(c, target))],
            Dependencies = [.. target.Dependencies.Select(d => d with { From = Id(d.From), Targets = Ids(d.Targets) })],
            Domains = [.. target.Domains.Select(QualifyDomain)],
            EntryPoints =
            [
                .. target.EntryPoints.Select(e => e with { Id = Id(e.Id), Name = Name(e.Name), ComponentId = Id(e.ComponentId) }),
            ],
            Unlinked = [.. target.Unlinked.Select(u => u.IsProject ? u : Apply(u))],
            Unreached = Ids(target.Unreached),
        };

    /// <summary>Qualifies the ids and paths of a project, and removes its configuration values.</summary>
    public CodeProject Apply(CodeProject project) =>
        project with
        {
            Id = CodeId(project.Id),
            Path = Path(project.Path),
            References = [.. project.References.Select(Path)],
            Solutions = [.. project.Solutions.Select(Path)],
            Dependencies =
            [
                .. project.Dependencies.Select(d =>
                    d with
                    {
                        Id = CodeId(d.Id),
                        AlternativeTo = [.. d.AlternativeTo.Select(CodeId)],
                    }
                ),
            ],
            State = [.. project.State.Select(s => s with { Id = CodeId(s.Id) })],
            Entries =
            [
                .. project.Entries.Select(e =>
                    e with
                    {
                        Needs = [.. e.Needs.Select(n => n with { Dependency = CodeId(n.Dependency) })],
                    }
                ),
            ],
            Configuration = [],
        };

    public Finding Apply(Finding finding) =>
        finding with
        {
            NodeId = QualifyFindingNodeId(finding),
            Nodes = Ids(finding.Nodes),
            Stops = Ids(finding.Stops),
            Survives = Ids(finding.Survives),
            NotKnown = Ids(finding.NotKnown),
            Witness = Ids(finding.Witness),
            Services = [.. finding.Services.Select(s => s with { ServiceId = Id(s.ServiceId), Name = Name(s.Name) })],
        };

    private string QualifyFindingNodeId(Finding finding)
    {
        if (finding.TargetId is null)
        {
            return CodeId(finding.NodeId);
        }

        return finding.Nodes is [var one, var other] && one != other ? $"{Id(one)}+{Id(other)}" : Id(finding.NodeId);
    }

    private Component QualifyComponentOfTarget(Component component, DeploymentTarget target)
    {
        var isDevelopmentOnly = target is not { StandsInFor: null, IsUnpublished: false };
        return isDevelopmentOnly && component.CanFail && !OpenEnds.IsHost(component.Id)
            ? OfStandIn(Apply(component), target.StandsInFor)
            : Apply(component);
    }

    private string? QualifyOptionalId(string? id) => id is null ? null : Id(id);

    private static string Below(string start, string id) =>
        OpenEnds.IsHost(id)
        || id.StartsWith("image:", StringComparison.Ordinal)
        || id.StartsWith("domain:", StringComparison.Ordinal)
            ? id
            : $"{start}/{id}";

    /// <summary>Clears a component's redundancy. A development deployment shows dependencies but not instance counts.</summary>
    private static Component OfStandIn(Component component, string? format) =>
        component with
        {
            Instances = Count.Unknown(
                format is null ? "only a development deployment runs it" : $"its production deployment ({format}) is not read"
            ),
            Placements = [],
            Failover = Failover.Unknown,
        };

    private UnlinkedEndpoint Apply(UnlinkedEndpoint endpoint) =>
        endpoint with
        {
            From = Id(endpoint.From),
            Candidates = Ids(endpoint.Candidates),
            UsedBy = endpoint.UsedBy?.Select(use => use with { ComponentId = Id(use.ComponentId) }).ToImmutableArray(),
        };

    private ImmutableArray<string> Ids(ImmutableArray<string> ids) => [.. ids.Select(Id)];

    private Domain QualifyDomain(Domain domain)
    {
        var id = Id(domain.Id);
        return domain with { Id = id, Name = id == domain.Id ? domain.Name : Name(domain.Name) };
    }

    /// <summary>Prefixes a display name with the repository name, unless it already starts with it.</summary>
    private string Name(string name) =>
        name.Split(' ', 2)[0] is var word && (word == repository || word.StartsWith(repository + "-", StringComparison.Ordinal))
            ? name
            : $"{repository}/{name}";

    private Component Apply(Component component) =>
        OpenEnds.IsHost(component.Id)
            ? component with
            {
                Aliases = [],
            }
            : component with
            {
                Id = Id(component.Id),
                Aliases = Ids(component.Aliases.RemoveAll(OpenEnds.IsHost)),
                Name = Name(component.Name),
                Repository = repository,
                LivesOn = QualifyOptionalId(component.LivesOn),
                PartOf = QualifyOptionalId(component.PartOf),
                ServedBy = QualifyOptionalId(component.ServedBy),
                Projects = [.. component.Projects.Select(CodeId)],
                SharedParts = [.. component.SharedParts.Select(p => p with { Id = Id(p.Id) })],
                Placements =
                [
                    .. component.Placements.Select(p =>
                        p with
                        {
                            Shares = [.. p.Shares.Select(s => s with { DomainId = Id(s.DomainId) })],
                        }
                    ),
                ],
            };
}
