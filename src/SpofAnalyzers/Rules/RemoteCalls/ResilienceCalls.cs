namespace SpofAnalyzers.Rules;

/// <summary>Identifies the methods that add resilience to an <c>IHttpClientFactory</c> client.</summary>
internal static class ResilienceCalls
{
    public const string StandardHandlerMethodName = "AddStandardResilienceHandler";
    public const string HedgingHandlerMethodName = "AddStandardHedgingHandler";
    public const string CustomHandlerMethodName = "AddResilienceHandler";
    public const string PolicyHandlerMethodName = "AddPolicyHandler";
    public const string TransientErrorPolicyMethodName = "AddTransientHttpErrorPolicy";

    private const string ResilienceExtensionsTypeName =
        "Microsoft.Extensions.DependencyInjection.ResilienceHttpClientBuilderExtensions";
    private const string PollyExtensionsTypeName = "Microsoft.Extensions.DependencyInjection.PollyHttpClientBuilderExtensions";

    public static IReadOnlyList<string> MethodNames { get; } =
    [
        StandardHandlerMethodName,
        HedgingHandlerMethodName,
        CustomHandlerMethodName,
        PolicyHandlerMethodName,
        TransientErrorPolicyMethodName,
    ];

    public static IReadOnlyList<string> AssemblyNames { get; } =
    ["Microsoft.Extensions.Http.Resilience", "Microsoft.Extensions.Http.Polly"];

    public static bool IsResilienceExtensionCall(IInvocationOperation call, FactContext context) =>
        context.IsType(call.TargetMethod.ContainingType, ResilienceExtensionsTypeName)
        || context.IsType(call.TargetMethod.ContainingType, PollyExtensionsTypeName);

    /// <summary>Returns true for servers and libraries. Shared client configuration often lives in a separate library.</summary>
    public static bool ShouldAnalyzeProject(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Library;
}
