using static Spof.Model.SettingEntry;

namespace Spof.Analysis.Premises;

/// <summary>States the premises about a deployment, with the entries of <c>spof.yml</c> that confirm or deny them.</summary>
internal sealed class PremiseFactory(SystemModel system, DeploymentTarget target)
{
    private const string OneInstance = "replicas: 1";
    private const string Standby = "replicas: 2, failover: automatic";

    public static string DescribeDependency(Component caller, Component server) => $"'{caller.Name}' requires '{server.Name}'";

    /// <summary>Returns the premise about the redundancy of a server that is no component.</summary>
    public static Premise CreateUnknownRedundancy(string name) =>
        new(PremiseKind.Redundancy, $"'{name}' runs 1 instance", PremiseBasis.Unknown)
        {
            Confirmation = CreateNodeEntry(name, OneInstance),
            Denial = CreateNodeEntry(name, Standby),
        };

    public static Premise CreateAddressUse(UnlinkedEndpoint address)
    {
        var name = address.GetSettingName();
        var basis = address.GetUses().Any(use => use.Strength == DependencyStrength.Hard)
            ? PremiseBasis.Read
            : PremiseBasis.Unknown;
        return new(PremiseKind.Dependency, $"production calls '{name}'", basis, address.Evidence.FirstOrDefault()?.At)
        {
            Confirmation = CreateEntry(ServerSetting.External),
            Denial = CreateEntry(ServerSetting.None),
        };

        SettingEntry CreateEntry(string server) => new("addresses", $"{{ match: {Quote(name)}, server: {server} }}");
    }

    public Premise CreateProduction()
    {
        var candidates = system.ProductionCandidates ?? [];
        var own = candidates.FirstOrDefault(c => c.TargetId == target.Id);
        var name = own?.Name ?? target.Id;
        if (target.IsDevelopmentSetup)
        {
            return new(PremiseKind.Production, $"'{target.DescribeSource()}' is not production", PremiseBasis.Guessed, own?.At)
            {
                Confirmation = CreateEntry([]),
                Denial = CreateEntry([name]),
            };
        }

        var analyzed = system
            .AnalyzedTargets.Where(t => t is { Kind.HasManifests: true, IsDevelopmentSetup: false })
            .Select(t => candidates.FirstOrDefault(c => c.TargetId == t.Id)?.Name ?? t.Id)
            .ToList();
        var alternative = candidates.Where(c => !c.IsUnlikely).Select(c => c.Name).Except(analyzed).Take(1);
        var basis = own is null ? PremiseBasis.Read : PremiseBasis.Guessed;
        return new(PremiseKind.Production, ProductionAlternatives.Describe(target.DescribeSource()), basis, own?.At)
        {
            Confirmation = CreateEntry(analyzed),
            Denial = CreateEntry(analyzed.Except([name]).Concat(alternative)),
        };

        static SettingEntry CreateEntry(IEnumerable<string> names) =>
            new("targets", string.Join(", ", names.DefaultIfEmpty(TargetSetting.None).Select(Quote)));
    }

    public Premise CreateRedundancy(Component component)
    {
        var (claim, confirmation, denial) = component switch
        {
            { Kind: ComponentKind.ThirdParty } => ("has no fallback", "fallback: none", "fallback: alternate"),
            { Instances.Min: null or <= 1 } => ("runs 1 instance", OneInstance, Standby),
            { Failover.Kind: < FailoverKind.Automatic } when component.Kind.IsStore() => (
                "has no automatic failover",
                "failover: manual",
                "failover: automatic"
            ),
            _ => ("runs several instances", $"replicas: {component.Instances.Min}", OneInstance),
        };
        var basis = component switch
        {
            { Kind: ComponentKind.ThirdParty } => PremiseBasis.Read,
            { Instances.Min: null } => PremiseBasis.Unknown,
            { IsRedundancyStated: false } when target.IsDevelopmentSetup => PremiseBasis.Unknown,
            { Instances.Min: > 1, Failover.Kind: FailoverKind.Unknown } when component.Kind.IsStore() => PremiseBasis.Unknown,
            _ => component.GetInstanceBasis(),
        };
        return new(PremiseKind.Redundancy, $"'{component.Name}' {claim}", basis, component.Evidence.FirstOrDefault()?.At)
        {
            Confirmation = CreateNodeEntry(GetName(component), confirmation),
            Denial = CreateNodeEntry(GetName(component), denial),
        };
    }

