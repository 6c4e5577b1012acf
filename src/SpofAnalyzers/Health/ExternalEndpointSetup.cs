namespace SpofAnalyzers.Health;

/// <summary>Detects calls that pass the web application to code in another assembly, which may map any endpoint.</summary>
internal static class ExternalEndpointSetup
{
    private static readonly string[] SetupMethodPrefixes =
    [
        "Map",
        "Use",
        "Configure",
        "Add",
        "Setup",
        "Init",
        "Initialize",
        "Register",
        "With",
    ];

    private static readonly string[] ApplicationTypeNames = [.. HostTypes.Pipelines, "IHost"];

    /// <summary>The assembly name prefixes of well-known libraries that map no health endpoint.</summary>
    private static readonly string[] KnownLibraryPrefixes =
    [
        "Microsoft.",
        "System.",
        "Swashbuckle",
        "NSwag",
        "Scalar",
        "Serilog",
        "Hangfire",
        "Yarp",
        "OpenTelemetry",
        "Prometheus",
        "Grpc.",
        "HotChocolate",
        "NLog",
    ];

    /// <summary>
    /// The framework methods that web applications call many times. They are skipped because binding them is costly.
    /// </summary>
    private static readonly HashSet<string> CommonFrameworkMethods = new(StringComparer.Ordinal)
    {
        "MapGet",
        "MapPost",
        "MapPut",
        "MapPatch",
        "MapDelete",
        "MapMethods",
        "MapGroup",
        "WithName",
        "WithTags",
        "WithOpenApi",
        "WithSummary",
        "WithDescription",
        "AddSingleton",
        "AddScoped",
        "AddTransient",
        "AddHttpClient",
        "AddDbContext",
        "AddEndpointFilter",
        "Add",
    };

    public static bool ExistsInProject(FactContext context, CancellationToken cancellationToken)
    {
        foreach (var tree in context.Trees)
        {
            if (!HostTypes.Pipelines.Any(FileWordFilter.Get(tree, cancellationToken).MayMention))
            {
                continue;
            }

            var names = SyntaxNameIndex.Get(tree, cancellationToken);
            var candidates = names
                .FindCallNamesByVerb(SetupMethodPrefixes)
                .Where(name => !CommonFrameworkMethods.Contains(name))
                .SelectMany(names.GetCalls);
            if (candidates.Any(call => IsExternalSetupCall(call, context.GetSemanticModel(tree), context, cancellationToken)))
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsExternalSetupCall(
        InvocationExpressionSyntax syntax,
        SemanticModel model,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        model.GetOperation(syntax, cancellationToken) switch
        {
            IInvocationOperation call => IsExternalSetupMethod(call.TargetMethod, context),
            IInvalidOperation invalid => UnboundCalls.GetReceiverTypeOfUnknownCall(syntax, model, cancellationToken)
                is { Name: var receiver }
                && (receiver == "RouteGroupBuilder" || ApplicationTypeNames.Contains(receiver))
                && !DevelopmentOnlyCode.IsDevelopmentOnly(invalid),
            _ => false,
        };

    private static bool IsExternalSetupMethod(IMethodSymbol method, FactContext context)
    {
        var parameters = method.Parameters.Append(method.GetReceiverParameter());
        if (!parameters.Any(p => p is not null && ApplicationTypeNames.Contains(p.Type.Name)))
        {
            return false;
        }

        var assembly = method.ContainingAssembly;
        if (assembly is null || context.Sources.IsAnalyzed(assembly))
        {
            return false;
        }

        return !IsKnownLibrary(assembly);
    }

    /// <summary>Returns true for a well-known library that maps no health endpoint of its own.</summary>
    public static bool IsKnownLibrary(IAssemblySymbol assembly) =>
        KnownLibraryPrefixes.Any(prefix => assembly.Name.StartsWith(prefix, StringComparison.Ordinal));
}
