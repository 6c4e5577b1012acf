using Spof.Analysis.Graphs;
using static Spof.Model.SettingEntry;

namespace Spof.Analysis.Findings;

/// <summary>Lists the premises of the findings about one deployment, with the entries of <c>spof.yml</c> that confirm or deny them.</summary>
/// <param name="system">The scanned system.</param>
/// <param name="target">The deployment.</param>
public sealed class PremiseFinder(SystemModel system, DeploymentTarget target)
{
    private ServiceMap Services => field ??= new(target);

    private EvidenceChainBuilder Graph => field ??= new(new TargetIndex(target));

    /// <summary>Returns the premises: the deployment, the failed component, each call on the path from it, and the entry point.</summary>
    public IEnumerable<Premise> FindAll(Finding finding)
    {
        Premise?[] premises = [FindProduction(), .. FindRedundancy(finding), .. FindCalls(finding), FindUsers(finding)];
        return premises
            .OfType<Premise>()
            .GroupBy(premise => premise.Statement, (_, same) => same.MaxBy(premise => premise.Basis)!);
    }

    /// <summary>Returns the guess that the deployment is production; null if the files or the user show that.</summary>
    internal Premise? FindProduction()
    {
        var candidates = system.ProductionCandidates ?? [];
        if (target.IsDevelopmentSetup || candidates.FirstOrDefault(c => c.TargetId == target.Id) is not { } own)
        {
            return null;
        }

        var analyzed = candidates.IntersectBy(system.AnalyzedTargets.Select(t => t.Id), c => c.TargetId).ToList();
        var alternative = candidates.Except(analyzed).FirstOrDefault(c => !c.IsUnlikely)?.Name ?? TargetSetting.None;
        return new(ProductionAlternatives.Describe(own.Name), PremiseBasis.Guessed, own.At)
        {
            Confirmation = new("targets", string.Join(", ", analyzed.Select(c => Quote(c.Name)))),
            Denial = new("targets", Quote(alternative)),
        };
    }

    private IEnumerable<Premise> FindRedundancy(Finding finding)
    {
        if (
            finding.Class > FailureClass.ThirdParty
            || finding.Class is null
            || Graph.FindComponent(finding.NodeId) is not { } component
        )
        {
            yield break;
        }

        var match = $"match: {QuoteName(component.Id)}";
        var at = component.Evidence.FirstOrDefault()?.At;
        var isUnknown = !component.IsRedundancyStated && component.Instances.Min is null;
        if (finding.Class == FailureClass.ThirdParty)
        {
            yield return new($"'{component.Name}' has no fallback", PremiseBasis.Read, at)
            {
                Denial = new("nodes", $"{{ {match}, fallback: alternate }}"),
            };
        }
        else if (component.Instances.Min is null or <= 1)
        {
            yield return new(
                $"'{component.Name}' runs 1 instance",
                isUnknown ? PremiseBasis.Unknown : component.GetInstanceBasis(),
                at
            )
            {
                Confirmation = new("nodes", $"{{ {match}, replicas: 1 }}"),
                Denial = new("nodes", $"{{ {match}, replicas: 2, failover: automatic }}"),
            };
        }
    }

    private IEnumerable<Premise> FindCalls(Finding finding)
    {
        // A failure spreads from the server to its callers, but a request runs the other way.
        var isCallPath = finding.Properties.ContainsKey(CallFindingFactory.EntryPointCountProperty);
        var path = isCallPath ? finding.Witness.Reverse() : finding.Witness;
        foreach (var (serverId, callerId) in path.Zip(path.Skip(1)))
        {
            var dependency = finding
                .Modes.DefaultIfEmpty(OperationMode.Start)
                .Select(mode => Graph.FindStrongestDependency(callerId, serverId, mode))
                .OfType<Dependency>()
                .MinBy(candidate => candidate.Evidence.GetBasis());
            var (caller, server) = (FindOwner(callerId), FindOwner(serverId));
            if (dependency is null || caller is null || server is null || caller.Id == server.Id)
            {
                continue;
            }

            var evidence = dependency.Evidence;
            if (caller.ProjectEvidence is { } join && evidence.Contains(join) && evidence.GetBasis() != PremiseBasis.Confirmed)
            {
                evidence = evidence.Remove(join);
                yield return CreateProgramPremise(caller, join);
            }

            var isUnknown = dependency.Strength == DependencyStrength.Unknown && evidence.GetBasis() != PremiseBasis.Confirmed;
            var basis = isUnknown ? PremiseBasis.Unknown : evidence.GetBasis();
            var ends = $"from: {QuoteName(caller.Id)}, to: {QuoteName(server.Id)}";
            yield return new($"'{caller.Name}' requires '{server.Name}'", basis, evidence.MaxBy(step => step.Basis)?.At)
            {
                Confirmation = new("links", $"{{ {ends}, strength: hard }}"),
                Denial = new("links", $"{{ {ends}, strength: none }}"),
            };
        }
    }

    private Premise CreateProgramPremise(Component workload, Evidence join)
    {
        var program = system.Projects.FirstOrDefault(project => workload.Projects.Contains(project.Id))?.AssemblyName
            ?? workload.Name;
        var workloads = target
            .Components.Where(c => c.ProjectEvidence is not null && c.Projects.SequenceEqual(workload.Projects))
            .ToList();
        var basis = join.Layer == EvidenceLayer.Config ? PremiseBasis.Confirmed : join.Basis;
        return new($"'{workload.Name}' runs {program}", basis, join.At)
        {
            Confirmation = CreateEntry(workloads),
            Denial = CreateEntry(workloads.FindAll(other => other.Id != workload.Id)),
        };

        SettingEntry CreateEntry(List<Component> hosts)
        {
            var names = hosts.Count == 0 ? "none" : $"[{string.Join(", ", hosts.Select(host => Quote(host.Name)))}]";
            return new("programs", $"{{ project: {Quote(program)}, runsIn: {names} }}");
        }
    }

    private Premise? FindUsers(Finding finding)
    {
        var entryPoint = target
            .EntryPoints.Where(e => finding.Stops.Contains(e.Id) && e.ComponentId == finding.Witness.LastOrDefault())
            .MinBy(e => (e.Tier, e.Evidence.GetBasis()));
        if (entryPoint is null || FindOwner(Services.GetBackendId(entryPoint)) is not { } service)
        {
            return null;
        }

        var isSide = entryPoint.Tier == EntryPoint.SideTier;
        var basis = entryPoint is { IsTierGuessed: true } or { IsSideWorkload: true }
            ? PremiseBasis.Guessed
            : entryPoint.Evidence.GetBasis();
        var statement = isSide ? $"'{service.Name}' does not serve users" : $"'{service.Name}' serves users";
        return new(statement, basis, entryPoint.Evidence.FirstOrDefault()?.At)
        {
            Confirmation = CreateEntry(entryPoint.Tier),
            Denial = isSide ? CreateEntry(1) : FindDemotion(),
        };

        // The only service with entry points has no alternative.
        SettingEntry? FindDemotion() =>
            target.EntryPoints.Any(other => FindOwner(Services.GetBackendId(other))?.Id != service.Id)
                ? CreateEntry(EntryPoint.SideTier)
                : null;

        SettingEntry CreateEntry(int tier) =>
            new("entryPoints", $"{{ name: {Quote(service.Name)}, match: {{ node: {QuoteName(service.Id)} }}, tier: {tier} }}");
    }

    private Component? FindOwner(string id) => Graph.FindComponent(Services.GetOwnerId(id));

    private string QuoteName(string id) => Quote(NamedNode.GetUniqueName(target, id));
}
