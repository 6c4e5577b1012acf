using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF2009: Reports a client that lists one server of a cluster. Each derived class finds it for one kind of client.</summary>
internal abstract class SingleEndpointRule() : OperationRule(Rule)
{
    public const string LoadBalancerCaveat = "the host may be a load balancer";

    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.SingleEndpoint,
        DiagnosticSeverity.Warning,
        "Cluster client has a single endpoint",
        "{0} lists only '{1}'.\nWhile it is down, the client cannot connect.\n{2}.",
        "A client that is configured with one server depends on it to connect, even if the cluster has other servers."
    );

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, Cause: "one address");

    /// <summary>Gets the value of the <c>dependencyKind</c> property of the findings.</summary>
    protected abstract string DependencyKind { get; }

    /// <summary>Adds a caveat unless a settings file supplies the host, so that one line of code does not get two warnings.</summary>
    protected static RuleFinding? AddCaveatIfHardCoded(RuleFinding? finding) =>
        finding?.WithCaveat(
            "another rule reports the hard-coded host",
            finding.AdditionalLocations.All(location => location.Kind != LocationKind.ExternalFile)
        );

    /// <summary>
    /// Returns the only cluster member in a server list. Returns null if the list is unknown, has several entries, is ignored, or
    /// has a host that does not look like a single machine.
    /// </summary>
    protected static SingleEndpointList? ReadSingleClusterMember(
        IOperation value,
        ConnectionProvider provider,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (SingleEndpointList.Read(value, provider, context, cancellationToken) is not { } endpoint)
        {
            return null;
        }

        if (!ConnectionValues.IsClusterMember(endpoint.Host, context) || ConnectionValues.IsIgnored(endpoint.Key, context))
        {
            return null;
        }

        return endpoint;
    }

    /// <summary>
    /// Creates the finding for a client with one endpoint. Returns null if the endpoint is null or the code is development-only.
    /// </summary>
    /// <param name="operation">The call, object creation or assignment that configures the client.</param>
    /// <param name="endpoint">The only configured endpoint, or null.</param>
    /// <param name="fix">The text of the suggested fix.</param>
    /// <param name="clientName">The client name for the message.</param>
    /// <param name="remedy">The short form of the fix for the message.</param>
    protected RuleFinding? CreateSingleEndpointFinding(
        IOperation operation,
        SingleEndpointList? endpoint,
        string fix,
        string clientName,
        string remedy
    ) =>
        endpoint is null || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            ? null
            : CreateFinding(operation.GetNameLocation(), fix, clientName, endpoint.Host, remedy) with
            {
                AdditionalLocations = endpoint.ConfigurationLocations.Insert(0, endpoint.ValueLocation),
                Properties = ImmutableDictionary<string, string?>
                    .Empty.Add(FindingKeys.DependencyKind, DependencyKind)
                    .Add(FindingKeys.Host, endpoint.Host)
                    .Add(FindingKeys.ClientName, clientName)
                    .Add(FindingKeys.ConfigurationKey, endpoint.Key),
            };
}
