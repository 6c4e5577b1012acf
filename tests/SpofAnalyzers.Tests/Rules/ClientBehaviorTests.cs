using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Tests that the endpoint, database and HTTP rules do not depend on how a client or its address is written.</summary>
public sealed class ClientBehaviorTests
{
    private const string Handler = ".AddStandardResilienceHandler()";
    private const string Defaults = "void AddDefaults() => services.ConfigureHttpClientDefaults(c => c" + Handler + ");";
    private const string Open = "using (var c = new NpgsqlConnection(settings[\"Db\"])) await c.OpenAsync();";

    [Theory]
    [InlineData(1, "var url = \"https://api.tides.io/a?b\"; url += text;")]
    [InlineData(1, "string url; if (text == \"\") url = \"https://api.tides.io/a\"; else url = \"https://api.tides.io/b\";")]
    [InlineData(2, "var url = text switch { \"\" => \"https://api.tides.io/\", _ => \"https://api.winds.io/\" };")]
    [InlineData(1, "var url = string.Format(null, CompositeFormat.Parse(\"https://api.tides.io/{0}\"), text);")]
    [InlineData(1, "var b = new StringBuilder(); b.Append(\"https://api.tides.io\").Append(text); var url = b.ToString();")]
    [InlineData(1, "var url = new UriBuilder { Host = \"api.tides.io\", Query = text }.Uri;")]
    [InlineData(1, "var url = \"https://api.tides.io/{id}\".Replace(\"{id}\", text);")]
    [InlineData(1, "var url = \"https://api.tides.io/a\"; await http.GetAsync(\"https://api.tides.io/b\");")]
    [InlineData(1, "var url = text; Use(text); Use(\"https://api.tides.io\"); void Use(string a) => http.BaseAddress = new(a);")]
    [InlineData(0, "var url = \"https://api.tides.io/\"; if (settings[\"Tides\"] is { } other) url = other;")]
    [InlineData(0, "var url = \"https://api.\"; url += text;")]
    [InlineData(0, "var url = \"https://{id}.tides.io/\".Replace(\"{id}\", text);")]
    [InlineData(
        0,
        "var url = text; http.BaseAddress = new(\"https://api.tides.io\"); if (text != \"\") http.BaseAddress = new(text);"
    )]
    public Task Each_host_that_no_setting_can_change_is_reported_once(int count, string statements) =>
        VerifyAsync("SPOF1001", count, "", statements + " await http.GetAsync(url);");

    [Theory]
    [InlineData(1, "", "factory.CreateClient(\"tides\")")]
    [InlineData(1, "", "factory.CreateClient(text)")]
    [InlineData(1, "", "factory.CreateClient()")]
    [InlineData(1, "", "http")]
    [InlineData(1, "services.AddHttpClient(\"winds\")" + Handler + ";", "factory.CreateClient(\"tides\")")]
    [InlineData(0, "services.AddHttpClient(\"winds\")" + Handler + ";", "factory.CreateClient(text)")]
    [InlineData(0, "services.AddHttpClient(args[0])" + Handler + ";", "factory.CreateClient(\"tides\")")]
    [InlineData(0, "services.AddHttpClient(string.Empty)" + Handler + ";", "factory.CreateClient()")]
    [InlineData(0, "services.AddHttpClient(\"\")" + Handler + ";", "http")]
    [InlineData(0, Defaults + "AddDefaults();", "http")]
    [InlineData(1, Defaults + "AddDefaults();", "new HttpClient()")]
    [InlineData(1, Defaults + "if (builder.Environment.IsDevelopment()) AddDefaults();", "http")]
    public Task The_pipeline_of_a_call_decides_even_if_its_address_is_unknown(int count, string setup, string client) =>
        VerifyAsync("SPOF3001", count, setup, $"await {client}.GetAsync(text);");

