using SpofAnalyzers.Clients;

namespace Spof.Code.Mapping;

/// <summary>Represents a dependency and the calls from which it was derived. A connection has no calls.</summary>
internal sealed record MappedDependency(CodeDependency Dependency, IReadOnlyList<ClientCallSite> Calls)
{
    /// <summary>
    /// Returns the calls that determine the access mode and phase of a hard dependency: those whose failure reaches the
    /// caller. If no call's failure does, returns all calls.
    /// </summary>
    public static IReadOnlyList<ClientCallSite> GetDecisiveCalls(IReadOnlyList<ClientCallSite> calls) =>
        calls.Where(c => c.IsFailurePropagated).ToArray() is { Length: > 0 } failing ? failing : calls;
}
