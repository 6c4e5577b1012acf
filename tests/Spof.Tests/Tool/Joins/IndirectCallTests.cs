using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystemParts;

namespace Spof.Tool.Tests.Joins;

/// <summary>A call counts for the route that causes it, also through a library, an event or a counter.</summary>
public sealed class IndirectCallTests
{
    private const string Registration = "builder.Services.AddHttpClient<Mail>();";

    [Theory]
    [InlineData("SaveChangesInterceptor", "db.SaveChangesAsync()", DependencyStrength.Unknown)]
    [InlineData("SaveChangesInterceptor", "db.Rows.CountAsync()", null)]
    [InlineData("DbConnectionInterceptor", "db.Rows.CountAsync()", DependencyStrength.Unknown)]
    public async Task An_interceptor_may_run_with_the_calls_of_a_context(
        string baseType,
        string call,
        DependencyStrength? expected
    )
    {
        const string Setup = """
            builder.Services.AddScoped<Audit>();
            builder.Services.AddDbContext<Db>((all, db) => db.UseNpgsql("Host=db").AddInterceptors(all.GetService<Audit>()));
            """;
        var method =
            baseType == "SaveChangesInterceptor"
                ? "int SavedChanges(SaveChangesCompletedEventData data, int rows) => mail.SendAsync().Result.Length;"
                : "void ConnectionOpened(DbConnection db, ConnectionEndEventData data) => mail.SendAsync().Wait();";
        var types = $$"""
            {{MailClient}}
            class Row;
            class Db : DbContext { public DbSet<Row> Rows { get; set; } }
            class Audit(Mail mail) : {{baseType}} { public override {{method}} }
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Registration + Setup,
                $"""app.MapGet("/", (Db db) => {call});""",
                types,
                "Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .AddUsings(
                "desk",
                "Microsoft.EntityFrameworkCore",
                "Microsoft.EntityFrameworkCore.Diagnostics",
                "System.Data.Common"
            );

        Assert.Equal(expected, await GetStrengthOfMailAsync(system));
    }

    [Theory]
    [InlineData("foreach (Func<Task> handler in Placed.GetInvocationList()) await handler();", DependencyStrength.Unknown)]
    [InlineData("var handlers = Placed; await handlers();", DependencyStrength.Unknown)]
    [InlineData("if (Placed is { } handlers) await handlers();", DependencyStrength.Unknown)]
    [InlineData("if (Placed != null) await Task.Yield();", null)]
    public async Task A_copy_of_an_event_may_call_its_handlers(string raise, DependencyStrength? expected)
    {
        const string Routes = """
            app.Services.GetService<Orders>().Placed += () => app.Services.GetService<Mail>().SendAsync();
            app.MapGet("/", (Orders orders) => orders.PlaceAsync());
            """;
        var orders = $$"""class Orders { public event Func<Task> Placed; public async Task PlaceAsync() { {{raise}} } }""";
        var system = new SmallSystem().AddProgram(
            "desk",
            Registration + "builder.Services.AddSingleton<Orders>();",
            Routes,
            MailClient + orders
        );

        Assert.Equal(expected, await GetStrengthOfMailAsync(system));
    }

    [Theory]
    [InlineData("", "sent == 0 ? Results.StatusCode(502) : Results.Ok()", DependencyStrength.Hard)]
    [InlineData("sent++;", "sent == 0 ? Results.StatusCode(502) : Results.Ok()", DependencyStrength.Soft)]
    [InlineData("", "Results.Ok(sent)", DependencyStrength.Soft)]
    public async Task A_count_of_successes_stays_zero_during_an_outage(string handler, string result, DependencyStrength expected)
    {
        var routes = $$"""
            app.MapGet("/", async (Mail mail, string[] users) => { var sent = await SendAllAsync(mail, users); return {{result}}; });
            static async Task<int> SendAllAsync(Mail mail, string[] users)
            {
                var sent = 0;
                foreach (var user in users)
                {
                    try { await mail.SendAsync(); sent++; } catch { {{handler}} }
                }

                return sent;
            }
            """;

        Assert.Equal(
            expected,
            await GetStrengthOfMailAsync(new SmallSystem().AddProgram("desk", Registration, routes, MailClient))
        );
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("""app.MapGet("/all", (Mail mail) => mail.ListAsync());""", FindingLevel.Warning)]
    public async Task An_unused_method_of_a_client_needs_no_retries(string route, FindingLevel? expected)
    {
        const string Routes = """
            app.MapGet("/", async (Mail mail) =>
            {
                for (var attempt = 1; ; attempt++)
                {
                    try { return await mail.SendAsync(); } catch (HttpRequestException) when (attempt < 4) { await Task.Delay(200); }
                }
            });
            """;
        var client = MailClient.Replace("}", """public Task<string> ListAsync() => http.GetStringAsync("all"); }""");

        Assert.Equal(
            expected,
            (await new SmallSystem().AddProgram("desk", Registration, Routes + route, client).GetFindingAsync("SPOF3001"))?.Level
        );
    }

    [Fact]
    public async Task A_command_on_the_intercepted_connection_reaches_no_other_database()
    {
        const string Setup = """builder.Services.AddDbContext<Db>(db => db.UseNpgsql("Host=db").AddInterceptors(new Audit()));""";
        const string Routes = """
            app.MapGet("/", (Db db) => db.SaveChangesAsync());
            app.MapGet("/archive", () => new Npgsql.NpgsqlConnection("Host=archive").Open());
            """;
        const string Types = """
            class Db : DbContext;
            class Audit : DbConnectionInterceptor
            {
                public override void ConnectionOpened(DbConnection db, ConnectionEndEventData data) => db.CreateCommand().ExecuteNonQuery();
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Routes, Types, "Npgsql.EntityFrameworkCore.PostgreSQL")
            .AddUsings(
                "desk",
                "Microsoft.EntityFrameworkCore",
                "Microsoft.EntityFrameworkCore.Diagnostics",
                "System.Data.Common"
            );

        var route = await GetRootRouteAsync(system);

        Assert.Equal((1, 0), (route.Needs.Length, route.Unknowns.Length));
    }

    [Fact]
    public async Task A_route_confirms_the_unnamed_client_of_a_library_that_registers_a_named_one()
    {
        const string Library = """
            using Microsoft.Extensions.Configuration;
            using Microsoft.Extensions.DependencyInjection;
            public class Mail(IHttpClientFactory clients, IConfiguration settings)
            {
                public Task<string> SendAsync() => clients.CreateClient().GetStringAsync(settings["Mail:Url"] + "send");
            }
            public static class Setup
            {
                public static void AddMail(this IServiceCollection services) => services.AddScoped<Mail>().AddHttpClient("other");
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddMail();", MailRoute)
            .AddLibrary("parts", Library, "desk");

        Assert.Equal("GET /mail", (await system.GetFindingAsync("SPOF3001"))!.CallPath?.Entry);
    }

    private static async Task<DependencyStrength?> GetStrengthOfMailAsync(SmallSystem system) =>
        (await GetRootRouteAsync(system))
            .Needs.FirstOrDefault(need => need.Dependency.Contains("Mail", StringComparison.Ordinal))
            ?.Level;
}
