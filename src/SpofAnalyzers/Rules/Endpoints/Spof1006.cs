using System.Globalization;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1006: Reports a YARP cluster that has one destination, or several destinations and no health checks. Health checks are
/// off by default, and without them YARP keeps sending requests to a failed destination.
/// </summary>
internal sealed class Spof1006() : OperationRule(Rule)
{
    public const string SingleDestinationFixText = "Add a second destination, or point the destination at a load-balanced name.";

    public const string MissingHealthCheckFixText =
        "Enable passive health checks ('HealthCheck: { Passive: { Enabled: true } }'), active health checks, or both.";

    public static readonly string[] YarpAssemblyNames = ["Yarp.ReverseProxy"];

    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF1006",
        DiagnosticSeverity.Info,
        "Reverse proxy cluster has one destination or no health checks",
        "Reverse proxy cluster '{0}' {1}.",
        "A reverse proxy can route around a failure only if it has another destination and detects which one has failed."
    );

    /// <summary>The names of the APIs that expand one destination into all hosts that its name resolves to.</summary>
    private static readonly string[] DestinationResolverNames =
    [
        "AddServiceDiscoveryDestinationResolver",
        "AddDnsDestinationResolver",
        "IDestinationResolver",
    ];

    public override IReadOnlyList<string> TriggerAssemblies => YarpAssemblyNames;

    public override IReadOnlyList<string> CreatedTypeNames => ["ClusterConfig"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IObjectCreationOperation creation)
        {
            return null;
        }

        if (!context.IsType(creation.Type, "Yarp.ReverseProxy.Configuration.ClusterConfig"))
        {
            return null;
        }

        var settings = ObjectPropertyValues.FromExpression(creation);
        if (
            settings["Destinations"] is not { } destinations
            || GetDestinationHosts(destinations, context, cancellationToken) is not { } hosts
        )
        {
            return null;
        }

        var hasHealthChecks = settings["HealthCheck"] is not null;
        if (DescribeClusterProblem(hosts, hasHealthChecks, context, cancellationToken) is not var (text, fix))
        {
            return null;
        }

        if (DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return null;
        }

        var name = settings["ClusterId"]?.UnwrapConversionsAndAwaits().ConstantValue is { HasValue: true, Value: string id }
            ? id
            : "(unnamed)";
        return CreateFinding(creation.Syntax.GetLocation(), fix, name, text);
    }

    /// <summary>Returns the message and the suggested fix for a cluster that cannot route around a failure.</summary>
    /// <param name="hosts">The hosts of all destinations of the cluster.</param>
    /// <param name="hasHealthChecks">True if the cluster has health checks.</param>
    /// <param name="context">The analysis context of the compilation.</param>
    /// <param name="cancellationToken">Cancels the search for destination resolvers.</param>
    /// <returns>Null if the cluster has no problem, or if the platform or a resolver balances the load.</returns>
    public static (string Text, string Fix)? DescribeClusterProblem(
        IReadOnlyList<string> hosts,
        bool hasHealthChecks,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var canFailOver = hosts.Count > 1 && hasHealthChecks;
        if (hosts.Count == 0 || canFailOver || !hosts.All(h => IsSingleMachine(h, context)))
        {
            return null;
        }

        var usesResolver = Array.Exists(DestinationResolverNames, r =>
            CompilationIdentifiers.Get(context).Contains(r, cancellationToken)
        );
        if (usesResolver)
        {
            return null;
        }

        if (hosts.Count == 1)
        {
            return (
                "has the single destination '"
                    + hosts[0]
                    + "'. If it fails, all routes to the cluster are down. Add a second destination or use a load-balanced name",
                SingleDestinationFixText
            );
        }

        return (
            "has "
                + hosts.Count.ToString(CultureInfo.InvariantCulture)
                + " destinations and no health checks. A failed destination keeps receiving requests. Enable passive or active health checks",
            MissingHealthCheckFixText
        );
    }

    /// <summary>
    /// Returns true if the host identifies one machine. The platform load-balances a service name unless the name contains an
    /// instance number.
    /// </summary>
    private static bool IsSingleMachine(string host, FactContext context) =>
        SingleEndpointList.IsSingleMachine(host, context) || InstanceHostNames.IsInstanceName(host, context.Options.Hosts);

    /// <summary>Returns the hosts in a dictionary initializer of destinations, or null if any of them is unknown.</summary>
    private static IReadOnlyList<string>? GetDestinationHosts(
        IOperation destinations,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            destinations.UnwrapConversionsAndAwaits()
            is not IObjectCreationOperation { Arguments.Length: 0, Initializer.Initializers: var entries }
        )
        {
            return null;
        }

        var hosts = new List<string>();
        foreach (var entry in entries)
        {
            var destination = entry switch
            {
                IInvocationOperation { Arguments: [_, var value] } => value.Value,
                ISimpleAssignmentOperation assignment => assignment.Value,
                _ => null,
            };
            if (GetDestinationHost(destination, context, cancellationToken) is not { } host)
            {
                return null;
            }

            hosts.Add(host);
        }

        return hosts;
    }

    private static string? GetDestinationHost(IOperation? destination, FactContext context, CancellationToken cancellationToken)
    {
        if (destination?.UnwrapConversionsAndAwaits() is not IObjectCreationOperation config)
        {
            return null;
        }

        if (ObjectPropertyValues.FromExpression(config)["Address"] is not { } addressValue)
        {
            return null;
        }

        var address = ValueFlow.ResolveAddress(addressValue, context, cancellationToken);
        if (address is not { Source: AddressSource.Literal or AddressSource.ServiceDiscovery, Text: { } text })
        {
            return null;
        }

        return EndpointParser.Parse(text).Endpoints is [{ Host: var host }] ? host : null;
    }
}
