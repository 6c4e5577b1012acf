using Spof.Model;

namespace Spof.Tool.Tests.Joins;

public sealed class UnreadProxyTests
{
    [Theory]
    [InlineData("other/caddy-proxy", DependencyStrength.Hard)]
    [InlineData("other/blog", DependencyStrength.Unknown)]
    public async Task A_proxy_requires_the_program_that_its_variable_names(string image, DependencyStrength expected)
    {
        var scan = await new SmallSystem()
            .AddProgram("desk", "", """app.MapGet("/", () => "open");""")
            .AddFile(
                "compose.yml",
                $$"""
                services:
                  desk: { image: acme/desk }
                  edge: { image: {{image}}, ports: ["80:80"], environment: ["SITE_SERVER=desk:8080"] }
                """
            )
            .ScanAsync();

        var call = Assert.Single(scan.System.Targets[0].Dependencies, d => d.From.EndsWith("/edge", StringComparison.Ordinal));
        Assert.Equal(expected, call.Strength);
    }
}
