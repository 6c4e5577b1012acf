using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Corpus.PublicExamples;
using SpofAnalyzers.Corpus.State;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Corpus;

/// <summary>Edits the examples of the endpoint, database, HTTP and state rules at random.</summary>
public sealed class RandomEditTests
{
    private static readonly string[] Rules =
    [
        "SPOF1001",
        "SPOF1002",
        "SPOF2001",
        "SPOF2003",
        "SPOF3001",
        "SPOF3001",
        "SPOF4001",
        "SPOF4002",
        "SPOF4004",
    ];

    private static readonly string[] MisleadingWords =
    [
        "Cache",
        "Order",
        "Metrics",
        "Session",
        "Retry",
        "Stripe",
        "Save",
        "Load",
        "Fake",
        "Repository",
        "Log",
        "Pool",
        "Register",
        "Outbox",
    ];

    /// <summary>The names that the compiler and ASP.NET Core require.</summary>
    private static readonly string[] ConventionalNames =
    [
        "Main",
        "Program",
        "Startup",
        "Configure",
        "ConfigureServices",
        "Invoke",
        "InvokeAsync",
    ];

    private static readonly Dictionary<string, string[]> Programs = PublicExampleRunner
        .All.Where(example => Rules.Contains(example.Rule))
        .Select(example => (example.Title, new[] { example.Source, example.Shared }))
        .Concat(StateExampleResults.Cases.Select(example => (example.Title, new[] { MarkedSource.Parse(example.Source).Text })))
        .ToDictionary();

    /// <summary>Every fourth program, or in a long run all programs with several seeds.</summary>
    public static TheoryData<string, int> Cases =>
        [
            .. from program in Programs.Keys.Index()
            where RandomCases.IsLongRun || program.Index % 4 == 0
            from round in Enumerable.Range(0, RandomCases.IsLongRun ? 5 : 1)
            select (program.Item, (round * 1000) + program.Index),
        ];

    [Theory, MemberData(nameof(Cases))]
    public async Task Renaming_types_members_and_files_changes_no_diagnostic(string title, int seed)
    {
        var random = new Random(seed);
        var renamed = Rename(Programs[title], random);

        Assert.Equal(await AnalyzeAsync(Programs[title], "File"), await AnalyzeAsync(renamed, CreateName(random)));
    }

    [Theory, MemberData(nameof(Cases))]
    public async Task Code_that_does_not_compile_makes_no_analyzer_throw(string title, int seed)
    {
        var random = new Random(seed);
        var sources = Programs[title];
        var damaged = sources[0].Remove(random.Next(sources[0].Length - 12), random.Next(1, 12));
        var test = new RuleTest
        {
            Analyzer = AllRules.Analyzers[0],
            Others = AllRules.Analyzers.RemoveAt(0),
            LacksLibrary = true,
        };

        Assert.Null(await Record.ExceptionAsync(() => test.RunAsync([damaged, .. sources.Skip(1), "class Unfinished {"])));
    }

    private static async Task<string> AnalyzeAsync(string[] sources, string fileName)
    {
        var test = new RuleTest
        {
            Analyzer = AllRules.Analyzers[0],
            Others = AllRules.Analyzers.RemoveAt(0),
            FileName = fileName,
        };
        var found = (await test.RunAsync(sources)).Where(diagnostic => Rules.Contains(diagnostic.Id));
        return string.Join(
            "\n",
            found.Select(d => $"{d.Location.GetLineSpan().StartLinePosition.Line} {d.Id} {d.Severity}").Order()
        );
    }

    private static string[] Rename(string[] sources, Random random)
    {
        var trees = sources.Select(source => CSharpSyntaxTree.ParseText(source)).ToList();
        var compilation = ReferenceBag.EmptyCompilation.AddSyntaxTrees([.. trees, CSharpSyntaxTree.ParseText(RuleTest.Usings)]);
        var identifiers = (
            from tree in trees
            let model = compilation.GetSemanticModel(tree)
            from token in tree.GetRoot().DescendantTokens()
            where token.IsKind(SyntaxKind.IdentifierToken)
            let symbol = model.GetDeclaredSymbol(token.Parent!) ?? model.GetSymbolInfo(token.Parent!).Symbol
            where
                token.Text != "var"
                && symbol
                    is { OriginalDefinition.DeclaringSyntaxReferences.IsEmpty: false }
                        or IMethodSymbol { MethodKind: MethodKind.Constructor, Locations: [{ IsInSource: true }] }
            select (Token: token, Symbol: symbol)
        ).ToList();
        var newNames = identifiers
            .GroupBy(use => use.Token.Text)
            .Where(uses => uses.All(use => CanRename(use.Symbol)))
            .ToDictionary(uses => uses.Key, _ => CreateName(random));
        var changes = identifiers
            .Where(use => newNames.ContainsKey(use.Token.Text))
            .ToLookup(use => use.Token.SyntaxTree, use => new TextChange(use.Token.Span, newNames[use.Token.Text]));
        return [.. trees.Select(tree => tree.GetText().WithChanges(changes[tree]).ToString())];
    }

    private static bool CanRename(ISymbol symbol)
    {
        var libraryContracts = symbol.ContainingType?.AllInterfaces.Where(contract => contract.DeclaringSyntaxReferences.IsEmpty)
            ?? [];
        return symbol is not ({ IsOverride: true } or { Name: "_" } or INamespaceSymbol)
            && !ConventionalNames.Contains(symbol.Name)
            && !libraryContracts.Any(contract => contract.MemberNames.Contains(symbol.Name));
    }

    private static string CreateName(Random random) =>
        string.Join($"N{random.Next(100_000)}", random.GetItems(MisleadingWords, 2));
}
