using Spof.Model;
using static Spof.Linking.Tests.TestModels;

namespace Spof.Linking.Tests;

public sealed class SharedTraitTests
{
    private static readonly CodeProject[] Programs =
    [
        CreateProgram("Mooring", "Tides:Url", "HarborUrl", "PilotUrl", "Cache:Host") with
        {
            Configuration = [new("appsettings.json", null, [CreateSetting("Urls", "http://*:5100")])],
            Entries = [new(EntryKind.Health, "GET /afloat", [], null, [])],
        },
        CreateProgram("Billing", "Bank:Url", "Cache:Host"),
    ];

    [Theory]
    [InlineData("Tides__Url HarborUrl", 80, "/", true)]
    [InlineData("Tides__Url", 5100, "/", true)]
    [InlineData("ASPNETCORE_ENVIRONMENT", 5100, "/afloat", true)]
    [InlineData("ASPNETCORE_ENVIRONMENT", 80, "/afloat", false)]
    [InlineData("Tides__Url Cache__Host", 80, "/", false)]
    [InlineData("Tides__Url HarborUrl Bank__Url", 80, "/", false)]
    [InlineData("HarborUrl PilotUrl", 80, "/", false)]
    [InlineData("Tides__Url HarborUrl Cms__Theme Cms__Language", 80, "/", false)]
    public void A_dotnet_workload_runs_the_only_program_with_two_of_its_traits(
        string variables,
        int port,
        string probe,
        bool isJoined
    )
    {
        var container = CreateContainerWith("x", variables) with
        {
            Ports = [port],
            Probes = [new(false, probe, CreateEvidence())],
        };

        Assert.Equal(isJoined ? "x code:Mooring" : "", ListJoins(container));
    }

    [Fact]
    public void A_program_that_fits_two_images_is_joined_to_neither() =>
        Assert.Equal(
            "",
            ListJoins(CreateContainerWith("x", "Tides__Url HarborUrl"), CreateContainerWith("y", "Tides__Url HarborUrl"))
        );

    [Fact]
    public void A_program_that_has_a_workload_gets_no_second_one() =>
        Assert.DoesNotContain(
            "x code:Mooring",
            ListJoins(CreateContainerWith("x", "Tides__Url HarborUrl"), CreateContainerWith("mooring", "A")),
            StringComparison.Ordinal
        );

    private static CodeProject CreateProgram(string name, params string[] keys) =>
        CreateProject(name, ProjectKind.Web, [.. keys.Select(key => CreateConfiguredDependency(key))]);

    private static ContainerDeclaration CreateContainerWith(string name, string variables) =>
        CreateContainer(name, "acme/" + name, [.. variables.Split(' ').Select(key => (key, "1"))]);

    private static string ListJoins(params ContainerDeclaration[] containers)
    {
        var system = Linker.Link(
            new CodeModel { Projects = [.. Programs] },
            new ManifestModel { Targets = [CreateCluster(containers.Select(c => CreateWorkload(c.Name, containers: c)))] },
            new LinkOptions { SystemName = "shop" }
        );
        return string.Join('|', system.Targets[0].Components.SelectMany(c => c.Projects, (c, project) => $"{c.Name} {project}"));
    }
}
