using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1007: Reports a gRPC channel with an <c>http(s)</c> address. Such a channel resolves the name once per connection and
/// sends all calls over that connection, so all calls reach one instance and cannot fail over.
/// </summary>
internal sealed class GrpcWithoutFailoverRule() : OperationRule(Rule)
{
    private const string GrpcChannelTypeName = "Grpc.Net.Client.GrpcChannel";

    private const string GrpcChannelOptionsTypeName = "Grpc.Net.Client.GrpcChannelOptions";

    private const string GrpcClientExtensionsTypeName = "Microsoft.Extensions.DependencyInjection.GrpcClientServiceExtensions";

    private const string FixText =
        "Use a 'dns:///' address with a round-robin 'ServiceConfig' (this requires setting the channel credentials), or use service discovery.";

    private static readonly string[] BuiltInHandlerTypeNames =
    [
        "System.Net.Http.SocketsHttpHandler",
        "System.Net.Http.HttpClientHandler",
    ];

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.GrpcWithoutFailover,
        DiagnosticSeverity.Info,
        "gRPC channel has no load balancing or failover",
        "The gRPC channel to '{0}' sends all calls to one instance.\nIt cannot balance load or fail over.\nUse a 'dns:///' address with a ServiceConfig, or service discovery.",
        "An http or https address bypasses the gRPC client's resolvers and load balancers, so one HTTP/2 connection carries every call."
    );

    public override IReadOnlyList<string> TriggerAssemblies => ["Grpc.Net.Client", "Grpc.Net.ClientFactory"];

    public override IReadOnlyList<string> CalledMethodNames => ["ForAddress", "AddGrpcClient"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call)
        {
            return null;
        }

        var address = FindUnbalancedAddress(call, context, cancellationToken);
        if (address is null || DevelopmentOnlyCode.IsDevelopmentOnly(call))
        {
            return null;
        }

        var resolvedAddress = ValueFlow.ResolveAddress(address, context, cancellationToken);
        var usesServiceDiscovery = ServiceDiscoveryConfiguration.IsEnabledForAllClients(context, cancellationToken);
        foreach (var (text, configurationLocation) in GetAddressValues(resolvedAddress, context))
        {
            if (GetReportableHost(text, usesServiceDiscovery, context) is { } host)
            {
                return CreateFinding(call.GetNameLocation(), FixText, host) with
                {
                    AdditionalLocations = configurationLocation is null
                        ? ImmutableArray.Create(resolvedAddress.Location)
                        : ImmutableArray.Create(resolvedAddress.Location, configurationLocation),
                    Properties = ImmutableDictionary<string, string?>
                        .Empty.Add(FindingKeys.DependencyKind, "grpc")
                        .Add(FindingKeys.Host, host)
                        .Add(FindingKeys.ConfigurationKey, resolvedAddress.Key),
                };
            }
        }

        return null;
    }

    private static IOperation? FindUnbalancedAddress(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.IsType(call.TargetMethod.ContainingType, GrpcChannelTypeName))
        {
            return FindUnbalancedChannelAddress(call, context);
        }

        return context.IsType(call.TargetMethod.ContainingType, GrpcClientExtensionsTypeName)
            ? FindUnbalancedRegistrationAddress(call, context, cancellationToken)
            : null;
    }

    /// <summary>
    /// Returns the address argument of a channel, or null if its options may set load balancing or a transport.
    /// </summary>
    private static IOperation? FindUnbalancedChannelAddress(IInvocationOperation call, FactContext context)
    {
        if (call.Arguments.FindArgument("channelOptions") is { } options)
        {
            var settings = ObjectPropertyValues.FromExpression(options);
            if (
                settings.Origin is not IObjectCreationOperation creation
                || !context.IsType(creation.Type, GrpcChannelOptionsTypeName)
            )
            {
                return null;
            }

            if (settings["ServiceConfig"] is not null || settings["HttpClient"] is not null)
            {
                return null;
            }

            if (settings["HttpHandler"] is { } handler && !IsBuiltInHandler(handler, context))
            {
                return null;
            }
        }

        return call.Arguments.FindArgument("address");
    }

    /// <summary>
    /// Returns the address of a registered client, or null if its builder chain may set up load balancing, service discovery or
    /// a custom transport.
    /// </summary>
    private static IOperation? FindUnbalancedRegistrationAddress(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (ServiceDiscoveryConfiguration.IsEnabledForAllClients(context, cancellationToken))
        {
            return null;
        }

        foreach (var builderCall in BuilderChain.FindCalls(call, context, cancellationToken))
        {
            if (builderCall.IsCutShort || MayChangeRouting(builderCall.Call, context, cancellationToken))
            {
                return null;
            }
        }

        var addresses = call.FindPropertyAssignments("Address")
            .Where(a => a.Target is IPropertyReferenceOperation { Property.ContainingType.Name: "GrpcClientFactoryOptions" })
            .ToArray();
        return addresses is [var only] ? only.Value : null;
    }

    /// <summary>Returns true if a builder call may set up service discovery, load balancing or a custom transport.</summary>
    private static bool MayChangeRouting(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var name = call.TargetMethod.Name;
        if (name.IndexOf("Discovery", StringComparison.Ordinal) >= 0 || name.IndexOf("Balanc", StringComparison.Ordinal) >= 0)
        {
            return true;
        }

        if (name is "ConfigureChannel")
        {
            return MayConfigureBalancingOrTransport(call, context, cancellationToken);
        }

        return name is "ConfigurePrimaryHttpMessageHandler"
            && !call.Descendants().OfType<IObjectCreationOperation>().Any(c => IsBuiltInHandler(c, context));
    }

    /// <summary>
    /// Returns true if the delegate sets a service config or a custom transport, or if its body is unavailable.
    /// </summary>
    private static bool MayConfigureBalancingOrTransport(
        IInvocationOperation configure,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var argument = configure.Arguments.FirstOrDefault(a => a.Parameter?.Type.TypeKind == TypeKind.Delegate);
        if (argument is null || SourceOperations.Get(context).GetDelegateBody(argument.Value, cancellationToken) is not { } body)
        {
            return true;
        }

        return body.FindPropertyAssignments("ServiceConfig").Any()
            || body.FindPropertyAssignments("HttpClient").Any()
            || body.FindPropertyAssignments("HttpHandler").Any(a => !IsBuiltInHandler(a.Value, context));
    }

    private static bool IsBuiltInHandler(IOperation handler, FactContext context) =>
        handler.UnwrapConversionsAndAwaits() is IObjectCreationOperation creation
        && Array.Exists(BuiltInHandlerTypeNames, h => context.IsType(creation.Type, h));

    private static IEnumerable<(string Text, Location? ConfigurationLocation)> GetAddressValues(
        AddressFact address,
        FactContext context
    ) =>
        address switch
        {
            { Source: AddressSource.Literal or AddressSource.ServiceDiscovery, Text: { } text } => [(text, null)],
            { Source: AddressSource.ConfigurationKey, Key: { } key } => context
                .Configuration.GetValues(key)
                .Select(v => (v.Value, (Location?)v.Location)),
            _ => [],
        };

    /// <summary>
    /// Returns the host of an <c>http(s)</c> address if it is internal or belongs to no known provider; otherwise, null.
    /// </summary>
    private static string? GetReportableHost(string address, bool usesServiceDiscovery, FactContext context)
    {
        if (
            EndpointParser.Parse(address)
                is not { Form: AddressForm.Uri, Endpoints: [{ Scheme: "http" or "https", Host: var host }] }
            || HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, host)
        )
        {
            return null;
        }

        return HostClassifier.Classify(host, context.Options.Hosts).Class switch
        {
            HostClass.SingleLabel => usesServiceDiscovery ? null : host,
            HostClass.KubernetesService
            or HostClass.Consul
            or HostClass.Internal
            or HostClass.PrivateName
            or HostClass.Own
            or HostClass.PublicName
            or HostClass.PrivateIp
            or HostClass.PublicIp => host,
            _ => null,
        };
    }
}
