using Spof.Model;

namespace Spof.Analysis.Tests;

/// <summary>Builds the system for a test. Every dependency and component has declared evidence.</summary>
internal sealed class SystemBuilder
{
    private readonly List<Component> _components = [];
    private readonly List<Dependency> _dependencies = [];
    private readonly List<FailureDomain> _domains = [];
    private readonly List<EntryPoint> _entryPoints = [];
    private readonly List<UnlinkedEndpoint> _unlinked = [];

    public List<CodeProject> Projects { get; } = [];

    public List<CodeFinding> CodeFindings { get; } = [];

    public TargetRole Role { get; set; }

    public TargetKind Kind { get; set; } = TargetKind.Kubernetes;

    public SystemBuilder AddComponent(
        string id,
        int instances = 1,
        int required = 1,
        ComponentKind kind = ComponentKind.Workload,
        ReplicationStyle style = ReplicationStyle.None,
        FailoverKind failover = FailoverKind.Unknown,
        params Placement[] placements
    ) =>
        AddComponent(
            CreateComponent(id) with
            {
                Instances = Count.FromExact(instances),
                Required = Count.FromExact(required),
                Kind = kind,
                Replication = style,
                Failover = new Failover(failover),
                Placements = [.. placements],
            }
        );

    public SystemBuilder AddComponent(Component component)
    {
        _components.Add(component);
        return this;
    }

    /// <summary>Adds a component with a declared peak load and a declared capacity per instance.</summary>
    public SystemBuilder AddComponentWithLoad(
        string id,
        int instances,
        decimal load,
        decimal max,
        params Placement[] placements
    ) =>
        AddComponent(
            CreateComponent(id) with
            {
                Instances = Count.FromExact(instances),
                Capacity = CreateCapacity(load, max),
                Placements = [.. placements],
            }
        );

    public SystemBuilder AddThirdParty(string host) =>
        AddComponent(CreateComponent("host:" + host) with { Name = host, Kind = ComponentKind.ThirdParty });

    public SystemBuilder AddDependency(
        string from,
        string to,
        DependencyStrength strength = DependencyStrength.Hard,
        AccessModes access = AccessModes.Both,
        UsagePhases phase = UsagePhases.Request,
        AccessModes reaches = AccessModes.Both,
        PremiseBasis basis = PremiseBasis.Read
    ) =>
        AddDependencyRecord(
            new Dependency
            {
                From = from,
                Targets = [to],
                Strength = strength,
                Access = access,
                Phase = phase,
                Reaches = reaches,
                Evidence =
                [
                    new Evidence(EvidenceLayer.Code, new SourcePosition($"src/{from}.cs", 21), $"client of {to}", basis),
                    new Evidence(EvidenceLayer.Config, new SourcePosition($"src/{from}.json", 7), $"Host={to}"),
                ],
            }
        );

    public SystemBuilder AddAlternatives(int needed, string from, params string[] targets) =>
        AddDependencyRecord(
            new Dependency
            {
                From = from,
                Targets = [.. targets],
                Needed = needed,
                Strength = DependencyStrength.Hard,
            }
        );

    public SystemBuilder AddDependencyRecord(Dependency dependency)
    {
        _dependencies.Add(dependency);
        return this;
    }

    /// <summary>Adds a call whose target is unknown.</summary>
    public SystemBuilder AddUnresolvedCall(
        string from,
        string text,
        ComponentKind? kind = ComponentKind.Workload,
        bool isSoft = false
    )
    {
        var at = new Evidence(EvidenceLayer.Code, new SourcePosition($"src/{from}.cs", 8), text);
        _unlinked.Add(
            new UnlinkedEndpoint(text, "the code does not show the address", from, [], [at]) { Kind = kind, IsSoft = isSoft }
        );
        return this;
    }

    public SystemBuilder AddDomain(FailureDomainKind kind, string name, string? parent = null)
    {
        _domains.Add(new FailureDomain($"domain:{kind.ToString().ToLowerInvariant()}/{name}", kind, name, parent, []));
        return this;
    }

