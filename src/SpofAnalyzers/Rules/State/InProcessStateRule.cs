using SpofAnalyzers.Facts;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>The base class of the rules that report critical state. Each derived rule covers one kind of state.</summary>
internal abstract class InProcessStateRule(DiagnosticDescriptor descriptor) : FactRule(descriptor)
{
    public override bool AppliesTo(FactContext context) => StateFactExtractor.ShouldAnalyze(context);

    public override IEnumerable<RuleFinding> AnalyzeFacts(
        CompilationFacts facts,
        FactContext context,
        CancellationToken cancellationToken
    ) => facts.State.Select(fact => AnalyzeState(fact, context, cancellationToken)).OfType<RuleFinding>();

    public override IEnumerable<RuleFinding> AnalyzeFile(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        tree.GetRoot(cancellationToken)
            .DescendantNodesAndSelf(node =>
                node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax
            )
            .Select(node => GetDeclaredClass(node, context, cancellationToken))
            .OfType<INamedTypeSymbol>()
            .SelectMany(type => AnalyzeType(type, context, cancellationToken));

    public override IEnumerable<RuleFinding> AnalyzeType(
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        StateFactExtractor
            .ExtractFromType(type, context, cancellationToken)
            .Where(fact => !fact.IsAlternative)
            .Select(fact => AnalyzeState(fact, context, cancellationToken))
            .OfType<RuleFinding>();

    /// <summary>Returns the finding for the state, or null if another rule covers it.</summary>
    protected abstract RuleFinding? AnalyzeState(StateFact fact, FactContext context, CancellationToken cancellationToken);

    /// <summary>Creates a finding whose message arguments are the name of the memory and the details.</summary>
    protected RuleFinding CreateStateFinding(StateFact fact, string fix, params string[] details)
    {
        var (write, read, isCertain) = fact.Evidence;
        Location[] related =
        [
            write.GetNameLocation(),
            read.GetNameLocation(),
            .. fact.Memory.Member?.Locations ?? ImmutableArray<Location>.Empty,
        ];
        var finding = CreateFinding(fact.Memory.Location, fix, [fact.Memory.Name, .. details])
            .WithAdditionalLocations([.. related.Where(location => location.IsInSource).Except([fact.Memory.Location])])
            .WithProperty(FindingKeys.DependencyKind, "inProcessState")
            .WithProperty("stateShape", fact.Memory.Shape.ToString().ToLowerInvariant());
        return isCertain
            ? finding
            : finding.WithHostCaveat("no request is known to write it").WithProperty("hasUnknownWriter", "true");
    }

    /// <summary>Returns the class that a node declares, which is <c>Program</c> for a file with top-level statements.</summary>
    private static INamedTypeSymbol? GetDeclaredClass(
        SyntaxNode node,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        node switch
        {
            TypeDeclarationSyntax type => context.GetSemanticModel(node.SyntaxTree).GetDeclaredSymbol(type, cancellationToken),
            CompilationUnitSyntax { Members: [GlobalStatementSyntax, ..] } file => context
                .GetSemanticModel(node.SyntaxTree)
                .GetDeclaredSymbol(file, cancellationToken)
                ?.ContainingType,
            _ => null,
        };
}
