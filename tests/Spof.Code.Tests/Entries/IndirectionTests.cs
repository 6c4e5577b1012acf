namespace Spof.Code.Tests.Entries;

/// <summary>A dependency is found behind mediators, containers and options, also if their packages are missing.</summary>
public sealed class IndirectionTests
{
    private const string Messages = """
        public record Count : IRequest<object?>;
        public class Counter(NpgsqlDataSource ships) : IRequestHandler<Count, object?>
        {
            public Task<object?> Handle(Count request, CancellationToken token) => ships.CountAsync();
        }
        public class NoMediator : ISender
        {
            public Task<T> Send<T>(IRequest<T> request, CancellationToken token = default) => Task.FromResult(default(T)!);
        }
        """;

    [Theory]
    [InlineData("TryAddScoped", " Ships")]
    [InlineData("AddScoped", "")]
    public async Task The_mediator_of_a_library_replaces_only_a_default_registration(string method, string expected) =>
        Assert.StartsWith(
            $"GET /:{expected}\nstart-up:",
            await Harbour.NeedsAsync(
                $"services.{method}<ISender, NoMediator>();",
                """app.MapGet("/", (ISender sender) => sender.Send(new Count()));""",
                Messages,
                ("Usings.cs", "global using Microsoft.Extensions.DependencyInjection.Extensions;")
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Autofac_passes_a_connection_string_to_a_constructor() =>
        Assert.Equal(
            "GET /: Cargo\nstart-up:",
            await Harbour.NeedsAsync(
                """
                var container = new Autofac.ContainerBuilder();
                container.RegisterType<Hold>().As<IHold>().WithParameter("text", settings.GetConnectionString("Cargo"));
                """,
                """app.MapGet("/", (IHold hold) => hold.OpenAsync());""",
                """
                public interface IHold { Task OpenAsync(); }
                public class Hold(string text) : IHold { public Task OpenAsync() => new NpgsqlConnection(text).OpenAsync(); }
                """
            )
        );

    [Fact]
    public async Task A_setup_class_gives_options_their_address() =>
        Assert.Equal(
            "GET /: Cargo\nstart-up:",
            await Harbour.NeedsAsync(
                "services.ConfigureOptions<HoldSetup>();",
                """app.MapGet("/", (IOptions<Hold> hold) => new NpgsqlConnection(hold.Value.Target).OpenAsync());""",
                """
                public class Hold { public string Target { get; set; } = ""; }
                public class HoldSetup(IConfiguration settings) : IConfigureOptions<Hold>
                {
                    public void Configure(Hold options) => options.Target = settings["Hold:Cargo"]!;
                }
                """,
                ("Usings.cs", "global using Microsoft.Extensions.Options;")
            )
        );

    [Theory]
    [InlineData("Cargo", "Cargo, Cargo (Soft)")]
    [InlineData("Spare", "Cargo (Soft), Spare (Soft)")]
    public async Task A_second_client_is_a_fallback_only_if_its_address_differs(string key, string expected) =>
        Assert.Equal(
            $"GET /: {expected}\nstart-up:",
            await Harbour.NeedsAsync(
                "",
                """app.MapGet("/", async (First first, Second second) => { try { await first.OpenAsync(); } catch { await second.OpenAsync(); } });""",
                $$"""
                public class First(IConfiguration settings) { public Task OpenAsync() => new NpgsqlConnection(settings["Cargo"]).OpenAsync(); }
                public class Second(IConfiguration settings) { public Task OpenAsync() => new NpgsqlConnection(settings["{{key}}"]).OpenAsync(); }
                """
            )
        );

    [Fact]
    public async Task A_default_method_of_a_Refit_interface_runs_in_the_process() =>
        Assert.Equal(
            "GET /: berths (Soft)\nstart-up:",
            await Harbour.NeedsAsync(
                """services.AddRefitClient<IBerths>().ConfigureHttpClient(c => c.BaseAddress = new Uri("http://berths"));""",
                """app.MapGet("/", (IBerths berths) => berths.CountOrZeroAsync());""",
                """
                public interface IBerths
                {
                    [Get("/count")] Task<int> CountAsync();
                    async Task<int> CountOrZeroAsync() { try { return await CountAsync(); } catch { return 0; } }
                }
                """,
                ("Usings.cs", "global using Refit;")
            )
        );

    [Fact]
    public async Task A_health_endpoint_selects_its_check_among_many()
    {
        var others = Enumerable.Range(0, 12).Select(index => $$""".AddCheck<Probe>("n{{index}}", tags: ["t{{index}}"])""");

        Assert.Equal(
            "start-up:\nGET /last: Ships\nGET /none:",
            await Harbour.NeedsAsync(
                $"services.AddHealthChecks(){string.Concat(others)};",
                """
                app.MapHealthChecks("/last", new() { Predicate = check => check.Tags.Contains("t11") });
                app.MapHealthChecks("/none", new() { Predicate = check => check.Tags.Contains("t12") });
                """,
                """
                public class Probe(NpgsqlDataSource ships) : IHealthCheck
                {
                    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken token)
                    {
                        await ships.CountAsync();
                        return HealthCheckResult.Healthy();
                    }
                }
                """,
                ("Usings.cs", "global using Microsoft.Extensions.Diagnostics.HealthChecks;")
            )
        );
    }
}
