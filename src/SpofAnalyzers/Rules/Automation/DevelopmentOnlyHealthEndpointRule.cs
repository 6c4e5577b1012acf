using SpofAnalyzers.Health;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5002: Reports health check endpoints that are mapped only in Development. In production, the orchestrator either restarts
/// healthy instances or, once the probe has been removed, sends traffic to broken ones.
/// </summary>
internal sealed class DevelopmentOnlyHealthEndpointRule() : OperationRule(Rule)
{
    /// <summary>The method of the Aspire ServiceDefaults template, whose source is in another project.</summary>
    private const string MapDefaultEndpointsName = "MapDefaultEndpoints";

    private const string Fix =
        "Map the health check endpoints in every environment. Restrict access to them with a management port or the ingress.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.DevelopmentOnlyHealthEndpoint,
        DiagnosticSeverity.Warning,
        "Health check endpoints are mapped only in Development",
        "{0} only in Development.\nIn production, probes cannot detect an instance that hangs.\nMap health checks in every environment.",
        "All health check endpoints are mapped only in the Development environment, so production has none."
    );

    public override RuleTraits Traits { get; } = new(Use: RequiredUse.Probe) { IncludedIn = RuleIds.FailingProbe };

    public override IReadOnlyList<string> CalledMethodNames { get; } = [.. HealthMappings.MethodNames, MapDefaultEndpointsName];

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.AspNetCore.Diagnostics.HealthChecks"];

    /// <summary>Includes libraries, because solutions often keep shared endpoint mappings there.</summary>
    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Library;

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation switch
        {
            IInvocationOperation { TargetMethod.Name: MapDefaultEndpointsName } call => AnalyzeMapDefaultEndpoints(
                call,
                context,
                cancellationToken
            ),
            IInvocationOperation mapping when HealthMappings.IsMapping(mapping) => AnalyzeHealthMapping(
                mapping,
                context,
                cancellationToken
            ),
            _ => null,
        };

    private RuleFinding? AnalyzeHealthMapping(
        IInvocationOperation mapping,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (!HealthMappings.IsDevelopmentOnly(mapping, context, cancellationToken))
        {
            return null;
        }

        var allMappings = HealthMappings.FindAll(context, cancellationToken).ToArray();
        var environmentCheck = DevelopmentOnlyCode.FindEnclosingEnvironmentCheck(mapping)?.Syntax;
        var scope = environmentCheck ?? mapping.Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        // Only the first mapping under each environment check is reported.
        var hasEarlierMapping = allMappings.Any(other =>
            other.Syntax.SpanStart < mapping.Syntax.SpanStart && ContainsNode(scope, other.Syntax)
        );
        if (
            hasEarlierMapping
            || allMappings.Any(m => !HealthMappings.IsDevelopmentOnly(m, context, cancellationToken))
            || CustomHealthEndpoints.MayExist(context, cancellationToken)
        )
        {
            return null;
        }

        var subject = HealthMappings.GetPath(mapping) is { } path ? $"'{path}' is mapped" : "The health check endpoint is mapped";
        var finding = CreateFinding(mapping.GetNameLocation(), Fix, subject);
        return environmentCheck is IfStatementSyntax branch
            ? finding with
            {
                AdditionalLocations = ImmutableArray.Create(branch.Condition.GetLocation()),
            }
            : finding;
    }

    private static bool ContainsNode(SyntaxNode? scope, SyntaxNode node) =>
        scope is not null && scope.SyntaxTree == node.SyntaxTree && scope.Span.Contains(node.Span);

    /// <summary>
    /// Analyzes a call of <c>MapDefaultEndpoints</c>. The template maps health checks only in Development, unless its source is
    /// available and shows otherwise.
    /// </summary>
    private RuleFinding? AnalyzeMapDefaultEndpoints(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var method = call.TargetMethod;
        if (context.Options.ApplicationKind != ApplicationKind.Server || !IsTemplateMethodInOtherProject(method, context))
        {
            return null;
        }

        var hasProductionEndpoint =
            context.Options.HealthMethods.Contains(method.Name)
            || MapsInProduction(method, context, cancellationToken)
            || HealthMappings.FindAll(context, cancellationToken).Any()
            || CustomHealthEndpoints.MayExist(context, cancellationToken);
        if (hasProductionEndpoint)
        {
            return null;
        }

        return CreateFinding(call.GetNameLocation(), Fix, "'MapDefaultEndpoints' (ServiceDefaults template) maps health checks")
            .WithCaveat("the source of the method was not read");
    }

    private static bool IsTemplateMethodInOtherProject(IMethodSymbol method, FactContext context) =>
        method.GetReceiverParameter() is not null
        && method.GetDeclaringClass()
            is { Name: "Extensions", ContainingNamespace: { Name: "Hosting", ContainingNamespace.Name: "Extensions" } }
        && !context.Sources.IsAnalyzed(method.ContainingAssembly);

    /// <summary>
    /// Returns true if the method maps a health endpoint outside any check for Development. Only syntax is used, because the
    /// method is in another project.
    /// </summary>
    private static bool MapsInProduction(IMethodSymbol method, FactContext context, CancellationToken cancellationToken)
    {
        var declaration = SourceOperations.Get(context).GetDeclaration(method.GetDefinition(), cancellationToken);
        var calls = declaration?.DescendantNodes().OfType<InvocationExpressionSyntax>() ?? [];
        return calls.Any(call => HasHealthMappingName(call) && !IsInDevelopmentCheck(call));
    }

    private static bool HasHealthMappingName(InvocationExpressionSyntax call) =>
        SyntaxNameIndex.GetSimpleName(call) is { } name
        && name.IndexOf("Health", StringComparison.Ordinal) > 0
        && !name.StartsWith("Add", StringComparison.Ordinal);

    private static bool IsInDevelopmentCheck(SyntaxNode node)
    {
        var branches = node.Ancestors().OfType<IfStatementSyntax>();
        return branches.Any(branch => branch.Condition.ToString().IndexOf("Development", StringComparison.Ordinal) >= 0);
    }
}
