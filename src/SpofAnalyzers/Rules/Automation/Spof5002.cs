using SpofAnalyzers.Health;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5002: Reports health check endpoints that are mapped only in Development. In production, the orchestrator either restarts
/// healthy instances or, once the probe has been removed, sends traffic to broken ones.
/// </summary>
internal sealed class Spof5002() : OperationRule(Rule)
{
    /// <summary>The method of the Aspire ServiceDefaults template, whose source is in another project.</summary>
    private const string DefaultEndpoints = "MapDefaultEndpoints";

    private const string Fix =
        "Map the health check endpoints in every environment. Restrict access to them with a management port or the ingress.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF5002",
        DiagnosticSeverity.Warning,
        "Health check endpoints are mapped only in Development",
        "{0} only in Development. In production, probes cannot detect an instance that hangs. Map health checks in every environment.",
        "All health check endpoints are mapped only in the Development environment, so production has none."
    );

    public override IReadOnlyList<string> Calls { get; } = [.. HealthMappings.Names, DefaultEndpoints];

    public override IReadOnlyList<string> Assemblies => ["Microsoft.AspNetCore.Diagnostics.HealthChecks"];

    /// <summary>Includes libraries, because solutions often keep shared endpoint mappings there.</summary>
    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Library;

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IInvocationOperation { TargetMethod.Name: DefaultEndpoints } call => OfTemplate(call, context, cancellationToken),
            IInvocationOperation mapping when HealthMappings.Is(mapping) => OfMapping(mapping, context, cancellationToken),
            _ => null,
        };

    private RuleFinding? OfMapping(IInvocationOperation mapping, FactContext context, CancellationToken cancellationToken)
    {
        if (!HealthMappings.IsForDevelopment(mapping, context, cancellationToken))
        {
            return null;
        }

        var all = HealthMappings.All(context, cancellationToken).ToArray();
        var choice = DevelopmentOnly.Choice(mapping)?.Syntax;
        var scope = choice ?? mapping.Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        if (
            all.Any(m => m.Syntax.SpanStart < mapping.Syntax.SpanStart && IsUnder(scope, m.Syntax)) // Report once per condition.
            || all.Any(m => !HealthMappings.IsForDevelopment(m, context, cancellationToken))
            || OtherHealthEndpoints.Exist(context, cancellationToken)
        )
        {
            return null;
        }

        var subject = HealthMappings.Path(mapping) is { } path ? $"'{path}' is mapped" : "The health check endpoint is mapped";
        var finding = Finding(mapping.NameLocation(), Fix, subject);
        return choice is IfStatementSyntax branch
            ? finding with
            {
                AdditionalLocations = ImmutableArray.Create(branch.Condition.GetLocation()),
            }
            : finding;
    }

    private static bool IsUnder(SyntaxNode? scope, SyntaxNode node) =>
        scope is not null && scope.SyntaxTree == node.SyntaxTree && scope.Span.Contains(node.Span);

    /// <summary>
    /// Analyzes a call of <c>MapDefaultEndpoints</c>. The template maps health checks only in Development, unless its source is available
    /// and shows otherwise.
    /// </summary>
    private RuleFinding? OfTemplate(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var method = call.TargetMethod;
        if (context.Options.ApplicationKind != ApplicationKind.Server || !IsTemplateMethodInOtherProject(method, context))
        {
            return null;
        }

        var hasProductionEndpoint =
            context.Options.HealthMethods.Contains(method.Name)
            || MapsInProduction(method, cancellationToken)
            || HealthMappings.All(context, cancellationToken).Any()
            || OtherHealthEndpoints.Exist(context, cancellationToken);
        if (hasProductionEndpoint)
        {
            return null;
        }

        return Finding(call.NameLocation(), Fix, "'MapDefaultEndpoints' (ServiceDefaults template) maps health checks").AsInfo();
    }

    private static bool IsTemplateMethodInOtherProject(IMethodSymbol method, FactContext context) =>
        method.Extended() is not null
        && method.DeclaringClass()
            is { Name: "Extensions", ContainingNamespace: { Name: "Hosting", ContainingNamespace.Name: "Extensions" } }
        && !SymbolEqualityComparer.Default.Equals(method.ContainingAssembly, context.Compilation.Assembly);

    /// <summary>
    /// Returns true if the method maps a health endpoint outside any check for Development. Only syntax is used, because the method is
    /// in another project.
    /// </summary>
    private static bool MapsInProduction(IMethodSymbol method, CancellationToken cancellationToken) =>
        (method.ReducedFrom ?? method)
            .DeclaringSyntaxReferences.Select(r => r.GetSyntax(cancellationToken))
            .SelectMany(m => m.DescendantNodes().OfType<InvocationExpressionSyntax>())
            .Any(c =>
                TreeNames.NameOf(c) is { } name
                && name.IndexOf("Health", StringComparison.Ordinal) > 0
                && !name.StartsWith("Add", StringComparison.Ordinal)
                && !c.Ancestors()
                    .OfType<IfStatementSyntax>()
                    .Any(i => i.Condition.ToString().IndexOf("Development", StringComparison.Ordinal) >= 0)
            );
}
