namespace SpofAnalyzers.Code;

/// <summary>Recognizes setup calls that do not bind because their library is not available, so their effect is unknown.</summary>
/// <remarks>Such calls occur only when the tool scans a project whose packages are not restored.</remarks>
internal static class UnboundCalls
{
    /// <summary>
    /// The words that identify setup methods of well-known libraries, which do only what their name says. Such calls are common
    /// when packages are not restored. If each were assumed to configure anything, most findings would be suppressed.
    /// </summary>
    private static readonly string[] WellKnownLibraryWords =
    [
        "Swagger",
        "OpenApi",
        "ApiExplorer",
        "ReDoc",
        "Scalar",
        "Versioning",
        "Versioned",
        "Serilog",
        "NLog",
        "OpenTelemetry",
        "ApplicationInsights",
        "Metrics",
        "Prometheus",
        "Sentry",
        "Elmah",
        "MiniProfiler",
        "Mediat",
        "Mapper",
        "Mapster",
        "Validat",
        "Newtonsoft",
        "Autofac",
        "JwtBearer",
        "MicrosoftIdentity",
        "IdentityServer",
        "OpenIddict",
        "Hangfire",
        "Quartz",
        "MassTransit",
        "Rebus",
        "Wolverine",
        "Rabbit",
        "Kafka",
        "Dapr",
        "CloudEvents",
        "SubscribeHandler",
        "Orleans",
        "DbContext",
        "Npgsql",
        "SqlServer",
        "MySql",
        "Sqlite",
        "Oracle",
        "Mongo",
        "Marten",
        "Cosmos",
        "Elastic",
        "Redis",
        "Refit",
        "Grpc",
        "GraphQL",
        "Carter",
        "FastEndpoints",
        "ReverseProxy",
        "Ocelot",
        "RateLimit",
        "FeatureManagement",
        "AWS",
        "Azure",
        "Blazor",
        "WebAssembly",
        "Mud",
        "Spa",
        "ProblemDetails",
        "WindowsService",
        "Systemd",
        "HealthCheck",
        "Migrations",
        "EntityFramework",
        "DatabaseDeveloperPage",
        "DefaultIdentity",
        "AuthenticationState",
    ];

    /// <summary>
    /// Returns the receiver type of an unbound call; null if the call binds or belongs to a well-known library.
    /// </summary>
    public static ITypeSymbol? GetReceiverTypeOfUnknownCall(
        InvocationExpressionSyntax call,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        if (call.Expression is not MemberAccessExpressionSyntax access)
        {
            return null;
        }

        var isWellKnown = WellKnownLibraryWords.Any(w =>
            access.Name.Identifier.ValueText.IndexOf(w, StringComparison.Ordinal) >= 0
        );
        return !isWellKnown && IsUnbound(call, model, cancellationToken)
            ? model.GetTypeInfo(access.Expression, cancellationToken).Type
            : null;
    }

    /// <summary>
    /// Returns true if no method of that name is in scope. A call that only fails overload resolution is not unbound.
    /// </summary>
    public static bool IsUnbound(InvocationExpressionSyntax call, SemanticModel model, CancellationToken cancellationToken) =>
        model.GetSymbolInfo(call, cancellationToken) is { Symbol: null, CandidateSymbols.IsEmpty: true };
}
