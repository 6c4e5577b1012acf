using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Failures;

/// <summary>Builds a web program around a class, and names what one failed call leaves behind in it.</summary>
internal static class FailureProgram
{
    public const string Recovers = "";
    public const string ProcessEnds = "SPOF5009";
    public const string WorkEnds = "SPOF5010";
    public const string FailureIsKept = "SPOF3016";
    public const string WorkIsLost = "SPOF5011";

    /// <summary>Returns the warnings about lasting failures. <c>Feed.ReadAsync</c> sends an HTTP request.</summary>
    public static async Task<List<Diagnostic>> AnalyzeAsync(string types, string setup = "")
    {
        var diagnostics = await new RuleTest { Analyzer = new DefaultRulesAnalyzer() }.RunAsync(
            $$"""
            using System.Collections.Concurrent;
            using System.Threading.Channels;
            using Microsoft.EntityFrameworkCore;
            using Microsoft.Extensions.Caching.Memory;
            using Microsoft.Extensions.Options;
            using Polly;
            var builder = WebApplication.CreateBuilder(args);
            {{setup}}
            builder.Build().Run();
            static class Feed { public static Task<string> ReadAsync() => new HttpClient().GetStringAsync("http://feed"); }
            {{types}}
            """
        );
        return
        [
            .. diagnostics.Where(d =>
                d is { Id: ProcessEnds or WorkEnds or FailureIsKept or WorkIsLost, Severity: DiagnosticSeverity.Warning }
            ),
        ];
    }

    public static async Task<string> FindOutcomeAsync(string types, string setup = "") =>
        string.Join(" ", (await AnalyzeAsync(types, setup)).Select(diagnostic => diagnostic.Id));

    /// <summary>Returns a background service whose <c>ExecuteAsync</c> has the token <c>end</c>.</summary>
    public static string CreateWorker(string body, string members = "", string parameters = "") =>
        $$"""
            class Watch({{parameters}}) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken end) { {{body}} }
                {{members}}
            }
            """;
}
