namespace SpofAnalyzers.Health;

/// <summary>Finds the ASP.NET Core calls that map health check endpoints.</summary>
internal static class HealthMappings
{
    /// <summary>The names of the methods that map a health check endpoint.</summary>
    public static IReadOnlyList<string> MethodNames { get; } = ["MapHealthChecks", "UseHealthChecks"];

    public static bool IsMapping(IInvocationOperation call) =>
        call.TargetMethod.ContainingType.Name
            is "HealthCheckEndpointRouteBuilderExtensions"
                or "HealthCheckApplicationBuilderExtensions";

    /// <summary>Returns all calls that map a health check endpoint, ordered by method name and then by file.</summary>
    public static IEnumerable<IInvocationOperation> FindAll(FactContext context, CancellationToken cancellationToken) =>
        MethodNames.SelectMany(n => CallSearch.FindCallsByName(n, context, cancellationToken)).Where(IsMapping);

    /// <summary>Returns the path of the endpoint, or null if it is not constant.</summary>
    public static string? GetPath(IInvocationOperation mapping) =>
        (mapping.Arguments.FindArgument("pattern") ?? mapping.Arguments.FindArgument("path"))?.UnwrapConversions().ConstantValue
            is { HasValue: true, Value: string path }
            ? path
            : null;

    /// <summary>
    /// Returns true if the call, or a call in its chain of single callers, runs only in the Development environment.
    /// </summary>
    public static bool IsDevelopmentOnly(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        Callers.Get(context).SearchOnlyCallers(call, cancellationToken).Any(DevelopmentOnlyCode.IsDevelopmentOnly) == true;
}
