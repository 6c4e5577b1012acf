using static Spof.Manifests.Tests.Renderers.ReleaseTree;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>Tests what the commands of a pipeline show about production.</summary>
public sealed class PipelineDeploymentTests
{
    [Theory]
    [InlineData("DB_PASSWORD", false)]
    [InlineData("apiToken", false)]
    [InlineData("AUTH_TARGET", true)]
    public void A_secret_variable_is_unknown_in_the_values_of_a_release(string name, bool isShown)
    {
        var model = Read([
            .. CreateChart("desk", address: "{{ .Values.url }}"),
            CreateWorkflow("production", $"{name}=http://sesame\nhelm upgrade desk desk --set url=${name}"),
        ]);

        var setting = model.Targets[0].Workloads[0].Containers[0].Environment.Single();
        Assert.Equal(isShown, setting.Display.Contains("sesame", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("helm template desk desk --set count=4 | kubectl apply -f -", "desk 4")]
    [InlineData("helm template desk --set count=4 \\\n | envsubst | kubectl apply -f -", "desk 4")]
    [InlineData("helm template desk desk --set count=4 > all.yaml\nkubectl apply -f ./all.yaml", "desk 4")]
    [InlineData("helm template desk desk --set count=4 | kubectl apply --dry-run=client -f -", "desk 1")]
    [InlineData("helm template desk desk --set count=4 > all.yaml\nkubectl apply -f other.yaml", "desk 1")]
    [InlineData("N=4\nhelm upgrade desk desk -f - <<EOF\nnote: \"a: b\"\ncount: $N\nEOF", "desk 4")]
    [InlineData("cat <<EOF | helm upgrade desk desk --values -\ncount: $N\nEOF", "desk unknown")]
    [InlineData("envsubst < sizes/large.yaml | helm upgrade desk desk -f -", "desk 5")]
    [InlineData("cat sizes/large.yaml | helm upgrade desk desk -f /dev/stdin", "desk 5")]
    public void Values_and_manifests_are_followed_through_pipes(string script, string workloads) =>
        Assert.Equal(
            workloads,
            Describe(Read([.. CreateChart("desk"), ("sizes/large.yaml", "count: 5"), CreateWorkflow("production", script)]))
        );

    [Fact]
    public void Values_from_an_unknown_program_are_an_error() =>
        Assert.Contains(
            Read([.. CreateChart("desk"), CreateWorkflow("production", "generate | helm upgrade desk desk -f -")]).Gaps,
            gap => gap.IsError
        );

    [Theory]
    [InlineData("", "kind create cluster", "desk 1")]
    [InlineData("", "kind create cluster\naws eks update-kubeconfig", "desk 2")]
    [InlineData("", "kind version", "desk 2")]
    [InlineData("production", "kind create cluster", "desk 2")]
    public void A_cluster_that_the_job_creates_is_not_production(string environment, string script, string workloads) =>
        Assert.Equal(
            workloads,
            Describe(
                Read([
                    .. CreateChart("desk"),
                    ("ci/all.yaml", CreateDeployment("desk", "2")),
                    CreateWorkflow(environment, script + "\nkubectl apply -f ci"),
                ])
            )
        );

    [Theory]
    [InlineData("desk", "desk 1")]
    [InlineData("till", "desk 1, till 2")]
    public void A_copy_that_is_applied_only_to_staging_is_not_analyzed(string name, string workloads) =>
        Assert.Equal(
            workloads,
            Describe(
                Read(
                    ("k8s/a/all.yaml", CreateDeployment(name, "2")),
                    ("k8s/b/all.yaml", CreateDeployment("desk")),
                    CreateWorkflow("staging", "kubectl apply -f k8s/a")
                )
            )
        );

    [Theory]
    [InlineData("production", 1)]
    [InlineData("staging", 2)]
    public void An_example_that_production_applies_belongs_to_the_product(string environment, int targetCount) =>
        Assert.Equal(
            targetCount,
            Read(
                ("k8s/all.yaml", CreateDeployment("desk")),
                ("samples/all.yaml", CreateDeployment("till")),
                CreateWorkflow(environment, "kubectl apply -f k8s -f samples")
            ).Targets.Length
        );

    [Fact]
    public void An_environment_that_is_like_production_is_not_production() =>
        Assert.Equal(
            "desk 2",
            Describe(
                Read([
                    .. CreateChart("desk"),
                    CreateWorkflow("prod-like", "helm upgrade desk desk --set count=3"),
                    CreateWorkflow("prod", "helm upgrade desk desk --set count=2"),
                ])
            )
        );

    [Theory]
    [InlineData("production", "kubectl scale deploy/desk --replicas=1", null)]
    [InlineData("production", "kubectl -n shop scale --replicas 2 deployment desk", 2)]
    [InlineData("production", "kubectl scale deploy/desk --replicas=$COUNT", null)]
    [InlineData("production", "sed -i 's/replicas: 3/replicas: 1/' k8s/all.yaml", null)]
    [InlineData("production", "yq -i '.spec.replicas = 1' k8s/all.yaml", null)]
    [InlineData("production", "yq .spec.replicas k8s/all.yaml", 3)]
    [InlineData("production", "sed -i s/TAG/v2/ k8s/all.yaml", 3)]
    [InlineData("production", "kubectl scale deploy/desk --replicas=0", 3)]
    [InlineData("production", "kubectl scale deploy/till --replicas=1 -n desk", 3)]
    [InlineData("staging", "kubectl scale deploy/desk --replicas=1", 3)]
    public void A_deployment_job_that_changes_the_replica_count_makes_it_uncertain(
        string environment,
        string command,
        int? minimum
    )
    {
        var model = Read(
            ("k8s/all.yaml", CreateDeployment("desk", "3")),
            CreateWorkflow(environment, command + "\nkubectl apply -f k8s")
        );

        Assert.Equal(minimum, model.Targets[0].Workloads[0].Instances.Min);
    }

    [Theory]
    [InlineData("", "ssh host 'cd /srv && sudo docker compose -f compose.shop.yml up -d'", true)]
    [InlineData("", "ssh host <<EOF\ndocker stack deploy -c /srv/compose.shop.yml shop\nEOF", true)]
    [InlineData("production", "docker compose -f compose.shop.yml up -d", true)]
    [InlineData("production", "docker compose -f compose.shop.yml build", false)]
    [InlineData("", "docker compose -f compose.shop.yml up -d", false)]
    [InlineData("staging", "ssh host docker compose -f compose.shop.yml up -d", false)]
    public void A_Compose_file_is_deployed_if_it_is_started_on_a_server(string environment, string script, bool isStarted)
    {
        var model = Read(("compose.shop.yml", "services: { till: { image: acme/till } }"), CreateWorkflow(environment, script));

        Assert.Equal(isStarted, model.Jobs.Any(job => job.Files.Contains("compose.shop.yml")));
    }

    [Theory]
    [InlineData(2, "desk 2")]
    [InlineData(3, "desk 2; desk 3")]
    public void A_second_workflow_for_a_release_is_analyzed_only_if_its_replica_count_differs(int count, string workloads)
    {
        var model = Read([
            .. CreateChart("desk", address: "{{ .Values.url }}"),
            CreateWorkflow("prod", "helm upgrade desk desk --set count=2 --set url=http://a"),
            CreateWorkflow("production", $"helm upgrade desk desk --set count={count} --set url=http://b"),
        ]);

        Assert.Equal(workloads.Split("; "), Describe(model).Split("; ").Order());
    }

    private static (string, string) CreateWorkflow(string environment, string script) =>
        (
            $".github/workflows/ship{environment.Length}.yml",
            $"jobs:\n  ship:\n    environment: {environment}\n    steps:\n    - run: |\n        {script.ReplaceLineEndings("\n        ")}\n"
        );
}
