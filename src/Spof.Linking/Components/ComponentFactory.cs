using System.Text.RegularExpressions;

namespace Spof.Linking;

/// <summary>Creates graph components for workloads, projects, external hosts and virtual groups.</summary>
internal static partial class ComponentFactory
{
    /// <summary>Creates the component for a declared workload.</summary>
    /// <param name="id">The component ID. If it differs from the workload ID, the workload ID becomes an alias.</param>
    /// <param name="workload">The workload declaration.</param>
    /// <param name="projects">The projects whose code runs in the workload.</param>
    public static Component Create(string id, WorkloadDeclaration workload, ImmutableArray<CodeProject> projects)
    {
        var scheduling = new SchedulingDefects(workload);
        DeploymentDefect[] defects =
        [
            .. workload.Defects,
            .. scheduling.FindAll(),
            .. ScaleToZeroDefects.FindAll(workload, projects),
        ];
        return CreateForPlacedInstances(id, workload with { Instances = scheduling.CountPlaceableInstances() }, projects)
            .WithDefects(defects);
    }

    /// <summary>Returns the component with additional defects.</summary>
    public static Component WithDefects(this Component component, IReadOnlyCollection<DeploymentDefect> defects) =>
        defects.Count == 0 ? component : component with { Defects = [.. component.Defects ?? [], .. defects] };

    private static Component CreateForPlacedInstances(
        string id,
        WorkloadDeclaration workload,
        ImmutableArray<CodeProject> projects
    )
    {
        var (kind, technology) = ClassifyWorkload(workload, projects.Length > 0);
        var replication = GetReplication(workload, kind);
        var unknowns = workload.Unknowns;
        if (workload.Instances.Reason is { } reason && !workload.Instances.IsExact && workload.Cloud?.IsManaged != true)
        {
            unknowns = unknowns.Add(new UnknownFact("instances", reason, workload.InstancesAt.At));
        }

        if (replication.Style == ReplicationStyle.Unknown)
        {
            unknowns = unknowns.Add(CreateUnknownReplication(workload.Instances, workload.InstancesAt.At));
        }

        var (capacity, unknownCapacity) = WorkloadCapacityCalculator.CalculateCapacity(workload);
        if (unknownCapacity is not null)
        {
            unknowns = unknowns.Add(unknownCapacity);
        }

        ImmutableArray<string> aliases = id == workload.Id ? [] : [workload.Id];
        ImmutableArray<Evidence> declarationEvidence = workload.InstancesAt == workload.At ? [] : [workload.At];
        var drainBlockedBy =
            workload.DisruptionBudget is { } budget
            && budget.IsBlockingAllEvictions(budget.SelectedInstances ?? workload.Instances)
                ? budget.At
                : null;

        // Adding a second container to a database does not create a standby, so that fix is not offered.
        var instanceFix = workload.Kind is null && kind.IsStore() ? null : workload.InstanceFix;
        bool? hasPersistentVolume =
            workload.Containers.IsEmpty || workload.Cloud is not null ? null : workload.Volumes.Any(v => v.CanHoldPersistentData);
        return new Component
        {
            Id = id,
            Aliases = aliases,
            Name = RemovePlaceholders(workload.GetReportName()),
            Kind = kind,
            Technology = technology,
            Instances = workload.Instances,
            Required = GetRequiredInstances(workload.Instances, replication.Style, replication.ArbiterCount),
            RequiredToWrite = GetInstancesRequiredToWrite(workload.Instances, replication),
            Replication = replication.Style,
            Failover = replication.Failover,
            // A job runs once and exits, so losing its instance is not a failure.
            CanFail = workload.Role != WorkloadRole.Job,
            Placements = PlacementCalculator.CalculatePlacements(workload),
            Resources = WorkloadCapacityCalculator.GetInstanceResources(workload),
            Capacity = capacity,
            Update = workload.Update,
            UpdateAt = workload.UpdateAt,
            DrainBlockedBy = drainBlockedBy,
            InstanceFix = instanceFix,
            Cloud = workload.Cloud,
            Checks = workload.FailedChecks,
            Repair = workload.Repair,
            Relocation = workload.Relocation,
            HasPersistentVolume = hasPersistentVolume,
            VolumePaths = [.. workload.Volumes.Where(v => v.CanHoldPersistentData).Select(v => v.MountPath?.TrimEnd('/') ?? "")],
            SharedResources = [.. GetSharedResources(workload)],
            RequiredObjects = workload.RequiredObjects.IsEmpty ? null : workload.RequiredObjects,
            Projects = [.. projects.Select(p => p.Id)],
            Evidence = [workload.InstancesAt, .. declarationEvidence, .. replication.Evidence],
            Unknowns = unknowns,
        };
    }

