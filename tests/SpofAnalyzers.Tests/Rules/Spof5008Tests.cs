using System.Globalization;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class Spof5008Tests
{
    private const string Shop = """
        using Microsoft.AspNetCore.Mvc;
        using Microsoft.EntityFrameworkCore;
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddControllers();
        builder.Services.AddDbContext<Store>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Orders")));
        builder.Services.AddHttpClient<Offers>(c => c.BaseAddress = new Uri(builder.Configuration["Offers"]!));
        var app = builder.Build();
        app.MapGet("/about", () => "A shop");
        app.[|MapGet|]("/offers", (Offers offers) => offers.TodayAsync());
        app.[|MapPost|]("/orders", async (Offers offers, Store store) =>
        {
            await store.SaveChangesAsync();
            try { return await offers.TodayAsync(); }
            catch (Exception) { return "none today"; }
        });
        app.MapControllers();
        app.Run();
        public class Store(DbContextOptions<Store> options) : DbContext(options);
        public class Offers(HttpClient http) { public Task<string> TodayAsync() => http.GetStringAsync("today"); }
        [Route("stock")]
        public class StockController(Store store) : ControllerBase
        {
            [HttpPut] public Task<int> [|Save|]() => store.SaveChangesAsync();
            [HttpGet] public string Help() => "Put it here";
        }
        """;

    private static readonly RuleTest Test = new() { Analyzer = new OptInRulesAnalyzer(), Rule = "SPOF5008" };

    [Fact]
    public Task Only_routes_with_dependencies_have_a_note() => Test.VerifyAsync(Shop);

    [Fact]
    public async Task The_note_distinguishes_hard_from_soft_dependencies() =>
        Assert.Equal(
            [
                "GET /offers requires 'Offers'",
                "POST /orders requires 'ConnectionStrings:Orders'. It has a soft dependency on 'Offers'",
                "PUT /stock requires 'ConnectionStrings:Orders'",
            ],
            (await Test.RunAsync(Shop)).Select(d => d.GetMessage(CultureInfo.InvariantCulture).Split(". Run 'spof routes'")[0])
        );
}
