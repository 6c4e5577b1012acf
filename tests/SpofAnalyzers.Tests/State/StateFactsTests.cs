using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;
using SpofAnalyzers.State;
using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Rules;

namespace SpofAnalyzers.Tests.State;

public sealed class StateFactsTests
{
    private const string Store = """
        public sealed record Order(Guid Id, decimal Total);

        public sealed class OrderBook
        {
            private readonly Dictionary<Guid, Order> _orders = new();

            public void Place(Order order) => _orders.Add(order.Id, order);

            public bool Close(Guid id) => _orders.Remove(id);
        }

        public static class Registration
        {
            public static void AddOrders(IServiceCollection services) => services.AddSingleton<OrderBook>();
        }
        """;

    public static TheoryData<CriticalStateCase> Rows =>
        [.. CriticalStateCriticalCases.All, .. CriticalStateBenignCases.All.Where(c => c.Number != "N32")];

    [Theory, MemberData(nameof(Rows))]
    public async Task The_tool_finds_what_the_compiler_reports(CriticalStateCase row)
    {
        var reported = await new Harness.RuleTest { Analyzer = new CriticalStateAnalyzer() }.RunAsync(row.Source);
        var context = StateCompilation.CreateContext(StateCompilation.Compile(row.Source));
        var found = new CriticalStateRule()
            .AnalyzeFacts(
                new() { State = StateCompilation.ExtractFacts(context) },
                context,
                TestContext.Current.CancellationToken
            )
            .Select(f => f.ToDiagnostic(context.Compilation));
        Assert.Equal(reported.Select(Show), found.Select(Show));

        static string Show(Diagnostic d) =>
            $"{d.Severity} {d.Location.SourceSpan} {d.GetMessage()} {string.Join(" ", d.AdditionalLocations.Select(l => l.SourceSpan))}";
    }

    [Fact]
    public void A_fact_names_the_collection_the_element_and_both_locations()
    {
        var fact = Assert.Single(StateCompilation.ExtractFacts(Store));
        Assert.Equal("OrderBook._orders", fact.Memory.Name);
        Assert.Equal("Order", fact.Memory.ElementType.Name);
        Assert.Equal(StateShape.Map, fact.Memory.Shape);
        Assert.Equal(6, fact.Evidence.Write.Syntax.GetLocation().GetLineSpan().StartLinePosition.Line);
        Assert.Equal(8, fact.Evidence.Read.Syntax.GetLocation().GetLineSpan().StartLinePosition.Line);
    }

    [Fact]
    public void Only_relevant_files_are_bound()
    {
        var context = StateCompilation.CreateContext(
            StateCompilation.Compile(
                Store,
                "public static class Unrelated { public static string Name(object o) => o.ToString() ?? \"\"; }",
                "public sealed class Caller(OrderBook book) { public void Buy(Order order) => book.Place(order); }"
            )
        );
        Assert.Single(StateCompilation.ExtractFacts(context));
        Assert.Equal(2, context.SemanticModelCount);
    }

    [Fact]
    public void Facts_are_returned_only_for_the_requested_files()
    {
        var context = StateCompilation.CreateContext(StateCompilation.Compile(Store, "public static class Empty;"));
        var other = context.Compilation.SyntaxTrees.Single(t => t.FilePath == "File1.cs");
        Assert.Empty(StateFactExtractor.Extract(context, [other], default));
    }

    [Theory]
    [InlineData(ApplicationKind.Server, 1)]
    [InlineData(ApplicationKind.Library, 1)]
    [InlineData(ApplicationKind.Tool, 1)]
    [InlineData(ApplicationKind.Client, 0)]
    internal void Client_applications_are_exempt_and_tools_with_a_host_are_not(ApplicationKind kind, int facts) =>
        Assert.Equal(
            facts,
            StateCompilation
                .ExtractFacts(
                    StateCompilation.CreateContext(StateCompilation.Compile(Store), new FactOptions { ApplicationKind = kind })
                )
                .Count
        );

    public static TheoryData<string> BrokenPrograms =>
        [
            .. CriticalStateCriticalCases
                .All.Where(c => c.Number is "P02" or "P08" or "P11" or "P25" or "P28")
                .Select(c => c.Number),
        ];

    [Theory, MemberData(nameof(BrokenPrograms))]
    public void Incomplete_programs_do_not_cause_an_exception(string number)
    {
        var source = CriticalStateCriticalCases.All.Single(c => c.Number == number).Source.Replace("[|", "").Replace("|]", "");
        for (var length = 40; length < source.Length; length += 37)
        {
            foreach (var text in new[] { source[..length], source.Remove(length, Math.Min(9, source.Length - length)) })
            {
                var tree = CSharpSyntaxTree.ParseText(text, path: "Program.cs");
                var compilation = CSharpCompilation.Create(
                    "Shop",
                    [tree],
                    Harness.ReferenceBag.All,
                    new CSharpCompilationOptions(OutputKind.ConsoleApplication)
                );
                var context = StateCompilation.CreateContext(compilation);
                Assert.All(StateCompilation.ExtractFacts(context), f => Assert.True(f.Memory.Location.IsInSource));
            }
        }
    }
}
