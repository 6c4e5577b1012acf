using Spof.Shared;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;

namespace Spof.Code.Mapping;

/// <summary>Converts between the facts of a compilation and their summary, which has no compiler objects and can be cached.</summary>
internal static class FactSummaries
{
    public static ProjectFactSummary Summarize(CompilationFacts facts) =>
        new()
        {
            Clients = [.. facts.Clients.Select(Summarize)],
            Connections = [.. facts.Connections.Select(Summarize)],
            RequestedClientNames = ListIfConstant(facts.RequestedClientNames),
            AffinityEndpoint = ToEvidence(facts.FirstAffinityEndpoint),
            ProcessLocalUses =
            [
                .. from use in facts.ProcessLocalUses
                let evidence = ToEvidence(use.Location)
                where evidence is not null
                select new ProcessLocalUse(use.Description, evidence.At),
            ],
            OwnEndpoint = ToEvidence(facts.FirstGatewayEndpoint),
            CandidateCallCount = facts.CandidateCallCount,
            BoundCallCount = facts.BoundCallCount,
            NameMatchedCallCount = facts.NameMatchedCallCount,
        };

    /// <summary>Returns the facts with the changes that other projects have caused in their summary.</summary>
    public static CompilationFacts ApplyChanges(CompilationFacts facts, ProjectFactSummary refined) =>
        facts with
        {
            Clients =
            [
                .. from summary in refined.Clients
                let client = facts.Clients[summary.Index]
                select client with
                {
                    Use = RefineUse(client.Use, summary),
                },
            ],
            Connections =
            [
                .. from summary in refined.Connections
                let connection = facts.Connections[summary.Index]
                select connection with
                {
                    Use = RefineUse(connection.Use, summary),
                },
            ],
        };

    private static ClientSummary Summarize(ClientFact client, int index) =>
        new(index, client.Name, [.. client.TypeNames], client.Use == ClientUse.UnusedInThisCompilation)
        {
            IsRegistered = client.IsRegistered,
            CallLocations = [.. client.Calls.Select(call => call.Location.ToString())],
        };

    private static ClientSummary Summarize(ConnectionFact connection, int index) =>
        new(index, connection.Name, [.. connection.TypeNames], connection.Use == ClientUse.UnusedInThisCompilation);

    private static ImmutableArray<string>? ListIfConstant(RequestedClientNames requested) =>
        requested.HasComputedName ? null : [.. requested.Names.Select(Redaction.RedactText)];

    private static Evidence? ToEvidence(Location? location) => location is null ? null : EvidenceMapper.ToEvidence(location);

    private static ClientUse RefineUse(ClientUse use, ClientSummary summary) =>
        use == ClientUse.UnusedInThisCompilation && !summary.IsUseMissing ? ClientUse.Used : use;
}
