using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class MissedExceptionCodeFixTests
{
    [Fact]
    public async Task The_fallback_also_catches_the_exception_that_the_client_throws()
    {
        var solution = new FixSolution(new UnprotectedClientCodeFix()).AddHost(
            """
            var rates = Refit.RestService.ForGenerated<IRates>("http://rates");
            builder.Build().MapGet("/", async () => { try { return await rates.Find(); } catch (HttpRequestException) { return "1"; } });
            """,
            """interface IRates { [Refit.Get("/latest")] Task<string> Find(); }"""
        );

        Assert.Contains(
            "catch (Exception ex) when (ex is HttpRequestException or Refit.ApiRequestException)",
            await solution.FixAllAsync(),
            StringComparison.Ordinal
        );
    }
}
