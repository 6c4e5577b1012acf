namespace SpofAnalyzers.Health;

/// <summary>Detects calls that pass the web application to code in another assembly, which may map any endpoint.</summary>
internal static class OutsideSetup
{
    private static readonly string[] Verbs =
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

    private static readonly string[] Applications = ["WebApplication", "IApplicationBuilder", "IEndpointRouteBuilder", "IHost"];

    /// <summary>The assembly name prefixes of well-known libraries that map no health endpoint.</summary>
    private static readonly string[] Known =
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

    /// <summary>The framework methods that web applications call many times. They are skipped because binding them is costly.</summary>
    private static readonly HashSet<string> OfTheFramework = new(StringComparer.Ordinal)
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

    private static readonly string[] Words = ["WebApplication", "IApplicationBuilder", "IEndpointRouteBuilder"];

    public static bool Exists(FactContext context, CancellationToken cancellationToken)
    {
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            if (!Words.Any(TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention))
            {
                continue;
            }

            var names = TreeNames.NamesInFile(tree, cancellationToken);
            var candidates = names
                .CallNames.Where(n => CallVerbs.StartsWithWord(n, Verbs) && !OfTheFramework.Contains(n))
                .SelectMany(names.Calls);
            if (candidates.Any(call => IsExternalSetupCall(call, context.Model(tree), context, cancellationToken)))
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
            IInvocationOperation call => IsOutside(call.TargetMethod, context),
            IInvalidOperation invalid => UnboundCalls.Receiver(syntax, model, cancellationToken) is { Name: var receiver }
                && (receiver == "RouteGroupBuilder" || Applications.Contains(receiver))
                && !DevelopmentOnly.Covers(invalid),
            _ => false,
        };

    private static bool IsOutside(IMethodSymbol method, FactContext context) =>
        method.Parameters.Append(method.Extended()).Any(p => p is not null && Applications.Contains(p.Type.Name))
        && method.ContainingAssembly is { } assembly
        && !SymbolEqualityComparer.Default.Equals(assembly, context.Compilation.Assembly)
        && !Known.Any(k => assembly.Name.StartsWith(k, StringComparison.Ordinal));
}
