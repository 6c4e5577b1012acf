using Spof.Code.Packages;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Finds classes that no entry point reaches but that a framework can run. A class of GraphQL resolvers is a route. The callers
/// of any other class are unknown, and so is whether requests require its dependencies.
/// </summary>
internal static class UnreachedClassEntryPoints
{
    /// <summary>Base types of code that serves no request, or that is an entry point only if the startup code adds it.</summary>
    private static readonly HashSet<string> ExcludedBaseTypeNames =
    [
        "Migration",
        "ModelSnapshot",
        "IDesignTimeDbContextFactory",
        "Exception",
        "Attribute",
        "IHealthCheck",
        "ICommand",
        "Command",
        "IHostedService",
        "BackgroundService",
        "IMiddleware",
        "ControllerBase",
        "PageModel",
        "Hub",
        "DbContext",
        "DelegatingHandler",
    ];

    /// <summary>The attributes with which Hot Chocolate adds the methods of a class to a GraphQL schema.</summary>
    private static readonly string[] ResolverAttributeNames =
    [
        "QueryType",
        "MutationType",
        "SubscriptionType",
        "ExtendObjectType",
    ];

    public static List<ProgramEntryPoint> Find(CallGraph graph)
    {
        var typesNamedInSetupCalls = graph
            .Log.StartupCalls.Where(IsFrameworkSetupCall)
            .SelectMany(call => call.TypeArguments)
            .Select(type => type.Definition)
            .ToImmutableHashSet();
        var mediatorHandlerNames = graph
            .Dependencies.Models.Mediators.SelectMany(mediator =>
                mediator.Handlers.Concat(mediator.NotificationHandlers).Concat(mediator.Behaviors)
            )
            .ToList();
        var candidates = graph
            .Types.SourceTypes.Where(type => type.IsConcrete && !graph.ReachedTypes.Contains(type.Definition))
            .Where(type => typesNamedInSetupCalls.Contains(type.Definition) || IsDiscoverable(type, graph))
            .Where(type => !type.Supertypes.Any(IsExcludedSupertype) && CanUseServices(type, graph))
            .Where(type => !InterceptorIntrinsics.IsUnusedInterceptor(type, graph))
            .ToList();
        var schemaTypes = graph
            .Log.StartupCalls.Where(call =>
                call.Name is "AddQueryType" or "AddMutationType" or "AddSubscriptionType" or "AddTypeExtension"
            )
            .SelectMany(call => call.TypeArguments)
            .Select(type => type.Definition)
            .ToImmutableHashSet();
        return
        [
            .. candidates.Select(type =>
                CreateEntryPoint(type, schemaTypes.Contains(type.Definition) || HasResolverAttribute(type), graph)
            ),
        ];

        bool IsExcludedSupertype(ClosedType supertype) =>
            !supertype.IsSource
            && (ExcludedBaseTypeNames.Contains(supertype.Name) || mediatorHandlerNames.Exists(supertype.HasName));
    }

    /// <summary>Returns true if a class that has not been evaluated has a base type by which a library could find it.</summary>
    public static bool MayLibraryCallOtherClasses(CallGraph graph) =>
        graph.Types.SourceTypes.Any(type =>
            type.IsConcrete
            && !graph.ReachedTypes.Contains(type.Definition)
            && type.Supertypes.Any(supertype => IsPackageType(supertype) && !ExcludedBaseTypeNames.Contains(supertype.Name))
        );

    private static bool IsPackageType(ClosedType type) => type.IsSource ? DecompiledFile.Declares(type.Symbol) : !type.IsSystem;

    private static bool IsFrameworkSetupCall(EvaluatedCall call) =>
        call.Kind == CallKind.Method
        && LibraryCalls.IsSetupMethodName(call.Name)
        && !ServiceIntrinsics.RegistrationNames.Contains(call.Name)
        && !call.Name.StartsWith("Register", StringComparison.Ordinal)
        && call.Name is not (HttpClientIntrinsics.AddHttpClient or "UseMiddleware" or "UseStartup" or "Decorate");

    private static bool HasResolverAttribute(ClosedType type) =>
        type.GetAttributes().Any(attribute => ResolverAttributeNames.Any(name => attribute.IsOrDerivesFrom(name)));

    /// <summary>
    /// Returns true if a framework may discover the class by base type or attribute. Classes of referenced projects are excluded
    /// because a program may use only part of a library.
    /// </summary>
    private static bool IsDiscoverable(ClosedType type, CallGraph graph)
    {
        if (!SymbolEqualityComparer.Default.Equals(type.Symbol.ContainingAssembly, graph.Program.Compilations[0].Assembly))
        {
            return false;
        }

        var hasLibrarySupertype = type.Supertypes.Any(IsPackageType);
        return hasLibrarySupertype || RazorViewRenderer.IsView(type) || type.GetAttributes().Any(IsLibraryAttribute);

        bool IsLibraryAttribute(AttributeData attribute) =>
            graph.Types.Close(attribute.AttributeClass, bindings: null) is { } attributeType && IsPackageType(attributeType);
    }

    /// <summary>Returns false if the class cannot obtain a client, which avoids binding classes such as mappings.</summary>
    private static bool CanUseServices(ClosedType type, CallGraph graph) =>
        type.Symbol.GetMembers().Any(member => CanReceiveService(member, graph));

    private static bool CanReceiveService(ISymbol member, CallGraph graph)
    {
        return member switch
        {
            IMethodSymbol { MethodKind: MethodKind.Constructor, IsImplicitlyDeclared: false } constructor =>
                constructor.Parameters.Any(CanBeService),
            IMethodSymbol method => method.IsAsync || method.Parameters.Any(CanBeInjected),
            _ => member.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom("Inject")),
        };

        bool CanBeInjected(IParameterSymbol parameter) =>
            graph.Types.Close(parameter.Type, bindings: null) is { } type && graph.Services.CanInferValue(type);
    }

    private static bool CanBeService(IParameterSymbol parameter) =>
        parameter.Type is { IsValueType: false, SpecialType: SpecialType.None };

    private static ProgramEntryPoint CreateEntryPoint(ClosedType type, bool isGraphQLResolver, CallGraph graph)
    {
        var scope = graph.CreateScope(type.Symbol.GetSyntax());
        var instance = HandlerInvoker.CreateInstance(type, scope);
        var methods = MemberLookup
            .GetMethods(type)
            .Where(candidate => candidate.Method.MethodKind is MethodKind.Ordinary or MethodKind.ExplicitInterfaceImplementation);
        foreach (var method in methods)
        {
            HandlerInvoker.CallWithInjection(instance, method, scope);
        }

        if (isGraphQLResolver)
        {
            return new(EntryKind.Route, "graphql " + type.Name, scope);
        }

        var name = RazorViewRenderer.IsView(type)
            ? Path.GetFileNameWithoutExtension(scope.Location.SyntaxTree.FilePath)
            : type.Name;
        return new(EntryKind.Other, "class " + name, scope);
    }
}
