using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Benchmarks.Systems;

/// <summary>Collects the components and dependencies of a system that is generated.</summary>
internal sealed class GeneratedSystemBuilder
{
    private readonly ImmutableArray<Component>.Builder _components = ImmutableArray.CreateBuilder<Component>();
    private readonly ImmutableArray<Dependency>.Builder _dependencies = ImmutableArray.CreateBuilder<Dependency>();

    public void AddDevice(string id, ComponentKind kind) => Add(id, kind, canFail: true);

    /// <summary>Adds a service, which runs on servers and fails only through its dependencies.</summary>
    public void AddService(string id) => Add(id, ComponentKind.Workload, canFail: false);

    public void AddDependency(string from, ImmutableArray<string> targets, int needed = 1) =>
        _dependencies.Add(
            new Dependency
            {
                From = from,
                Targets = targets,
                Needed = needed,
                Strength = DependencyStrength.Hard,
            }
        );

    public SystemModel ToSystem(string name, IEnumerable<string> entryPoints) =>
        new()
        {
            Name = name,
            Environment = "Production",
            Targets =
            [
                new DeploymentTarget
                {
                    Id = name,
                    Name = name,
                    Kind = TargetKind.Kubernetes,
                    Components = _components.ToImmutable(),
                    Dependencies = _dependencies.ToImmutable(),
                    EntryPoints =
                    [
                        .. entryPoints.Select(id => new EntryPoint
                        {
                            Id = $"entry:{id}",
                            Name = id,
                            Kind = EntryPointKind.Ingress,
                            ComponentId = id,
                        }),
                    ],
                },
            ],
        };

    private void Add(string id, ComponentKind kind, bool canFail) =>
        _components.Add(
            new Component
            {
                Id = id,
                Name = id,
                Kind = kind,
                Instances = Count.FromExact(1),
                Required = Count.FromExact(1),
                CanFail = canFail,
            }
        );
}
