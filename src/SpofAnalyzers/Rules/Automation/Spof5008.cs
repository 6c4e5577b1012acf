using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.EntryPoints;
using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF5008: Lists the dependencies of each route, consumer and job, as far as one compilation shows them.</summary>
internal sealed class Spof5008() : FactRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF5008",
        DiagnosticSeverity.Info,
        "Dependencies of a route",
        "{0} {1}. Run 'spof routes' for the full list, including other projects.",
        "A route is available only when all of its hard dependencies are available.",
        isEnabledByDefault: false
    );

    /// <summary>Returns no findings, because the tool analyzes entry points across all projects and has its own report.</summary>
    public override IEnumerable<RuleFinding> AnalyzeFacts(CompilationFacts facts, FactContext context) => [];

    public override IEnumerable<RuleFinding> AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation is IInvocationOperation { IsImplicit: false }
            ? CreateFindingsForEntryPoint(operation.Syntax, context, cancellationToken)
            : [];

    public override IEnumerable<RuleFinding> AnalyzeType(
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        type
            .DeclaringSyntaxReferences.Select(r => r.GetSyntax(cancellationToken))
            .OfType<TypeDeclarationSyntax>()
            .SelectMany(declaration => declaration.Members.OfType<MethodDeclarationSyntax>().Append<SyntaxNode>(declaration))
            .SelectMany(node => CreateFindingsForEntryPoint(node, context, cancellationToken));

    private IEnumerable<RuleFinding> CreateFindingsForEntryPoint(
        SyntaxNode node,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var resultsByLocation = context.GetOrCreate(factContext => AnalyzeEntryPoints(factContext, cancellationToken));
        return resultsByLocation[node].Select(result => CreateDependencyListFinding(node, result));
    }

    private RuleFinding CreateDependencyListFinding(SyntaxNode node, EntryPointAnalysisResult result)
    {
        var idsByStrength = result.Dependencies.GroupBy(DescribeDependencyStrength, used =>
            $"'{(used.Dependency.RefinedFrom ?? used.Dependency).Id}'"
        );
        var phrases = idsByStrength.Select(ids => ids.Key + " " + DiagnosticMessageFormatter.ListNames(ids.Distinct()));
        return CreateFinding(
            GetNameLocation(node),
            "Add a fallback to the route, or make its dependencies redundant.",
            result.Entry.Name,
            string.Join(". It ", phrases)
        );
    }

    private static ILookup<SyntaxNode, EntryPointAnalysisResult> AnalyzeEntryPoints(
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        SyntaxTree[] trees = [.. context.Compilation.SyntaxTrees];
        var (clients, _) = HttpFacts.Extract(context, trees, cancellationToken);
        var dependencies = clients
            .Facts.Where(client => !client.IsDevelopmentOnly)
            .Select(client => DeclaredDependencies.FromClient(client.Name, client, client.Calls))
            .ToList();
        var connections = ConnectionExtractor.Extract(context, trees, cancellationToken).Facts;
        foreach (var connection in connections.Where(connection => !connection.IsDevelopmentOnly))
        {
            var key = connection.Address.Key;
            var dependency = DeclaredDependencies.FromConnection(key ?? connection.Name, connection);
            dependencies.Add(dependency with { Addresses = key is null ? [] : [key] });
        }
        var graph = new CallGraph(new([context.Compilation], cancellationToken), new(dependencies, context.Options.Models));
        return ProgramAnalysis
            .Run(graph)
            .Where(result => result.Dependencies.Count > 0 && result.Entry.Category != EntryCategory.Startup)
            .ToLookup(result => result.Entry.Location);
    }

    private static string DescribeDependencyStrength(EntryDependency dependency) =>
        dependency switch
        {
            { Strength: CallDependencyStrength.Hard, RequiredSettings: [] } => "requires",
            { Strength: CallDependencyStrength.Hard, RequiredSettings: [var choice, ..] } =>
                $"requires (depending on '{choice.Variable.Key}')",
            { Strength: CallDependencyStrength.Soft } => "has a soft dependency on",
            { Strength: CallDependencyStrength.Start } => "initially needs",
            _ => "may need",
        };

    private static Location GetNameLocation(SyntaxNode node) =>
        node switch
        {
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax call } => call.Name.GetLocation(),
            MethodDeclarationSyntax method => method.Identifier.GetLocation(),
            TypeDeclarationSyntax type => type.Identifier.GetLocation(),
            _ => node.GetLocation(),
        };
}
