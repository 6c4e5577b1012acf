using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class WorkerStopsHostRuleTests
{
    [Theory]
    [InlineData(true, "await gauge.Read();")]
    [InlineData(true, "await log.SaveChangesAsync(end);")]
    [InlineData(true, "try { await gauge.Read(); } catch (OperationCanceledException) { }")]
    [InlineData(false, "try { await gauge.Read(); } catch (Exception e) { Console.WriteLine(e); }")]
    [InlineData(true, "await source.CreateCommand().ExecuteNonQueryAsync(end);")]
    [InlineData(false, "source.CreateCommand().CreateParameter();")]
    [InlineData(false, "_ = gauge.Read();")]
    [InlineData(false, "await Task.Delay(5, end);")]
    [InlineData(true, "try { await gauge.Read(); } catch (HttpRequestException) { }")]
    [InlineData(true, "try { await gauge.Read(); } catch (Exception e) when (e is not OperationCanceledException) { }")]
    [InlineData(true, "try { await gauge.Read(); } catch (OperationCanceledException) { throw; } catch { }")]
    [InlineData(true, "try { await gauge.Read(); } catch (OperationCanceledException) { break; } catch { }")]
    [InlineData(false, "try { await gauge.Read(); } catch (OperationCanceledException) { } catch { }")]
    [InlineData(false, "try { await gauge.Read(); } catch when (!end.IsCancellationRequested) { }")]
    [InlineData(false, "try { await gauge.Read(); } catch when (end.IsCancellationRequested) { throw; } catch { }")]
    [InlineData(
        false,
        "try { await gauge.Read(); } catch (Exception e) when (e is not OperationCanceledException || !end.IsCancellationRequested) { }"
    )]
    [InlineData(
        false,
        "try { await gauge.Read(); } catch (OperationCanceledException) { if (end.IsCancellationRequested) break; } catch { }"
    )]
    [InlineData(false, "try { await log.SaveChangesAsync(end); } catch (OperationCanceledException) { break; } catch { }")]
    public Task A_loop_that_does_not_handle_a_remote_failure_is_reported(bool isReported, string round) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF5009" }.VerifyAsync(
            isReported,
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            interface IGauge { Task Read(); }
            class Gauge(HttpClient http) : IGauge { public Task Read() => http.GetAsync("level"); }
            class Watch(IGauge gauge, Microsoft.EntityFrameworkCore.DbContext log, System.Data.Common.DbDataSource source) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken end) { [|while|] (!end.IsCancellationRequested) { {{round}} } }
            }
            """
        );
}
