using Spof.Model;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies that the name of a workload does not clear a finding silently.</summary>
public sealed class NameGuessTests
{
    [Theory]
    [InlineData("fleet-booking")]
    [InlineData("fleet-maintenance")]
    [InlineData("photo-backup")]
    [InlineData("ski-jump")]
    public async Task A_declared_ingress_takes_precedence_over_the_name(string name)
    {
        var system = new SmallSystem()
            .Deploy(name, 1)
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "web",
                $"spec: {{ defaultBackend: {{ service: {{ name: {name}, port: {{ number: 80 }} }} }} }}"
            );

        Assert.Equal(FindingLevel.Error, (await system.GetFindingAsync("SPOF7001"))?.Level);
    }

    [Theory]
    [InlineData("# no settings", 0)]
    [InlineData("entryPoints: [{ name: photos, match: { node: photo-backup }, tier: 1 }]", 1)]
    public async Task A_guess_is_shown_and_can_be_overruled(string settings, int exitCode)
    {
        using var folder = new TemporaryFolder()
            .WithFile("compose.prod.yaml", "services:\n  photo-backup: { image: acme/photos, ports: ['80:80'], restart: always }")
            .WithFile("spof.yml", settings);

        var (code, text, _) = await ShopFixture.RunAsync("scan", folder.Root);

        Assert.Equal(exitCode, code);
        Assert.Equal(exitCode == 0, text.Contains("Assumed from the name not to serve users", StringComparison.Ordinal));
    }
}
