using Spof.Model;
using static Spof.Linking.Tests.TestModels;

namespace Spof.Linking.Tests;

public sealed class EditionTests
{
    [Theory]
    [InlineData("Berths Invoices Common", "db", "split")]
    [InlineData("Berths Common", "db", "single split")]
    [InlineData("Berths Invoices Common", "reports", "single split")]
    public void A_program_that_combines_the_others_and_has_their_store_is_an_edition(
        string libraries,
        string store,
        string expected
    )
    {
        var system = LinkAll(
            [
                CreateProgram("Mooring", "Berths Common"),
                CreateProgram("Billing", "Invoices Common"),
                CreateProgram("Harbor", libraries),
                .. "Berths Invoices Common".Split(' ').Select(name => CreateProject(name, ProjectKind.Library)),
            ],
            CreateTarget(
                "split",
                CreateContainer("mooring", "acme/mooring"),
                CreateContainer("billing", "acme/billing"),
                CreateContainer("db", "postgres")
            ),
            CreateTarget("single", CreateContainer("harbor", "acme/harbor"), CreateContainer(store, "postgres"))
        );

        Assert.Equal(expected, string.Join(' ', system.AnalyzedTargets.Select(t => t.Id)));
        Assert.Empty(system.UnjoinedPrograms);
    }

    [Theory]
    [InlineData("demo", "demo-game", "acme/game", "tides", false)]
    [InlineData("demo", "demo-game", "acme/game", "demo-game", true)]
    [InlineData("demo", "demo-db", "postgres", "tides", true)]
    [InlineData("front", "card-generator", "acme/cards", "tides", true)]
    public void A_separate_demo_that_the_system_never_addresses_is_only_listed(
        string folder,
        string name,
        string image,
        string calledHost,
        bool isAnalyzed
    )
    {
        var system = LinkAll(
            [CreateProject("Mooring")],
            CreateTarget("main", CreateContainer("mooring", "acme/mooring", ("Peer", "http://" + calledHost))),
            CreateTarget(folder, CreateContainer(name, image))
        );

        Assert.Equal(isAnalyzed, system.AnalyzedTargets.Any(t => t.Id == folder));
    }

    private static CodeProject CreateProgram(string name, string libraries) =>
        CreateProject(name) with
        {
            References = [.. libraries.Split(' ').Select(library => CreateProject(library).Path)],
        };

    private static TargetDeclaration CreateTarget(string folder, params ContainerDeclaration[] containers)
    {
        var at = CreateEvidence(file: $"k8s/{folder}/all.yaml");
        return CreateCluster(containers.Select(c => CreateWorkload(c.Name, containers: c) with { At = at })) with { Id = folder };
    }

    private static SystemModel LinkAll(CodeProject[] projects, params TargetDeclaration[] targets) =>
        Linker.Link(
            new CodeModel { Projects = [.. projects] },
            new ManifestModel { Targets = [.. targets] },
            new LinkOptions { SystemName = "shop" }
        );
}
