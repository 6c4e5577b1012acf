using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>
/// Generates small systems under load, with alternatives, quorums and cycles. No component is overloaded before a failure.
/// </summary>
internal static class RandomSystemsUnderLoad
{
    public static DeploymentTarget Create(int seed)
    {
        var random = new Random(seed);
        var components = Enumerable.Range(0, random.Next(3, 8)).Select(i => CreateComponent(random, i)).ToImmutableArray();
        var pool = components.OrderBy(_ => random.Next()).Take(random.Next(2, 5)).Select(c => c.Id).ToImmutableArray();
        return new DeploymentTarget
        {
            Id = "k8s",
            Name = "k8s",
            Kind = TargetKind.Kubernetes,
            Components = components,
            Dependencies =
            [
                .. Enumerable
                    .Range(0, random.Next(1, components.Length + 1))
                    .Select(_ => CreateDependency(random, components, pool)),
            ],
            EntryPoints =
            [
                .. components.Select(c => new EntryPoint
                {
                    Id = c.Id,
                    Name = c.Id,
                    Kind = EntryPointKind.Ingress,
                    ComponentId = c.Id,
                }),
            ],
        };
    }

    private static Component CreateComponent(Random random, int i)
    {
        var instances = random.Next(1, 5);
        var max = random.Next(1, 5) * 60;
        var utilisation = random.Next(4) == 0 ? 0.5m : 1;
        return SystemBuilder.CreateComponent($"c{i}") with
        {
            Instances = Count.FromExact(instances),
            Required = Count.FromExact(random.Next(1, instances + 1)),
            Capacity =
                random.Next(4) == 0
                    ? null
                    : SystemBuilder.CreateCapacity(Math.Floor(instances * max * utilisation * random.Next(101) / 100), max) with
                    {
                        MaxUtilisation = utilisation,
                    },
        };
    }

    private static Dependency CreateDependency(Random random, ImmutableArray<Component> components, ImmutableArray<string> pool)
    {
        var targets = random.Next(3) > 0 ? pool : [components[random.Next(components.Length)].Id];
        return new Dependency
        {
            From = components[random.Next(components.Length)].Id,
            Targets = targets,
            Needed = random.Next(1, targets.Length + 1),
            Strength = random.Next(5) == 0 ? DependencyStrength.Soft : DependencyStrength.Hard,
        };
    }
}