    /// <summary>Returns the distinct images and configuration objects that all instances share, images first.</summary>
    private static IEnumerable<SharedWorkloadResource> GetSharedResources(WorkloadDeclaration workload) =>
        workload
            .Containers.Where(c => c is { IsInitContainer: false, Image: not null, ImageAt: not null })
            .Select(c => new SharedWorkloadResource(SharedResourceKind.Image, NodeId.FormatImage(c.Image!), c.Image!, c.ImageAt!))
            .Concat(workload.Configuration)
            .DistinctBy(p => p.Id);

    /// <summary>Creates a component for a single instance of a workload that callers address directly.</summary>
    public static Component CreatePod(Component workload, string id, string name) =>
        workload with
        {
            Id = id,
            Aliases = [],
            Name = name,
            HostedBy = workload.Id,
            Instances = Count.FromExact(1),
            Required = Count.FromExact(1),
            RequiredToWrite = null,
            Replication = ReplicationStyle.None,
            Failover = Failover.None,
            Placements = [],
            Capacity = null,
            DrainBlockedBy = null,
            Defects = null,
            UpdateAt = null,
            SharedResources = [],
            RequiredObjects = null,
            Checks = [],
            Unknowns = [],
        };

    /// <summary>Returns a copy of the component with the kind and technology that a client library identified.</summary>
    public static Component WithKind(Component component, ComponentKind kind, string technology)
    {
        var updated = component with { Kind = kind, Technology = technology };
        if (!kind.IsStore() || component.Replication != ReplicationStyle.None)
        {
            return updated;
        }

        if (component.Instances.Max == 1)
        {
            return updated with { Failover = Failover.None };
        }

        return updated with
        {
            Replication = ReplicationStyle.Unknown,
            Failover = Failover.Unknown,
            Unknowns = updated.Unknowns.Add(CreateUnknownReplication(component.Instances, component.Evidence[0].At)),
        };
    }

    /// <summary>Creates a component for a third party, a managed cloud service or a machine that no manifest declares.</summary>
    /// <param name="address">The address of the host.</param>
    /// <param name="kind">The kind of the component.</param>
    /// <param name="technology">The display name of the technology or category.</param>
    /// <param name="unknownRedundancyReason">
    /// The reason that the host's redundancy is unknown. Null for a third party, which is modeled as a single instance.
    /// </param>
    /// <param name="evidence">The evidence that mentions the host.</param>
    public static Component CreateExternalHost(
        EndpointAddress address,
        ComponentKind kind,
        string? technology,
        string? unknownRedundancyReason,
        Evidence evidence
    )
    {
        var instances = unknownRedundancyReason is null ? Count.FromExact(1) : Count.CreateUnknown(unknownRedundancyReason);
        var replication = kind.IsStore() ? ReplicationStyle.Unknown : ReplicationStyle.None;
        return new()
        {
            Id = NodeId.FormatHost(address.Host),
            Name = RemovePlaceholders(address.Host),
            Kind = kind,
            Technology = technology,
            Instances = instances,
            Required = Count.FromExact(1),
            Replication = replication,
            Evidence = [evidence],
            Unknowns = unknownRedundancyReason is null
                ? []
                : [new UnknownFact("redundancy", unknownRedundancyReason, evidence.At)],
        };
    }

    /// <summary>Creates a component for a deployable project that no manifest deploys.</summary>
    public static Component CreateForUndeployedProject(CodeProject project) =>
        new()
        {
            Id = project.Id,
            Name = project.AssemblyName,
            Kind = ComponentKind.Workload,
            Technology = ".NET",
            Instances = Count.CreateUnknown("no manifest deploys the project"),
            Required = Count.FromExact(1),
            Projects = [project.Id],
            Evidence = [new Evidence(EvidenceLayer.Code, new SourcePosition(project.Path, 1), project.AssemblyName)],
            Unknowns = [new UnknownFact("instances", "no manifest deploys the project", new SourcePosition(project.Path, 1))],
        };

    /// <summary>Creates a component that only groups others and cannot fail, such as a route, cluster or shared name.</summary>
    public static Component CreateVirtual(
        string id,
        string name,
        ComponentKind kind,
        string? technology,
        ImmutableArray<Evidence> evidence
    ) =>
        new()
        {
            Id = id,
            Name = name,
            Kind = kind,
            Technology = technology,
            Instances = Count.FromExact(1),
            Required = Count.FromExact(1),
            CanFail = false,
            Evidence = evidence,
        };

    private static UnknownFact CreateUnknownReplication(Count instances, SourcePosition position) =>
        new("replication", $"instances: {instances}, but the manifest does not configure replication", position);

