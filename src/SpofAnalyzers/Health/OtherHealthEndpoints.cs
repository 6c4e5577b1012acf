namespace SpofAnalyzers.Health;

/// <summary>
/// Detects health endpoints that do not use ASP.NET Core health checks: custom routes, controllers, middleware, gRPC services and
/// wrapper methods. Matching is deliberately broad, because a match suppresses a diagnostic.
/// </summary>
internal static class OtherHealthEndpoints
{
    private static readonly string[] Routing = ["Map", "Use", "Get", "Routes", "Verbs"];

    private static readonly string[] RouteAttributes = ["Route", "HttpGet", "HttpHead", "AcceptVerbs"];

    private static readonly string[] Kinds =
    [
        "Controller",
        "Endpoint",
        "Endpoints",
        "Middleware",
        "Module",
        "Service",
        "Publisher",
    ];

    private static readonly string[] Subjects = ["Health", "Ping", "Liveness", "Readiness", "Heartbeat"];

    /// <summary>Returns true if the code may have a custom health endpoint that is also available in production.</summary>
    public static bool Exist(FactContext context, CancellationToken cancellationToken) =>
        context.Compilation.SyntaxTrees.Any(tree => IsIn(tree, context, cancellationToken));

    private static bool IsIn(SyntaxTree tree, FactContext context, CancellationToken cancellationToken)
    {
        var names = TreeNames.NamesInFile(tree, cancellationToken);
        var saysHealth = HealthPath.MayStandIn(TreeSummary.SummaryOfFile(tree, cancellationToken));
        foreach (var name in names.CallNames)
        {
            var isListed = context.Options.HealthMethods.Contains(name);
            var isCandidate = isListed || (!HealthMappings.Names.Contains(name) && CallVerbs.StartsWithWord(name, Routing));
            if (!isCandidate)
            {
                continue;
            }

            var isNamedHealth =
                name.IndexOf("Health", StringComparison.Ordinal) > 0
                && !name.StartsWith("MapHealthChecksUI", StringComparison.Ordinal);
            var mapsHealthEndpoint = names
                .Calls(name)
                .Any(c =>
                    (isListed || isNamedHealth || (saysHealth && HasHealthPath(c, context, cancellationToken)))
                    && context.Model(tree).GetOperation(c, cancellationToken) is IInvocationOperation call
                    && (isListed || !isNamedHealth || !IsOwn(call.TargetMethod, context))
                    && !HealthMappings.IsForDevelopment(call, context, cancellationToken)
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
                    TypeDeclarationSyntax type => IsHealthType(type.Identifier.ValueText)
                        && !HealthMappings.Names.SelectMany(names.Calls).Any(c => type.Span.Contains(c.Span)),
                    AttributeSyntax { ArgumentList.Arguments: var arguments } attribute => saysHealth
                        && RouteAttributes.Contains(TreeNames.NameOf(attribute.Name))
                        && arguments.Any(a => IsHealth(a.Expression)),
                    _ => false,
                }
            );
    }

    /// <summary>Returns true for names such as <c>HealthController</c>, <c>PingEndpoint</c> or <c>HealthCheckMiddleware</c>.</summary>
    private static bool IsHealthType(string name) =>
        Subjects.Any(s => name.IndexOf(s, StringComparison.Ordinal) >= 0)
        && Kinds.Any(k => name.EndsWith(k, StringComparison.Ordinal));

    private static bool HasHealthPath(
        InvocationExpressionSyntax call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        call.ArgumentList.DescendantTokens().Any(t => t.IsKind(SyntaxKind.StringLiteralToken) && HealthPath.IsHealth(t.ValueText))
        || call.ArgumentList.Arguments.Any(a =>
            a.Expression is IdentifierNameSyntax or MemberAccessExpressionSyntax
            && context.Model(call.SyntaxTree).GetConstantValue(a.Expression, cancellationToken)
                is { HasValue: true, Value: string path }
            && HealthPath.IsHealth(path)
        );

    private static bool IsHealth(ExpressionSyntax argument) =>
        argument is LiteralExpressionSyntax literal && HealthPath.IsHealth(literal.Token.ValueText);

    private static bool IsOwn(IMethodSymbol method, FactContext context) =>
        SymbolEqualityComparer.Default.Equals(method.ContainingAssembly, context.Compilation.Assembly);
}
