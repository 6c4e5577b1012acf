namespace SpofAnalyzers.Health;

/// <summary>
/// Detects health endpoints that do not use ASP.NET Core health checks: custom routes, controllers, middleware, gRPC services and
/// wrapper methods. Matching is deliberately broad, because a match suppresses a diagnostic.
/// </summary>
internal static class CustomHealthEndpoints
{
    private static readonly string[] RoutingMethodPrefixes = ["Map", "Use", "Get", "Routes", "Verbs"];

    private static readonly string[] RouteAttributes = ["Route", "HttpGet", "HttpHead", "AcceptVerbs"];

    private static readonly string[] EndpointTypeSuffixes =
    [
        "Controller",
        "Endpoint",
        "Endpoints",
        "Middleware",
        "Module",
        "Service",
        "Publisher",
    ];

    private static readonly string[] HealthTypeWords = ["Health", "Ping", "Liveness", "Readiness", "Heartbeat"];

    /// <summary>An edit leaves most projects unchanged, and this search visits every declaration.</summary>
    private static readonly LastValueCache<Compilation, Candidates> CandidatesByProject = new();

    /// <summary>Returns true if the code may have a custom health endpoint that is also available in production.</summary>
    public static bool MayExist(FactContext context, CancellationToken cancellationToken) =>
        context
            .Sources.AnalyzedCompilations.Reverse()
            .Select(project => GetCandidates(project, context, cancellationToken))
            .Any(found => found.HasDeclaration || found.Calls.Any(call => MayMapInProduction(call, context, cancellationToken)));

    private static Candidates GetCandidates(Compilation project, FactContext context, CancellationToken cancellationToken) =>
        CandidatesByProject.Get(project, [.. context.Options.HealthMethods], () =>
            project.SyntaxTrees.Any(tree => DeclaresEndpoint(tree, cancellationToken))
                ? new(HasDeclaration: true, [])
                : new(
                    HasDeclaration: false,
                    [.. project.SyntaxTrees.SelectMany(tree => FindCalls(tree, context, cancellationToken))]
                )
        );

    private static IEnumerable<InvocationExpressionSyntax> FindCalls(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        var mayContainHealthPath = HealthPath.MayContainHealthPath(FileWordFilter.Get(tree, cancellationToken));
        var routingCalls =
            from name in names.FindCallNamesByVerb(RoutingMethodPrefixes)
            where !HealthMappings.MethodNames.Contains(name) && (mayContainHealthPath || IsNamedHealth(name))
            from call in names.GetCalls(name)
            where IsNamedHealth(name) || HasHealthPath(call, context, cancellationToken)
            select call;
        return names.FindCalls(context.Options.HealthMethods).Concat(routingCalls);
    }

    private static bool MayMapInProduction(
        InvocationExpressionSyntax call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (SourceOperations.Get(context).GetOperation(call, cancellationToken) is not IInvocationOperation operation)
        {
            return false;
        }

        // The body of such a method is searched instead.
        var name = SyntaxNameIndex.GetSimpleName(call)!;
        var isOwnWrapper = IsNamedHealth(name) && IsDeclaredInThisProject(operation.TargetMethod, context);
        return (!isOwnWrapper || context.Options.HealthMethods.Contains(name))
            && !HealthMappings.IsDevelopmentOnly(operation, context, cancellationToken);
    }

    private static bool IsNamedHealth(string method) =>
        method.IndexOf("Health", StringComparison.Ordinal) > 0
        && !method.StartsWith("MapHealthChecksUI", StringComparison.Ordinal);

    private static bool DeclaresEndpoint(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        var mayContainHealthPath = HealthPath.MayContainHealthPath(FileWordFilter.Get(tree, cancellationToken));
        var declarations = tree.GetRoot(cancellationToken).DescendantNodes(n => n is not (BlockSyntax or ExpressionSyntax));
        return declarations.Any(node =>
            IsCustomEndpointType(node, names) || (mayContainHealthPath && IsHealthRouteAttribute(node))
        );
    }

    private static bool IsCustomEndpointType(SyntaxNode node, SyntaxNameIndex names)
    {
        if (node is not TypeDeclarationSyntax type || !IsHealthEndpointTypeName(type.Identifier.ValueText))
        {
            return false;
        }

        var standardMappings = HealthMappings.MethodNames.SelectMany(names.GetCalls);
        return !standardMappings.Any(call => type.Span.Contains(call.Span));
    }

    private static bool IsHealthRouteAttribute(SyntaxNode node) =>
        node is AttributeSyntax { ArgumentList.Arguments: var arguments } attribute
        && RouteAttributes.Contains(SyntaxNameIndex.GetSimpleName(attribute.Name))
        && arguments.Any(a => IsHealthPathLiteral(a.Expression));

    /// <summary>
    /// Returns true for names such as <c>HealthController</c>, <c>PingEndpoint</c> or <c>HealthCheckMiddleware</c>.
    /// </summary>
    private static bool IsHealthEndpointTypeName(string name) =>
        HealthTypeWords.Any(s => name.IndexOf(s, StringComparison.Ordinal) >= 0)
        && EndpointTypeSuffixes.Any(k => name.EndsWith(k, StringComparison.Ordinal));

    private static bool HasHealthPath(InvocationExpressionSyntax call, FactContext context, CancellationToken cancellationToken)
    {
        var literals = call.ArgumentList.DescendantTokens().Where(t => t.IsKind(SyntaxKind.StringLiteralToken));
        if (literals.Any(literal => HealthPath.IsHealthCheckPath(literal.ValueText)))
        {
            return true;
        }

        return call.ArgumentList.Arguments.Any(a => IsHealthPathConstant(a.Expression));

        bool IsHealthPathConstant(ExpressionSyntax expression)
        {
            if (expression is not (IdentifierNameSyntax or MemberAccessExpressionSyntax))
            {
                return false;
            }

            var constant = context.GetSemanticModel(call.SyntaxTree).GetConstantValue(expression, cancellationToken);
            return constant is { HasValue: true, Value: string path } && HealthPath.IsHealthCheckPath(path);
        }
    }

    private static bool IsHealthPathLiteral(ExpressionSyntax argument) =>
        argument is LiteralExpressionSyntax literal && HealthPath.IsHealthCheckPath(literal.Token.ValueText);

    private static bool IsDeclaredInThisProject(IMethodSymbol method, FactContext context) =>
        context.Sources.IsAnalyzed(method.ContainingAssembly);

    private sealed record Candidates(bool HasDeclaration, InvocationExpressionSyntax[] Calls);
}
