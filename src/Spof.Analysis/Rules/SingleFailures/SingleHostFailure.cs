using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Combines the single containers of a Compose project into one finding about their host. A second container on the same host
/// would not remove the risk, so each of them keeps only a note.
/// </summary>
internal sealed class SingleHostFailure(TargetAnalysis analysis, DomainFailureDescriber describer)
{
    private readonly List<Component> _included = [];

    private readonly List<EntryPointImpact> _hostImpacts = FindHostImpacts(analysis);

    /// <summary>The IDs of the containers that the finding represents, the stores first.</summary>
    public ImmutableArray<string> IncludedIds => [.. GetStoresFirst().Select(component => component.Id)];

    private string? HostId => _hostImpacts.FirstOrDefault()?.Cut.Events[0].NodeId;

    public static SingleFailureDescription ReferToHost(SingleFailureDescription container) =>
        container with
        {
            Mitigation = "the finding about its host includes it",
            Fix = Fixes.MoveFromComposeToCluster,
        };

    /// <summary>Includes a violation if it is an error or a warning that a container on the host runs only once.</summary>
    public bool TryInclude(SystemViolation violation)
    {
        if (
            HostId is null
            || violation
                is not {
                    RuleId: RuleIds.SinglePointOfFailure,
                    Verdict: OutageCertainty.Certain,
                    Modes: not [OperationMode.Start]
                }
            || SeverityPolicy.Rate(violation).Level <= FindingLevel.Note
            || violation.Properties.ContainsKey(Finding.CauseProperty)
        )
        {
            return false;
        }

        // A client that uses one member of a cluster has a fix of its own.
        var component = analysis.Index.Components[analysis.Index.IndexOf(violation.NodeId)];
        var isOnHost = component.Placements.Any(placement =>
            placement.Shares is [{ Instances: 1 } share] && share.DomainId == HostId
        );
        if (!isOnHost || new ClusterMembers(analysis.Index).FindCluster(component) is not null)
        {
            return false;
        }

        _included.Add(component);
        return true;
    }

    /// <summary>Describes the failure of the host; null if it includes no container.</summary>
    public SingleFailureDescription? Describe()
    {
        if (_included.Count == 0)
        {
            return null;
        }

        var impacts = FailureImpacts.Create(analysis.Index.Target.EntryPoints, _hostImpacts, _hostImpacts);
        var names = Phrases.FormatAll([.. GetStoresFirst().Select(component => $"'{component.Name}'")], maxShown: 3);
        return describer.DescribeNamedDomain(FailureClass.Host, HostId!, impacts) with
        {
            Problem = $"One host runs the only instance of {names}.",
            EvidenceOverride = [.. GetStoresFirst().SelectMany(component => component.Evidence.Take(1))],
            IncludesInstances = true,
        };
    }

    private static List<EntryPointImpact> FindHostImpacts(TargetAnalysis analysis)
    {
        var target = analysis.Index.Target;
        if (
            !target.EffectivePlatform.IsSingleHost
            || target.Domains.FirstOrDefault(d => d.Kind == FailureDomainKind.Host) is not { } host
        )
        {
            return [];
        }

        return
        [
            .. EntryPointImpact
                .FindAll(analysis, order: 1)
                .Where(impact => impact.Mode != OperationMode.Start && impact.Cut.Events[0].NodeId == host.Id),
        ];
    }

    private IEnumerable<Component> GetStoresFirst() => _included.OrderByDescending(component => component.Kind.IsStore());
}
