using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Creates small declarations and code models, so that each test contains only the relevant details.</summary>
internal static class TestModels
{
    public static Evidence CreateEvidence(
        string text = "",
        string file = "deploy.yaml",
        int line = 1,
        EvidenceLayer layer = EvidenceLayer.Manifest
    ) => new(layer, new SourcePosition(file, line), text);

    public static WorkloadDeclaration CreateWorkload(
        string name,
        int replicas = 1,
        string scope = "shop",
        string kind = "Deployment",
        params ContainerDeclaration[] containers
    ) =>
        new()
        {
            Id = $"k8s:{scope}/{kind}/{name}",
            Name = name,
            Scope = scope,
            SourceKind = kind,
            Instances = Count.FromExact(replicas),
            InstancesAt = CreateEvidence($"replicas: {replicas}", name + ".yaml", 10),
            At = CreateEvidence(name, name + ".yaml", 1),
            Containers = containers.Length > 0 ? [.. containers] : [CreateContainer(name, "acme/" + name + ":1")],
        };

    public static ContainerDeclaration CreateContainer(
        string name,
        string? image,
        params (string Key, string Value)[] environment
    ) =>
        new()
        {
            Name = name,
            Image = image,
            ImageAt = image is null ? null : CreateEvidence("image: " + image, name + ".yaml", 5),
            Environment = [.. environment.Select(e => CreateSetting(e.Key, e.Value, name + ".yaml"))],
        };

    public static Setting CreateSetting(string key, string value, string file = "deploy.yaml") =>
        SettingFactory.Create(key, value, [CreateEvidence(key, file, 20)]);

    public static HostNameDeclaration CreateService(string name, params WorkloadDeclaration[] behind) =>
        new()
        {
            Id = $"k8s:{(behind.Length > 0 ? behind[0].Scope : "shop")}/Service/{name}",
            Name = name,
            Scope = behind.Length > 0 ? behind[0].Scope : "shop",
            WorkloadIds = [.. behind.Select(b => b.Id)],
            At = CreateEvidence(name, name + ".yaml", 30),
        };

    public static TargetDeclaration CreateCluster(
        IEnumerable<WorkloadDeclaration> workloads,
        IEnumerable<HostNameDeclaration>? names = null
    ) =>
        new()
        {
            Id = "k8s",
            Kind = TargetKind.Kubernetes,
            Name = "kubernetes",
            Workloads = [.. workloads],
            Names = [.. names ?? []],
        };

    public static CodeProject CreateProject(
        string name,
        ProjectKind kind = ProjectKind.Web,
        params CodeDependency[] dependencies
    ) =>
        new()
        {
            Id = "code:" + name,
            AssemblyName = name,
            RootNamespace = name,
            Path = $"src/{name}/{name}.csproj",
            Kind = kind,
            Dependencies = [.. dependencies],
        };

    public static CodeDependency CreateConfiguredDependency(
        string key,
        string technology = TechnologyIds.Http,
        DependencyStrength strength = DependencyStrength.Hard
    ) =>
        new()
        {
            Id = "code:x/" + key,
            Name = key,
            Technology = technology,
            Strength = strength,
            Address = new CodeAddress { Origin = AddressOrigin.ConfigurationKey, Key = key },
            Evidence = [CreateEvidence($"configuration[\"{key}\"]", "Program.cs", 7, EvidenceLayer.Code)],
        };

    public static CodeDependency CreateUrlDependency(
        string url,
        AddressOrigin origin = AddressOrigin.Literal,
        DependencyStrength strength = DependencyStrength.Hard
    )
    {
        var uri = new Uri(url);
        return new CodeDependency
        {
            Id = "code:x/" + uri.Host,
            Name = uri.Host,
            Technology = TechnologyIds.Http,
            Strength = strength,
            Address = new CodeAddress { Origin = origin, Endpoints = [new EndpointAddress(uri.Host, null, uri.Scheme)] },
            Evidence = [CreateEvidence(url, "Program.cs", 9, EvidenceLayer.Code)],
        };
    }

    public static DeploymentTarget Link(TargetDeclaration target, params CodeProject[] projects) =>
        Link(SpofSettings.Default, target, projects);

    public static DeploymentTarget Link(SpofSettings settings, TargetDeclaration target, params CodeProject[] projects)
    {
        var system = Linker.Link(
            new CodeModel { Projects = [.. projects] },
            new ManifestModel { Targets = [target] },
            new LinkOptions { SystemName = "shop", Settings = settings }
        );
        return system.Targets[0];
    }

    public static Component GetComponent(this DeploymentTarget target, string idOrAlias) =>
        Assert.Single(target.Components, c => c.Id == idOrAlias || c.Aliases.Contains(idOrAlias));

    public static ImmutableArray<Dependency> GetDependenciesFrom(this DeploymentTarget target, string id) =>
        [.. target.Dependencies.Where(d => d.From == id)];
}
