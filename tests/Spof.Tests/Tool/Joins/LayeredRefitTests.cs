using Spof.Model;

namespace Spof.Tool.Tests.Joins;

public sealed class LayeredRefitTests
{
    private const string Library = """
        using Microsoft.Extensions.DependencyInjection;

        public interface IRates { [Refit.Get("/latest")] Task<string> GetAsync(); }

        public static class Setup
        {
            public static void AddRates(this IServiceCollection services)
            {
                services.AddHttpClient("rates");
                services.AddSingleton(p => Refit.RestService.For<IRates>(p.GetRequiredService<IHttpClientFactory>().CreateClient("rates")));
            }
        }
        """;

    [Theory]
    [InlineData("HttpRequestException", DependencyStrength.Hard)]
    [InlineData("Refit.ApiRequestException", DependencyStrength.Soft)]
    public async Task A_client_that_a_library_wraps_throws_the_exceptions_of_Refit(string caught, DependencyStrength expected)
    {
        var route =
            $$"""app.MapGet("/", async (IRates rates) => { try { return await rates.GetAsync(); } catch ({{caught}}) { return "1"; } });""";
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddRates();", route, "", "Refit@16.4.0")
            .AddLibrary("parts", Library, "desk");

        var entries = (await system.ScanAsync()).System.Projects.SelectMany(project => project.Entries);

        Assert.Equal(expected, Assert.Single(entries.Single(entry => entry.Name == "GET /").Needs).Level);
    }
}
