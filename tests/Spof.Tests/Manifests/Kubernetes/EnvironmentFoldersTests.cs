using Spof.Manifests.Tests.Scanning;

namespace Spof.Manifests.Tests.Kubernetes;

public sealed class EnvironmentFoldersTests
{
    private static string CreateDeployment(string name, int replicas = 1) =>
        $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: {{name}} }
            spec: { replicas: {{replicas}}, template: { spec: { containers: [ { name: c, image: acme/{{name}}:1 } ] } } }
            """;

    /// <summary>
    /// Returns each target with its workloads and replica counts, and with its environment if that is not the requested one.
    /// </summary>
    private static string[] Read(string environment, params (string Path, string Text)[] files)
    {
        using var tree = new TempTree(files);
        return
        [
            .. tree.Read(o => o with { Environment = environment })
                .Targets.Select(t =>
                    $"{t.Id}({t.OtherEnvironment}): "
                    + string.Join(
                        ' ',
                        t.Workloads.Select(w => $"{w.Name}={w.Instances.Min} {w.InstancesAt.At.Path} {w.Variants.Length}")
                    )
                ),
        ];
    }

    [Theory]
    [InlineData("", "staging", "production")]
    [InlineData("k8s/", "dev", "prod")]
    [InlineData("deploy/overlays/", "qa", "live")]
    public void The_requested_environment_is_analyzed_and_another_environment_is_a_separate_target(
        string parent,
        string other,
        string asked
    ) =>
        Assert.Equal(
            [$"k8s(): web=3 {parent}{asked}/web.yaml 0", $"k8s:{parent}{other}({other}): web=1 {parent}{other}/web.yaml 0"],
            Read(
                "Production",
                ($"{parent}{asked}/web.yaml", CreateDeployment("web", 3)),
                ($"{parent}{other}/web.yaml", CreateDeployment("web", 1))
            )
        );

    [Fact]
    public void Objects_in_a_list_also_distinguish_environments()
    {
        static string List(int replicas) =>
            "apiVersion: v1\nkind: List\nitems:\n- "
            + CreateDeployment("web", replicas).Replace("\n", "\n  ", StringComparison.Ordinal);
        Assert.Equal(
            ["k8s(): web=3 k8s/prod/web.yaml 0", "k8s:k8s/staging(staging): web=1 k8s/staging/web.yaml 0"],
            Read("Production", ("k8s/prod/web.yaml", List(3)), ("k8s/staging/web.yaml", List(1)))
        );
    }

    [Theory]
    [InlineData("k8s/api.production.yaml", "k8s/api.staging.yaml", "k8s/staging", "staging")]
    [InlineData("api-prod.yaml", "api-dev.yml", "dev", "dev")]
    [InlineData("k8s/live_api.yaml", "k8s/qa_api.yaml", "k8s/qa", "qa")]
    [InlineData("k8s/production.yaml", "k8s/staging.yaml", "k8s/staging", "staging")]
    public void Files_whose_names_differ_only_by_environment_are_separate_environments(
        string asked,
        string other,
        string place,
        string name
    ) =>
        Assert.Equal(
            [$"k8s(): web=3 {asked} 0", $"k8s:{place}({name}): web=1 {other} 0"],
            Read("Production", (asked, CreateDeployment("web", 3)), (other, CreateDeployment("web", 1)))
        );

    [Fact]
    public void A_file_named_after_an_environment_is_not_one_if_it_defines_different_objects() =>
        Assert.Equal(
            ["k8s(): test=1 k8s/test-service.yaml 0 web=3 k8s/live-service.yaml 0"],
            Read(
                "Production",
                ("k8s/live-service.yaml", CreateDeployment("web", 3)),
                ("k8s/test-service.yaml", CreateDeployment("test"))
            )
        );

    [Fact]
    public void Another_environment_can_be_requested() =>
        Assert.Equal(
            ["k8s(): web=1 k8s/dev/web.yaml 0", "k8s:k8s/prod(prod): web=3 k8s/prod/web.yaml 0"],
            Read("Development", ("k8s/prod/web.yaml", CreateDeployment("web", 3)), ("k8s/dev/web.yaml", CreateDeployment("web")))
        );

    [Fact]
    public void A_custom_environment_name_is_recognized_when_requested() =>
        Assert.Equal(
            ["k8s(): web=1 k8s/perf/web.yaml 0", "k8s:k8s/prod(prod): web=3 k8s/prod/web.yaml 0"],
            Read("perf", ("k8s/prod/web.yaml", CreateDeployment("web", 3)), ("k8s/perf/web.yaml", CreateDeployment("web")))
        );

    [Fact]
    public void The_environment_closest_to_production_is_analyzed_if_the_requested_one_has_no_folder() =>
        Assert.Equal(
            ["k8s(): web=3 staging/web.yaml 0", "k8s:dev(dev): web=1 dev/web.yaml 0"],
            Read("Production", ("staging/web.yaml", CreateDeployment("web", 3)), ("dev/web.yaml", CreateDeployment("web")))
        );

    [Fact]
    public void The_analyzed_environment_includes_shared_files_but_not_those_of_other_environments() =>
        Assert.Equal(
            [
                "k8s(): db=1 k8s/db.yaml 0 web=3 k8s/prod/web.yaml 0",
                "k8s:k8s/dev(dev): mail=1 k8s/dev/mail.yaml 0 web=1 k8s/dev/web.yaml 0",
            ],
            Read(
                "Production",
                ("k8s/db.yaml", CreateDeployment("db")),
                ("k8s/prod/web.yaml", CreateDeployment("web", 3)),
                ("k8s/dev/web.yaml", CreateDeployment("web")),
                ("k8s/dev/mail.yaml", CreateDeployment("mail"))
            )
        );

    [Fact]
    public void Folders_of_one_environment_in_several_locations_are_one_target() =>
        Assert.Equal(
            ["k8s(): a=3 a/prod/a.yaml 0 b=3 b/prod/b.yaml 0", "k8s:dev(dev): a=1 a/dev/a.yaml 0 b=1 b/dev/b.yaml 0"],
            Read(
                "Production",
                ("a/prod/a.yaml", CreateDeployment("a", 3)),
                ("a/dev/a.yaml", CreateDeployment("a")),
                ("b/prod/b.yaml", CreateDeployment("b", 3)),
                ("b/dev/b.yaml", CreateDeployment("b"))
            )
        );

    [Fact]
    public void Environment_folders_at_a_deeper_level_are_distinguished() =>
        Assert.Equal(
            ["k8s(): web=3 prod/manifests/web.yaml 0", "k8s:dev(dev): web=1 dev/k8s/web.yaml 0"],
            Read(
                "Production",
                ("prod/manifests/web.yaml", CreateDeployment("web", 3)),
                ("dev/k8s/web.yaml", CreateDeployment("web"))
            )
        );

    [Theory]
    [InlineData("k8s/one/web.yaml", "k8s/two/web.yaml")]
    [InlineData("k8s/base/web.yaml", "k8s/prod/web.yaml")]
    [InlineData("k8s/web.yaml", "k8s/prod/web.yaml")]
    public void Other_definitions_of_one_object_stay_variants(string one, string other)
    {
        var target = Assert.Single(Read("Production", (one, CreateDeployment("web", 3)), (other, CreateDeployment("web"))));

        Assert.EndsWith(" 1", target, StringComparison.Ordinal);
    }

    [Fact]
    public void Environments_that_define_different_objects_stay_one_target_if_none_is_the_analyzed_one() =>
        Assert.Single(
            Read(
                "Production",
                ("k8s/staging/web.yaml", CreateDeployment("web", 3)),
                ("k8s/dev/tool.yaml", CreateDeployment("tool"))
            )
        );
}
