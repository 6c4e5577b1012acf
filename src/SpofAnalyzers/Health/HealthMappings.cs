namespace SpofAnalyzers.Health;

/// <summary>The calls of ASP.NET Core that expose health checks.</summary>
internal static class HealthMappings
{
    /// <summary>Names of the calls.</summary>
    public static IReadOnlyList<string> Names { get; } = ["MapHealthChecks", "UseHealthChecks"];

    public static bool Is(IInvocationOperation call) =>
        call.TargetMethod.ContainingType.Name
            is "HealthCheckEndpointRouteBuilderExtensions"
                or "HealthCheckApplicationBuilderExtensions";

    /// <summary>All of them, by name and file.</summary>
    public static IEnumerable<IInvocationOperation> All(FactContext context, CancellationToken cancellationToken) =>
        Names.SelectMany(n => CallSearch.CallsByName(n, context, cancellationToken)).Where(Is);

    /// <summary>The constant path of the endpoint; null where it is not constant.</summary>
    public static string? Path(IInvocationOperation mapping) =>
        (mapping.Arguments.Argument("pattern") ?? mapping.Arguments.Argument("path"))?.Unwrapped().ConstantValue
            is { HasValue: true, Value: string path }
            ? path
            : null;

    /// <summary>True when the call, or the only call of the method around it, is reached in development only.</summary>
    public static bool IsForDevelopment(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        Callers.Get(context).SearchOnlyCallers(call, cancellationToken).Any(DevelopmentOnly.Covers) == true;
}
