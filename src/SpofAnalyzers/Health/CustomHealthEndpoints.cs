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
        context.Compilation.SyntaxTrees.Any(tree => MayExistInFile(tree, context, cancellationToken));

    private static bool MayExistInFile(SyntaxTree tree, FactContext context, CancellationToken cancellationToken)
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        var mayContainHealthPath = HealthPath.MayContainHealthPath(FileWordFilter.Get(tree, cancellationToken));
        foreach (var name in names.CallNames)
        {
            var isListed = context.Options.HealthMethods.Contains(name);
            var isCandidate =
                isListed
                || (!HealthMappings.MethodNames.Contains(name) && MethodNameVerbs.StartsWithWord(name, RoutingMethodPrefixes));
            if (!isCandidate)
            {
                continue;
            }

            var isNamedHealth =
                name.IndexOf("Health", StringComparison.Ordinal) > 0
                && !name.StartsWith("MapHealthChecksUI", StringComparison.Ordinal);
            var mapsHealthEndpoint = names
                .GetCalls(name)
                .Any(c =>
                    (isListed || isNamedHealth || (mayContainHealthPath && HasHealthPath(c, context, cancellationToken)))
                    && context.GetSemanticModel(tree).GetOperation(c, cancellationToken) is IInvocationOperation call
                    && (isListed || !isNamedHealth || !IsDeclaredInThisProject(call.TargetMethod, context))
                    && !HealthMappings.IsDevelopmentOnly(call, context, cancellationToken)
                );
            if (mapsHealthEndpoint)
            {
                return true;
            }
        }

        return tree.GetRoot(cancellationToken)
            .DescendantNodes(n => n is not (BlockSyntax or ExpressionSyntax))
            .Any(n =>
                n switch
                {
                    TypeDeclarationSyntax type => IsHealthEndpointTypeName(type.Identifier.ValueText)
                        && !HealthMappings.MethodNames.SelectMany(names.GetCalls).Any(c => type.Span.Contains(c.Span)),
                    AttributeSyntax { ArgumentList.Arguments: var arguments } attribute => mayContainHealthPath
                        && RouteAttributes.Contains(SyntaxNameIndex.GetSimpleName(attribute.Name))
                        && arguments.Any(a => IsHealthPathLiteral(a.Expression)),
                    _ => false,
                }
            );
    }

    /// <summary>Returns true for names such as <c>HealthController</c>, <c>PingEndpoint</c> or <c>HealthCheckMiddleware</c>.</summary>
    private static bool IsHealthEndpointTypeName(string name) =>
        HealthTypeWords.Any(s => name.IndexOf(s, StringComparison.Ordinal) >= 0)
        && EndpointTypeSuffixes.Any(k => name.EndsWith(k, StringComparison.Ordinal));

    private static bool HasHealthPath(
        InvocationExpressionSyntax call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        call.ArgumentList.DescendantTokens()
            .Any(t => t.IsKind(SyntaxKind.StringLiteralToken) && HealthPath.IsHealthCheckPath(t.ValueText))
        || call.ArgumentList.Arguments.Any(a =>
            a.Expression is IdentifierNameSyntax or MemberAccessExpressionSyntax
            && context.GetSemanticModel(call.SyntaxTree).GetConstantValue(a.Expression, cancellationToken)
                is { HasValue: true, Value: string path }
            && HealthPath.IsHealthCheckPath(path)
        );

    private static bool IsHealthPathLiteral(ExpressionSyntax argument) =>
        argument is LiteralExpressionSyntax literal && HealthPath.IsHealthCheckPath(literal.Token.ValueText);

    private static bool IsDeclaredInThisProject(IMethodSymbol method, FactContext context) =>
        SymbolEqualityComparer.Default.Equals(method.ContainingAssembly, context.Compilation.Assembly);
}
