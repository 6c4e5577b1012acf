using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3012: a gRPC channel retries nothing by itself. Its limit of five attempts only bounds a policy that somebody has to write.
/// </summary>
internal sealed class Spof3012() : OperationRule(Rule)
{
    private const string Fix =
        "Add a 'RetryPolicy' or a 'HedgingPolicy' to the channel's 'ServiceConfig'. Set it in a 'MethodConfig', and give retries an 'InitialBackoff' of at least one second.";
    private const string Extensions = "Microsoft.Extensions.DependencyInjection.GrpcClientServiceExtensions";
    private const string Channel = "Grpc.Net.Client.GrpcChannel";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3012",
        DiagnosticSeverity.Info,
        "gRPC client has no retry or hedging policy",
        "gRPC client '{0}' has no retry or hedging policy. A lost connection or an unavailable server fails the call. Add a RetryPolicy to the channel's ServiceConfig.",
        "A gRPC channel makes only one attempt unless its service configuration contains a retry or hedging policy.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> Assemblies => ["Grpc.Net.Client", "Grpc.Net.ClientFactory"];

    public override IReadOnlyList<string> Calls => ["AddGrpcClient", "ForAddress"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || !(
                context.Is(call.TargetMethod.ContainingType, Extensions) || context.Is(call.TargetMethod.ContainingType, Channel)
            )
            || DevelopmentOnly.Covers(call)
            || (call.Arguments.Argument("channelOptions") is { } options && !IsBare(options))
            || call.Root().AssignmentsTo("ServiceConfig").Any(a => MayRetry(a.Value))
        )
        {
            return null;
        }

        var client = HttpFacts.IntroducedBy(operation, context, cancellationToken).FirstOrDefault(c => c.IsGrpc);
        return
            client is null
            || client.Use == ClientUse.Nowhere
            || client.Resilience.IsPresentOrUnknown
            || HasRetryingInterceptor(call)
            ? null
            : Finding(call.NameLocation(), Fix, client.Name)
                .With("dependencyKind", "grpc")
                .With("clientName", client.Name)
                .With("configKey", client.Address.Key);
    }

    /// <summary>True for options that are made here and bring neither a handler nor a client that may retry.</summary>
    private static bool IsBare(IOperation options) =>
        ObjectSettings.SettingsOfObject(options) is { Origin: IObjectCreationOperation } settings
        && settings["HttpClient"] is null
        && settings["HttpHandler"]?.Core()
            is null
                or IObjectCreationOperation { Type.Name: "HttpClientHandler" or "SocketsHttpHandler" };

    /// <summary>True when a policy is written, or when the configuration comes from elsewhere.</summary>
    private static bool MayRetry(IOperation value) =>
        value.Core() is not IObjectCreationOperation creation
        || creation
            .DescendantsAndSelf()
            .Any(o =>
                o is IObjectCreationOperation { Type.Name: "RetryPolicy" or "HedgingPolicy" }
                || (
                    o
                    is ILocalReferenceOperation
                        or IParameterReferenceOperation
                        or IFieldReferenceOperation
                        or IInvocationOperation { Type.Name: "MethodConfig" }
                )
            );

    private static bool HasRetryingInterceptor(IInvocationOperation registration) =>
        registration
            .Root()
            .Descendants()
            .OfType<IInvocationOperation>()
            .Any(i =>
                i.TargetMethod.Name == "AddInterceptor"
                && (i.TargetMethod.TypeArguments.Length == 0 || ResilienceNames.Speaks(i.TargetMethod.TypeArguments[0].Name))
            );
}
