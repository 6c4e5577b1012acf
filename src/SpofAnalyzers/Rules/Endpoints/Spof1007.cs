using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1007: Reports a gRPC channel with an <c>http(s)</c> address. Such a channel resolves the name once per connection and
/// sends all calls over that connection, so all calls reach one instance and cannot fail over.
/// </summary>
internal sealed class Spof1007() : OperationRule(Rule)
{
    private const string Channel = "Grpc.Net.Client.GrpcChannel";

    private const string ChannelOptions = "Grpc.Net.Client.GrpcChannelOptions";

    private const string Registrations = "Microsoft.Extensions.DependencyInjection.GrpcClientServiceExtensions";

    private const string Fix =
        "Use a 'dns:///' address with a round-robin 'ServiceConfig' (this requires setting the channel credentials), or use service discovery.";

    private static readonly string[] PlainHandlers = ["System.Net.Http.SocketsHttpHandler", "System.Net.Http.HttpClientHandler"];

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF1007",
        DiagnosticSeverity.Info,
        "gRPC channel has no load balancing or failover",
        "The gRPC channel to '{0}' sends all calls to one instance. It cannot balance load or fail over. Use a 'dns:///' address with a ServiceConfig, or service discovery.",
        "An http or https address bypasses the gRPC client's resolvers and load balancers, so one HTTP/2 connection carries every call."
    );

    public override IReadOnlyList<string> Assemblies => ["Grpc.Net.Client", "Grpc.Net.ClientFactory"];

    public override IReadOnlyList<string> Calls => ["ForAddress", "AddGrpcClient"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call)
        {
            return null;
        }

        var address = FindUnbalancedAddress(call, context, cancellationToken);
        if (address is null || DevelopmentOnly.Covers(call))
        {
            return null;
        }

        var fact = ValueFlow.ResolveAddress(address, context, cancellationToken);
        var isDiscovered = DiscoveredServices.IsDefault(context, cancellationToken);
        foreach (var (text, place) in Texts(fact, context))
        {
            if (Host(text, isDiscovered, context) is { } host)
            {
                return Finding(call.NameLocation(), Fix, host) with
                {
                    AdditionalLocations = place is null
                        ? ImmutableArray.Create(fact.Location)
                        : ImmutableArray.Create(fact.Location, place),
                    Properties = ImmutableDictionary<string, string?>
                        .Empty.Add("dependencyKind", "grpc")
                        .Add("host", host)
                        .Add("configKey", fact.Key),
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
        if (context.Is(call.TargetMethod.ContainingType, Channel))
        {
            return OfChannel(call, context);
        }

        return context.Is(call.TargetMethod.ContainingType, Registrations)
            ? OfRegistration(call, context, cancellationToken)
            : null;
    }

    /// <summary>
    /// Returns the address argument of a channel, or null if its options may set load balancing or a transport.
    /// </summary>
    private static IOperation? OfChannel(IInvocationOperation call, FactContext context)
    {
        if (call.Arguments.Argument("channelOptions") is { } options)
        {
            var settings = ObjectSettings.SettingsOfObject(options);
            if (
                settings.Origin is not IObjectCreationOperation creation
                || !context.Is(creation.Type, ChannelOptions)
                || settings["ServiceConfig"] is not null
                || settings["HttpClient"] is not null
                || settings["HttpHandler"] is { } handler && !IsPlain(handler, context)
            )
            {
                return null;
            }
        }

        return call.Arguments.Argument("address");
    }

    /// <summary>
    /// Returns the address of a registered client, or null if its builder chain may set up load balancing, service discovery or
    /// a custom transport.
    /// </summary>
    private static IOperation? OfRegistration(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (DiscoveredServices.IsDefault(context, cancellationToken))
        {
            return null;
        }

        foreach (var member in BuilderChain.Members(call, context, cancellationToken))
        {
            var name = member.Call.TargetMethod.Name;
            if (
                member.IsCutShort
                || name.IndexOf("Discovery", StringComparison.Ordinal) >= 0
                || name.IndexOf("Balanc", StringComparison.Ordinal) >= 0
                || (name is "ConfigureChannel" && Sets(member.Call, context, cancellationToken))
                || (
                    name is "ConfigurePrimaryHttpMessageHandler"
                    && !member.Call.Descendants().OfType<IObjectCreationOperation>().Any(c => IsPlain(c, context))
                )
            )
            {
                return null;
            }
        }

        var addresses = call.AssignmentsTo("Address")
            .Where(a => a.Target is IPropertyReferenceOperation { Property.ContainingType.Name: "GrpcClientFactoryOptions" })
            .ToArray();
        return addresses is [var only] ? only.Value : null;
    }

    /// <summary>
    /// Returns true if the delegate sets a service config or a custom transport, or if its body is unavailable.
    /// </summary>
    private static bool Sets(IInvocationOperation configure, FactContext context, CancellationToken cancellationToken) =>
        configure.Arguments.FirstOrDefault(a => a.Parameter?.Type.TypeKind == TypeKind.Delegate) is not { } argument
        || SourceBodies.BodiesInCompilation(context).OfDelegate(argument.Value, cancellationToken) is not { } body
        || body.AssignmentsTo("ServiceConfig").Any()
        || body.AssignmentsTo("HttpClient").Any()
        || body.AssignmentsTo("HttpHandler").Any(a => !IsPlain(a.Value, context));

    private static bool IsPlain(IOperation handler, FactContext context) =>
        handler.Core() is IObjectCreationOperation creation && Array.Exists(PlainHandlers, h => context.Is(creation.Type, h));

    private static IEnumerable<(string Text, Location? Place)> Texts(AddressFact address, FactContext context) =>
        address switch
        {
            { Source: AddressSource.Literal or AddressSource.ServiceDiscovery, Text: { } text } => [(text, null)],
            { Source: AddressSource.ConfigurationKey, Key: { } key } => context
                .Configuration.Lookup(key)
                .Select(v => (v.Value, (Location?)v.Location)),
            _ => [],
        };

    /// <summary>
    /// Returns the host of an <c>http(s)</c> address if it is internal or belongs to no known provider; otherwise, null.
    /// </summary>
    private static string? Host(string text, bool isDiscovered, FactContext context)
    {
        if (
            EndpointParser.Parse(text)
                is not { Form: AddressForm.Uri, Endpoints: [{ Scheme: "http" or "https", Host: var host }] }
            || HostSuffixes.Contain(context.Options.AllowedHosts, host)
        )
        {
            return null;
        }

        return HostClassifier.Classify(host, context.Options.Hosts).Class switch
        {
            HostClass.SingleLabel => isDiscovered ? null : host,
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