    public SystemBuilder AddEntryPoint(
        string component,
        int tier = 1,
        EntryPointKind kind = EntryPointKind.Ingress,
        string? name = null
    )
    {
        _entryPoints.Add(
            new EntryPoint
            {
                Id = "entry:" + (name ?? component),
                Name = name ?? component,
                Kind = kind,
                ComponentId = component,
                Tier = tier,
                Evidence = [new Evidence(EvidenceLayer.Manifest, new SourcePosition("deploy/ingress.yaml", 3), "path: /")],
            }
        );
        return this;
    }

    public SystemModel Build() =>
        new()
        {
            Name = "shop",
            Environment = "Production",
            Projects = [.. Projects],
            CodeFindings = [.. CodeFindings],
            Targets =
            [
                new DeploymentTarget
                {
                    Id = "k8s",
                    Name = "k8s",
                    Kind = Kind,
                    Role = Role,
                    Components = [.. _components],
                    Dependencies = [.. _dependencies],
                    Domains = [.. _domains],
                    EntryPoints = [.. _entryPoints],
                    Unlinked = [.. _unlinked],
                },
            ],
        };

    public Assessment Analyze(int maxOrder = 2) =>
        SystemAnalyzer.Analyze(Build(), new AnalysisOptions { MaxOrder = maxOrder }, CancellationToken.None);

    /// <summary>
    /// Returns the cut sets of the only or the named entry point as "a", "a x2", "a(primary)" or "a + b". A possible cut set ends
    /// in "?".
    /// </summary>
    public string[] GetCutSets(OperationMode mode = OperationMode.Read, string? entry = null)
    {
        var answers = Analyze()
            .Targets[0]
            .EntryPoints.Where(e => e.Mode == mode && (entry is null || e.EntryPointId == "entry:" + entry));
        return [.. answers.Single().CutSets.Select(FormatCutSet)];
    }

    public static Component CreateComponent(string id) =>
        new()
        {
            Id = id,
            Name = id,
            Kind = ComponentKind.Workload,
            Instances = Count.FromExact(1),
            Required = Count.FromExact(1),
            Evidence = [new Evidence(EvidenceLayer.Manifest, new SourcePosition($"deploy/{id}.yaml", 12), "replicas")],
        };

    public static Capacity CreateCapacity(decimal load, decimal max, string unit = "rps") =>
        new()
        {
            Source = LoadSource.Declared,
            Unit = unit,
            Load = load,
            Assured = max,
            Most = max,
            Evidence =
            [
                new Evidence(EvidenceLayer.Config, new SourcePosition("spof.yml", 9), $"capacity: max {max}, load {load}"),
            ],
        };

    public static Placement CreatePlacement(FailureDomainKind kind, params (string Name, int Instances)[] shares) =>
        new()
        {
            Kind = kind,
            Shares =
            [
                .. shares.Select(s => new DomainShare($"domain:{kind.ToString().ToLowerInvariant()}/{s.Name}", s.Instances)),
            ],
        };

    public static Placement CreateUnnamedPlacement(FailureDomainKind kind, int? min, int? max) =>
        new() { Kind = kind, Together = new Count(min, max, "no spread is declared") };

    private static string FormatCutSet(CutSet cut)
    {
        var events = cut.Events.Select(e =>
            (
                e.Class is FailureClass.Instance or FailureClass.ThirdParty
                || e.NodeId.StartsWith("domain:", StringComparison.Ordinal)
                    ? e.NodeId
                    : $"{e.Class.ToString().ToLowerInvariant()} of {e.NodeId}"
            )
            + (e.Role is null ? "" : $"({e.Role})")
            + (e.Count == 1 ? "" : $" x{e.Count}")
        );
        return string.Join(" + ", events) + (cut.Verdict == OutageCertainty.Possible ? "?" : "");
    }
}
