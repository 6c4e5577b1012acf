using Spof.Tool.Tests;
using Spof.Tool.Tests.Proving;
using static Spof.Tool.Tests.Proving.ProofFolder;

namespace Spof.EndToEnd.Tests.Proving;

/// <summary>Runs a loop through an outage, before and after its code fix.</summary>
[EndToEnd]
public sealed class BackgroundWorkTests
{
    private const string Rates = "api.exchangerate.host";

    private const string Loop = """
        while (!stop.IsCancellationRequested)
        {
            await clients.CreateClient("rates").GetStringAsync("/v1/rate", stop);
            await Task.Delay(100, stop);
        }
        """;

    [LongFact]
    public Task A_crash_is_confirmed_and_the_fix_prevents_it() => AssertFailsUntilFixedAsync(Loop, "SPOF5009", "crashed with");

    [LongFact]
    public Task A_silent_end_is_confirmed_and_the_fix_prevents_it() =>
        AssertFailsUntilFixedAsync($"try {{ {Loop} }} catch (Exception) {{ }}", "SPOF5010", "did not call it again");

    private static async Task AssertFailsUntilFixedAsync(string work, string rule, string outcome)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only on Linux does a program trust the certificate of a stub.");
        using var shop = CreateShop(work);
        await shop.BuildAsync();

        var (beforeCode, before) = await shop.ProveAsync(Rates);
        await shop.RunAsync("fix", rule, "--write");
        await shop.BuildAsync();
        var (afterCode, after) = await shop.ProveAsync(Rates);

        Assert.Equal((1, 0), (beforeCode, afterCode));
        Assert.Equal("fails confirmed", GetVerdicts(before, "background Poller", Rates));
        Assert.Contains(outcome, before.ToJsonString(), StringComparison.Ordinal);
        Assert.DoesNotContain("refuted", before.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal("works confirmed", GetVerdicts(after, "background Poller", Rates));
    }

    private static ProofFolder CreateShop(string work) =>
        new ProofFolder(
            $$"""
            builder.Services.AddHttpClient("rates", client => client.BaseAddress = new Uri("https://{{Rates}}"));
            builder.Services.AddHostedService<Poller>();
            var app = builder.Build();
            app.MapGet("/hours", () => "9 to 5");
            app.Run();

            class Poller(IHttpClientFactory clients) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    {{work}}
                }
            }
            """
        ).Add(".spof/prove.yml", $"stubs: {{ {Rates}: [{{ request: GET /v1/*, body: '2' }}] }}");
}
