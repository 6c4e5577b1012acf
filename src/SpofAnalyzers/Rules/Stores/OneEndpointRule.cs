using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Base class of the rules about a client that is configured with only one member of a cluster.
/// </summary>
internal abstract class OneEndpointRule(DiagnosticDescriptor descriptor) : OperationRule(descriptor)
{
    /// <summary>Gets the value of the <c>dependencyKind</c> property of the findings.</summary>
    protected abstract string DependencyKind { get; }

    /// <summary>
    /// Returns the only cluster member in a server list. Returns null if the list is unknown, has several entries, is ignored, or
    /// has a host that does not look like a single machine.
    /// </summary>
    protected static OneOfList? Read(
        IOperation value,
        ConnectionProvider provider,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        OneOfList.Read(value, provider, context, cancellationToken) is { } one
        && ConnectionValues.IsMember(one.Host, context)
        && !ConnectionValues.IsIgnored(one.Key, context)
            ? one
            : null;

    /// <summary>
    /// Creates the finding for a client with one endpoint. Returns null without an endpoint or in development code.
    /// </summary>
    /// <param name="at">The call, object creation or assignment that configures the client.</param>
    /// <param name="one">The only configured endpoint, or null.</param>
    /// <param name="fix">The text of the suggested fix.</param>
    /// <param name="client">The client name for the message.</param>
    /// <param name="remedy">The short form of the fix for the message.</param>
    protected RuleFinding? Knows(IOperation at, OneOfList? one, string fix, string client, string remedy) =>
        one is null || DevelopmentOnly.Covers(at)
            ? null
            : Finding(at.NameLocation(), fix, client, one.Host, remedy) with
            {
                AdditionalLocations = one.Places.Insert(0, one.Value),
                Properties = ImmutableDictionary<string, string?>
                    .Empty.Add("dependencyKind", DependencyKind)
                    .Add("host", one.Host)
                    .Add("clientName", client)
                    .Add("configKey", one.Key),
            };
}
