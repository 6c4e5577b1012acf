using static Spof.Manifests.Tests.Renderers.ReleaseTree;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>Tests that production is analyzed once, and without the manifests that only lie next to it.</summary>
public sealed class ProductionReleaseTests
{
    private static readonly (string, string)[] Live =
    [
        .. CreateChart("ops/desk", address: "http://scanner"),
        ("ops/desk/values-prod.yaml", "count: 3"),
        ("src/Desk/Desk.csproj", ""),
        ("src/Mailer/Mailer.csproj", ""),
    ];

    [Theory]
    [InlineData("scanner", "desk 3, scanner 1")]
    [InlineData("mailer", "desk 3, mailer 1")]
    [InlineData("postgres", "desk 3, postgres 1")]
    [InlineData("translator", "desk 3")]
    public void A_chart_that_nothing_deploys_counts_if_it_is_called_or_runs_a_store_or_an_own_program(
        string name,
        string workloads
    ) => Assert.Equal(workloads, Describe(Read([.. Live, .. CreateChart("ops/" + name)])));

    [Theory]
    [InlineData("k8s/old", "", "desk 3")]
    [InlineData("k8s/reference", "", "desk 3")]
    [InlineData("k8s/dev", "", "desk 3")]
    [InlineData("k8s/old", "kubectl apply -f k8s/old", "desk 3, mailer 1")]
    [InlineData("k8s/gold", "", "desk 3, mailer 1")]
    public void Retired_manifests_and_those_of_other_environments_are_only_listed(string folder, string command, string workloads)
    {
        var model = Read([.. Live, ($"{folder}/all.yaml", CreateDeployment("mailer")), ("ship.sh", command)]);

        Assert.Equal(workloads, string.Join(", ", Describe(model).Split("; ")));
        Assert.Contains(model.Targets.SelectMany(t => t.Workloads), w => w.Name == "mailer");
    }

    [Theory]
    [InlineData("IngressClass", "desk 3, translator 1")]
    [InlineData("ConfigMap", "desk 3")]
    public void A_controller_of_the_cluster_counts_although_nothing_calls_it(string kind, string workloads)
    {
        var item = ("platform/item.yaml", $"{{ apiVersion: v1, kind: {kind}, metadata: {{ name: main }} }}");

        Assert.Equal(workloads, Describe(Read([.. Live, item, ("platform/all.yaml", CreateDeployment("translator"))])));
    }

    [Fact]
    public void A_service_may_be_named_like_a_retired_folder() =>
        Assert.Equal("archive-api 1", Describe(Read(("k8s/archive/all.yaml", CreateDeployment("archive-api")))));

    [Fact]
    public void The_manifests_that_a_pipeline_applies_replace_an_unused_chart_and_an_unused_copy() =>
        Assert.Equal(
            "desk 2",
            Describe(
                Read([
                    .. CreateChart("desk"),
                    ("first/all.yaml", CreateDeployment("desk")),
                    ("second/all.yaml", CreateDeployment("desk", "2")),
                    (
                        ".github/workflows/ship.yml",
                        "jobs: { ship: { steps: [{ uses: azure/k8s-deploy@v5, with: { manifests: second/*.yaml } }] } }"
                    ),
                ])
            )
        );

    [Fact]
    public void A_chart_for_laptops_does_not_replace_the_chart_that_it_wraps() =>
        Assert.Equal(
            "desk 1",
            Describe(
                Read([
                    .. CreateChart("charts/desk"),
                    (
                        "charts/localdev/Chart.yaml",
                        "name: local\ndependencies: [{ name: desk, repository: 'file://../desk' }, { name: redis }]"
                    ),
                ])
            )
        );

    [Fact]
    public void A_subchart_is_not_also_a_release() =>
        Assert.Equal(
            "desk 3, shelf 1",
            Describe(
                Read([
                    .. CreateChart("desk"),
                    .. CreateChart("shelf"),
                    ("desk/values-prod.yaml", "count: 2"),
                    (
                        "all/Chart.yaml",
                        "name: all\ndependencies: [{ name: desk, repository: 'file://../desk' }, { name: shelf, repository: 'file://../shelf' }]"
                    ),
                    ("all/values-prod.yaml", "desk: { count: 3 }"),
                ])
            )
        );

    [Fact]
    public void A_values_file_belongs_to_the_chart_that_it_is_written_for() =>
        Assert.Equal(
            "desk 2, redis unknown",
            Describe(
                Read([
                    .. CreateChart("ops/site/desk"),
                    ("ops/site/deploy.sh", "helm upgrade desk desk -f values-$1.yaml"),
                    ("ops/site/values-prod.yaml", "count: 2"),
                    ("ops/redis/values-prod.yaml", "count: 6"),
                ])
            )
        );

    [Fact]
    public void The_job_for_production_gives_the_values_and_the_namespace()
    {
        var model = Read([
            .. CreateChart("desk"),
            ("Makefile", "ship:\n\thelm upgrade desk desk -n $(SPACE) --set count=$(COUNT)\n"),
            (
                ".github/workflows/ship.yml",
                """
                jobs:
                  first: { environment: staging, steps: [{ run: make ship COUNT=1 SPACE=a1 }] }
                  second: { environment: production, steps: [{ run: make ship COUNT=4 SPACE=b2 }] }
                """
            ),
        ]);

        Assert.Equal(("desk 4", "b2"), (Describe(model), model.Targets[0].Workloads[0].Scope));
    }

    [Fact]
    public void An_Argo_CD_plugin_that_only_passes_values_files_is_read_as_Helm() =>
        Assert.Equal(
            "desk 5",
            Describe(
                Read([
                    .. CreateChart("desk"),
                    ("sites/five.yaml", "count: 5"),
                    (
                        "app.yaml",
                        """
                        apiVersion: argoproj.io/v1alpha1
                        kind: Application
                        metadata: { name: desk }
                        spec: { source: { path: desk, plugin: { env: [{ name: HELM_ARGS, value: -f ../sites/five.yaml }] } } }
                        """
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("#{Count}#")]
    [InlineData("#{Count}")]
    [InlineData("__Count__")]
    [InlineData("${Count}")]
    [InlineData("$(Count)")]
    public void A_token_that_a_pipeline_replaces_is_an_unknown_value_with_a_name(string token)
    {
        var model = Read([
            .. CreateChart("desk"),
            ("desk/values.yaml", $"count: {token}"),
            ("k8s/all.yaml", CreateDeployment("shelf", token, address: token)),
        ]);

        var workloads = Assert.Single(model.Targets).Workloads;
        Assert.Equal(
            Enumerable.Repeat("the pipeline sets 'Count'", 3),
            [.. workloads.Select(w => w.Instances.Reason), workloads[1].Containers[0].Environment[0].UnknownReason]
        );
    }
}
