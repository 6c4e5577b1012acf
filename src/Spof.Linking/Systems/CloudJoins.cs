namespace Spof.Linking;

/// <summary>Merges each cloud infrastructure target into the targets that refer to it or run in its cluster.</summary>
internal static class CloudJoins
{
    public static ImmutableArray<TargetDeclaration> Join(ImmutableArray<TargetDeclaration> all)
    {
        var targets = all.ToList();
        foreach (var cloud in all.Where(t => t is { IsCloud: true, IsVariant: false }).OrderBy(RunsPrograms))
        {
            var own = targets.Find(t => t.Id == cloud.Id)!;
            var others = targets.FindAll(t =>
                t.Id != own.Id
                && t is { IsVariant: false, OtherEnvironment: null, Workloads.IsEmpty: false }
                && SideOf(t) == SideOf(own)
            );
            var users = others.FindAll(t =>
                Uses(t, own) && !t.Workloads.IntersectBy(own.Workloads.Select(w => w.Id), w => w.Id).Any()
            );
            users.ForEach(user => targets[targets.IndexOf(user)] = Merge(user, own));
            targets.RemoveAll(t => users.Count > 0 && t.Id == own.Id);
        }

        return [.. targets];
    }

    private static bool RunsPrograms(TargetDeclaration target) => target.Workloads.Any(w => !w.Containers.IsEmpty);

    private static bool IsCluster(WorkloadDeclaration workload) =>
        workload is { Kind: ComponentKind.Node, Technology: "Kubernetes" };

    private static Purpose SideOf(TargetDeclaration target) =>
        SideFolders.PurposeOf(target.RenderedFrom.FirstOrDefault(target.Workloads[0].At.At.Path)) is var purpose
        && purpose == Purpose.Tool
            ? Purpose.Product
            : purpose;

    /// <summary>
    /// Returns true if a target uses a cloud target. A cloud target that has only stores is assumed to serve the Kubernetes
    /// targets, and the targets of the same format that have unresolved addresses.
    /// </summary>
    private static bool Uses(TargetDeclaration user, TargetDeclaration cloud)
    {
        if (
            user.IsCloud
                ? user.Kind == cloud.Kind
                    && SideOf(user) == Purpose.Product
                    && RunsPrograms(user)
                    && !RunsPrograms(cloud)
                    && LacksAddresses(user)
                : user.Kind == TargetKind.Kubernetes && (cloud.Workloads.Any(IsCluster) || !RunsPrograms(cloud))
        )
        {
            return true;
        }

        var names = cloud
            .Names.SelectMany(n => n.OtherNames)
            .Where(name => name.Contains('.'))
            .ToLookup(name => name.Split('.')[0], StringComparer.OrdinalIgnoreCase);
        return Settings(user)
            .SelectMany(s => s.Endpoints)
            .Any(e =>
                names[e.Host.Split('.')[0]]
                    .Any(name => System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(name, e.Host))
            );
    }

    private static bool LacksAddresses(TargetDeclaration target) =>
        Settings(target).Any(s => s.UnknownReason is not null && EnvironmentEdges.IsAddressKey(s.Key));

    private static IEnumerable<Setting> Settings(TargetDeclaration target) =>
        target.Workloads.SelectMany(w => w.Containers).SelectMany(c => c.Environment);

    private static TargetDeclaration Merge(TargetDeclaration user, TargetDeclaration cloud)
    {
        var clusters = cloud.Workloads.Where(IsCluster).ToList();
        return user with
        {
            Workloads =
            [
                .. user.Workloads.Select(w =>
                    w.Cloud is null && user.Kind == TargetKind.Kubernetes && clusters.Count > 0
                        ? w with
                        {
                            RunsOn = w.RunsOn.AddRange(clusters.Select(c => c.Id)),
                            Egress = w.Egress.AddRange(clusters.SelectMany(c => c.Egress)),
                        }
                        : w
                ),
                .. cloud.Workloads,
            ],
            Names = [.. user.Names, .. cloud.Names],
            Routes = [.. user.Routes, .. cloud.Routes],
            CustomDomains = [.. user.CustomDomains, .. cloud.CustomDomains],
            Exposures = [.. user.Exposures, .. cloud.Exposures],
            Traffic = [.. user.Traffic, .. cloud.Traffic],
            Unknowns = [.. user.Unknowns, .. cloud.Unknowns],
        };
    }
}
