namespace SpofAnalyzers.Code;

/// <summary>Finds the endpoints that a YARP gateway handles itself instead of forwarding. Health checks are excluded.</summary>
internal static class GatewayEndpoints
{
    /// <summary>The names of the methods that map handlers, pages, hubs and gRPC services to routes.</summary>
    private static readonly HashSet<string> MapMethodNames = new(StringComparer.Ordinal)
    {
        "MapGet",
        "MapPost",
        "MapPut",
        "MapDelete",
        "MapPatch",
        "MapMethods",
        "MapHub",
        "MapGrpcService",
        "MapRazorPages",
        "MapRazorComponents",
    };

    private const string MapReverseProxyMethodName = "MapReverseProxy";

    private const string ControllerBaseTypeName = "Microsoft.AspNetCore.Mvc.ControllerBase";

    public static bool IsGateway(FactContext context, CancellationToken cancellationToken) =>
        context.Compilation.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary
        && context.Trees.Any(t =>
            FileWordFilter.Get(t, cancellationToken).MayMention(MapReverseProxyMethodName)
            && SyntaxNameIndex.Get(t, cancellationToken).GetCalls(MapReverseProxyMethodName).Count > 0
        );

    /// <summary>Returns the location of a gateway's first mapped endpoint or controller; null if there is none.</summary>
    public static Location? FindFirstEndpoint(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        if (!IsGateway(context, cancellationToken))
        {
            return null;
        }

        var mappedEndpoints = MapMethodNames
            .SelectMany(n => CallSearch.FindCallsByName(n, context, cancellationToken))
            .Where(IsApplicationEndpoint)
            .Select(c => c.GetNameLocation());
        return mappedEndpoints
            .Concat(FindControllers(context, trees, cancellationToken))
            .OrderBy(l => l.SourceTree?.FilePath, StringComparer.Ordinal)
            .ThenBy(l => l.SourceSpan.Start)
            .FirstOrDefault();
    }

    /// <summary>Returns true if a node is inside the lambda of a mapped endpoint or inside a controller.</summary>
    public static bool IsInsideEndpoint(SyntaxNode node, FactContext context, CancellationToken cancellationToken)
    {
        var model = context.GetSemanticModel(node.SyntaxTree);
        foreach (var ancestor in node.Ancestors())
        {
            switch (ancestor)
            {
                case AnonymousFunctionExpressionSyntax
                {
                    Parent: ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call }
                } when MapMethodNames.Contains(SyntaxNameIndex.GetSimpleName(call) ?? ""):
                    return model.GetOperation(call, cancellationToken) is IInvocationOperation mapping
                        && IsRouteBuilderExtension(mapping);
                case ClassDeclarationSyntax type:
                    return IsController(type, context, cancellationToken);
            }
        }

        return false;
    }

    private static bool IsApplicationEndpoint(IInvocationOperation call) =>
        IsRouteBuilderExtension(call) && !DevelopmentOnlyCode.IsDevelopmentOnly(call) && !MapsHealthCheckPath(call);

    private static bool MapsHealthCheckPath(IInvocationOperation call) =>
        call.Arguments.FindArgument("pattern")?.UnwrapConversions().ConstantValue is { HasValue: true, Value: string path }
        && HealthPath.IsHealthCheckPath(path);

    private static bool IsRouteBuilderExtension(IInvocationOperation call) =>
        call.TargetMethod.IsExtensionOn("IEndpointRouteBuilder");

    private static IEnumerable<Location> FindControllers(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    ) =>
        from tree in trees
        where
            FileWordFilter.Get(tree, cancellationToken).MayMention("Controller")
            || FileWordFilter.Get(tree, cancellationToken).MayMention("ControllerBase")
        from type in tree.GetRoot(cancellationToken)
            .DescendantNodes(n => n is not MemberDeclarationSyntax or BaseNamespaceDeclarationSyntax)
            .OfType<ClassDeclarationSyntax>()
        where IsController(type, context, cancellationToken)
        select type.Identifier.GetLocation();

    private static bool IsController(ClassDeclarationSyntax type, FactContext context, CancellationToken cancellationToken) =>
        type.BaseList is not null
        && context.GetSemanticModel(type.SyntaxTree).GetDeclaredSymbol(type, cancellationToken) is INamedTypeSymbol symbol
        && context.IsOrInherits(symbol, ControllerBaseTypeName);
}
