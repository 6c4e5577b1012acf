using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

/// <summary><c>dotnet format</c> repeats a request for each project, and prints "Unable to fix" for each answer without an action.</summary>
public sealed class FixAllTests
{
    private const string Connect = "StackExchange.Redis.ConnectionMultiplexer.Connect(\"redis\")";

    private readonly RedisBlocksStartupCodeFix _fix = new();

    [Fact]
    public async Task A_request_for_diagnostics_that_are_already_fixed_succeeds_and_changes_nothing()
    {
        var solution = new FixSolution(_fix).AddHost($"services.AddSingleton({Connect});");
        var diagnostics = await solution.GetDiagnosticsAsync();
        var fixedText = await solution.ApplyAsync((await RequestAsync(solution, diagnostics))!);

        var repeated = await RequestAsync(solution, diagnostics);

        Assert.NotNull(repeated);
        Assert.Equal(fixedText, await solution.ApplyAsync(repeated));
    }

    [Fact]
    public async Task Diagnostics_without_a_safe_edit_are_refused_once()
    {
        var solution = new FixSolution(_fix).AddHost($"{Connect}.GetDatabase().StringSet(\"a\", 1);");
        var diagnostics = await solution.GetDiagnosticsAsync();

        Assert.Null(await RequestAsync(solution, diagnostics));
        Assert.DoesNotContain("AbortOnConnectFail", await solution.ApplyAsync((await RequestAsync(solution, diagnostics))!));
    }

    private Task<CodeAction?> RequestAsync(FixSolution solution, List<Diagnostic> diagnostics) =>
        _fix.GetFixAllProvider()
            .GetFixAsync(
                new(
                    solution.Solution.Projects.First(),
                    _fix,
                    FixAllScope.Solution,
                    null,
                    _fix.FixableDiagnosticIds,
                    new KnownDiagnostics(diagnostics),
                    TestContext.Current.CancellationToken
                )
            );

    private sealed class KnownDiagnostics(IEnumerable<Diagnostic> diagnostics) : FixAllContext.DiagnosticProvider
    {
        public override Task<IEnumerable<Diagnostic>> GetAllDiagnosticsAsync(Project project, CancellationToken _) =>
            Task.FromResult(diagnostics);

        public override Task<IEnumerable<Diagnostic>> GetDocumentDiagnosticsAsync(Document document, CancellationToken _) =>
            Task.FromResult(diagnostics);

        public override Task<IEnumerable<Diagnostic>> GetProjectDiagnosticsAsync(Project project, CancellationToken _) =>
            Task.FromResult<IEnumerable<Diagnostic>>([]);
    }
}
