using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Spof.Code.Mapping;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Health;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Rules;

namespace Spof.Code.EntryPoints;

/// <summary>Reads the facts that decide whether a web program can pass a probe from its startup code.</summary>
internal sealed class WebServerReader(CallGraph graph, IReadOnlyList<EntryPointAnalysisResult> results)
{
    /// <summary>The methods of EF Core, Evolve, FluentMigrator and DbUp that migrate a database.</summary>
    private static readonly string[] MigrationMethods = ["Migrate", "MigrateAsync", "MigrateUp", "PerformUpgrade"];

    private static readonly string[] ListenerMembers =
    [
        "UseUrls",
        "Listen",
        "ListenAnyIP",
        "ListenLocalhost",
        "ListenUnixSocket",
        "ConfigureEndpointDefaults",
        "UseHttpSys",
        "UseSetting",
        "AddHostFiltering",
        "AllowedHosts",
        "CreateEmptyBuilder",
    ];

    /// <summary>Sign-in methods that answer an anonymous request with a redirect, which a probe accepts.</summary>
    private static readonly string[] RedirectingSignInMethods =
    [
        .. CookieSignInMethods.All.Select(method => method.Name),
        "AddOpenIdConnect",
        "AddWsFederation",
        "AddSaml2",
        "AddAuth0WebAppAuthentication",
    ];

    private static readonly string[] UserRequirements =
    [
        "RequireAuthenticatedUser",
        "RequireRole",
        "RequireClaim",
        "DefaultPolicy",
    ];

    /// <summary>Returns null if the program has no web endpoints, or if its startup code was not followed to the end.</summary>
    public WebServer? Read()
    {
        if (graph.IsHostStartMissing || graph.IsStepLimitExceeded || !results.Any(result => result.Entry.IsWeb))
        {
            return null;
        }

        var isDevelopmentOnly = FindSkippedHealthMappings().ToLookup(DevelopmentOnlyCode.IsDevelopmentOnly);
        var extraEndpoints = ExtraEndpointFinder.Find(graph);
        var hasUnfollowedCode = isDevelopmentOnly[false].Any() || results.Any(result => result.Entry.Category == EntryKind.Other);
        return new()
        {
            ExtraEndpoints =
                hasUnfollowedCode && extraEndpoints < ExtraEndpoints.Unknown ? ExtraEndpoints.Unknown : extraEndpoints,
            RestrictsEndpoints =
                HasCall("RequireHost", "MapWhen")
                || graph.Log.Find("UseHealthChecks").Any(call => call.FindArgument("port") is not null),
            HasPathBase = HasCall("UsePathBase", "PathBase"),
            ConfiguresListener = HasCall(ListenerMembers) || graph.Log.StartupCalls.Any(SetsUrl) || UsesUrlsProperty(),
            DevelopmentOnlyEndpoints = [.. isDevelopmentOnly[true].Select(ToEndpointPath).OfType<EndpointPath>()],
            ProtectedEndpoints = HasCall(RedirectingSignInMethods) ? [] : [.. FindProtectedEndpoints()],
            StartupMigration = graph.Log.Find(MigrationMethods).FirstOrDefault(RunsBeforeListening) is { } migration
                ? EvidenceMapper.ToEvidence(migration.NameSyntax)
                : null,
        };
    }

    private static bool SetsUrl(EvaluatedCall call) =>
        call is { Name: "Run" or "RunAsync", Callback: null } && call.Arguments.Any(argument => argument.Type?.Name == "String");

    private static EndpointPath? ToEndpointPath(IInvocationOperation mapping) =>
        HealthMappings.GetPath(mapping) is { } path
            ? new(Redaction.RedactPath("/" + path.Trim('/')), EvidenceMapper.ToEvidence(mapping.Syntax))
            : null;

    private static bool RequiresUser(EvaluatedCall policy) =>
        policy
            .ArgumentValues.OfType<Instance>()
            .SelectMany(value => value.Origin?.GetChain() ?? [])
            .Any(call => UserRequirements.Contains(call.Name));

