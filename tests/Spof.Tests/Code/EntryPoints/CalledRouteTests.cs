using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests that a call records the route of the called program, as far as the code shows it.</summary>
public sealed class CalledRouteTests
{
    [Theory]
    [InlineData("http.GetStringAsync(\"tides\")", "GET /tides")]
    [InlineData("http.GetStringAsync($\"tides/{port}?days=2\")", "GET /tides/{port}")]
    [InlineData("http.GetStringAsync($\"{Start}/{port}\")", "GET /tides/{port}")]
    [InlineData("http.PostAsJsonAsync(\"/tides\", port)", "POST /tides")]
    [InlineData("http.SendAsync(new HttpRequestMessage(HttpMethod.Delete, \"tides/old\"))", "DELETE /tides/old")]
    [InlineData("http.GetStringAsync(port)", null)]
    [InlineData("http.GetStringAsync(\"\")", null)]
    public async Task Method_and_path_are_read(string call, string? expected)
    {
        using var repository = new Repository()
            .AddFile(
                "Pier.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .AddFile(
                "Program.cs",
                $$"""
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddHttpClient<Almanac>(c => c.BaseAddress = new Uri("http://almanac"));
                var app = builder.Build();
                app.MapGet("/{port}", (string port, Almanac almanac) => almanac.AskAsync(port));
                app.Run();
                public class Almanac(HttpClient http)
                {
                    private const string Start = "tides";
                    public Task AskAsync(string port) => {{call}};
                }
                """
            );

        var need = Assert
            .Single(Assert.Single((await repository.ReadAsync()).Projects).Entries, e => e.Name == "GET /{port}")
            .Needs;
        Assert.Equal(expected, Assert.Single(need).Route);
    }
}
