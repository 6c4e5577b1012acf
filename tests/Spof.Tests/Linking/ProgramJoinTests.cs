using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class ProgramJoinTests
{
    private static readonly SourcePosition SettingPosition = new("spof.yml", 2);

    private static readonly CodeProject[] Projects =
    [
        TestModels.CreateProject("Town.Mooring.WebApi"),
        TestModels.CreateProject("Town.Mooring.Billing.Service"),
        TestModels.CreateProject("Town.Mooring.MockBank"),
        TestModels.CreateProject("Seeder", ProjectKind.Console),
    ];

    [Theory]
    [InlineData("acme/mooring-webapi:1", "", "Town.Mooring.WebApi")]
    [InlineData("acme/mooring-api-prod", "", "Town.Mooring.WebApi")]
    [InlineData("acme/billing-api", "", "Town.Mooring.Billing.Service")]
    [InlineData("acme/payments-api", "", null)]
    [InlineData("acme/billing-ui", "", null)]
    [InlineData("acme/mock-billing", "", null)]
    [InlineData("acme/mooring-webapi", "cd /app ; dotnet Town.Mooring.Billing.Service.dll", "Town.Mooring.Billing.Service")]
    [InlineData("acme/all", "/app/Seeder && exec /app/Town.Mooring.WebApi", "Town.Mooring.WebApi")]
    [InlineData("acme/all", "--Mooring:Url=http://host/Town.Mooring.WebApi", null)]
    [InlineData("acme/all", "cat /app/Town.Mooring.WebApi", null)]
    public void The_command_or_else_the_end_of_the_image_name_selects_the_project(string image, string script, string? expected)
    {
        var container = TestModels.CreateContainer("x", image) with { Arguments = script == "" ? [] : ["sh", "-c", script] };

        Assert.Equal(expected, FindProgram(Link([TestModels.CreateWorkload("x", containers: container)]), "x"));
    }

    [Theory]
    [InlineData(true, "Town.Mooring.WebApi")]
    [InlineData(false, null)]
    public void What_a_pipeline_builds_into_an_image_counts_more_than_its_name(bool isDotnet, string? expected)
    {
        var build = new BuildDeclaration("", "Dockerfile", isDotnet ? expected : null, [], TestModels.CreateEvidence(), null);

        var system = Link([CreateWorkload("x", "reg.test/shop/billing:2")], builds: [new("shop/billing", build, isDotnet)]);

        Assert.Equal(expected, FindProgram(system, "x"));
    }

    [Fact]
    public void A_job_that_starts_another_file_in_the_image_of_a_web_program_does_not_run_that_program()
    {
        var container = TestModels.CreateContainer("x", "acme/town.mooring.webapi") with { Arguments = ["/app/efbundle"] };

        var system = Link([TestModels.CreateWorkload("x", containers: container) with { Role = WorkloadRole.Job }]);

        Assert.Null(FindProgram(system, "x"));
    }

    [Theory]
    [InlineData("ASPNETCORE_URLS", "Town.Mooring.WebApi")]
    [InlineData("NODE_ENV", null)]
    public void The_last_program_runs_in_the_last_workload_only_if_that_runs_dotnet(string variable, string? expected)
    {
        var last = TestModels.CreateWorkload("x", containers: TestModels.CreateContainer("x", "acme/x", (variable, "1")));

        Assert.Equal(expected, FindProgram(Link([CreateWorkload("billing", "acme/billing"), last]), "x"));
    }

    [Fact]
    public void A_server_that_runs_nowhere_lowers_coverage_but_mocks_and_tools_do_not()
    {
        var system = Link([CreateWorkload("billing", "acme/billing"), CreateWorkload("x", "acme/x")]);

        var program = Assert.Single(system.UnjoinedPrograms);
        Assert.Equal(("Town.Mooring.WebApi", "x"), (program.Text, Assert.Single(program.Candidates)));
        Assert.Equal(system.Targets[0].Coverage.Values + 1, system.Coverage.Values);
    }

    [Fact]
    public void The_user_can_state_where_a_program_runs_or_that_it_does_not()
    {
        var system = Link(
            [CreateWorkload("x", "acme/billing")],
            [new("Town.Mooring.WebApi", ["x"], SettingPosition), new("Town.Mooring.Billing.Service", [], SettingPosition)]
        );

        Assert.Equal("Town.Mooring.WebApi", FindProgram(system, "x"));
        Assert.Empty(system.UnjoinedPrograms);
    }

    [Theory]
    [InlineData("Town.Mooring.WebAp", "x", "no project is named")]
    [InlineData("Town.Mooring.WebApi", "y", "no workload is named")]
    public void A_stated_join_that_matches_nothing_is_an_error(string project, string workload, string message)
    {
        var error = Assert.Throws<SettingsException>(() =>
            Link([CreateWorkload("x", "acme/x")], [new(project, [workload], SettingPosition)])
        );

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    private static WorkloadDeclaration CreateWorkload(string name, string image) =>
        TestModels.CreateWorkload(name, containers: TestModels.CreateContainer(name, image));

    private static string? FindProgram(SystemModel system, string workload) =>
        system.Targets[0].GetComponent($"k8s:shop/Deployment/{workload}").Projects.SingleOrDefault()?["code:".Length..];

    private static SystemModel Link(
        WorkloadDeclaration[] workloads,
        ProgramSetting[]? stated = null,
        ImageBuild[]? builds = null
    ) =>
        Linker.Link(
            new CodeModel { Projects = [.. Projects] },
            new ManifestModel { Targets = [TestModels.CreateCluster(workloads)], ImageBuilds = [.. builds ?? []] },
            new LinkOptions
            {
                SystemName = "shop",
                Settings = new() { Programs = [.. stated ?? []] },
            }
        );
}
