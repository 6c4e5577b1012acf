using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Entries;
using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF5008: tells at a route, a consumer or a job what it needs, as far as one compilation shows it.</summary>
internal sealed class Spof5008() : FactRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF5008",
        DiagnosticSeverity.Info,
        "Dependencies of a route",
        "{0} {1}; what it needs through other projects, 'spof routes' tells",
        "A route is no more available than all that it needs.",
        isEnabledByDefault: false
    );

    /// <summary>The tool follows entries through all projects, and says it in its own reports.</summary>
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
            .Needs.GroupBy(WordsOf, n => $"'{n.Dependency}'")
            .Select(g => g.Key + " " + string.Join(", ", g.Distinct()))
        select Finding(
            NameOf(node),
            "Give the route an answer that does without it, or make what it needs redundant.",
            fact.Entry.Name,
            string.Join("; ", needs)
        );

    private static ILookup<SyntaxNode, EntryFact> EntriesByPlace(FactContext context, CancellationToken cancellationToken)
    {
        SyntaxTree[] trees = [.. context.Compilation.SyntaxTrees];
        var (clients, _) = HttpFacts.Extract(context, trees, cancellationToken);
        CalledDependency[] dependencies =
        [
            .. clients.Facts.Where(c => !c.IsDevelopmentOnly).Select(c => CalledDependency.FromClient(c.Name, c, c.Calls)),
            .. ConnectionFacts
                .Extract(context, trees, cancellationToken)
                .Facts.Where(c => !c.IsDevelopmentOnly)
                .Select(c =>
                    CalledDependency.FromConnection(c.Address.Key ?? c.Name, c) with
                    {
                        Addresses = c.Address.Key is { } key ? [key] : [],
                    }
                ),
        ];
        return EntryFacts
            .Extract(new ProgramCode(trees, dependencies, cancellationToken), trees)
            .Where(f => f.Needs.Count > 0 && f.Entry.Form != EntryForm.Startup)
            .ToLookup(f => f.Entry.At);
    }

    private static string WordsOf(EntryNeedFact need) =>
        need switch
        {
            { Need: Need.Hard, When: null } => "needs",
            { Need: Need.Hard, When: { } choice } => $"needs, as '{choice.Key}' decides,",
            { Need: Need.Soft } => "goes on without",
            { Need: Need.Start } => "needs only the first time",
            _ => "perhaps needs",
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
