using Spof.Shared;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Mapping;

/// <summary>Represents a dependency in the code model, and what it was derived from.</summary>
/// <param name="Dependency">The dependency.</param>
/// <param name="Calls">Its calls. A connection has none.</param>
/// <param name="ToRemote">Returns the same dependency for a call graph, given its ID.</param>
internal sealed record MappedDependency(
    CodeDependency Dependency,
    IReadOnlyList<ClientCallSite> Calls,
    Func<string, RemoteDependency> ToRemote
)
{
    /// <inheritdoc cref="RemoteDependency.Hedging" />
    public (CallDependencyStrength Strength, string Reason)? Hedging { get; init; }

    /// <summary>The calls whose failure reaches the caller, or all calls if there are none.</summary>
    public IReadOnlyList<ClientCallSite> DecisiveCalls =>
        Calls.Where(call => call.IsFailurePropagated).ToArray() is { Length: > 0 } failing ? failing : Calls;

    /// <summary>Returns the IDs by which findings refer to a client.</summary>
    /// <param name="id">The ID of its fact.</param>
    /// <param name="creation">The place that creates it.</param>
    public static ImmutableArray<string> GetClientIds(string id, Location creation) =>
        [.. new[] { id, ClientIds.FromLocation(creation) }.Distinct().Select(Redaction.RedactText)];

    /// <summary>Returns the dependency in the form that a call graph requires.</summary>
    public RemoteDependency CreateRemote() =>
        ToRemote(Dependency.Id) with
        {
            Hedging = Hedging,
            Addresses = [.. Dependency.Address.Endpoints.Select(e => e.Host).Prepend(Dependency.Address.Key).OfType<string>()],
        };
}
