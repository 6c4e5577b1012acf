using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Base class of the rules about a client that is configured with only one member of a cluster.
/// </summary>
internal abstract class OneEndpointRule(DiagnosticDescriptor descriptor) : OperationRule(descriptor)
{
    /// <summary>What it is that the client needs: the <c>dependencyKind</c> of the finding.</summary>
    protected abstract string DependencyKind { get; }

    /// <summary>The one member that the client is told; null when that is unknown, several, or no machine as far as its name shows.</summary>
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

    /// <param name="at">The call, creation or assignment that tells the client.</param>
    /// <param name="one">What it is told.</param>
    /// <param name="fix">What to do.</param>
    /// <param name="client">The client, for the message.</param>
    /// <param name="remedy">What to do, for the message.</param>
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
