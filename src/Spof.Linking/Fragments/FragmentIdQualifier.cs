namespace Spof.Linking;

/// <summary>
/// Makes the ids and names of one repository globally unique by prefixing them with its name. External hosts, images, zones and
/// regions keep their ids, so that all repositories share them.
/// </summary>
/// <param name="repository">The name of the repository.</param>
/// <param name="prefix">
/// The prefix for the ids of a deployment: the repository name, plus the deployment's id if the repository has several.
/// </param>
/// <param name="hasOwnHosts">False if the machines are cluster nodes, which other repositories may also name.</param>
internal sealed class FragmentIdQualifier(string repository, string prefix, bool hasOwnHosts)
{
    private static readonly string HostDomainPrefix = NodeId.FormatFailureDomain(FailureDomainKind.Host, "");

    public string QualifyId(string id) =>
        hasOwnHosts && id.StartsWith(HostDomainPrefix, StringComparison.Ordinal)
            ? $"{HostDomainPrefix}{prefix}/{id[HostDomainPrefix.Length..]}"
            : AddPrefixUnlessShared(prefix, id);

    /// <summary>Qualifies the id of a project, or of an item in its code, with the repository name.</summary>
    public string QualifyCodeId(string id) => AddPrefixUnlessShared(repository, id);

    public string QualifyPath(string path) => $"{repository}/{path}";

    public SharedName Qualify(SharedName name) =>
        name with
        {
            NodeId = QualifyId(name.NodeId),
            Cluster = name.Cluster is null ? null : QualifyId(name.Cluster),
        };

    public DeploymentTarget Qualify(DeploymentTarget target) =>
        target with
        {
            Components = [.. target.Components.Select(c => QualifyComponentOfTarget(c, target))],
            Dependencies = [.. target.Dependencies.Select(Qualify)],
            Domains = [.. target.Domains.Select(QualifyDomain)],
            EntryPoints =
            [
                .. target.EntryPoints.Select(e =>
                    e with
                    {
                        Id = QualifyId(e.Id),
                        Name = QualifyName(e.Name),
                        ComponentId = QualifyId(e.ComponentId),
                    }
                ),
            ],
            Unlinked = [.. target.Unlinked.Select(u => u.IsProject ? u : Qualify(u))],
            Unreached = QualifyIds(target.Unreached),
        };

    /// <summary>Qualifies the ids and paths of a project, and removes its configuration values.</summary>
    public CodeProject Qualify(CodeProject project) =>
        project with
        {
            Id = QualifyCodeId(project.Id),
            Path = QualifyPath(project.Path),
            References = [.. project.References.Select(QualifyPath)],
            Solutions = [.. project.Solutions.Select(QualifyPath)],
            Dependencies =
            [
                .. project.Dependencies.Select(d =>
                    d with
                    {
                        Id = QualifyCodeId(d.Id),
                        AlternativeTo = [.. d.AlternativeTo.Select(QualifyCodeId)],
                    }
                ),
            ],
            State = [.. project.State.Select(s => s with { Id = QualifyCodeId(s.Id) })],
            Entries = [.. project.Entries.Select(QualifyDependencyIds)],
            Configuration = [],
        };

    private ProgramEntry QualifyDependencyIds(ProgramEntry entry) =>
        entry with
        {
            Needs = [.. entry.Needs.Select(n => n with { Dependency = QualifyCodeId(n.Dependency) })],
        };

    public Finding Qualify(Finding finding) => finding.Qualify(QualifyFindingNodeId(finding), QualifyId, QualifyName);

    private string QualifyFindingNodeId(Finding finding)
    {
        if (finding.TargetId is null)
        {
            return QualifyCodeId(finding.NodeId);
        }

        return finding.Nodes is [var one, var other] && one != other
            ? $"{QualifyId(one)}+{QualifyId(other)}"
            : QualifyId(finding.NodeId);
    }

    private Component QualifyComponentOfTarget(Component component, DeploymentTarget target)
    {
        var isDevelopmentOnly = target is not { UnreadProductionFormat: null, IsUnpublished: false };
        if (isDevelopmentOnly && component.CanFail && !new NodeId(component.Id).IsHost)
        {
            return WithUnknownRedundancy(Qualify(component), target.UnreadProductionFormat);
        }

        return Qualify(component);
    }

    private string? QualifyOptionalId(string? id) => id is null ? null : QualifyId(id);

    private static string AddPrefixUnlessShared(string idPrefix, string id)
    {
        var isShared = new NodeId(id) is { IsHost: true } or { IsImage: true } or { IsFailureDomain: true };
        return isShared ? id : $"{idPrefix}/{id}";
    }

    /// <summary>Clears a component's redundancy. A development deployment shows dependencies but not instance counts.</summary>
    private static Component WithUnknownRedundancy(Component component, string? format) =>
        component with
        {
            Instances = Count.CreateUnknown(
                format is null ? "only a development deployment runs it" : $"its production deployment ({format}) is not read"
            ),
            Placements = [],
            Failover = Failover.Unknown,
        };

    private Dependency Qualify(Dependency dependency) =>
        dependency with
        {
            From = QualifyId(dependency.From),
            Targets = QualifyIds(dependency.Targets),
            CodeDependencyIds = [.. dependency.CodeDependencyIds.Select(QualifyCodeId)],
        };

    private UnlinkedEndpoint Qualify(UnlinkedEndpoint endpoint) =>
        endpoint with
        {
            From = QualifyId(endpoint.From),
            Candidates = QualifyIds(endpoint.Candidates),
            CodeDependencyIds = endpoint.CodeDependencyIds?.Select(QualifyCodeId).ToImmutableArray(),
            UsedBy = endpoint.UsedBy?.Select(use => use with { ComponentId = QualifyId(use.ComponentId) }).ToImmutableArray(),
        };

    private ImmutableArray<string> QualifyIds(ImmutableArray<string> ids) => [.. ids.Select(QualifyId)];

    private FailureDomain QualifyDomain(FailureDomain domain)
    {
        var id = QualifyId(domain.Id);
        return domain with { Id = id, Name = id == domain.Id ? domain.Name : QualifyName(domain.Name) };
    }

    /// <summary>Prefixes a display name with the repository name, unless it already starts with it.</summary>
    private string QualifyName(string name)
    {
        var firstWord = name.Split(' ', 2)[0];
        var isQualified = firstWord == repository || firstWord.StartsWith(repository + "-", StringComparison.Ordinal);
        return isQualified ? name : $"{repository}/{name}";
    }

    private Component Qualify(Component component)
    {
        if (new NodeId(component.Id).IsHost)
        {
            return component with { Aliases = [] };
        }

        return component with
        {
            Id = QualifyId(component.Id),
            Aliases = QualifyIds(component.Aliases.RemoveAll(other => new NodeId(other).IsHost)),
            Name = QualifyName(component.Name),
            Repository = repository,
            HostedBy = QualifyOptionalId(component.HostedBy),
            PartOf = QualifyOptionalId(component.PartOf),
            ServedBy = QualifyOptionalId(component.ServedBy),
            Projects = [.. component.Projects.Select(QualifyCodeId)],
            SharedResources = [.. component.SharedResources.Select(p => p with { Id = QualifyId(p.Id) })],
            Placements = [.. component.Placements.Select(QualifyDomainIds)],
        };
    }

    private Placement QualifyDomainIds(Placement placement) =>
        placement with
        {
            Shares = [.. placement.Shares.Select(s => s with { DomainId = QualifyId(s.DomainId) })],
        };
}
