using SpofAnalyzers.Clients;
using SpofAnalyzers.Facts;

namespace Spof.Code.Mapping;

/// <summary>Converts the facts of a compilation to their summary, which has no compiler objects and can be cached.</summary>
internal static class FactSummaries
{
    public static ProjectFactSummary Summarize(CompilationFacts facts) =>
        new()
        {
            Clients = [.. facts.Clients.Select(Summarize)],
            HasConnections = facts.Connections.Count > 0,
            AffinityEndpoint = ToEvidence(facts.FirstAffinityEndpoint),
            CandidateCallCount = facts.CandidateCallCount,
            BoundCallCount = facts.BoundCallCount,
            NameMatchedCallCount = facts.NameMatchedCallCount,
        };

    private static ClientSummary Summarize(ClientFact client, int index) =>
        new(index, client.Name, client.IsRegistered, [.. client.Calls.Select(call => call.Location.ToString())]);

    private static Evidence? ToEvidence(Location? location) => location is null ? null : EvidenceMapper.ToEvidence(location);
}
