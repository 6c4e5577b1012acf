using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests sibling systems in one repository that use the same names.</summary>
public sealed class SiblingSystemTests
{
    private static CodeProject CreateOrdersProject(string system) =>
        TestModels.CreateProject("Orders") with
        {
            Id = $"code:{system}/src/Orders/Orders",
            Path = $"{system}/src/Orders/Orders.csproj",
        };

    private static TargetDeclaration CreateCluster(string system, BuildDeclaration? build = null) =>
        TestModels.CreateCluster([
            TestModels.CreateWorkload(
                "orders",
                containers: new ContainerDeclaration
                {
                    Name = "orders",
                    Image = "shop/orders:1",
                    ImageAt = TestModels.CreateEvidence("image: shop/orders:1", system + "/deploy/orders.yaml"),
                    Build = build,
                }
            ),
        ]) with
        {
            Id = "k8s:" + system,
            Name = system,
        };

    private static BuildDeclaration CreateBuild(string system) =>
        new(
            system,
            system + "/src/Orders/Dockerfile",
            "Orders",
            [],
            TestModels.CreateEvidence("build: .", system + "/compose.yaml"),
            null
        );

    private static string[] GetDeployedProjects(SystemModel system) =>
        [.. system.Targets.Select(t => t.Name + " " + string.Join(' ', t.Components.SelectMany(c => c.Projects)))];

    private static SystemModel Link(CodeProject[] projects, params TargetDeclaration[] targets) =>
        Linker.Link(
            new CodeModel { Projects = [.. projects] },
            new ManifestModel { Targets = [.. targets] },
            new LinkOptions { SystemName = "repository" }
        );

    [Fact]
    public void A_workload_runs_the_project_of_its_own_system() =>
        Assert.Equal(
            ["one code:one/src/Orders/Orders", "two code:two/src/Orders/Orders"],
            GetDeployedProjects(
                Link([CreateOrdersProject("one"), CreateOrdersProject("two")], CreateCluster("one"), CreateCluster("two"))
            )
        );

    [Fact]
    public void An_entry_assembly_resolves_to_the_project_of_the_system_that_builds_it() =>
        Assert.Equal(
            ["one code:one/src/Orders/Orders", "two code:two/src/Orders/Orders"],
            GetDeployedProjects(
                Link(
                    [CreateOrdersProject("one"), CreateOrdersProject("two")],
                    CreateCluster("one", CreateBuild("one")),
                    CreateCluster("two", CreateBuild("two"))
                )
            )
        );

    [Fact]
    public void A_build_of_the_same_image_applies_to_its_own_system()
    {
        var composeOfTwo = CreateCluster("two", CreateBuild("two")) with
        {
            Id = "compose:two",
            Name = "compose of two",
            Kind = TargetKind.Compose,
        };
        var composeOfOne = CreateCluster("one", CreateBuild("one")) with
        {
            Id = "compose:one",
            Name = "compose of one",
            Kind = TargetKind.Compose,
        };
        Assert.Equal(
            ["one code:one/src/Orders/Orders", "two code:two/src/Orders/Orders"],
            GetDeployedProjects(
                Link(
                    [CreateOrdersProject("one"), CreateOrdersProject("two")],
                    composeOfTwo,
                    composeOfOne,
                    CreateCluster("one"),
                    CreateCluster("two")
                )
            )[..2]
        );
    }

    [Fact]
    public void Neither_of_two_equally_near_projects_with_the_same_name_is_linked() =>
        Assert.Equal(
            ["elsewhere "],
            GetDeployedProjects(Link([CreateOrdersProject("one"), CreateOrdersProject("two")], CreateCluster("elsewhere")))[..1]
        );

    [Fact]
    public void Unresolved_calls_count_as_endpoints_in_the_target_that_runs_their_project()
    {
        var library = TestModels.CreateProject("Library", ProjectKind.Library) with
        {
            Load = new LoadQuality
            {
                Candidates = 6,
                Bound = 3,
                MatchedByName = 1,
            },
        };
        var one = CreateOrdersProject("one") with
        {
            Load = new LoadQuality { Candidates = 4, Bound = 3 },
            References = [library.Path],
        };
        var system = Link([one, CreateOrdersProject("two"), library], CreateCluster("one"), CreateCluster("two"));
        Assert.Equal([(0, 3), (0, 0)], system.Targets.Select(t => (t.Coverage.EndpointsResolved, t.Coverage.Endpoints)));
    }

    [Fact]
    public void A_project_that_a_sibling_system_runs_is_not_reported_as_missing()
    {
        var system = Link(
            [CreateOrdersProject("one"), CreateOrdersProject("two"), TestModels.CreateProject("Lonely")],
            CreateCluster("one"),
            CreateCluster("two")
        );
        Assert.All(system.Targets, t => Assert.Equal(["Lonely"], t.Unlinked.Select(u => u.Text)));
    }
}
