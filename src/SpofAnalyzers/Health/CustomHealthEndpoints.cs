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

    /// <summary>Returns true if the code may have a custom health endpoint that is also available in production.</summary>
    public static bool MayExist(FactContext context, CancellationToken cancellationToken) =>
        context.Trees.Any(tree => MayExistInFile(tree, context, cancellationToken));

    private static bool MayExistInFile(SyntaxTree tree, FactContext context, CancellationToken cancellationToken)
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        var mayContainHealthPath = HealthPath.MayContainHealthPath(FileWordFilter.Get(tree, cancellationToken));
        foreach (var name in names.CallNames)
        {
            var isConfiguredHealthMethod = context.Options.HealthMethods.Contains(name);
            var isCandidate =
                isConfiguredHealthMethod
                || (!HealthMappings.MethodNames.Contains(name) && MethodNameVerbs.StartsWithWord(name, RoutingMethodPrefixes));
            if (!isCandidate)
            {
                continue;
            }

            var isNamedHealth =
                name.IndexOf("Health", StringComparison.Ordinal) > 0
                && !name.StartsWith("MapHealthChecksUI", StringComparison.Ordinal);
            foreach (var call in names.GetCalls(name))
            {
                var mayMapHealthEndpoint =
                    isConfiguredHealthMethod
                    || isNamedHealth
                    || (mayContainHealthPath && HasHealthPath(call, context, cancellationToken));
                if (!mayMapHealthEndpoint)
                {
                    continue;
                }

                if (context.GetSemanticModel(tree).GetOperation(call, cancellationToken) is not IInvocationOperation operation)
                {
                    continue;
                }

                if (!isConfiguredHealthMethod && isNamedHealth && IsDeclaredInThisProject(operation.TargetMethod, context))
                {
                    continue;
                }

                if (!HealthMappings.IsDevelopmentOnly(operation, context, cancellationToken))
                {
                    return true;
                }
            }
        }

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
}
