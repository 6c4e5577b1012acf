using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;
using SpofAnalyzers.Health;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Finds out whether a web program answers paths that are not among its known routes.</summary>
internal static class ExtraEndpointFinder
{
    /// <summary>Parts of the names of methods that can answer any path with success or a redirect.</summary>
    private static readonly string[] CatchAllWords =
    [
        "Fallback",
        "Spa",
        "Proxy",
        "Ocelot",
        "Rewriter",
        "WithRedirects",
        "WelcomePage",
        "Dynamic",
        "UseUmbraco",
        "UseOrchardCore",
    ];

    /// <summary>Parts of the names of methods that serve files, pages or tools.</summary>
    private static readonly string[] ContentWords =
    [
        "Static",
        "Files",
        "FileServer",
        "Razor",
        "Blazor",
        "Mvc",
        "ControllerRoute",
        "Swagger",
        "OpenApi",
        "Scalar",
        "ReDoc",
        "Dashboard",
        "Prometheus",
        "Metric",
        "GraphQL",
        "Identity",
    ];

    /// <summary>Methods of popular packages that answer no request, for programs whose packages are not restored.</summary>
    private static readonly string[] PassiveMethods =
    [
        "UseSerilogRequestLogging",
        "MapGrpcService",
        "UseGrpcWeb",
        "UseCloudEvents",
    ];

    public static ExtraEndpoints Find(CallGraph graph)
    {
        // Startup filters and hosting startups add middleware where the startup code does not show it.
        var hasHiddenSetup = graph.Types.GetSubclassesOfLibraryType("IStartupFilter").Any();
        return graph
            .Log.StartupCalls.Where(IsCallOnApplication)
            .Select(Classify)
            .Append(hasHiddenSetup ? ExtraEndpoints.Unknown : ExtraEndpoints.None)
            .Max();
    }

    private static bool IsCallOnApplication(EvaluatedCall call) =>
        call.Kind == CallKind.Method
        && call.Arguments.Select(argument => argument.Type)
            .Append(call.ReceiverType)
            .Any(type => HostTypes.CanMapEndpoints(type?.Name));

    private static ExtraEndpoints Classify(EvaluatedCall call)
    {
        if (HasAnyWord(call.Name, CatchAllWords))
        {
            return ExtraEndpoints.All;
        }

        if (call.Name is "Use" or "UseMiddleware" or "UseWhen")
        {
            return MayAnswerByPath(call) ? ExtraEndpoints.Unknown : ExtraEndpoints.None;
        }

        if (HasAnyWord(call.Name, ContentWords))
        {
            return ExtraEndpoints.Content;
        }

        var isOtherHealthEndpoint =
            call.Name.Contains("Health", StringComparison.Ordinal) && !HealthMappings.MethodNames.Contains(call.Name);
        var isKnown =
            PassiveMethods.Contains(call.Name)
            || (call.Method?.ContainingAssembly is { } library && ExternalEndpointSetup.IsKnownLibrary(library));
        return isKnown && !isOtherHealthEndpoint ? ExtraEndpoints.None : ExtraEndpoints.Unknown;
    }

    private static bool HasAnyWord(string name, string[] words) =>
        words.Any(word => name.Contains(word, StringComparison.Ordinal));

    /// <summary>Returns true if middleware reads the path of the request, or if its code is not available.</summary>
    private static bool MayAnswerByPath(EvaluatedCall middleware)
    {
        var types = middleware.GetNamedTypes().Where(_ => middleware.Name == "UseMiddleware");
        var code = types
            .SelectMany(type => type.Symbol.DeclaringSyntaxReferences)
            .Select(reference => reference.GetSyntax())
            .Concat(middleware.Arguments.Select(argument => argument.Operation?.Syntax).OfType<LambdaExpressionSyntax>())
            .ToList();
        return code.Count == 0 || code.SelectMany(node => node.DescendantTokens()).Any(token => token.ValueText == "Path");
    }
}
