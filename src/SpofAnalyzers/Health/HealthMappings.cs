namespace SpofAnalyzers.Health;

/// <summary>Finds the ASP.NET Core calls that map health check endpoints.</summary>
internal static class HealthMappings
{
    /// <summary>The names of the methods that map a health check endpoint.</summary>
    public static IReadOnlyList<string> Names { get; } = ["MapHealthChecks", "UseHealthChecks"];

    public static bool Is(IInvocationOperation call) =>
        call.TargetMethod.ContainingType.Name
            is "HealthCheckEndpointRouteBuilderExtensions"
                or "HealthCheckApplicationBuilderExtensions";

    /// <summary>Returns all calls that map a health check endpoint, ordered by method name and then by file.</summary>
    public static IEnumerable<IInvocationOperation> All(FactContext context, CancellationToken cancellationToken) =>
        Names.SelectMany(n => CallSearch.CallsByName(n, context, cancellationToken)).Where(Is);

    /// <summary>Returns the path of the endpoint, or null if it is not constant.</summary>
    public static string? Path(IInvocationOperation mapping) =>
        (mapping.Arguments.Argument("pattern") ?? mapping.Arguments.Argument("path"))?.Unwrapped().ConstantValue
            is { HasValue: true, Value: string path }
            ? path
            : null;

    /// <summary>Returns true if the call, or a call in its chain of single callers, runs only in the Development environment.</summary>
    public static bool IsForDevelopment(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        Callers.Get(context).SearchOnlyCallers(call, cancellationToken).Any(DevelopmentOnly.Covers) == true;
}
