using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>Small systems under load, with alternatives, quorums and cycles. Before a loss everything carries its load.</summary>
internal static class LoadedSystems
{
    public static DeploymentTarget Create(int seed)
    {
        var random = new Random(seed);
        var components = Enumerable.Range(0, random.Next(3, 8)).Select(i => Component(random, i)).ToImmutableArray();
        var pool = components.OrderBy(_ => random.Next()).Take(random.Next(2, 5)).Select(c => c.Id).ToImmutableArray();
        return new DeploymentTarget
        {
            Id = "k8s",
            Name = "k8s",
            Kind = TargetKind.Kubernetes,
            Components = components,
            Dependencies =
            [
                .. Enumerable.Range(0, random.Next(1, components.Length + 1)).Select(_ => Needs(random, components, pool)),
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

    private static Component Component(Random random, int i)
    {
        var instances = random.Next(1, 5);
        var max = random.Next(1, 5) * 60;
        var utilisation = random.Next(4) == 0 ? 0.5m : 1;
        return SystemBuilder.Made($"c{i}") with
        {
            Instances = Count.Exactly(instances),
            Required = Count.Exactly(random.Next(1, instances + 1)),
            Capacity =
                random.Next(4) == 0
                    ? null
                    : SystemBuilder.Declared(Math.Floor(instances * max * utilisation * random.Next(101) / 100), max) with
                    {
                        MaxUtilisation = utilisation,
                    },
        };
    }

    private static Dependency Needs(Random random, ImmutableArray<Component> components, ImmutableArray<string> pool)
    {
        var targets = random.Next(3) > 0 ? pool : [components[random.Next(components.Length)].Id];
        return new Dependency
        {
            From = components[random.Next(components.Length)].Id,
            Targets = targets,
            Needed = random.Next(1, targets.Length + 1),
            Strength = random.Next(5) == 0 ? Strength.Soft : Strength.Hard,
        };
    }
}
