using SpofAnalyzers.Health;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5001: Reports a web service without a health check endpoint. An orchestrator or load balancer cannot detect a broken
/// instance, so the instance stays in rotation until someone notices.
/// </summary>
internal sealed class MissingHealthEndpointRule() : OperationRule(Rule)
{
    private const string Fix =
        "Add a health check endpoint. Call 'AddHealthChecks' and 'MapHealthChecks(\"/health\")', and point the probes at that path.";

    private static readonly string[] EndpointMappingMethods =
    [
        "MapGet",
        "MapPost",
        "MapPut",
        "MapDelete",
        "MapPatch",
        "MapMethods",
        "MapControllers",
        "MapControllerRoute",
        "MapDefaultControllerRoute",
        "MapGrpcService",
        "MapHub",
        "MapRazorPages",
        "MapRazorComponents",
        "MapReverseProxy",
    ];

    /// <summary>The assemblies of serverless hosts, whose platform manages the health of instances.</summary>
    private static readonly string[] ServerlessAssemblies =
    [
        "Microsoft.Azure.Functions.Worker",
        "Amazon.Lambda.AspNetCoreServer.Hosting",
        "Amazon.Lambda.AspNetCoreServer",
    ];

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.MissingHealthEndpoint,
        DiagnosticSeverity.Info,
        "Web service has no health check endpoint",
        "The service has no health check endpoint.\nA broken instance keeps receiving traffic.\nAdd AddHealthChecks and MapHealthChecks.",
        "Without a health check endpoint, an orchestrator or load balancer cannot restart a broken instance or take it out of rotation."
    );

    public override IReadOnlyList<string> CalledMethodNames => ["Run", "RunAsync", "UseEndpoints"];

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.AspNetCore.Routing"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || !CompletesApplicationSetup(call)
            || ServerlessAssemblies.Any(context.ReferencedAssemblies.Contains)
        )
        {
            return null;
        }

        if (
            FindMappedEndpoint(context, cancellationToken) is not { } endpoint
            || MayHaveHealthEndpoint(context, cancellationToken)
        )
        {
            return null;
        }

        return CreateFinding(call.GetNameLocation(), Fix) with
        {
            AdditionalLocations = ImmutableArray.Create(endpoint.GetNameLocation()),
        };
    }

    private static bool MayHaveHealthEndpoint(FactContext context, CancellationToken cancellationToken) =>
        HealthMappings.FindAll(context, cancellationToken).Any()
        || CustomHealthEndpoints.MayExist(context, cancellationToken)
        || ExternalEndpointSetup.ExistsInProject(context, cancellationToken);

    /// <summary>
    /// Returns true for the call that completes the setup: <c>app.Run()</c>, or <c>UseEndpoints</c> in a <c>Startup</c> class.
    /// </summary>
    private static bool CompletesApplicationSetup(IInvocationOperation call) =>
        call.TargetMethod.Name == "UseEndpoints"
            ? call.TargetMethod.ContainingType.Name == "EndpointRoutingApplicationBuilderExtensions"
                && call.GetReceiver()?.UnwrapConversions().Type?.Name == "IApplicationBuilder"
            : call.TargetMethod.ContainingType.Name == "WebApplication";

    /// <summary>Returns the first call that maps an application endpoint outside Development, or null.</summary>
    private static IInvocationOperation? FindMappedEndpoint(FactContext context, CancellationToken cancellationToken) =>
        EndpointMappingMethods
            .SelectMany(n => CallSearch.FindCallsByName(n, context, cancellationToken))
            .FirstOrDefault(c =>
                c.TargetMethod.IsExtensionOn("IEndpointRouteBuilder") && !DevelopmentOnlyCode.IsDevelopmentOnly(c)
            );
}
