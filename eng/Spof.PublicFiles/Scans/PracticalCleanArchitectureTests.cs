using Spof.Model;

namespace Spof.PublicFiles.Scans;

/// <summary>Scans three systems in one repository whose manifests use the same names.</summary>
public sealed class PracticalCleanArchitectureTests
{
    [Fact]
    public async Task The_three_systems_are_assessed_separately()
    {
        var targets = (await Corpus.ScanAsync("practical-clean-architecture"))
            .System.Targets.Where(t => t is { Role: TargetRole.Analyzed, Kind: TargetKind.Kubernetes })
            .ToArray();

        Assert.Equal(["k8s:src/Microservices", "k8s:src/ModularMonolith", "k8s:src/Monolith"], targets.Select(t => t.Id));
        Assert.Equal([1, 1, 1], targets.Select(t => t.Components.Count(c => c.Name.EndsWith("-db", StringComparison.Ordinal))));
        Assert.DoesNotContain(targets[1].Components, c => c.Name.Contains("auditlog", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_address_does_not_resolve_to_a_service_of_another_system()
    {
        var modular = (await Corpus.ScanAsync("practical-clean-architecture")).System.Targets.Single(t =>
            t.Id == "k8s:src/ModularMonolith"
        );

        Assert.Contains(modular.Unlinked, u => u.Text == "modularmonolith-notificationserver");
    }
}
