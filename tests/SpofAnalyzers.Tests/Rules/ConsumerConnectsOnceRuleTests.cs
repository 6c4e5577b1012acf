using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class ConsumerConnectsOnceRuleTests
{
    [Theory]
    [InlineData(true, "try { await Listen(await Dial()); } catch (Exception e) { Console.WriteLine(e); }")]
    [InlineData(true, "_ = Task.Run(async () => await Listen(await Dial()));")]
    [InlineData(true, "try { await Listen(services.GetRequiredService<IConnection>()); } catch { }")]
    [InlineData(false, "await Listen(await Dial());")]
    [InlineData(false, "try { await Dial(); } catch { }")]
    [InlineData(false, "var line = await Dial(); try { await Listen(line); } catch { }")]
    [InlineData(false, "try { await Listen(await Dial()); } catch (OperationCanceledException) { }")]
    [InlineData(false, "try { await Listen(await Dial()); } catch { throw; }")]
    [InlineData(false, "try { await Listen(await Dial()); } catch { Environment.Exit(1); }")]
    [InlineData(false, "try { await Listen(await Dial()); } catch { await ExecuteAsync(stop); }")]
    [InlineData(false, "while (true) { try { await Listen(await Dial()); return; } catch { await Task.Delay(1000); } }")]
    [InlineData(false, "_ = new Timer(async _ => { try { await Listen(await Dial()); } catch { } }, null, 0, 1000);")]
    public Task A_consumer_that_ignores_its_only_failure_to_connect_is_reported(bool isReported, string body) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3018" }.VerifyAsync(
            isReported,
            $$"""
            using RabbitMQ.Client;
            WebApplication.CreateBuilder(args).Services.AddHostedService<Radio>();
            class {{(isReported ? "[|Radio|]" : "Radio")}}(IServiceProvider services) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop) { {{body}} }
                static Task<IConnection> Dial() => new ConnectionFactory().CreateConnectionAsync();
                static async Task Listen(IConnection line) => await (await line.CreateChannelAsync()).BasicConsumeAsync("calls", true, null!);
            }
            """
        );
}