    [Theory]
    [InlineData(1, "await new HttpClient().GetAsync(text); await new HttpClient().GetAsync(text);")]
    [InlineData(1, "try { await http.GetAsync(text); } catch (HttpRequestException) { throw; }")]
    [InlineData(1, "for (var page = 0; page < 9; page++) { await http.GetAsync(text + page); await Task.Delay(9); }")]
    [InlineData(0, "var task = http.GetAsync(text); try { await task; } catch (HttpRequestException) { }")]
    [InlineData(1, "await http.GetAsync($\"https://{text}/token\");")]
    [InlineData(0, "await Retry(Read); Task Read() => http.GetAsync(text);")]
    public Task Only_a_retry_or_a_fallback_protects_a_call(int count, string statements) =>
        VerifyAsync("SPOF3001", count, "", statements);

    [Theory]
    [InlineData(0, "HttpRequestException", "")]
    [InlineData(1, "HttpIOException", "")]
    [InlineData(0, "HttpIOException", "if (!response.IsSuccessStatusCode) continue;")]
    public Task A_counted_loop_retries_only_if_a_failure_leads_to_the_next_attempt(int count, string exception, string test) =>
        VerifyAsync(
            "SPOF3001",
            count,
            "",
            $$"""
            for (var attempt = 0; attempt < 4; attempt++)
            {
                try
                {
                    var response = await http.GetAsync(text);
                    {{test}}
                    break;
                }
                catch ({{exception}}) when (attempt < 3)
                {
                    await Task.Delay(100);
                }
            }
            """
        );

    [Theory]
    [InlineData(0, "services.AddHealthChecks().AddAsyncCheck(\"tides\", async () => { await Ping(); return default; });")]
    [InlineData(1, "builder.Build().MapGet(\"/ping\", Ping);")]
    public Task A_health_check_needs_no_retries(int count, string use) =>
        VerifyAsync("SPOF3001", count, use + " Task Ping() => new HttpClient().GetAsync(args[0]);", "");

    [Theory]
    [InlineData(1, "", Open + Open)]
    [InlineData(2, "", Open + "await new NpgsqlConnection(settings[\"Other\"]).OpenAsync();")]
    [InlineData(1, "services.AddNpgsqlDataSource(args[0]);", Open)]
    [InlineData(1, "services.AddDbContext<DbContext>(o => o.UseNpgsql(settings[\"Db\"]));", Open)]
    [InlineData(1, "services.AddDbContext<DbContext>(o => o.UseNpgsql(settings[\"Db\"], n => n.EnableRetryOnFailure()));", Open)]
    [InlineData(
        0,
        "services.AddNpgsqlDataSource(args[0]).AddDbContext<DbContext>(o => o.UseNpgsql(n => n.EnableRetryOnFailure()));",
        ""
    )]
    [InlineData(0, Open, "")]
    [InlineData(0, "", "await Retry(async () => { " + Open + " });")]
    [InlineData(1, "", "await new SqlConnection(text).OpenAsync();")]
    [InlineData(
        0,
        "",
        "await new SqlConnection(text) { RetryLogicProvider = SqlConfigurableRetryFactory.CreateFixedRetryProvider(new()) }.OpenAsync();"
    )]
    public Task Each_database_without_retries_is_reported_once(int count, string setup, string statements) =>
        VerifyAsync("SPOF2003", count, setup, statements);

    private static async Task VerifyAsync(string rule, int warningCount, string setup, string handler)
    {
        var found = await new RuleTest
        {
            Analyzer = new FactRulesAnalyzer(),
            Others = [new DefaultRulesAnalyzer()],
            Rule = rule,
        }.RunAsync(
            $$"""
            using System.Text;
            using Microsoft.Data.SqlClient;
            using Microsoft.EntityFrameworkCore;
            using Npgsql;

            var builder = WebApplication.CreateBuilder(args);
            var services = builder.Services.AddHttpClient();
            var settings = builder.Configuration;
            {{setup}}
            builder.Build().MapGet("/", async (string text, HttpClient http, IHttpClientFactory factory) => { {{handler}} });

            static async Task Retry(Func<Task> action)
            {
                for (var attempt = 0; ; attempt++)
                {
                    try { await action(); return; } catch (Exception) when (attempt < 5) { await Task.Delay(500); }
                }
            }
            """
        );
        Assert.Equal(warningCount, found.Count(diagnostic => diagnostic.Severity == DiagnosticSeverity.Warning));
    }
}
