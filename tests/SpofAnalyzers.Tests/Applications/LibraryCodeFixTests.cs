using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Applications;

public sealed class LibraryCodeFixTests : IDisposable
{
    private const string Address = "https://rates.harborbank.net/";

    private const string Rates = $$"""
        public static class Setup
        {
            public static void AddRates(this IServiceCollection services, IConfiguration configuration) =>
                services.AddHttpClient("rates", client => client.BaseAddress = new Uri("{{Address}}"));
        }
        """;

    private readonly ApplicationTest _test = new();

    public void Dispose() => _test.Dispose();

    [Theory]
    [InlineData(1, "builder.Configuration", "Web0/appsettings.json")]
    [InlineData(2, "builder.Configuration", "Library/Code.cs")]
    [InlineData(1, """builder.Configuration.GetSection("Rates")""", "Library/Code.cs")]
    public async Task An_address_moves_to_the_host_only_if_every_caller_finds_it_there(int hosts, string argument, string file)
    {
        _test.Add("Library", ProjectRole.Library, Rates);
        for (var i = 0; i < hosts; i++)
        {
            AddHost($"Web{i}", $"builder.Services.AddRates({argument});", "{}");
        }

        var changes = await new ApplicationFixTest(_test).FixAsync("Library", "SPOF1001", new HardCodedEndpointCodeFix());

        Assert.Equal(file, Assert.Single(changes, change => change.Value.Contains(Address, StringComparison.Ordinal)).Key);
    }

    [Fact]
    public async Task A_connection_string_is_fixed_in_the_settings_of_the_host()
    {
        const string Library = """
            public static class Setup
            {
                public static void AddCache(this IServiceCollection services, IConfiguration configuration) =>
                    services.AddSingleton(StackExchange.Redis.ConnectionMultiplexer.Connect(configuration["Redis"]));
            }
            """;
        _test.Add("Library", ProjectRole.Library, Library);
        AddHost("Web", "builder.Services.AddCache(builder.Configuration);", """{ "Redis": "10.20.4.17:6379" }""");

        var changes = await new ApplicationFixTest(_test).FixAsync("Library", "SPOF2008", new RedisBlocksStartupCodeFix());

        Assert.Contains("abortConnect=false", changes["Web/appsettings.json"], StringComparison.Ordinal);
    }

    private void AddHost(string name, string setup, string settings) =>
        _test.Add(
            name,
            ProjectRole.Host,
            $"var builder = WebApplication.CreateBuilder(args);\n{setup}\nbuilder.Build().Run();",
            ("appsettings.json", settings)
        );
}
