using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class CachedFailureRuleTests
{
    [Theory]
    [InlineData(
        true,
        "Singleton",
        "readonly Lazy<Task<IConnection>> [|_line|] = new(() => new ConnectionFactory().CreateConnectionAsync());"
    )]
    [InlineData(
        false,
        "Scoped",
        "readonly Lazy<Task<IConnection>> _line = new(() => new ConnectionFactory().CreateConnectionAsync());"
    )]
    [InlineData(
        true,
        "Scoped",
        "static readonly Lazy<Task<string>> [|Chart|] = new(() => new HttpClient().GetStringAsync(\"http://charts\"), LazyThreadSafetyMode.PublicationOnly);"
    )]
    [InlineData(
        false,
        "Singleton",
        "readonly Lazy<IConnection> _line = new(() => new ConnectionFactory().CreateConnectionAsync().Result, LazyThreadSafetyMode.PublicationOnly);"
    )]
    [InlineData(
        false,
        "Singleton",
        "Lazy<Task<IConnection>> _line = new(Dial); void Reset() => _line = new(Dial); static Task<IConnection> Dial() => new ConnectionFactory().CreateConnectionAsync();"
    )]
    [InlineData(
        true,
        "Singleton",
        "Lazy<Task<IConnection>>? [|_line|]; Task<IConnection> Get() => (_line ??= new(() => new ConnectionFactory().CreateConnectionAsync())).Value;"
    )]
    [InlineData(
        false,
        "Singleton",
        "Lazy<Task<IConnection>>? _line; void Reset() => _line = null; Task<IConnection> Get() => (_line ??= new(() => new ConnectionFactory().CreateConnectionAsync())).Value;"
    )]
    [InlineData(false, "Singleton", "readonly Lazy<HttpClient> _http = new(() => new HttpClient());")]
    public Task A_lazy_call_cached_for_the_process_lifetime_is_reported(bool isReported, string lifetime, string members) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3016" }.VerifyAsync(
            isReported,
            $$"""
            using RabbitMQ.Client;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.Add{{lifetime}}<Radio>();
            class Radio { {{members}} }
            """
        );
}