    public Premise CreatePlacement(Component component, FailureDomainKind kind, OutageCertainty outage)
    {
        var domain = kind.ToString().ToLowerInvariant();
        var placement = component.Placements.FirstOrDefault(p => p.Kind == kind);
        var isKnown = outage == OutageCertainty.Certain || placement is { Shares.IsEmpty: false };
        var evidence = placement?.Evidence ?? [];
        var basis = isKnown ? evidence.GetBasis() : PremiseBasis.Unknown;
        var redundancy = component.Instances.Min > 1 ? "" : $"{Standby}, ";
        return new(PremiseKind.Redundancy, $"'{component.Name}' depends on one {domain}", basis, evidence.FirstOrDefault()?.At)
        {
            Confirmation = CreateNodeEntry(GetName(component), $"domains: {{ {domain}: [{Quote(component.Name)}] }}"),
            Denial = CreateNodeEntry(GetName(component), $"{redundancy}domains: {{ {domain}: [a, b, c] }}"),
        };
    }

    public Premise CreateDependency(Component caller, Component server, PremiseBasis basis, SourcePosition? at)
    {
        var ends = $"from: {Quote(GetName(caller))}, to: {Quote(GetName(server))}";
        return new(PremiseKind.Dependency, DescribeDependency(caller, server), basis, at)
        {
            Confirmation = new("links", $"{{ {ends}, strength: hard }}"),
            Denial = new("links", $"{{ {ends}, strength: none }}"),
        };
    }

    public Premise CreateStartupUse(Component caller, Component server, SourcePosition? at) =>
        new(PremiseKind.Dependency, $"'{caller.Name}' needs '{server.Name}' at startup", PremiseBasis.Read, at)
        {
            Denial = new(
                "links",
                $"{{ from: {Quote(GetName(caller))}, to: {Quote(GetName(server))}, routes: [{LinkSetting.Startup}], strength: none }}"
            ),
        };

    /// <summary>Returns a statement of absence. It is unknown, because a scan can miss calls, routes and probes.</summary>
    public Premise CreatePartialUse(Component caller, string server) =>
        new(PremiseKind.Dependency, $"no further route of '{caller.Name}' requires '{server}'", PremiseBasis.Unknown)
        {
            Denial = new(
                "links",
                $"{{ from: {Quote(GetName(caller))}, to: {Quote(server)}, routes: ['{LinkSetting.AllRoutes}'] }}"
            ),
        };

    /// <summary>Returns the premise that a workload with <see cref="Component.ProjectEvidence"/> runs its program.</summary>
    public Premise CreateProgram(Component workload)
    {
        var join = workload.ProjectEvidence!;
        var project = system.Projects.FirstOrDefault(candidate => workload.Projects.Contains(candidate.Id));
        var program = project?.AssemblyName ?? workload.Name;
        var hasNamesake =
            system.Projects.Count(other =>
                Path.GetFileNameWithoutExtension(other.Path) == program || other.AssemblyName == program
            ) > 1;
        var key = hasNamesake ? project!.Path : program;
        var workloads = target
            .Components.Where(c => c.ProjectEvidence is not null && c.Projects.SequenceEqual(workload.Projects))
            .ToList();
        var basis = join.Layer == EvidenceLayer.Config ? PremiseBasis.Confirmed : join.Basis;
        return new(PremiseKind.Program, $"'{workload.Name}' runs {program}", basis, join.At)
        {
            Confirmation = CreateEntry(workloads),
            Denial = CreateEntry(workloads.FindAll(other => other.Id != workload.Id)),
        };

        SettingEntry CreateEntry(List<Component> hosts)
        {
            var names = hosts.Count == 0 ? "none" : $"[{string.Join(", ", hosts.Select(host => Quote(host.Name)))}]";
            return new("programs", $"{{ project: {Quote(key)}, runsIn: {names} }}");
        }
    }

    /// <summary>Returns the premise about the users of a service. That of the only service with entry points cannot be denied.</summary>
    public Premise CreateUsers(Component service, EntryPoint entryPoint, bool isOnlyService)
    {
        var isSide = entryPoint.Tier == EntryPoint.SideTier;
        var statement = isSide ? $"'{service.Name}' does not serve users" : $"'{service.Name}' serves users";
        var basis = entryPoint.TierBasis.And(entryPoint.Evidence.GetBasis());
        var otherTier = isSide ? 1 : EntryPoint.SideTier;
        return new(PremiseKind.Users, statement, basis, entryPoint.Evidence.FirstOrDefault()?.At)
        {
            Confirmation = CreateEntry(entryPoint.Tier),
            Denial = isOnlyService && !isSide ? null : CreateEntry(otherTier),
        };

        SettingEntry CreateEntry(int tier) =>
            new("entryPoints", $"{{ name: {Quote(service.Name)}, match: {{ node: {Quote(GetName(service))} }}, tier: {tier} }}");
    }

    private static SettingEntry CreateNodeEntry(string name, string values) =>
        new("nodes", $"{{ match: {Quote(name)}, {values} }}");

    private string GetName(Component component) => NamedNode.GetUniqueName(target, component.Id);
}
