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
            ProcessLocalUses =
            [
                .. from use in facts.ProcessLocalUses
                let evidence = ToEvidence(use.Location)
                where evidence is not null
                select new ProcessLocalUse(
                    use.Description,
                    evidence.At,
                    use.Description is Facts.ProcessLocalUses.SharedMemory or Facts.ProcessLocalUses.Cache
                ),
            ],
            CandidateCallCount = facts.CandidateCallCount,
            BoundCallCount = facts.BoundCallCount,
            NameMatchedCallCount = facts.NameMatchedCallCount,
        };

    private static ClientSummary Summarize(ClientFact client, int index) =>
        new(index, client.Name, client.IsRegistered, [.. client.Calls.Select(call => call.Location.ToString())]);

    private static Evidence? ToEvidence(Location? location) => location is null ? null : EvidenceMapper.ToEvidence(location);
}
