using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Search;

/// <summary>Code around the callers of a method applies to the remote call inside it.</summary>
public sealed class CallerChainTests
{
    [Theory]
    [InlineData(
        "async Task Run(IHandler<int> h) { try { await h.Handle(); } catch (Exception) { } }",
        nameof(CallOutcome.Substitutes),
        false
    )]
    [InlineData(
        "async Task Run(IHandler<long> h) { try { await h.Handle(); } catch (Exception) { } }",
        nameof(CallOutcome.Propagates),
        false
    )]
    [InlineData(
        "async Task Run<T>(IHandler<T> h) { try { await h.Handle(); } catch (Exception) { } }",
        nameof(CallOutcome.Propagates),
        false
    )]
    [InlineData(
        "async Task Run(Rates r, int[] all) { foreach (var i in all) { try { await r.Handle(); return; } catch (Exception) { } } }",
        nameof(CallOutcome.Substitutes),
        true
    )]
    [InlineData(
        "async Task Run(Rates r, int[] all) { foreach (var i in all) { try { await r.Handle(); } catch (Exception) { } } }",
        nameof(CallOutcome.Substitutes),
        false
    )]
    public void Only_callers_that_reach_the_method_affect_the_outcome(string caller, string outcome, bool isRetried)
    {
        var client = ClientCode.ExtractSingleClient(
            $$"""
            interface IHandler<T> { Task Handle(); }
            class Rates : IHandler<int> { public Task Handle() => new HttpClient().GetStringAsync("https://rates.acme.com/"); }
            class Caller { {{caller}} }
            """
        );
        var call = Assert.Single(client.Calls);
        Assert.Equal((outcome, isRetried), (call.Outcome.ToString(), call.IsInResiliencePipeline));
    }
}
