using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Tests.Facts;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Search;

/// <summary>A catch block has the same effect around an HTTP call and around a database call.</summary>
public sealed class CatchBlockTests
{
    /// <summary>
    /// The code after the try block, and whether the method fails. OUTAGE is a placeholder for the client's exception type.
    /// </summary>
    public static TheoryData<string, bool> Handlers =>
        new()
        {
            { "catch (OUTAGE) { return 0; }", false },
            { "catch (Exception e) { Log.Error(e, \"down\"); return 0; }", false },
            { "catch (Exception e) { Log.Warning(e, \"down\"); return 0; }", false },
            { "catch (Exception) { failed = true; } if (!failed) { throw new InvalidOperationException(); } return 0;", false },
            { "catch (Exception e) { Log.Warning(e, \"down\"); throw; }", true },
            { "catch (Exception e) { Fail(e); return 0; }", true },
            { "catch (Exception) { failed = true; } if (failed) { throw new InvalidOperationException(); } return 0;", true },
            { "catch (DivideByZeroException) { return 0; }", true },
            { "catch (Exception e) when (e is ArgumentException) { return 0; }", true },
        };

    [Theory]
    [MemberData(nameof(Handlers))]
    public void A_catch_block_determines_whether_an_HTTP_failure_propagates(string handler, bool fails)
    {
        var source = CreateSource(
            "await new HttpClient().GetStringAsync(\"https://rates.acme.com/\");",
            handler,
            "HttpRequestException"
        );
        var outcome = Assert.Single(ClientCode.ExtractSingleClient(source).Calls).Outcome;
        Assert.NotEqual(CallOutcome.Unknown, outcome);
        Assert.Equal(fails, outcome != CallOutcome.Substitutes);
    }

    [Theory]
    [InlineData("return HealthCheckResult.Unhealthy(e.Message);", nameof(CallOutcome.Substitutes))]
    [InlineData("throw new InvalidOperationException(e.Message);", nameof(CallOutcome.Rethrows))]
    public void A_health_check_that_reports_a_failure_does_not_fail(string handler, string outcome)
    {
        var client = ClientCode.ExtractSingleClient(
            $$"""
            using Microsoft.Extensions.Diagnostics.HealthChecks;
            class RatesCheck
            {
                async Task<HealthCheckResult> Check()
                {
                    try { await new HttpClient().GetAsync("https://rates.acme.com/"); return HealthCheckResult.Healthy(); }
                    catch (Exception e) { {{handler}} }
                }
            }
            """
        );
        Assert.Equal(outcome, Assert.Single(client.Calls).Outcome.ToString());
    }

    private static string CreateSource(string call, string handler, string exception) =>
        $$"""
            static class Log
            {
                public static void Error(Exception e, string text) => Console.WriteLine(text + e);
                public static void Warning(Exception e, string text) => Console.WriteLine(text + e);
            }

            class Rates
            {
                static void Fail(Exception e) => throw new InvalidOperationException("down", e);

                async Task<int> Count()
                {
                    var failed = false;
                    try { {{call}} return 1; }
                    {{handler.Replace("OUTAGE", exception, StringComparison.Ordinal)}}
                }
            }
            """;
}