    private static (ComponentKind Kind, string? Technology) ClassifyWorkload(WorkloadDeclaration workload, bool hasProject)
    {
        if (workload.Kind is { } declared)
        {
            return (declared, workload.Technology);
        }

        if (hasProject)
        {
            return (workload.Role == WorkloadRole.Service ? ComponentKind.Workload : ComponentKind.Scheduler, ".NET");
        }

        // The first recognized container determines the kind, so that sidecars are ignored.
        foreach (var container in workload.Containers.Where(c => !c.IsInitContainer))
        {
            if (container.Image is { } image && container.Build is null && ClassifyContainer(image, container) is { } byImage)
            {
                // A job runs the client of a store, as for a backup.
                if (workload.Role != WorkloadRole.Service && byImage.Kind.IsStore())
                {
                    return (ComponentKind.Scheduler, null);
                }

                if (byImage.Kind != ComponentKind.Workload || workload.Containers.Length == 1)
                {
                    return byImage;
                }
            }
            else if (container.Image is not null || container.Build is not null)
            {
                break;
            }
        }

        var hasBuiltImage = workload.Containers.Any(c => c.Build is not null);
        foreach (var port in workload.Containers.Where(c => !c.IsInitContainer).SelectMany(c => c.Ports))
        {
            if (!hasBuiltImage && ComponentClassifier.ClassifyByPort(port) is { } byPort)
            {
                return byPort;
            }
        }

        return ClassifyBuiltImage(workload) ?? (ComponentKind.Workload, null);
    }

    /// <summary>Classifies by command first. If command and image agree on the kind, the image's product name is used.</summary>
    private static (ComponentKind Kind, string Technology)? ClassifyContainer(string image, ContainerDeclaration container)
    {
        var byImage = ProductImages.FindProductByImage(image);
        var byCommand = ComponentClassifier.ClassifyByCommand(container.Arguments);
        return byCommand is null || byCommand?.Kind == byImage?.Kind ? byImage : byCommand;
    }

    /// <summary>Classifies a locally built image as a known product only if both it and the workload have that name.</summary>
    private static (ComponentKind Kind, string? Technology)? ClassifyBuiltImage(WorkloadDeclaration workload)
    {
        if (workload.Containers is not [{ Build: { EntryAssembly: null, ProjectFiles.IsEmpty: true }, Image: { } image }])
        {
            return null;
        }

        if (ProductImages.FindProductByName(workload.Name) is not { } byName)
        {
            return null;
        }

        return ProductImages.FindProductByImage(image) == byName ? byName : null;
    }

    private static ReplicationDeclaration GetReplication(WorkloadDeclaration workload, ComponentKind kind)
    {
        if (workload.Replication is { Members.Length: <= 1 } declared)
        {
            return declared;
        }

        if (workload.Replication is null && !kind.IsStore())
        {
            return new() { Style = ReplicationStyle.None, Failover = Failover.ActiveActive };
        }

        if (workload.Replication is not null || workload.Instances.Max <= 1)
        {
            return new() { Style = ReplicationStyle.None, Failover = Failover.None };
        }

        return workload.Instances.Min > 1 && StockImages.IsStandalone(workload)
            ? new() { Style = ReplicationStyle.Independent, Failover = Failover.None }
            : new() { Style = ReplicationStyle.Unknown };
    }

    /// <summary>
    /// Returns the number of instances that must be up for a write: the primary plus its synchronous standbys. Returns null if
    /// there are no such standbys, or if the cluster includes other workloads.
    /// </summary>
    private static Count? GetInstancesRequiredToWrite(Count instances, ReplicationDeclaration replication) =>
        replication is { SynchronousStandbys: > 0 and var standbys, Members.Length: <= 1 }
        && instances.Min is > 1 and { } instanceCount
            ? Count.FromExact(Math.Min(instanceCount, standbys + 1))
            : null;

    /// <summary>
    /// Returns the number of members that must be up: a majority for a quorum, all for sharded or independent members, and
    /// otherwise one, which is reported as an assumption.
    /// </summary>
    public static int GetRequiredMemberCount(int members, ReplicationStyle style) =>
        style switch
        {
            ReplicationStyle.Quorum => (members / 2) + 1,
            ReplicationStyle.Sharded or ReplicationStyle.Independent => members,
            _ => 1,
        };

    private static Count GetRequiredInstances(Count instances, ReplicationStyle style, int arbiterCount)
    {
        if (instances.Min is { } minimum)
        {
            return Count.FromExact(Math.Max(1, GetRequiredMemberCount(minimum + arbiterCount, style) - arbiterCount));
        }

        return style is ReplicationStyle.Quorum or ReplicationStyle.Sharded
            ? Count.CreateUnknown("the number of members is unknown")
            : Count.FromExact(1);
    }

    /// <summary>Removes the pipeline variables of a name, and the separator that an empty value leaves at its start.</summary>
    private static string RemovePlaceholders(string name) =>
        GetPlaceholderRegex().Replace(name, "").TrimStart('-', '.') is { Length: > 1 } rest ? rest : name;

    [GeneratedRegex(@"\$\([\w.]+\)")]
    private static partial Regex GetPlaceholderRegex();
}
