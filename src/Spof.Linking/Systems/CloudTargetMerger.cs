namespace Spof.Linking;

/// <summary>
/// Merges each deployment that declares cloud infrastructure into the deployments that refer to its resources or run in its
/// Kubernetes cluster, so that they are analyzed together.
/// </summary>
internal static class CloudTargetMerger
{
    public static ImmutableArray<TargetDeclaration> MergeCloudTargets(ImmutableArray<TargetDeclaration> all)
    {
        var targets = all.ToList();
        var cloudTargets = all.Where(t => t is { IsCloud: true, IsVariant: false }).OrderBy(HasContainers);
        foreach (var cloud in cloudTargets)
        {
            var cloudTarget = targets.Find(t => t.Id == cloud.Id)!;
            var others = targets.FindAll(t =>
                t.Id != cloudTarget.Id
                && t is { IsVariant: false, OtherEnvironment: null, Workloads.IsEmpty: false }
                && GetPurpose(t) == GetPurpose(cloudTarget)
            );
            var dependents = others.FindAll(t =>
                IsUsingCloudTarget(t, cloudTarget)
                && !t.Workloads.IntersectBy(cloudTarget.Workloads.Select(w => w.Id), w => w.Id).Any()
            );
            dependents.ForEach(user => targets[targets.IndexOf(user)] = Merge(user, cloudTarget));
            targets.RemoveAll(t => dependents.Count > 0 && t.Id == cloudTarget.Id);
        }

        return [.. targets];
    }

    private static bool HasContainers(TargetDeclaration target) => target.Workloads.Any(w => !w.Containers.IsEmpty);

    private static bool IsCluster(WorkloadDeclaration workload) =>
        workload is { Kind: ComponentKind.Node, Technology: "Kubernetes" };

    private static FolderPurpose GetPurpose(TargetDeclaration target)
    {
        var path = target.RenderedFrom.FirstOrDefault(target.Workloads[0].At.At.Path);
        var purpose = NonProductFolders.GetPurpose(path);
        return purpose == FolderPurpose.Tool ? FolderPurpose.Product : purpose;
    }

    /// <summary>
    /// Returns true if a target uses a cloud target. A cloud target that has only stores is assumed to serve the Kubernetes
    /// targets, and the targets in the same cloud that have unresolved addresses or no stores.
    /// </summary>
    private static bool IsUsingCloudTarget(TargetDeclaration consumer, TargetDeclaration cloud)
    {
        if (IsAssumedToUse(consumer, cloud))
        {
            return true;
        }

        var names = cloud
            .Names.SelectMany(n => n.OtherNames)
            .Where(name => name.Contains('.'))
            .ToLookup(name => name.Split('.')[0], StringComparer.OrdinalIgnoreCase);
        var hosts = GetEnvironmentVariables(consumer).SelectMany(s => s.Endpoints).Select(e => e.Host);
        return hosts.Any(IsCloudName);

        bool IsCloudName(string host) =>
            names[host.Split('.')[0]].Any(name => System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(name, host));
    }

    private static bool IsAssumedToUse(TargetDeclaration consumer, TargetDeclaration cloud)
    {
        if (!consumer.IsCloud)
        {
            return consumer.Kind.RunsInCluster && (cloud.Workloads.Any(IsCluster) || !HasContainers(cloud));
        }

        if (GetPurpose(consumer) != FolderPurpose.Product || !CloudProviders.CanBeSame(GetTypes(consumer), GetTypes(cloud)))
        {
            return false;
        }

        var needsStores = HasUnresolvedAddresses(consumer) || !consumer.Workloads.Any(w => w.Kind?.IsStore() == true);
        var hasOnlyStores = HasPlatformPrograms(consumer) ? !HasPlatformPrograms(cloud) : !HasContainers(cloud);
        return HasContainers(consumer) && hasOnlyStores && needsStores;
    }

    private static IEnumerable<string> GetTypes(TargetDeclaration target) => target.Workloads.Select(w => w.Cloud?.Type ?? "");

    /// <summary>Returns true if a target runs programs other than on virtual machines, which often only serve operators.</summary>
    private static bool HasPlatformPrograms(TargetDeclaration target) =>
        target.Workloads.Any(w => w is { Containers.IsEmpty: false, Cloud.IsVirtualMachine: false });

    private static bool HasUnresolvedAddresses(TargetDeclaration target) =>
        GetEnvironmentVariables(target).Any(s => s.UnknownReason is not null && EnvironmentEdges.IsAddressKey(s.Key));

    private static IEnumerable<Setting> GetEnvironmentVariables(TargetDeclaration target) =>
        target.Workloads.SelectMany(w => w.Containers).SelectMany(c => c.Environment);

    private static TargetDeclaration Merge(TargetDeclaration consumer, TargetDeclaration cloud)
    {
        var clusters = cloud.Workloads.Where(IsCluster).ToList();
        return consumer with
        {
            Workloads = [.. consumer.Workloads.Select(PlaceOnClusters), .. cloud.Workloads],
            Sources = [.. consumer.Sources, .. cloud.Sources],
            Names = [.. consumer.Names, .. cloud.Names],
            Routes = [.. consumer.Routes, .. cloud.Routes],
            CustomDomains = [.. consumer.CustomDomains, .. cloud.CustomDomains],
            Exposures = [.. consumer.Exposures, .. cloud.Exposures],
            AllowedTraffic = [.. consumer.AllowedTraffic, .. cloud.AllowedTraffic],
            Unknowns = [.. consumer.Unknowns, .. cloud.Unknowns],
        };

        WorkloadDeclaration PlaceOnClusters(WorkloadDeclaration workload)
        {
            if (workload.Cloud is not null || !consumer.Kind.RunsInCluster || clusters.Count == 0)
            {
                return workload;
            }

            return workload with
            {
                MachineGroupIds = workload.MachineGroupIds.AddRange(clusters.Select(c => c.Id)),
                EgressGatewayIds = workload.EgressGatewayIds.AddRange(clusters.SelectMany(c => c.EgressGatewayIds)),
            };
        }
    }
}
