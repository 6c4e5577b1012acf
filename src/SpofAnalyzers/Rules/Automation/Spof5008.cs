using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.EntryPoints;
using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF5008: Lists the dependencies of each route, consumer and job, as far as one compilation shows them.</summary>
internal sealed class Spof5008() : FactRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF5008",
        DiagnosticSeverity.Info,
        "Dependencies of a route",
        "{0} {1}. Run 'spof routes' for the full list, including other projects.",
        "A route is available only when all of its hard dependencies are available.",
        isEnabledByDefault: false
    );

    /// <summary>Returns no findings, because the tool analyzes entry points across all projects and has its own report.</summary>
    public override IEnumerable<RuleFinding> JudgeFacts(CompilationFacts facts, FactContext context) => [];

    public override IEnumerable<RuleFinding> JudgeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => operation is IInvocationOperation { IsImplicit: false } ? NotesAt(operation.Syntax, context, cancellationToken) : [];

    public override IEnumerable<RuleFinding> JudgeType(
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        type
            .DeclaringSyntaxReferences.Select(r => r.GetSyntax(cancellationToken))
            .OfType<TypeDeclarationSyntax>()
            .SelectMany(part => part.Members.OfType<MethodDeclarationSyntax>().Append<SyntaxNode>(part))
            .SelectMany(node => NotesAt(node, context, cancellationToken));

    private IEnumerable<RuleFinding> NotesAt(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        from fact in context.GetOrCreate(c => EntriesByPlace(c, cancellationToken))[node]
        let needs = fact
            .Dependencies.GroupBy(WordsOf, n => $"'{(n.Dependency.Template ?? n.Dependency).Id}'")
            .Select(g => g.Key + " " + MessageText.ListNames(g.Distinct()))
        select Finding(
            NameOf(node),
            "Add a fallback to the route, or make its dependencies redundant.",
            fact.Entry.Name,
            string.Join(". It ", needs)
        );

    private static ILookup<SyntaxNode, EntryResult> EntriesByPlace(FactContext context, CancellationToken cancellationToken)
    {
        SyntaxTree[] trees = [.. context.Compilation.SyntaxTrees];
        var (clients, _) = HttpFacts.Extract(context, trees, cancellationToken);
        RemoteDependency[] dependencies =
        [
            .. clients.Facts.Where(c => !c.IsDevelopmentOnly).Select(c => DeclaredDependencies.FromClient(c.Name, c, c.Calls)),
            .. ConnectionFacts
                .Extract(context, trees, cancellationToken)
                .Facts.Where(c => !c.IsDevelopmentOnly)
                .Select(c =>
                    DeclaredDependencies.FromConnection(c.Address.Key ?? c.Name, c) with
                    {
                        Addresses = c.Address.Key is { } key ? [key] : [],
                    }
                ),
        ];
        var graph = new CallGraph(new([context.Compilation], cancellationToken), new(dependencies, context.Options.Models));
        return ProgramAnalysis
            .Run(graph)
            .Where(result => result.Dependencies.Count > 0 && result.Entry.Category != EntryCategory.Startup)
            .ToLookup(result => result.Entry.Location);
    }

    private static string WordsOf(EntryDependency need) =>
        need switch
        {
            { Need: Need.Hard, When: [] } => "requires",
            { Need: Need.Hard, When: [var choice, ..] } => $"requires (depending on '{choice.Variable.Key}')",
            { Need: Need.Soft } => "has a soft dependency on",
            { Need: Need.Start } => "initially needs",
            _ => "may need",
        };

    private static Location NameOf(SyntaxNode node) =>
        node switch
        {
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax call } => call.Name.GetLocation(),
            MethodDeclarationSyntax method => method.Identifier.GetLocation(),
            TypeDeclarationSyntax type => type.Identifier.GetLocation(),
            _ => node.GetLocation(),
        };
}