    private bool HasCall(params string[] names) => graph.Log.Find(names).Count > 0;

    private bool UsesUrlsProperty() =>
        graph
            .Log.StartupCalls.Select(call => call.Syntax.SyntaxTree)
            .Distinct()
            .Where(tree => FileWordFilter.Get(tree, graph.Program.CancellationToken).MayMention("Urls"))
            .SelectMany(tree => tree.GetRoot().DescendantNodes().OfType<MemberAccessExpressionSyntax>())
            .Any(access => access.Name.Identifier.ValueText == "Urls");

    private bool IsCertain(EvaluatedCall call) => call.Condition.Assume(graph.HostCondition).IsTrue;

    private bool RunsBeforeListening(EvaluatedCall call) =>
        !call.Condition.And(graph.HostCondition).IsFalse
        && !call
            .Syntax.Ancestors()
            .OfType<InvocationExpressionSyntax>()
            .Any(outer => SyntaxNameIndex.GetSimpleName(outer) is "Run" or "Register");

    /// <summary>
    /// Returns the calls that map a health check endpoint, but that the startup code does not make in production.
    /// </summary>
    private IEnumerable<IInvocationOperation> FindSkippedHealthMappings()
    {
        var cancellationToken = graph.Program.CancellationToken;
        var reached = graph.Log.Find(HealthMappings.MethodNames).Select(call => call.Syntax).ToHashSet();
        var operations =
            from compilation in graph.Program.Compilations
            from tree in compilation.SyntaxTrees
            where HealthMappings.MethodNames.Any(FileWordFilter.Get(tree, cancellationToken).MayMention)
            from call in HealthMappings.MethodNames.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls)
            where !reached.Contains(call)
            select SemanticModels.Get(compilation, tree).GetOperation(call, cancellationToken);
        return operations.OfType<IInvocationOperation>().Where(HealthMappings.IsMapping);
    }

    /// <summary>
    /// Finds the health endpoints that need a user. <c>UseHealthChecks</c> is middleware, to which no policy applies.
    /// </summary>
    private IEnumerable<EndpointPath> FindProtectedEndpoints() =>
        from result in results
        where result.Entry is { Category: EntryKind.Health, MappingCall.Name: not "UseHealthChecks" }
        let requirement = FindUserRequirement(result.Entry)
        where requirement is not null
        select new EndpointPath(result.Entry.Name.Split(' ', 2)[^1], EvidenceMapper.ToEvidence(requirement.NameSyntax));

    private EvaluatedCall? FindUserRequirement(ProgramEntryPoint endpoint)
    {
        var mappings = (endpoint.MappingCall?.GetChain() ?? []).Where(IsMapping).ToList();
        var conventions = graph
            .Log.StartupCalls.Where(call => !IsMapping(call) && mappings.Contains(call.GetChain().FirstOrDefault(IsMapping)!))
            .ToList();
        var mayBeAnonymous =
            endpoint.Attributes.Count > 0
            || conventions.Exists(call => call.Name is "AllowAnonymous" or "ShortCircuit" or "WithMetadata");
        if (mayBeAnonymous || mappings is [] or [{ Name: "Map" }, ..])
        {
            return null;
        }

        // A named policy may admit anonymous requests, for example by their port or address.
        if (conventions.Find(call => call.Name == "RequireAuthorization") is { } required)
        {
            return required.Arguments.All(argument => argument.Value is Instance { Elements: [] }) && IsCertain(required)
                ? required
                : null;
        }

        return
            graph.Log.Find("FallbackPolicy", "SetFallbackPolicy") is [.., var fallback]
            && IsCertain(fallback)
            && RequiresUser(fallback)
            ? fallback
            : null;

        static bool IsMapping(EvaluatedCall call) => call.Name.StartsWith("Map", StringComparison.Ordinal) && !call.IsCallback;
    }
}
