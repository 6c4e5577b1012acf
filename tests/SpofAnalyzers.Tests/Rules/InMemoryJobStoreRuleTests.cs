using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class InMemoryJobStoreRuleTests
{
    private const string Hangfire = """
        using System;
        namespace Hangfire
        {
            public interface IGlobalConfiguration { }
            public abstract class JobStorage { public static JobStorage Current { get; set; } }
            public static class HangfireExtensions
            {
                public static Microsoft.Extensions.DependencyInjection.IServiceCollection AddHangfire(
                    this Microsoft.Extensions.DependencyInjection.IServiceCollection services, Action<IGlobalConfiguration> configuration) => services;
                public static IGlobalConfiguration UseInMemoryStorage(this IGlobalConfiguration configuration) => configuration;
                public static IGlobalConfiguration UseMemoryStorage(this IGlobalConfiguration configuration) => configuration;
                public static IGlobalConfiguration UseSqlServerStorage(this IGlobalConfiguration configuration, string name) => configuration;
                public static IGlobalConfiguration UseStorage(this IGlobalConfiguration configuration, JobStorage storage) => configuration;
                public static IGlobalConfiguration UseColouredLog(this IGlobalConfiguration configuration) => configuration;
            }
        }
        namespace Hangfire.InMemory { public class InMemoryStorage : JobStorage { } public class InMemoryStorageOptions { } }
        """;

    private static string CreateProgram(string services, string types = "") =>
        $$"""
            using Quartz;
            using Hangfire;
            var builder = WebApplication.CreateBuilder(args);
            {{services}}
            builder.Build().Run();
            {{types}}
            abstract class PriceRefresh : IJob { public abstract ValueTask Execute(IJobExecutionContext context, CancellationToken token); }
            abstract class SendInvoices : IJob { public abstract ValueTask Execute(IJobExecutionContext context, CancellationToken token); }
            static class Other { public static IGlobalConfiguration UseInMemoryStorage(this string name) => null!; }
            """;

    private static RuleTest Test =>
        new()
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4006",
            Libraries = [("Hangfire.Core", Hangfire)],
        };

    [Theory]
    [InlineData("InMemoryStorage storage; storage = [|new()|]; JobStorage.Current = storage;")]
    [InlineData("InMemoryStorage storage; InMemoryStorageOptions options; options = new();")]
    public Task A_target_typed_creation_is_reported_only_if_it_creates_the_store(string services) =>
        Test.VerifyAsync("using Hangfire.InMemory;\n" + CreateProgram(services));

    [Theory]
    [InlineData("builder.Services.AddHangfire(c => c.[|UseInMemoryStorage|]());")]
    [InlineData("builder.Services.AddHangfire(c => c.[|UseMemoryStorage|]());")]
    [InlineData("builder.Services.AddHangfire(c => c.UseColouredLog().[|UseInMemoryStorage|]());")]
    [InlineData("builder.Services.AddHangfire(c => { c.UseColouredLog(); c.[|UseInMemoryStorage|](); });")]
    [InlineData("builder.Services.AddHangfire(c => c.UseStorage([|new Hangfire.InMemory.InMemoryStorage()|]));")]
    [InlineData("JobStorage.Current = [|new Hangfire.InMemory.InMemoryStorage()|];")]
    [InlineData("if (args.Length == 0) { builder.Services.AddHangfire(c => c.[|UseInMemoryStorage|]()); }")]
    [InlineData("builder.Services.AddQuartz(q => q.[|UseInMemoryStore|]());")]
    [InlineData("builder.Services.AddQuartz(q => { q.UseDefaultThreadPool(2); q.[|UseInMemoryStore|](); });")]
    public async Task Explicit_in_memory_stores_are_a_warning(string services)
    {
        await Test.VerifyAsync(CreateProgram(services));
        Assert.All(await Test.RunAsync(CreateProgram(services)), d => Assert.Equal(DiagnosticSeverity.Warning, d.Severity));
    }

    [Theory]
    [InlineData("builder.Services.[|AddQuartz|]();")]
    [InlineData("builder.Services.[|AddQuartz|](q => q.AddJob<SendInvoices>(j => j.WithIdentity(\"invoices\")));")]
    [InlineData("builder.Services.[|AddQuartz|](q => { q.AddJob<SendInvoices>(j => { }); q.AddJob<PriceRefresh>(j => { }); });")]
    public async Task Quartz_without_a_store_is_a_suggestion(string services)
    {
        await Test.VerifyAsync(CreateProgram(services));
        Assert.All(await Test.RunAsync(CreateProgram(services)), d => Assert.Equal(DiagnosticSeverity.Info, d.Severity));
    }

    [Theory]
    [InlineData("builder.Services.AddHangfire(c => c.UseSqlServerStorage(\"jobs\"));")]
    [InlineData("if (builder.Environment.IsDevelopment()) { builder.Services.AddHangfire(c => c.UseInMemoryStorage()); }")]
    [InlineData(
        "builder.Services.AddHangfire(c => { if (builder.Environment.IsDevelopment()) { c.UseInMemoryStorage(); } else { c.UseSqlServerStorage(\"jobs\"); } });"
    )]
    [InlineData(
        "builder.Services.AddHangfire(c => { if (args.Length > 0) { c.UseInMemoryStorage(); } else { c.UseSqlServerStorage(\"jobs\"); } });"
    )]
    [InlineData(
        "var useInMemory = args.Length > 0; builder.Services.AddHangfire(c => { if (useInMemory) { c.UseInMemoryStorage(); } });"
    )]
    [InlineData("\"x\".UseInMemoryStorage();")]
    [InlineData("builder.Services.AddQuartz(q => q.UsePersistentStore(s => s.UseClustering()));")]
    [InlineData(
        "builder.Services.AddQuartz(q => { if (args.Length > 0) { q.UseInMemoryStore(); } else { q.UsePersistentStore(s => { }); } });"
    )]
    [InlineData(
        "var settings = new System.Collections.Specialized.NameValueCollection { [\"quartz.jobStore.type\"] = \"Quartz.Impl.AdoJobStore.JobStoreTX, Quartz\" }; builder.Services.AddQuartz(settings);"
    )]
    public Task Other_stores_are_not_reported(string services) => Test.VerifyAsync(CreateProgram(services));

    [Theory]
    [InlineData("q.UsePersistentStore(s => { }); q.[|ScheduleJob<IJob>|](t => t.StartNow());")]
    [InlineData("""q.UsePersistentStore(s => { }); q.ScheduleJob<IJob>(t => t.WithIdentity("bills").StartNow());""")]
    public Task The_defaults_of_a_persistent_Quartz_store_that_repeat_jobs_are_reported(string setup) =>
        Test.VerifyAsync(CreateProgram($"builder.Services.AddQuartz(q => {{ {setup} }});"));

    [Fact]
    public Task A_store_from_configuration_is_recognized() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4006",
            Libraries = [("Hangfire.Core", Hangfire)],
            AdditionalFiles =
            [
                (
                    "appsettings.json",
                    """{ "Quartz": { "quartz.jobStore.type": "Quartz.Impl.AdoJobStore.JobStoreTX, Quartz" } }"""
                ),
            ],
        }.VerifyAsync(CreateProgram("builder.Services.AddQuartz();"));

    [Fact]
    public async Task The_message_names_the_scheduler_and_what_is_lost() =>
        Assert.Equal(
            "Hangfire keeps its jobs in process memory ('UseInMemoryStorage'). Enqueued and scheduled jobs are lost on restart. Use persistent storage (for example, package Hangfire.SqlServer).",
            Assert
                .Single(await Test.RunAsync(CreateProgram("builder.Services.AddHangfire(c => c.UseInMemoryStorage());")))
                .GetMessage()
        );
}
