using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class Spof4001UseTests
{
    [Theory]
    [InlineData(true, "string", "_held[truck] = given;", "_held.TryRemove(truck, out var pass) ? pass : null")]
    [InlineData(false, "string", "_held[truck] = given;", "_held.TryRemove(truck, out _)")]
    [InlineData(true, "TaskCompletionSource", "_held[truck] = given;", "_held[truck].TrySetResult()")]
    [InlineData(false, "TaskCompletionSource", "_held[correlationId] = given;", "_held[truck].TrySetResult()")]
    [InlineData(true, "List<Action>", "_held.GetOrAdd(truck, _ => new()).AddRange(given);", "_held[truck]")]
    [InlineData(false, "Action", "_held[truck] = given;", "_held[truck]")]
    public Task Data_kept_for_another_request_is_state(bool isReported, string value, string first, string second) =>
        new RuleTest { Analyzer = new FactRulesAnalyzer(), Rule = "SPOF4001" }.VerifyAsync(
            isReported,
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<Gate>();
            class Gate
            {
                private readonly System.Collections.Concurrent.ConcurrentDictionary<string, {{value}}> [|_held|] = new();
                public void First(string truck, string correlationId, {{value}} given) { {{first}} }
                public object? Second(string truck) => {{second}};
            }
            """
        );

    [Theory]
    [InlineData(
        false,
        "readonly Dictionary<string, int> _messageAttempts = []; public bool Over(string id) => ++_messageAttempts[id] > 3;"
    )]
    [InlineData(
        true,
        "readonly Dictionary<string, int> [|_loginAttempts|] = []; public bool Over(string id) => ++_loginAttempts[id] > 3;"
    )]
    [InlineData(
        false,
        "readonly Channel<Box> _seen = Channel.CreateBounded<Box>(new BoundedChannelOptions(9) { FullMode = BoundedChannelFullMode.DropWrite }); public void Put(Box b) => _seen.Writer.TryWrite(b);"
    )]
    [InlineData(
        true,
        "readonly Channel<Box> [|_seen|] = Channel.CreateBounded<Box>(9); public void Put(Box b) => _seen.Writer.TryWrite(b);"
    )]
    [InlineData(
        false,
        "readonly Dictionary<string, Box> _cache = []; public Box Of(Box b) => _cache.TryGetValue(b.Id, out var known) ? known : _cache[b.Id] = b;"
    )]
    [InlineData(
        true,
        "readonly Dictionary<string, Box> [|_cache|] = []; public void Put(Box b) => _cache[b.Id] = b; public Box Of(string id) => _cache[id];"
    )]
    public Task Data_that_can_be_lost_without_harm_is_not_state(bool isReported, string members) =>
        new RuleTest { Analyzer = new FactRulesAnalyzer(), Rule = "SPOF4001" }.VerifyAsync(
            isReported,
            $$"""
            using System.Threading.Channels;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<Yard>();
            record Box(string Id, string Owner);
            class Yard { {{members}} }
            """
        );

    [Theory]
    [InlineData(false, "take(new(\"day\"));")]
    [InlineData(true, "while (Console.ReadLine() is { } crew) take(new(crew));")]
    public Task A_callback_is_startup_code_unless_it_is_called_later(bool isReported, string calls) =>
        new RuleTest { Analyzer = new FactRulesAnalyzer(), Rule = "SPOF4001" }.VerifyAsync(
            isReported,
            $$"""
            Shift.Ask(plan => Shift.Now = plan);
            record Plan(string Crew);
            static class Shift
            {
                public static Plan? [|Now|];
                public static int Crews() => Now is null ? 0 : 1;
                public static void Ask(Action<Plan> take) { {{calls}} }
            }
            """
        );
}
