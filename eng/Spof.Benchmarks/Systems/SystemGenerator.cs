using Spof.Model;

namespace Spof.Benchmarks.Systems;

/// <summary>
/// Generates services in a data center, deterministically for each shape. A service has 1 to 5 replicas, each on a server, and
/// requires 1 to 3 of 50 shared software packages. 15% of the services are in a single rack, and 40% of those with three or more
/// replicas are quorums. If dependencies are enabled, each service has 0 to 3 hard dependencies on later ones, and 25% of these
/// have a fallback.
/// </summary>
internal static class SystemGenerator
{
    private const int Packages = 50;

    public static SystemModel Create(SystemShape shape)
    {
        var random = new Random(shape.Services);
        var parts = new GeneratedSystemBuilder();
        var tree = new FatTree(shape.Ports, parts);
        for (var package = 0; package < Packages; package++)
        {
            parts.AddDevice($"package-{package}", ComponentKind.Volume);
        }

        for (var service = 0; service < shape.Services; service++)
        {
            var id = $"service-{service}";
            parts.AddService(id);
            PlaceReplicas(id, tree, parts, random);
            foreach (var package in PickDistinct(random, random.Next(1, 4), Packages))
            {
                parts.AddDependency(id, [$"package-{package}"]);
            }

            if (shape.HasDependencies)
            {
                AddDependencies(service, shape.Services, parts, random);
            }
        }

        return parts.ToSystem(shape.Name, Enumerable.Range(0, shape.Entries).Select(e => $"service-{e}"));
    }

    /// <summary>Replaces the targets of one dependency with those of another.</summary>
    public static DeploymentTarget ChangeOneDependency(DeploymentTarget target, Random random)
    {
        var all = target.Dependencies;
        var changed = random.Next(all.Length);
        var (targets, needed) = (all[random.Next(all.Length)].Targets, all[changed].Needed);
        return target with
        {
            Dependencies = all.SetItem(
                changed,
                all[changed] with
                {
                    Targets = targets,
                    Needed = Math.Min(needed, targets.Length),
                }
            ),
        };
    }

    private static void PlaceReplicas(string service, FatTree tree, GeneratedSystemBuilder parts, Random random)
    {
        var replicas = random.Next(1, 6);
        var needed = replicas >= 3 && random.NextDouble() < 0.4 ? (replicas / 2) + 1 : 1;
        if (random.NextDouble() < 0.15)
        {
            var rack = random.Next(tree.Racks);
            parts.AddDependency(
                service,
                [.. PickDistinct(random, replicas, tree.ServersInRack).Select(slot => tree.GetServerId(rack, slot))],
                needed
            );
            return;
        }

        var places = PickDistinct(random, replicas, tree.Racks * tree.ServersInRack);
        parts.AddDependency(
            service,
            [.. places.Select(p => tree.GetServerId(p / tree.ServersInRack, p % tree.ServersInRack))],
            needed
        );
    }

    private static void AddDependencies(int service, int services, GeneratedSystemBuilder parts, Random random)
    {
        var later = services - service - 1;
        foreach (var other in PickDistinct(random, Math.Min(random.Next(0, 4), later), later))
        {
            var target = $"service-{service + 1 + other}";
            var fallback = $"service-{service + 1 + random.Next(later)}";
            parts.AddDependency(
                $"service-{service}",
                random.NextDouble() < 0.25 && fallback != target ? [target, fallback] : [target]
            );
        }
    }

    private static int[] PickDistinct(Random random, int count, int below)
    {
        var chosen = new SortedSet<int>();
        while (chosen.Count < count)
        {
            chosen.Add(random.Next(below));
        }

        return [.. chosen];
    }
}
