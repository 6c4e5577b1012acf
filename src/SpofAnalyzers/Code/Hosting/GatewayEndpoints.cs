namespace SpofAnalyzers.Code;

/// <summary>Finds the endpoints that a YARP gateway handles itself instead of forwarding. Health checks are excluded.</summary>
internal static class GatewayEndpoints
{
    /// <summary>The names of the methods that map handlers, pages, hubs and gRPC services to routes.</summary>
    private static readonly HashSet<string> Mappings = new(StringComparer.Ordinal)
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

    private const string Forwarding = "MapReverseProxy";

    private const string Controller = "Microsoft.AspNetCore.Mvc.ControllerBase";

    public static bool IsGateway(FactContext context, CancellationToken cancellationToken) =>
        context.Compilation.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary
        && context.Compilation.SyntaxTrees.Any(t =>
            TreeSummary.SummaryOfFile(t, cancellationToken).MayMention(Forwarding)
            && TreeNames.NamesInFile(t, cancellationToken).Calls(Forwarding).Count > 0
        );

    /// <summary>Returns the location of a gateway's first mapped endpoint or controller; null if there is none.</summary>
    public static Location? First(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken) =>
        !IsGateway(context, cancellationToken)
            ? null
            : Mappings
                .SelectMany(n => CallSearch.CallsByName(n, context, cancellationToken))
                .Where(Answers)
                .Select(c => c.NameLocation())
                .Concat(Controllers(context, trees, cancellationToken))
                .OrderBy(l => l.SourceTree?.FilePath, StringComparer.Ordinal)
                .ThenBy(l => l.SourceSpan.Start)
                .FirstOrDefault();

    /// <summary>Returns true if a node is inside the lambda of a mapped endpoint or inside a controller.</summary>
    public static bool Hold(SyntaxNode node, FactContext context, CancellationToken cancellationToken)
    {
        var model = context.Model(node.SyntaxTree);
        foreach (var around in node.Ancestors())
        {
            switch (around)
            {
                case AnonymousFunctionExpressionSyntax
                {
                    Parent: ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call }
                } when Mappings.Contains(TreeNames.NameOf(call) ?? ""):
                    return model.GetOperation(call, cancellationToken) is IInvocationOperation mapping && IsMapping(mapping);
                case ClassDeclarationSyntax type:
                    return IsController(type, context, cancellationToken);
            }
        }

        return false;
    }

    private static bool Answers(IInvocationOperation call) =>
        IsMapping(call)
        && !DevelopmentOnly.Covers(call)
        && !(
            call.Arguments.Argument("pattern")?.Unwrapped().ConstantValue is { HasValue: true, Value: string path }
            && HealthPath.IsHealth(path)
        );

    private static bool IsMapping(IInvocationOperation call) => call.TargetMethod.Extends("IEndpointRouteBuilder");

    private static IEnumerable<Location> Controllers(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    ) =>
        from tree in trees
        where
            TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention("Controller")
            || TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention("ControllerBase")
        from type in tree.GetRoot(cancellationToken)
            .DescendantNodes(n => n is not MemberDeclarationSyntax or BaseNamespaceDeclarationSyntax)
            .OfType<ClassDeclarationSyntax>()
        where IsController(type, context, cancellationToken)
        select type.Identifier.GetLocation();

    private static bool IsController(ClassDeclarationSyntax type, FactContext context, CancellationToken cancellationToken) =>
        type.BaseList is not null
        && context.Model(type.SyntaxTree).GetDeclaredSymbol(type, cancellationToken) is INamedTypeSymbol symbol
        && context.IsOrInherits(symbol, Controller);
}
