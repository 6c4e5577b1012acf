using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Detects double failures of domains that are redundant in the report, because the two domains contain a cut set of instances
/// or third parties that is already listed.
/// </summary>
internal sealed class ImpliedDomainPairFilter
{
    private readonly FunctionGraph _graph;
    private readonly FailureEventTable _instanceEvents;
    private readonly CutSetFamily _instanceCutSets;
    private readonly ILookup<int, int> _partnersByEvent;

    public ImpliedDomainPairFilter(FunctionGraph graph, FailureEventTable instanceEvents, CutSetFamily instanceCutSets)
    {
        _graph = graph;
        _instanceEvents = instanceEvents;
        _instanceCutSets = instanceCutSets;
        _partnersByEvent = instanceCutSets.Pairs.SelectMany(GetBothDirections).ToLookup(pair => pair.Event, pair => pair.Partner);

        static (int Event, int Partner)[] GetBothDirections(long pair)
        {
            var first = CutSetFamily.GetFirstEvent(pair);
            var second = CutSetFamily.GetSecondEvent(pair);
            return first == second ? [(first, second)] : [(first, second), (second, first)];
        }
    }

    public bool IsImplied(FailureEventTable domains, long pair)
    {
        var (firstDomain, secondDomain) = (
            domains.GetNodeIndex(CutSetFamily.GetFirstEvent(pair)),
            domains.GetNodeIndex(CutSetFamily.GetSecondEvent(pair))
        );
        return HasFailedInstanceCutSet(_graph.Index.GetComponentsInDomain(firstDomain))
            || HasFailedInstanceCutSet(_graph.Index.GetComponentsInDomain(secondDomain));

        bool HasFailedInstanceCutSet(IReadOnlyList<int> components)
        {
            foreach (var c in components)
            {
                var firstEvent = _instanceEvents.InstanceEventByComponent[c];
                var eventCount = _graph.Redundancy[c].HasPrimary ? 2 : 1;
                for (var e = firstEvent; e < firstEvent + eventCount; e++)
                {
                    if (_instanceCutSets.HasSingle(e) && IsEventTriggered(e, 1))
                    {
                        return true;
                    }

                    foreach (var other in _partnersByEvent[e])
                    {
                        var count = _instanceEvents.GetNodeIndex(other) == c ? 2 : 1;
                        if (IsEventTriggered(e, count) && IsEventTriggered(other, count))
                        {
                            return true;
                        }
                    }
                }
            }

            return false;
        }

        int CountFailedInstances(int component) =>
            _graph.Index.Distributions[component].CountFailedInstances(domains.DomainKind, firstDomain, secondDomain);

        bool IsEventTriggered(int e, int count)
        {
            var component = _instanceEvents.GetNodeIndex(e);
            var failedInstances = CountFailedInstances(component);
            if (failedInstances < count)
            {
                return false;
            }

            var isPrimary = _instanceEvents[e].Role is not null;
            return !isPrimary
                || _graph.Case == AnalysisCase.WorstCase
                || failedInstances >= _graph.Redundancy[component].Instances;
        }
    }
}
