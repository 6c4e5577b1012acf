using Spof.Manifests.Tests.Scanning;
using Spof.Model;
using static Spof.Manifests.Tests.Renderers.ReleaseTree;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>Tests charts that are not in their usual place: where they are found, and what their values show without them.</summary>
public sealed class MissingChartTests
{
    private static ManifestModel ReadDependency(string chart, string values, params (string, string)[] more) =>
        Read([
            ("desk/Chart.yaml", $"name: desk\ndependencies: [{{ name: {chart} }}]"),
            ("desk/values.yaml", $"{chart}: {values}"),
            .. more,
        ]);

    [Theory]
    [InlineData("ops/my-desk", "helm dependency update ops/my-desk")]
    [InlineData("desk;id", "helm dependency update")]
    [InlineData("desk$(id)", "helm dependency update")]
    [InlineData("--verify", "helm dependency update")]
    public void The_fetch_command_names_only_a_folder_that_is_safe_in_a_shell(string folder, string command) =>
        Assert.Equal(
            command,
            Assert.Single(Read(($"{folder}/Chart.yaml", "name: desk\ndependencies: [{ name: redis }]")).Gaps).FetchCommand
        );

    [Theory]
    [InlineData("postgresql", "{ architecture: standalone }", "desk-postgresql 1", null)]
    [InlineData("postgresql", "{ architecture: replication }", "desk-postgresql-primary 1, desk-postgresql-read 1", "Manual")]
    [InlineData("postgresql", "{ instances: 3 }", "desk-postgresql 3", null)]
    [InlineData("postgresql", "{ architecture: '#{Layout}#' }", "desk-postgresql unknown", null)]
    [InlineData("postgresql-ha", "{}", "desk-postgresql-ha-postgresql 3", "Automatic")]
    [InlineData("redis", "{}", "desk-redis-master 1, desk-redis-replicas 3", "Manual")]
    [InlineData("redis", "{ sentinel: { enabled: true } }", "desk-redis-node 3", "Automatic")]
    [InlineData("redis", "{ architecture: standalone, fullnameOverride: cache }", "cache-master 1", null)]
    [InlineData("rabbitmq", "{ replicaCount: 3 }", "desk-rabbitmq 3", "Automatic")]
    [InlineData("kafka", "{}", "desk-kafka unknown", "Automatic")]
    [InlineData("qdrant", "{}", "desk-qdrant unknown", null)]
    public void The_values_of_a_store_chart_select_its_layout(string chart, string values, string workloads, string? failover)
    {
        var model = ReadDependency(chart, values);

        Assert.Equal(workloads, Describe(model));
        Assert.All(model.Targets[0].Workloads, w =>
            Assert.Equal((PremiseBasis.Guessed, failover), (w.InstancesAt.Basis, w.Replication?.Failover.Kind.ToString()))
        );
        Assert.Contains("'helm dependency update desk'", Assert.Single(model.Gaps).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{ image: { repository: acme/desk }, replicaCount: 2 }", "desk-web 2")]
    [InlineData("{ image: acme/desk }", "desk-web unknown")]
    [InlineData("{ replicas: 1, env: { A: b } }", "desk-web 1")]
    [InlineData(
        "{ image: a, replicaCount: 1, autoscaling: { enabled: true, minReplicas: 4, maxReplicas: 8 } }",
        "desk-web 4 to 8"
    )]
    [InlineData("{ image: a, replicaCount: 1, autoscaling: { enabled: true } }", "desk-web unknown")]
    [InlineData("{ image: a, replicaCount: 1, autoscaling: { enabled: false, minReplicas: 4 } }", "desk-web 1")]
    [InlineData("{ applicationName: till, deployment: { image: { repository: a }, replicas: 3 } }", "till 3")]
    [InlineData("{ services: { cart: { image: a, replicas: 2 }, till: { image: b, enabled: false } } }", "cart 2")]
    [InlineData("{ replicaCount: 1, team: blue }", "")]
    public void The_values_of_a_generic_chart_describe_an_application(string values, string workloads) =>
        Assert.Equal(workloads, Describe(ReadDependency("web", values)));

    [Fact]
    public void An_inferred_application_has_its_variables_and_ingress_but_no_secret_values()
    {
        var target = Assert.Single(
            ReadDependency(
                "web",
                "{ image: a, ingress: { host: desk.acme.io }, env: { Db__Host: '{{ .Release.Name }}-db', Api: 'http://{{ .Values.stage }}' }, secrets: { mail: { MAIL_HOST: hidden } } }"
            ).Targets
        );

        Assert.Equal("desk.acme.io", Assert.Single(target.Routes).Host);
        Assert.Equal(
            ["MAIL_HOST (unknown)", "Db__Host desk-db", "Api (not shown)"],
            target.Workloads[0].Containers[0].Environment.Select(s => $"{s.Key} {s.Display}")
        );
    }

    [Theory]
    [InlineData("{{ include \"parts.deployment\" . }}", "desk 2")]
    [InlineData("own", "desk 5")]
    public void A_chart_whose_library_is_missing_is_still_read(string template, string workloads)
    {
        var own =
            CreateDeployment("{{ include \"parts.names.fullname\" . }}", "5", "acme/desk")
            + "  labels: {{- include \"parts.labels\" . | nindent 4 }}";
        var model = Read(
            ("desk/Chart.yaml", "name: desk\ndependencies: [{ name: parts }]"),
            ("desk/values.yaml", "{ image: acme/desk, replicaCount: 2 }"),
            ("desk/templates/all.yaml", template == "own" ? own : template)
        );

        Assert.Equal((workloads, GapKind.Unread), (Describe(model), Assert.Single(model.Gaps).Kind));
    }

    [Fact]
    public void A_dependency_is_read_from_another_folder_of_the_tree()
    {
        var model = ReadDependency("web", "{ count: 4 }", CreateChart("platform/charts/web"));

        Assert.Equal(("web 4", 0), (Describe(model), model.Gaps.Length));
    }

    [Theory]
    [InlineData("ops/values-prod.yaml", "count: 3", "shelf 3")]
    [InlineData("ops/deploy.sh", "helm upgrade shelf shelf-1.2.0.tgz --set count=2", "shelf 2")]
    [InlineData("ops/deploy.sh", "helm upgrade shelf oci://acme.io/shelf --set count=2", "shelf 2")]
    [InlineData("ops/notes.txt", "", "")]
    public void A_packed_chart_is_read_if_something_installs_it(string path, string text, string workloads)
    {
        using var tree = new TempTree((path, text));
        Pack("shelf", Path.Join(tree.Root, "ops/shelf-1.2.0.tgz"));

        Assert.Equal(workloads, Describe(tree.Read()));
    }

    [Theory]
    [InlineData("helm upgrade desk oci://acme.io/web -f ops/live.yaml", "desk-web 2", 1)]
    [InlineData("helm upgrade certs vendor/certs -n prod --set installCRDs=true", "", 0)]
    public void A_script_can_install_a_chart_from_a_registry(string command, string workloads, int gaps)
    {
        var model = Read(("deploy.sh", command), ("ops/live.yaml", "{ image: acme/desk, replicaCount: 2 }"));

        Assert.Equal((workloads, gaps), (Describe(model), model.Gaps.Length));
    }

    [Theory]
    [InlineData("ops/values-prod.yaml", "{ image: { repository: acme/desk }, replicaCount: 2 }", "desk 2")]
    [InlineData("ops/values-dev.yaml", "{ image: { repository: acme/desk }, replicaCount: 2 }", "")]
    [InlineData("ops/rabbitmq/values-prod.yaml", "replicaCount: 3", "rabbitmq 3")]
    [InlineData("ops/postgresql/values-prod.yaml", "size: large", "postgresql unknown")]
    public void A_production_values_file_without_any_chart_counts_for_what_it_states(
        string path,
        string text,
        string workloads
    ) => Assert.Equal(workloads, Describe(Read((path, text))));
}
