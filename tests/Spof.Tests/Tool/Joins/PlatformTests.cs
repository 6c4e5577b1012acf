using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests problems that only the combination of several declarations shows.</summary>
public sealed class PlatformTests
{
    [Theory]
    [InlineData("http://stock:8080", FindingLevel.Warning)]
    [InlineData("https://stock.default.svc.cluster.local", FindingLevel.Warning)]
    [InlineData("http://stock", null)]
    public async Task A_call_must_use_a_port_of_the_Service(string address, FindingLevel? expected)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("stock", 2)
            .AddProgram("desk", "", $"""app.MapGet("/", () => new HttpClient().GetStringAsync("{address}/count"));""");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF7017"))?.Level);
    }

    [Fact]
    public async Task A_finding_lists_the_services_that_cannot_restart_with_their_own_fix()
    {
        const string Wait =
            "initContainers: [{ name: wait, image: busybox, command: [sh, -c, 'until nc -z stock 80; do sleep 1; done'] }]";
        var system = new SmallSystem()
            .Deploy("desk", 2, pod: Wait)
            .Deploy("stock", 1)
            .AddObject(
                "v1",
                "Service",
                "public",
                "spec: { type: LoadBalancer, selector: { app: stock }, ports: [{ port: 80 }] }"
            );

        var finding = Assert.Single(await system.GetSinglePointsAsync(), f => f.NodeName == "stock");

        Assert.Equal("desk", Assert.Single(finding.CannotRestart!.Services));
        Assert.Contains("init container", finding.Fix, StringComparison.Ordinal);
    }
}
