namespace Spof.Code.Tests.EntryPoints;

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
            await SampleWebApp.DescribeDependenciesAsync(
                $"services.{method}<ISender, NoMediator>();",
                """app.MapGet("/", (ISender sender) => sender.Send(new Count()));""",
                Messages,
                ("Usings.cs", "global using Microsoft.Extensions.DependencyInjection.Extensions;")
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("int", " Ships")]
    [InlineData("string", "")]
    public async Task A_type_selects_the_keyed_service_that_has_it_as_its_key(string key, string expected) =>
        Assert.StartsWith(
            $"GET /:{expected}\n",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddKeyedScoped<IStep, Query>(typeof(int)).AddKeyedScoped<IStep, Idle>(typeof(string));",
                $"""app.MapGet("/", (IServiceProvider provider) => provider.GetRequiredKeyedService<IStep>(typeof({key})).RunAsync());""",
                """
                public interface IStep { Task RunAsync(); }
                public class Query(NpgsqlDataSource ships) : IStep { public Task RunAsync() => ships.CountAsync(); }
                public class Idle : IStep { public Task RunAsync() => Task.CompletedTask; }
                """
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Autofac_passes_a_connection_string_to_a_constructor() =>
        Assert.Equal(
            "GET /: Cargo\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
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
            await SampleWebApp.DescribeDependenciesAsync(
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
            await SampleWebApp.DescribeDependenciesAsync(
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
            await SampleWebApp.DescribeDependenciesAsync(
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

    [Theory]
    [InlineData("", " (Soft)")]
    [InlineData("when (e.StatusCode == StatusCode.Unavailable)", " (Unknown)")]
    public async Task A_filter_for_one_gRPC_status_covers_only_some_outages(string filter, string level) =>
        Assert.Equal(
            $"GET /: berths{level}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                """services.AddGrpcClient<Berths.BerthsClient>(o => o.Address = new Uri("http://berths"));""",
                $$"""app.MapGet("/", async (Berths.BerthsClient berths) => { try { await berths.CountAsync(new()); } catch (RpcException e) {{filter}} { } });""",
                "",
                ("Usings.cs", "global using Grpc.Core;")
            )
        );

    [Theory]
    [InlineData("Results.Ok(new { Data = db.Crates.Where(crate => crate.Id > 0) })", " Cargo")]
    [InlineData("new Page(db.Crates.Skip(1))", " Cargo")]
    [InlineData("new Page(db.Crates.Skip(1)).GetHashCode()", "")]
    public async Task The_serializer_runs_a_query_inside_the_response(string response, string expected) =>
        Assert.Equal(
            $"GET /:{expected}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                """services.AddDbContext<Hold>(o => o.UseNpgsql(settings.GetConnectionString("Cargo")));""",
                $"""app.MapGet("/", (Hold db) => {response});""",
                """
                public record Crate(int Id);
                public record Page(IEnumerable<Crate> Items);
                public class Hold(DbContextOptions<Hold> options) : DbContext(options) { public DbSet<Crate> Crates => Set<Crate>(); }
                """
            )
        );

    [Theory]
    [InlineData("await Ledger.BookAsync()", 1)]
    [InlineData("await new LedgerClient().BookAsync()", 1)]
    [InlineData("await Task.FromResult(Ledger.Book())", 1)]
    [InlineData("await Task.FromResult(Ledger.Name)", 0)]
    public async Task A_call_into_a_missing_package_is_unknown(string call, int expected)
    {
        var project = await SampleWebApp.ReadAsync("", $"""app.MapGet("/", async () => {call});""", "");

        Assert.Equal(expected, project.Entries.Sum(entry => entry.Unknowns.Length));
    }

    [Theory]
    [InlineData("Store", "s3", "Ships if Store is s3")]
    [InlineData("Admin:Code", "harbour77", "Ships")]
    [InlineData("Admin:Password", "harbour", "Ships")]
    public async Task A_condition_keeps_no_literal_that_may_be_a_secret(string key, string literal, string expected) =>
        Assert.Equal(
            $"GET /: {expected}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $$"""app.MapGet("/", async (NpgsqlDataSource ships) => { if (settings["{{key}}"] == "{{literal}}") await ships.CountAsync(); });"""
            )
        );

    [Fact]
    public async Task A_health_endpoint_selects_its_check_among_many()
    {
        var others = Enumerable.Range(0, 12).Select(index => $$""".AddCheck<Probe>("n{{index}}", tags: ["t{{index}}"])""");

        Assert.Equal(
            "start-up:\nGET /last: Ships\nGET /none:",
            await SampleWebApp.DescribeDependenciesAsync(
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
