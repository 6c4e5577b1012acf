using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Search;
using SpofAnalyzers.Tests.Facts;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Search;

/// <summary>A query that reaches a limit reports an unknown result, never an absent one.</summary>
public sealed class QueryLimitTests
{
    private const int WithinLimit = FlowLimits.MaxDepth / 2;
    private const int BeyondLimit = FlowLimits.MaxDepth + 1;

    [Theory]
    [InlineData(10, 5, true)]
    [InlineData(10, 11, false)]
    [InlineData(FlowLimits.MaxSteps * 2, FlowLimits.MaxSteps + 1, null)]
    public void A_search_through_a_cycle_terminates(int length, int wanted, bool? found) =>
        Assert.Equal(found, new FlowSearch<int>([0], node => [(node + 1) % length]).Any(node => node == wanted));

    [Theory]
    [InlineData(WithinLimit, "", nameof(CallOutcome.Propagates))]
    [InlineData(WithinLimit, "catch (HttpRequestException) { }", nameof(CallOutcome.Substitutes))]
    [InlineData(BeyondLimit, "catch (HttpRequestException) { }", nameof(CallOutcome.Unknown))]
    public void A_handler_beyond_the_limit_makes_the_outcome_unknown(int calls, string handler, string outcome)
    {
        var client = ClientCode.ExtractSingleClient(
            $$"""
            class Rates
            {
                async Task Start() { try { await M0(); } {{handler}} finally { } }
                {{Repeat(calls, i => $"Task M{i}() => M{i + 1}();")}}
                Task M{{calls}}() => new HttpClient().GetStringAsync("https://rates.acme.com/");
            }
            """
        );
        Assert.Equal(outcome, Assert.Single(client.Calls).Outcome.ToString());
    }

    [Theory]
    [InlineData(WithinLimit, true)]
    [InlineData(BeyondLimit, null)]
    public void A_builder_that_is_passed_beyond_the_limit_may_get_resilience(int calls, bool? hasRetry)
    {
        var client = ClientCode.ExtractSingleClient(
            $$"""
            static class Setup
            {
                static void Add(IServiceCollection services) => M0(services.AddHttpClient("rates"));
                {{Repeat(calls, i => $"static void M{i}(IHttpClientBuilder b) => M{i + 1}(b);")}}
                static void M{{calls}}(IHttpClientBuilder b) => b.AddStandardResilienceHandler();
            }
            """
        );
        Assert.Equal((true, hasRetry), (client.Resilience.IsPresentOrUnknown, client.Resilience.HasRetry));
    }

    [Theory]
    [InlineData(WithinLimit, "https://rates.acme.com/")]
    [InlineData(BeyondLimit, null)]
    public void An_address_beyond_the_limit_is_unknown_with_a_reason(int locals, string? text)
    {
        var address = FactProbe.ResolveAddress(
            $"var v0 = \"https://rates.acme.com/\"; {Repeat(locals, i => $"var v{i + 1} = v{i};")} Sink.Use(v{locals});"
        );
        Assert.Equal((text, text is null), (address.Text, address.UnknownReason is not null));
    }

    [Theory]
    [InlineData(WithinLimit, "", true)]
    [InlineData(WithinLimit, "Second(); First();", false)]
    [InlineData(FlowLimits.MaxSteps, "Second(); First();", false)]
    public void A_caller_beyond_the_limit_may_reverse_the_order_of_setup_calls(int callers, string lastCaller, bool isKnown)
    {
        var token = TestContext.Current.CancellationToken;
        var (context, files) = ClientCode.CreateContext(
            FactOptions.Default,
            $$"""
            class Setup
            {
                void First() => Console.Beep();
                void Second() => Console.Beep();
                void Both() { First(); Second(); }
                {{Repeat(callers, i => $"void M{i}() => Second();")}}
                void Last() { {{lastCaller}} }
            }
            """
        );
        var calls = SyntaxNameIndex.Get(files[0], token).GetCalls("Beep");
        Assert.Equal(isKnown, SetupCalls.RunsAfter(calls[1], calls[0], context, token));
    }

    private static string Repeat(int count, Func<int, string> code) => string.Join("\n", Enumerable.Range(0, count).Select(code));
}
