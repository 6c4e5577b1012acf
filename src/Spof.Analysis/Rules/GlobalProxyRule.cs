using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports a global proxy that is the only way to an entry point, like a single region (SPOF7005).</summary>
internal sealed class GlobalProxyRule(TargetAnalysis analysis) : ISystemRule
{
    public IEnumerable<SystemViolation> FindAll() =>
        from proxy in analysis.Index.Components
        where proxy.Cloud is { IsGlobal: true }
        let entryPoints = FindRequiringEntryPoints(proxy)
        where entryPoints.Count > 0
        select new SystemViolation(analysis)
        {
            RuleId = RuleIds.SingleRegion,
            Severity = new(FindingEffect.RegionOutage),
            Class = FailureClass.Region,
            Modes = [OperationMode.Read, OperationMode.Write],
            Problem = $"'{proxy.Name}' is the only ingress, and it can fail in all regions at once.",
            NodeId = proxy.Id,
            NodeName = proxy.Name,
            EntryPoints = entryPoints,
            Chain = proxy.Evidence,
            Witness = [proxy.Id],
            Basis = proxy.Evidence.GetBasis(),
            Fix = new(
                "Add a DNS failover: send users to an origin when the proxy fails.",
                "The origin must then accept and protect direct traffic."
            ),
        };

    private List<EntryPoint> FindRequiringEntryPoints(Component proxy)
    {
        var index = analysis.Index;
        var callers = index.ServingDependencies.GetIncoming(index.IndexOf(proxy.Id));
        var down = callers.SelectMany(call => index.ServingDependencies.FindRequiringComponents(call)).ToHashSet();
        return [.. index.Target.EntryPoints.Where(entryPoint => down.Contains(index.IndexOf(entryPoint.ComponentId)))];
    }
}
