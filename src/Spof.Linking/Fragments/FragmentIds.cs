namespace Spof.Linking;

/// <summary>
/// Makes the ids and names of one repository unique among all: they begin with its name. Outside hosts, images, zones and regions stay as they are, and so
/// are shared by all that name them.
/// </summary>
/// <param name="repository">Name of the repository.</param>
/// <param name="prefix">What the ids of a target begin with: the same, and the target where the repository has several.</param>
/// <param name="hasOwnHosts">False where machines are the nodes of a cluster, which other repositories may name too.</param>
internal sealed class FragmentIds(string repository, string prefix, bool hasOwnHosts)
{
    private const string HostDomain = "domain:host/";

    public string Id(string id) =>
        hasOwnHosts && id.StartsWith(HostDomain, StringComparison.Ordinal)
            ? $"{HostDomain}{prefix}/{id[HostDomain.Length..]}"
            : Below(prefix, id);

    /// <summary>That of a project, or of something in its code.</summary>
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
            Components =
            [
                .. target.Components.Select(c =>
                    target is not { StandsInFor: null, IsUnpublished: false } && c.CanFail && !OpenEnds.IsHost(c.Id)
                        ? OfStandIn(Apply(c), target.StandsInFor)
                        : Apply(c)
                ),
            ],
            Dependencies = [.. target.Dependencies.Select(d => d with { From = Id(d.From), Targets = Ids(d.Targets) })],
            Domains = [.. target.Domains.Select(d => d with { Id = Id(d.Id), Name = Id(d.Id) == d.Id ? d.Name : Name(d.Name) })],
            EntryPoints =
            [
                .. target.EntryPoints.Select(e => e with { Id = Id(e.Id), Name = Name(e.Name), ComponentId = Id(e.ComponentId) }),
            ],
            Unlinked = [.. target.Unlinked.Select(u => u.IsProject ? u : Apply(u))],
            Unreached = Ids(target.Unreached),
        };

    /// <summary>Without the values of its configuration.</summary>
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
            NodeId =
                finding.TargetId is null ? CodeId(finding.NodeId)
                : finding.Nodes is [var one, var other] && one != other ? $"{Id(one)}+{Id(other)}"
                : Id(finding.NodeId),
            Nodes = Ids(finding.Nodes),
            Stops = Ids(finding.Stops),
            Survives = Ids(finding.Survives),
            NotKnown = Ids(finding.NotKnown),
            Witness = Ids(finding.Witness),
            Services = [.. finding.Services.Select(s => s with { ServiceId = Id(s.ServiceId), Name = Name(s.Name) })],
        };

    private static string Below(string start, string id) =>
        OpenEnds.IsHost(id)
        || id.StartsWith("image:", StringComparison.Ordinal)
        || id.StartsWith("domain:", StringComparison.Ordinal)
            ? id
            : $"{start}/{id}";

    /// <summary>A developer's form shows what needs what, and not how many run.</summary>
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

    /// <summary>A name that begins with that of the repository is left as it is.</summary>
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
                LivesOn = component.LivesOn is null ? null : Id(component.LivesOn),
                PartOf = component.PartOf is null ? null : Id(component.PartOf),
                ServedBy = component.ServedBy is null ? null : Id(component.ServedBy),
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
