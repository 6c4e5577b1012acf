using SpofAnalyzers.Clients;

namespace Spof.Code.Mapping;

/// <summary>Represents a dependency and the calls from which it was derived. A connection has no calls.</summary>
internal sealed record MappedDependency(CodeDependency Dependency, IReadOnlyList<ClientCallSite> Calls)
{
    /// <summary>
    /// Returns the calls whose failure reaches the caller, or all calls if there are none. Calls with a fallback do not affect
    /// the access or phase of a hard dependency.
    /// </summary>
    public static IReadOnlyList<ClientCallSite> GetDecisiveCalls(IReadOnlyList<ClientCallSite> calls) =>
        calls.Where(c => c.IsFailurePropagated).ToArray() is { Length: > 0 } failing ? failing : calls;
}
