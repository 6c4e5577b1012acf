namespace SpofAnalyzers.Code;

/// <summary>Finds the registrations that back <c>IDistributedCache</c> with a server, such as Redis.</summary>
internal static class DistributedCaches
{
    public const string InterfaceName = "IDistributedCache";

    /// <summary>Returns the calls that register a server as the distributed cache.</summary>
    public static IEnumerable<IInvocationOperation> FindRegistrations(FactContext context, CancellationToken cancellationToken) =>
        context
            .Options.Models.SharedConnections.Where(shared => shared.Value.Types.Contains(InterfaceName))
            .SelectMany(shared => CallSearch.FindCallsByName(shared.Key, context, cancellationToken));
}
