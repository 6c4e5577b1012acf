using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class RuleSchedulingTests
{
    private const string Program = """
        var app = WebApplication.CreateBuilder(args).Build();
        var carts = new Dictionary<string, string>();
        app.MapPost("/cart", (string user, string item) => { carts[user] = item; });
        app.MapGet("/cart", (string user) => carts[user]);
        app.MapGet("/rates", () => new HttpClient().GetStringAsync("https://rates.acme.com/"));
        app.MapGet("/stock", () => new Npgsql.NpgsqlConnection("Host=10.0.0.5").Open());
        #pragma warning disable SPOF5001
        app.Run();
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_build_reports_what_an_editor_shows_for_the_file()
    {
        using var test = new ApplicationTest();
        test.Add("Web", ProjectRole.Host, Program);

        var built = await test.BuildAsync("Web");
        var (_, compilation, options) = test.Open("Web");
        var file = compilation.SyntaxTrees.Single(tree => tree.FilePath.EndsWith("Code.cs", StringComparison.Ordinal));
        var editor = compilation.WithAnalyzers(ApplicationTest.Analyzers, options);
        var shown = await editor.GetAnalyzerSemanticDiagnosticsAsync(
            editor.Compilation.GetSemanticModel(file),
            filterSpan: null,
            Token
        );

        Assert.Superset(
            new HashSet<string> { "SPOF1001", "SPOF1002", "SPOF2001", "SPOF3001", "SPOF4001" },
            built.Select(d => d.Id).ToHashSet()
        );
        Assert.Equal(Format(shown), Format(built));

        static IEnumerable<string> Format(IEnumerable<Diagnostic> diagnostics) => diagnostics.Select(d => d.ToString()).Order();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_constant_is_reported_once_with_its_first_use(bool hasLibrary)
    {
        using var test = new ApplicationTest();
        if (hasLibrary)
        {
            test.Add("Library", ProjectRole.Library, "");
        }

        var users = Enumerable
            .Range(10, 40)
            .Select(n => ($"C{n}.cs", $$"""class C{{n}} { void M(HttpClient c) => c.GetAsync(Nodes.Get("{{n}}")); }"""));
        var program = """
            WebApplication.CreateBuilder(args).Build().Run();
            static class Nodes { public static string Get(string n) => $"http://10.0.0.{n}/"; }
            """;
        test.Add("Web", ProjectRole.Host, program, users);

        var diagnostic = Assert.Single(await test.BuildAsync("Web"), d => d.Id == "SPOF1002");

        Assert.Contains("C10 uses the fixed IP address '10.0.0.10'", diagnostic.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_exception_is_thrown_after_all_other_items_are_analyzed()
    {
        var results = new ConcurrentBag<int>();

        var error = Assert.Throws<AggregateException>(() =>
            ParallelAnalysis.Run(Enumerable.Range(0, 100), item => results.Add(1 / item), ReferenceBag.EmptyCompilation, Token)
        );

        Assert.IsType<DivideByZeroException>(Assert.Single(error.InnerExceptions));
        Assert.Equal(99, results.Count);
    }

    [Fact]
    public void Cancellation_is_not_reported_as_an_error_of_a_rule()
    {
        using var cancellation = new CancellationTokenSource();

        Assert.ThrowsAny<OperationCanceledException>(() =>
            ParallelAnalysis.Run([cancellation], Cancel, ReferenceBag.EmptyCompilation, cancellation.Token)
        );

        static void Cancel(CancellationTokenSource source)
        {
            source.Cancel();
            source.Token.ThrowIfCancellationRequested();
        }
    }
}
