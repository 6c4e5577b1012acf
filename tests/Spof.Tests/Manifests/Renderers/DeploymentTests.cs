using System.Formats.Tar;
using System.IO.Compression;
using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>
/// Tests which chart or overlay is analyzed with which values, which values stay unknown, and how invalid input is reported.
/// </summary>
public sealed class DeploymentTests
{
    private const string Argo = "apiVersion: argoproj.io/v1alpha1\n";

    private const string Release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: a }\n";

    private static readonly (string, string)[] Chart =
    [
        ("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }"),
        ("chart/values.yaml", "password: Zk4pw9Qx\ncount: 1"),
        ("chart/templates/desk.yaml", CreateDeployment("{{ .Release.Name }}", "{{ .Values.count }}")),
        ("more/four.yaml", "count: 4"),
    ];

    private static readonly (string, string)[] Base =
    [
        ("base/kustomization.yaml", "resources: [desk.yaml]"),
        ("base/desk.yaml", CreateDeployment("desk", "1")),
    ];

    private static string CreateDeployment(string name, string replicas) =>
        $"apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  replicas: {replicas}\n  template: {{ spec: {{ containers: [{{ name: c, image: \"acme/{name}\" }}] }} }}\n";

    private static (string, string) CreateOverlay(string folder, int count, string more = "") =>
        ($"{folder}/kustomization.yaml", $"resources: [../base]\nreplicas: [{{ name: desk, count: {count} }}]\n{more}");

    private static ManifestModel Read((string, string)[] files, string environment = "Production")
    {
        using var tree = new TempTree(files);
        return tree.Read(options => options with { Environment = environment });
    }

    private static string DescribeAnalyzedWorkloads(ManifestModel model) =>
        string.Join(
            "; ",
            model
                .Targets.Where(t => !t.IsVariant)
                .Select(t =>
                    (t.Id == "k8s" ? "" : t.Id + " ") + string.Join(", ", t.Workloads.Select(w => $"{w.Name} {w.Instances}"))
                )
        );

    private static string DescribeResult(ManifestModel model) =>
        DescribeAnalyzedWorkloads(model)
        + (model.Gaps.Any(g => g is { IsError: true, Subject: GapSubject.Rendering }) ? ", not analyzed" : "");

    private static (string, string) CreateApplication(string name, int count, string? release = null) =>
        (
            $"apps/{name}.yaml",
            Argo
                + $$"""
                kind: Application
                metadata: { name: {{name}} }
                spec: { source: { path: chart, helm: { releaseName: {{release ?? name}}, values: 'count: {{count}}' } } }
                """
        );

    [Theory]
    [InlineData("desk-prod", "shelf", "desk-prod 3, shelf 2")]
    [InlineData("desk-production", "shelf-prod", "desk-production 3, shelf-prod 2")]
    [InlineData("desk-prod", "dev-portal", "desk-prod 3, dev-portal 2")]
    [InlineData("prod-portal", "dev-portal", "prod-portal 3")]
    [InlineData("desk-prod1", "desk-dev1", "desk-prod1 3")]
    public void One_chart_serves_all_services_of_an_environment(string one, string other, string judged) =>
        Assert.Equal(judged, DescribeAnalyzedWorkloads(Read([.. Chart, CreateApplication(one, 3), CreateApplication(other, 2)])));

    [Fact]
    public void Each_distinct_production_region_is_analyzed() =>
        Assert.Equal(
            "desk 3; k8s@prod-us desk 2",
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    CreateApplication("prod-ap", 3, "desk"),
                    CreateApplication("prod-eu", 3, "desk"),
                    CreateApplication("prod-us", 2, "desk"),
                ])
            )
        );

    [Fact]
    public void A_controller_deployment_is_analyzed_in_addition_to_a_production_values_file() =>
        Assert.Equal(
            "desk 3; k8s@desk desk 2",
            DescribeAnalyzedWorkloads(Read([.. Chart, CreateApplication("desk", 2), ("chart/values-prod.yaml", "count: 3")]))
        );

    [Theory]
    [InlineData("values-prod.yaml", "count: 3", "desk 3")]
    [InlineData("chart/env/prod/values.yaml", "count: 3", "desk 3")]
    [InlineData("chart/values-prod.json", "{\n\t\"count\": 3\n}", "desk 3")]
    [InlineData("deploy/values.production.json", "{ \"count\": 3 }", "desk 3")]
    [InlineData("src/settings.Production.json", "{ \"count\": 3 }", "desk 1")]
    [InlineData("chart/production.yaml", "count: 3", "desk 3")]
    [InlineData("alerts/production.yaml", "{ count: 3, pager: on, level: high }", "desk 1")]
    [InlineData("deploy/values-prod.yaml", "{ count: 3, wait: 5, a: b, c: d }", "desk 1")]
    [InlineData("chart/values-prod-secrets.yaml", "count: 3", "desk 1")]
    [InlineData("chart/values-prod.yaml", "count: [3", "")]
    [InlineData("chart/ci/production-values.yaml", "count: 3", "desk 1")]
    [InlineData("examples/all.yaml", "{ apiVersion: apps/v1, kind: Deployment, metadata: { name: desk } }", "desk 1")]
    [InlineData("chart/.helmignore", "d*.yaml", "")]
    [InlineData("install.sh", "helm upgrade --install a chart -n prod --set count=2", "a 2")]
    [InlineData("deploy.sh", "helm upgrade --install a chart --set count=2", "a 2")]
    [InlineData("try.sh", "helm upgrade --install a chart --set count=2", "desk 1")]
    public void Production_overrides_are_found_in_any_folder(string path, string text, string judged) =>
        Assert.Equal(judged, DescribeAnalyzedWorkloads(Read([.. Chart, (path, text)])));

    [Theory]
    [InlineData("test", "desk 1")]
    [InlineData("examples", "desk 1")]
    [InlineData("extra", "desk 1, probe 1")]
    public void Chart_tests_are_not_deployed_with_the_chart(string folder, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(Read([.. Chart, ($"chart/{folder}/all.yaml", CreateDeployment("probe", "1"))]))
        );

    [Theory]
    [InlineData("-prod")]
    [InlineData("")]
    public void One_values_file_per_service_deploys_all_services(string environment) =>
        Assert.Equal(
            "cart 1, till 2",
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    ("chart/templates/desk.yaml", CreateDeployment("{{ .Values.name | default `any` }}", "{{ .Values.count }}")),
                    ($"chart/values-cart{environment}.yaml", "name: cart"),
                    ($"chart/values-till{environment}.yaml", "name: till\ncount: 2"),
                ])
            )
        );

    [Fact]
    public void A_workload_defined_only_in_plain_manifests_is_kept_when_a_chart_replaces_the_others() =>
        Assert.Equal(
            "desk 3, shelf 1",
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    ("chart/values-prod.yaml", "count: 3"),
                    ("plain/desk.yaml", CreateDeployment("desk", "1")),
                    ("plain/shelf.yaml", CreateDeployment("shelf", "1")),
                ])
            )
        );

    [Fact]
    public void A_missing_required_value_is_a_gap_and_drops_no_workload()
    {
        var model = Read([
            .. Chart,
            (
                "chart/templates/desk.yaml",
                CreateDeployment("desk", "1") + "  minReadySeconds: {{ required `Say it` .Values.wait }}"
            ),
        ]);
        Assert.Equal(
            ("desk 1", "Helm: execution error: Say it."),
            (DescribeAnalyzedWorkloads(model), Assert.Single(model.Gaps).Reason)
        );
    }

    [Theory]
    [InlineData("values-prod.yaml", "Production", "desk 3")]
    [InlineData("production.values.yaml", "Production", "desk 3")]
    [InlineData("values/prod-eu.yaml", "Production", "desk 3")]
    [InlineData("values-pre-prod.yaml", "Production", "desk 1")]
    [InlineData("values-staging.yaml", "Production", "desk 1")]
    [InlineData("values-staging.yaml", "staging", "desk 3")]
    [InlineData("values-ppe.yaml", "staging", "desk 3")]
    [InlineData("values-ha.yaml", "ha", "desk 3")]
    public void The_environment_values_are_analyzed_with_the_default_values_as_fallback(
        string file,
        string environment,
        string judged
    )
    {
        var model = Read([.. Chart, ("chart/" + file, "count: 3")], environment);

        Assert.Equal(judged, DescribeAnalyzedWorkloads(model));
        Assert.Single(model.Targets, t => t.IsVariant);
    }

    [Theory]
    [InlineData(
        "app.yaml",
        Argo
            + "kind: Application\nmetadata: { name: front }\nspec: { source: { path: chart, helm: { valueFiles: [../more/four.yaml] } } }",
        "front 4"
    )]
    [InlineData(
        "app.yaml",
        Argo
            + "kind: Application\nmetadata: { name: a }\nspec: { source: { path: chart, helm: { values: 'count: 2', parameters: [{ name: count, value: '5' }] } } }",
        "a 5"
    )]
    [InlineData(
        "app.yaml",
        Argo
            + "kind: Application\nmetadata: { name: a }\nspec: { sources: [{ ref: git }, { path: chart, helm: { valueFiles: [$git/more/four.yaml] } }] }",
        "a 4"
    )]
    [InlineData(
        "app.yaml",
        Argo
            + "kind: ApplicationSet\nspec:\n  generators: [{ list: { elements: [{ env: dev, count: 1 }, { env: prod, count: 6 }] } }]\n"
            + "  template: { metadata: { name: 'a-{{env}}' }, spec: { source: { path: chart, helm: { values: 'count: {{ count }}' } } } }",
        "a-prod 6"
    )]
    [InlineData(
        "app.yaml",
        Argo
            + "kind: ApplicationSet\nspec:\n  goTemplate: true\n  generators: [{ git: { directories: [{ path: 'ch*' }] } }]\n"
            + "  template: { metadata: { name: '{{ .path.basename }}' }, spec: { source: { path: '{{ .path.path }}' } } }",
        "chart 1"
    )]
    [InlineData(
        "app.yaml",
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: a }\n"
            + "spec: { targetNamespace: b, chart: { spec: { chart: ./chart, sourceRef: { kind: GitRepository } } }, valuesFrom: [{ kind: ConfigMap, name: c }] }\n---\n"
            + "{ apiVersion: v1, kind: ConfigMap, metadata: { name: c }, data: { values.yaml: 'count: 7' } }",
        "b-a 7"
    )]
    [InlineData(
        "helmfile.yaml.gotmpl",
        "environments: { default: { values: [count: 1] }, prod: { values: [more/four.yaml] } }\n---\n"
            + "releases:\n- { name: a, chart: ./chart, values: [count: {{ .Values.count }}] }\n- { name: b, chart: ./chart, installed: false }",
        "a 4"
    )]
    [InlineData(
        "skaffold.yaml",
        "apiVersion: skaffold/v4beta1\nkind: Config\ndeploy: { helm: { releases: [{ name: a, chartPath: chart }] } }\n"
            + "profiles: [{ name: prod, patches: [{ op: add, path: /deploy/helm/releases/0/setValues, value: { count: 8 } }] }]",
        "a 8"
    )]
    [InlineData(
        "more/install.sh",
        "helm upgrade --install a ../chart -f four.yaml --set tag=$TAG\nhelm install b chart --values=four.yaml --set count=$COUNT",
        "a 4, b unknown"
    )]
    [InlineData("more/install.sh", "helm upgrade --install a ../chart -f four.yaml --dry-run", "desk 1")]
    [InlineData(
        "kustomization.yaml",
        "helmGlobals: { chartHome: . }\nhelmCharts: [{ name: chart, releaseName: a, valuesInline: { count: 9 } }]\nnamePrefix: x-",
        "x-a 9"
    )]
    public void The_file_that_selects_a_chart_provides_its_release_name_and_values(string path, string text, string judged)
    {
        var model = Read([.. Chart, (path, text)]);

        Assert.Equal(judged, DescribeAnalyzedWorkloads(model));
        Assert.Empty(model.Gaps);
    }

    [Theory]
    [InlineData("helm upgrade --install a chart -f more/four.yaml --set tag=${{ github.sha }}", "a 4")]
    [InlineData("helm upgrade a chart -f more/four.yaml --set tag=$(Build.BuildId) --set count=2", "a 2")]
    [InlineData("helm upgrade a chart -f more/four.yaml --set count=${{ inputs.count }}", "a unknown")]
    [InlineData("helm upgrade a chart\n      -f more/four.yaml\n      --wait", "a 4")]
    [InlineData(
        "helm --kube-context eu upgrade $RELEASE chart --description 'a b' -f chart/values.yaml,more/four.yaml > log # twice",
        "desk 4"
    )]
    [InlineData("helm upgrade a chart -f more/four.yaml -f /run/secrets.yaml", "a 4")]
    [InlineData("helm upgrade a chart -n prod --set-json 'list=[1,2],count=5'", "a 5")]
    [InlineData("helm upgrade a chart -n prod --set count=2 --set-json '{\"count\":5}'", "a 2")]
    [InlineData("helm upgrade a chart -n prod --set-file count=count.txt", "a unknown")]
    [InlineData("helm upgrade a chart -f more/four.yaml -f more/$STAGE.yaml", "a 4")]
    [InlineData("helm upgrade a chart -f more/four.yaml --set ${{ inputs.all }}", "a 4")]
    [InlineData("helm upgrade a chart -f more/four.yaml --dry-run=server", "desk 1")]
    [InlineData("helm template a chart -f more/four.yaml", "desk 1")]
    public void Commands_are_read_in_the_forms_that_pipelines_use(string command, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([.. Chart, (".github/workflows/ship.yml", $"jobs:\n ship:\n  steps:\n  - run: >\n      {command}\n")])
            )
        );

    [Theory]
    [InlineData("VALUES=more/four.yaml\nhelm upgrade a chart -f $VALUES", "a 4")]
    [InlineData("DIR=./chart\nFILE=\"${DIR}/../more/four.yaml\"\nhelm upgrade a \"$DIR\" -f \"$FILE\"", "a 4")]
    [InlineData("helm upgrade a $CHART -f more/four.yaml", "a 4")]
    [InlineData("helm upgrade a $ROOT/chart -f $ROOT/more/four.yaml $WAIT", "a 4")]
    [InlineData("helm upgrade a $(dirname $0)/../chart -f more/four.yaml", "a 4")]
    [InlineData("helm upgrade a chart -f sites/$SITE.yaml", "a 2; k8s@us a 3")]
    [InlineData("helm upgrade a chart -f $VALUES --set count=2", "a 2, not analyzed")]
    [InlineData("helm upgrade a chart -f $TEMP/values.yaml", "a 1, not analyzed")]
    [InlineData("helm upgrade a chart -f made.yaml", "a unknown, not analyzed")]
    [InlineData("helm upgrade a chart -n prod --set $ALL", "a 1, not analyzed")]
    [InlineData("helm upgrade a $CHART -n prod --set count=2", "a 2, not analyzed")]
    [InlineData("CHART=others/mailer\nhelm upgrade a $CHART -n prod --set count=2", "desk 1")]
    [InlineData("helm upgrade a others/$NAME -f $VALUES", "desk 1")]
    [InlineData("helm upgrade a chart -f $VALUES", "desk 1", "smoke.sh")]
    [InlineData(
        "env:\n  FILE: more/four.yaml\njobs:\n ship:\n  steps:\n  - run: helm upgrade a chart -f ${{ env.FILE }}",
        "a 4",
        ".github/workflows/ship.yml"
    )]
    [InlineData(
        "variables:\n- name: file\n  value: more/four.yaml\nsteps:\n- script: helm upgrade a chart -f $(file)",
        "a 4",
        "azure-pipelines.yml"
    )]
    public void A_variable_in_a_path_is_resolved_or_the_result_is_inconclusive(
        string text,
        string verdict,
        string path = "ship.sh"
    ) =>
        Assert.Equal(
            verdict,
            DescribeResult(Read([.. Chart, ("sites/eu.yaml", "count: 2"), ("sites/us.yaml", "count: 3"), (path, text)]))
        );

    [Theory]
    [InlineData("kubectl apply -k small", "desk 1")]
    [InlineData("kubectl -n shop apply --kustomize=$ROOT/small", "desk 1")]
    [InlineData("kustomize build small | kubectl apply -f -", "desk 1")]
    [InlineData("kubectl apply -k small --dry-run=server", "desk 3; k8s@small desk 1")]
    [InlineData("kubectl kustomize small > all.txt", "desk 3; k8s@small desk 1")]
    public void A_command_chooses_an_overlay(string command, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(Read([.. Base, CreateOverlay("large", 3), CreateOverlay("small", 1), ("ship.sh", command)]))
        );

    [Theory]
    [InlineData("prod-us", "desk 1")]
    [InlineData("prod-eu", "desk 3")]
    public void An_environment_may_have_a_name_of_several_words(string environment, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(Read([.. Base, CreateOverlay("prod-eu", 3), CreateOverlay("prod-us", 1)], environment))
        );

    [Theory]
    [InlineData("keda.sh/v1alpha1", "desk 1, more 1", GapKind.Unread)]
    [InlineData("acme.example/v1/Pool", "desk 1", GapKind.Unread)]
    [InlineData("monitoring.coreos.com/v1", "desk 1", GapKind.Note)]
    [InlineData("networking.k8s.io/v1beta1", "desk 1", null)]
    public void An_assumption_about_an_operator_API_is_reported(string api, string judged, GapKind? kind)
    {
        var model = Read([
            .. Chart,
            (
                "chart/templates/more.yaml",
                $"{{{{ if .Capabilities.APIVersions.Has `{api}` }}}}\n{CreateDeployment("more", "1")}{{{{ end }}}}"
            ),
        ]);

        Assert.Equal((judged, kind), (DescribeAnalyzedWorkloads(model), model.Gaps.SingleOrDefault()?.Kind));
    }

    [Theory]
    [InlineData(
        "app.yaml",
        Release + "spec: { chart: { spec: { chart: desk } }, valuesFrom: [{ kind: ConfigMap, name: c }] }",
        "a 1, not analyzed"
    )]
    [InlineData(
        "app.yaml",
        Release + "spec: { chart: { spec: { chart: desk } }, valuesFrom: [{ kind: Secret, name: c }] }",
        "a 1, not analyzed"
    )]
    [InlineData(
        "app.yaml",
        Release + "spec: { chart: { spec: { chart: desk } }, valuesFrom: [{ kind: Secret, name: c }], values: { count: 2 } }",
        "a 2"
    )]
    [InlineData(
        "app.yaml",
        Release + "spec: { chart: { spec: { chart: desk } }, valuesFrom: [{ kind: Secret, name: c, targetPath: count }] }",
        "a unknown"
    )]
    [InlineData(
        "app.yaml",
        Release + "spec: { chart: { spec: { chart: mailer } }, valuesFrom: [{ kind: ConfigMap, name: c }] }",
        "desk 1"
    )]
    [InlineData(
        "app.yaml",
        Argo + "kind: Application\nmetadata: { name: a }\nspec: { source: { path: chart, plugin: {} } }",
        "a 1, not analyzed"
    )]
    [InlineData(
        "app.yaml",
        Argo + "kind: Application\nmetadata: { name: a }\nspec: { source: { path: more, plugin: {} } }",
        "desk 1, not analyzed"
    )]
    [InlineData(
        "app.yaml",
        Argo + "kind: ApplicationSet\nspec: { generators: [{ merge: {} }], template: { spec: { source: { path: chart } } } }",
        "desk 1, not analyzed"
    )]
    [InlineData(
        "app.yaml",
        Argo
            + "kind: ApplicationSet\nspec: { generators: [{ pullRequest: {} }], template: { spec: { source: { path: chart } } } }",
        "desk 1"
    )]
    [InlineData("kustomization.yaml", "components: ['https://example.com/small']", "desk 1, not analyzed")]
    [InlineData("kustomization.yaml", "resources: ['https://example.com/more.yaml']", "desk 1")]
    [InlineData("helmfile.yaml", "helmfiles: ['git::https://example.com/all.git@part.yaml']", "desk 1, not analyzed")]
    [InlineData("helmfile.yaml", "releases: [{ name: a, chart: chart, jsonPatches: [{}] }]", "a 1, not analyzed")]
    public void Unread_input_that_may_change_a_replica_count_makes_the_result_inconclusive(
        string path,
        string text,
        string verdict
    ) => Assert.Equal(verdict, DescribeResult(Read([.. Chart, (path, text)])));

    [Fact]
    public void A_plug_in_of_another_environment_does_not_count() =>
        Assert.Equal(
            "desk 3",
            DescribeResult(
                Read([
                    .. Chart,
                    CreateApplication("desk-prod", 3, "desk"),
                    (
                        "app.yaml",
                        Argo + "kind: Application\nmetadata: { name: desk-dev }\nspec: { source: { path: chart, plugin: {} } }"
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("parts/desk.yaml", "parts/*.yaml", "a 2")]
    [InlineData("parts/helmfile.yaml", "{ path: parts/helmfile.yaml, values: [count: 3] }", "a 3")]
    [InlineData("parts/desk.yaml", "helmfile.yaml", "desk 1, not analyzed")]
    public void A_Helmfile_can_include_other_Helmfiles(string path, string entry, string verdict) =>
        Assert.Equal(
            verdict,
            DescribeResult(
                Read([
                    .. Chart,
                    ("helmfile.yaml", $"helmfiles: [{entry}]"),
                    (
                        path,
                        "values: [count: 2]\n---\nreleases: [{ name: a, chart: ../chart, values: [count: {{ .Values.count }}] }]"
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("{{ .Zk4pw9Qx.Zk4pw9Qx }}")]
    [InlineData("{{ .Release.Name.Zk4pw9Qx }}")]
    [InlineData("{{ fail `Zk4pw9Qx` }}")]
    [InlineData("{{ required `Zk4pw9Qx` nil }}")]
    [InlineData("{{ include `Zk4pw9Qx` . }}")]
    [InlineData("{{ define `later` }}{{ Zk4pw9Qx }}{{ end }}")]
    public void No_message_quotes_a_value_that_is_a_template(string password)
    {
        var model = Read([
            .. Chart,
            ("chart/values.yaml", $"password: '{password}'"),
            ("chart/templates/key.yaml", "{{ define `later` }}{{ end }}# {{ tpl .Values.password . }}{{ include `later` . }}"),
        ]);

        Assert.StartsWith("Helm: error calling tpl: its text", Assert.Single(model.Gaps).Reason, StringComparison.Ordinal);
        Assert.DoesNotContain("Zk4", model.Gaps[0].Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("test", false)]
    [InlineData("cloud", true)]
    public void A_cluster_used_for_chart_tests_is_not_part_of_the_system(string folder, bool isRead) =>
        Assert.Equal(
            isRead,
            Read([
                .. Chart,
                (
                    $"chart/{folder}/cluster/main.tf",
                    "provider \"google\" {}\nresource \"google_container_cluster\" \"a\" {\n  location = \"us-east1-b\"\n}\n"
                ),
            ])
                .Targets.Any(t => t.IsCloud)
        );

    [Theory]
    [InlineData("desk", true)]
    [InlineData("other", false)]
    public void A_chart_in_a_pipeline_artifact_is_the_one_that_is_named_like_the_release(string release, bool isApplied)
    {
        var inputs =
            $"releaseName: {release}, chartPath: $(Pipeline.Workspace)/drop/copy, namespace: prod, overrideValues: count=2";

        var model = Read([.. Chart, ("azure-pipelines.yml", $"steps: [{{ task: HelmDeploy@0, inputs: {{ {inputs} }} }}]")]);

        Assert.Equal(isApplied ? "desk 2" : "desk 1", DescribeAnalyzedWorkloads(model));
    }

    [Theory]
    [InlineData("command: upgrade, valueFile: more/four.yaml, overrideValues: 'tag=$(tag)'", "a 4")]
    [InlineData("command: install, namespace: prod, arguments: --set count=2", "a 2")]
    [InlineData("command: install, namespace: prod, overrideValues: 'count=\"2\"'", "a 2")]
    [InlineData("command: package, valueFile: more/four.yaml", "desk 1")]
    public void An_Azure_Pipelines_task_is_read_as_a_command(string inputs, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    (
                        "azure-pipelines.yml",
                        $"steps: [{{ task: HelmDeploy@0, inputs: {{ releaseName: a, chartPath: chart, {inputs} }} }}]"
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("generators: [{ clusters: {} }]", "values: 'count: 2'", "a 2", 0)]
    [InlineData("generators: [{ clusters: {} }]", "valueFiles: ['{{name}}.yaml']", "desk 1", 2)]
    [InlineData(
        "generators: [{ list: { elements: [{}], template: { spec: { source: { path: '', helm: { values: 'count: 3' } } } } } }]",
        "values: 'count: 2'",
        "a 3",
        0
    )]
    [InlineData(
        "generators: [{ list: { elements: [{}] } }]",
        "valueFiles: ['../more/*.yaml'], ignoreMissingValueFiles: true",
        "a 4",
        0
    )]
    [InlineData("generators: [{ list: { elements: [{}] } }]", "fileParameters: [{ name: count, path: n }]", "a 1", 1)]
    public void An_ApplicationSet_provides_its_values_or_is_a_gap(string generators, string helm, string judged, int gaps)
    {
        var model = Read([
            .. Chart,
            (
                "app.yaml",
                $"{Argo}kind: ApplicationSet\nspec:\n  {generators}\n  template: {{ metadata: {{ name: a }}, spec: {{ source: {{ path: chart, helm: {{ {helm} }} }} }} }}"
            ),
        ]);

        Assert.Equal((judged, gaps), (DescribeAnalyzedWorkloads(model), model.Gaps.Length));
    }

    [Theory]
    [InlineData(".argocd-source.yaml", "a 5")]
    [InlineData(".argocd-source-a.yaml", "a 5")]
    [InlineData(".argocd-source-b.yaml", "a 2")]
    public void A_file_next_to_a_chart_overrides_its_Application(string name, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    CreateApplication("a", 2),
                    ("chart/" + name, "helm: { parameters: [{ name: count, value: '5' }] }"),
                ])
            )
        );

    [Theory]
    [InlineData("chart: { spec: { chart: desk, valuesFiles: [values.yaml, small.yaml] } }", "a 2")]
    [InlineData("chart: { spec: { chart: desk, valuesFiles: [gone.yaml], ignoreMissingValuesFiles: true } }", "a 1")]
    [InlineData(
        "chart: { spec: { chart: desk } }, values: { count: 3 }, valuesFrom: [{ kind: ConfigMap, name: c, valuesKey: one, targetPath: count }]",
        "a 6"
    )]
    [InlineData("chart: { spec: { chart: desk } }, values: { count: 3 }, valuesFrom: [{ kind: ConfigMap, name: c }]", "a 3")]
    public void A_Flux_release_applies_its_values_in_order(string spec, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    ("chart/small.yaml", "count: 2"),
                    (
                        "app.yaml",
                        $"{Release}spec: {{ {spec} }}\n---\n{{ apiVersion: v1, kind: ConfigMap, metadata: {{ name: c }}, data: {{ one: '6', values.yaml: 'count: 7' }} }}"
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("clusters/production/vars", "COUNT", "desk 2")]
    [InlineData("settings", "OTHER", "desk 3")]
    [InlineData("clusters/staging/vars", "COUNT", "desk unknown")]
    public void A_Flux_default_applies_only_if_no_ConfigMap_can_set_the_variable(string folder, string variable, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([
                    ("apps/desk.yaml", CreateDeployment("desk", "${COUNT:=3}")),
                    (
                        folder + "/all.yaml",
                        $"{{ apiVersion: v1, kind: ConfigMap, metadata: {{ name: vars }}, data: {{ {variable}: '2' }} }}"
                    ),
                    (
                        "clusters/production/apps.yaml",
                        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec: { path: ./apps, postBuild: { substituteFrom: [{ kind: ConfigMap, name: vars }] } }"
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("inherit: [{ template: usual }], values: [other: 1]", "a 4")]
    [InlineData("inherit: [{ template: usual }], values: [count: 2]", "a 2")]
    [InlineData("inherit: [{ template: usual, except: [values] }]", "a 1")]
    [InlineData("chart: ./chart, setString: [{ name: count, value: 3 }]", "a 3")]
    public void A_Helmfile_release_inherits_settings(string release, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    (
                        "helmfile.yaml",
                        $"templates: {{ usual: {{ chart: ./chart, values: [more/four.yaml] }} }}\nreleases: [{{ name: a, {release} }}]"
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("2", "a 2")]
    [InlineData("{{.COUNT}}", "a unknown")]
    public void Values_that_Skaffold_substitutes_are_unknown(string count, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    (
                        "skaffold.yaml",
                        $"apiVersion: skaffold/v4beta1\nkind: Config\ndeploy: {{ helm: {{ releases: [{{ name: a, chartPath: chart, setValueTemplates: {{ count: '{count}' }} }}] }} }}"
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("desk: { count: 3 }", "desk 3")]
    [InlineData("{ desk: { count: 3 }, banner: a, b: c, d: e }", "desk 3")]
    [InlineData("{ desk: { count: 3 }, a: b, c: d }", "desk 1")]
    public void A_chart_provides_its_subcharts_and_the_data_that_its_templates_use(string values, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    ("all/Chart.yaml", "name: desk\ndependencies: [{ name: desk, repository: 'file://../chart' }]"),
                    ("all/templates/_a.tpl", "{{ .Values.banner }}"),
                    ("env/production.yaml", values),
                ])
            )
        );

    [Theory]
    [InlineData("staging", "desk 2")]
    [InlineData("prod-eu", "desk 3")]
    [InlineData("dr", "desk 2; k8s@dr desk 3")]
    [InlineData("eu", "desk 2; k8s@eu desk 3")]
    [InlineData("prod-dr", "desk 3; k8s@prod desk 2")]
    public void Production_is_analyzed_even_if_another_environment_is_based_on_it(string other, string judged) =>
        Assert.Equal(
            judged,
            DescribeAnalyzedWorkloads(
                Read([
                    .. Base,
                    CreateOverlay("prod", 2),
                    (other + "/kustomization.yaml", "resources: [../prod]\nreplicas: [{ name: desk, count: 3 }]"),
                ])
            )
        );

    [Theory]
    [InlineData("us", 1, "desk 3; k8s@us desk 1")]
    [InlineData("us", 3, "desk 3")]
    [InlineData("dev", 1, "desk 3")]
    public void Sibling_overlays_without_an_environment_name_are_each_analyzed(string other, int count, string judged) =>
        Assert.Equal(judged, DescribeAnalyzedWorkloads(Read([.. Base, CreateOverlay("eu", 3), CreateOverlay(other, count)])));

    [Theory]
    [InlineData("all/charts/desk", "chart", "desk: { count: 2 }")]
    [InlineData("all/templates", "chart/templates", "count: 2")]
    public void A_symbolic_link_to_a_folder_in_the_tree_is_part_of_its_chart(string link, string target, string values)
    {
        using var tree = new TempTree([
            .. Chart,
            ("all/Chart.yaml", "name: all"),
            ("all/values.yaml", values),
            ("all/charts/.keep", ""),
        ]);
        SymbolicLinks.CreateToFolder(Path.Join(tree.Root, link), Path.Join(tree.Root, target));

        Assert.Equal("2", $"{tree.Read().Targets.SelectMany(t => t.Workloads).Single(w => w.Name == "all").Instances}");
    }

    [Theory]
    [InlineData("distribute: [{ from: '*', to: { 'eu/a/*': 100 } }]", 1)]
    [InlineData("failover: [{ from: eu, to: us }]", 0)]
    public void Locality_based_routing_is_a_gap(string setting, int gaps) =>
        Assert.Equal(
            gaps,
            Read([
                (
                    "rule.yaml",
                    $"apiVersion: networking.istio.io/v1\nkind: DestinationRule\nmetadata: {{ name: a }}\nspec: {{ trafficPolicy: {{ loadBalancer: {{ localityLbSetting: {{ {setting} }} }} }} }}"
                ),
            ]).Gaps.Length
        );

    [Fact]
    public void Flux_selects_the_production_overlay_and_substitutes_its_variables() =>
        Assert.Equal(
            "desk 5",
            DescribeAnalyzedWorkloads(
                Read([
                    .. Base,
                    CreateOverlay("blue", 2),
                    (
                        "green/kustomization.yaml",
                        "resources: [../base]\npatches: [{ target: { name: desk }, patch: 'spec: { replicas: \"${COUNT}\" }' }]"
                    ),
                    (
                        "clusters/production/apps.yaml",
                        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec: { path: ./green, postBuild: { substitute: { COUNT: '5' } } }"
                    ),
                ])
            )
        );

    [Fact]
    public void Bases_other_overlays_unused_components_and_leftover_files_are_not_analyzed()
    {
        var model = Read([
            .. Base,
            CreateOverlay("prod", 3),
            CreateOverlay("dev", 1, "namePrefix: dev-\npatches: [{ path: gone.yaml }]"),
            ("base/old.yaml", CreateDeployment("old", "1")),
            ("option/kustomization.yaml", "kind: Component\nresources: [extra.yaml]"),
            ("option/extra.yaml", CreateDeployment("extra", "1")),
            ("stores/db.yaml", CreateDeployment("db", "2")),
        ]);

        Assert.Equal("db 2, desk 3", DescribeAnalyzedWorkloads(model));
        Assert.Equal(
            [("base/old.yaml", GapKind.Note), ("option/extra.yaml", GapKind.Note)],
            model.Gaps.Select(g => (g.At.Path, g.Kind))
        );
        var other = Assert.Single(model.Targets, t => t.IsVariant);
        Assert.Equal(
            ("k8s@dev", 2, "dev/kustomization.yaml:4"),
            (other.Id, other.Workloads.Length, $"{Assert.Single(other.Gaps).At}")
        );
    }

    [Theory]
    [InlineData("patches: [{ path: gone.yaml }]", "desk unknown", "not in the scanned files")]
    [InlineData("replicas: [{ name: dusk, count: 2 }]", "desk 1", "no object matches")]
    [InlineData("replica: [{ name: desk, count: 2 }]", "desk 1", "kustomization field is not supported")]
    [InlineData("openapi: { path: 'https://example.com/schema.json' }", "desk 1", "schema is not in the scanned files")]
    [InlineData("bases: [.]", "desk 1", "cycle")]
    [InlineData("bases: [../../outside]", "desk 1", "is outside the scanned folder")]
    public void A_step_of_an_overlay_that_fails_is_a_gap_at_its_line(string step, string judged, string reason)
    {
        var model = Read([.. Base, ("prod/kustomization.yaml", $"resources: [../base]\n{step}")]);

        Assert.Equal(
            (judged, "prod/kustomization.yaml:2"),
            (DescribeAnalyzedWorkloads(model), $"{Assert.Single(model.Gaps).At}")
        );
        Assert.Contains(reason, model.Gaps[0].Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shelf", 1)]
    [InlineData("p-shelf", 0)]
    public void A_host_that_is_not_updated_after_a_name_prefix_is_reported(string host, int gaps) =>
        Assert.Equal(
            gaps,
            Read([
                ("shelf.yaml", "{ apiVersion: v1, kind: Service, metadata: { name: shelf } }"),
                (
                    "kustomization.yaml",
                    $"resources: [shelf.yaml]\nnamePrefix: p-\nconfigMapGenerator: [{{ name: a, literals: ['URL=http://{host}'] }}]"
                ),
            ])
                .Gaps.Count(g => g.Reason.Contains("'shelf' to 'p-shelf'", StringComparison.Ordinal))
        );

    [Theory]
    [InlineData("{{ $live.spec.replicas | default 3 }}", "unknown")]
    [InlineData("{{ if $live }}2{{ else }}3{{ end }}", "unknown")]
    [InlineData("{{ if $live }}2{{ end }}", "unknown")]
    [InlineData("{{ $n := 3 }}{{ if $live }}{{ $n = 1 }}{{ end }}{{ $n }}", "unknown")]
    [InlineData("{{ if and (not $live) false }}2{{ else }}3{{ end }}", "3")]
    [InlineData("{{ now | dateModify `1h` | date `2` }}", "unknown")]
    [InlineData("{{ dateInZone `2` 86400 `Asia/Tokyo` }}", "unknown")]
    [InlineData("{{ date `2` 86400 }}", "2")]
    [InlineData("{{ (fromToml `a.b = 3`).a.b }}", "3")]
    [InlineData("{{ ternary 3 2 (hasKey (fromToml (print (repeat 200 `a.`) `b = 1`)) `Error`) }}", "3")]
    [InlineData("{{ ternary 2 2 (empty $live) }}", "2")]
    [InlineData("{{ (dict \"a\" 2 \"b\" (randAlpha 4) | toYaml | fromYaml).a }}", "2")]
    public void Only_values_that_depend_on_the_cluster_are_unknown(string replicas, string count) =>
        Assert.Equal(
            "desk " + count,
            DescribeAnalyzedWorkloads(
                Read([
                    .. Chart,
                    (
                        "chart/templates/desk.yaml",
                        "{{ $live := lookup \"apps/v1\" \"Deployment\" \"\" \"desk\" }}\n" + CreateDeployment("desk", replicas)
                    ),
                ])
            )
        );

    [Theory]
    [InlineData("{{ include `count` .nothing }}")]
    [InlineData("{{ template `count` }}")]
    [InlineData("{{ (.Values.none).a.b | default 3 }}")]
    [InlineData("{{ $none := .Values.none }}{{ $none.a.b.c | default 3 }}")]
    public void Nothing_has_fields_to_any_depth(string replicas)
    {
        var template = "{{ define `count` }}{{ .a.b | default 3 }}{{ end }}" + CreateDeployment("desk", replicas);

        Assert.Equal("desk 3", DescribeAnalyzedWorkloads(Read([.. Chart, ("chart/templates/desk.yaml", template)])));
    }

    [Theory]
    [InlineData("{{ $all := .Values }}{{ $all.none.deep }}", "nil pointer evaluating interface {}.deep")]
    [InlineData("{{ .Values.none.deep }}", "nil pointer evaluating interface {}.deep")]
    [InlineData("{{ required \"Say the host\" .Values.host }}", "execution error: Say the host")]
    [InlineData("{{ fail (printf \"bad %s\" .Values.password) }}", "execution error: the template calls 'fail'.")]
    [InlineData("{{ include \"gone\" . }}", "no template \"gone\"")]
    [InlineData("{{ shout 1 }}", "undefined function")]
    [InlineData("{{ tpl `{{ hush }}` . }}", "its text uses an undefined function")]
    [InlineData(
        "{{ define `own` }}{{ fail `Say it` }}{{ end }}{{ tpl `{{ include \"own\" . }}` . }}",
        "execution error: the template calls"
    )]
    [InlineData("{{ .Files.Glob `[` }}", "pattern is not supported")]
    [InlineData("{{ if true }}", "unexpected EOF")]
    [InlineData("a: b: c", "YAML")]
    [InlineData("{{ define \"again\" }}{{ include \"again\" . }}{{ end }}{{ include \"again\" . }}", "nests deeper")]
    [InlineData("{{ range 4000 }}{{ range 4000 }}{{ end }}{{ end }}", "limit on evaluation steps")]
    [InlineData("{{ repeat 40000000 \"#\" | len }}", "limit on output size")]
    public void A_failing_template_is_a_gap_at_its_line_and_the_others_are_rendered(string line, string reason)
    {
        var model = Read([.. Chart, ("chart/templates/wrong.yaml", "# first\n" + line)]);

        Assert.Equal(
            ("desk 1", "chart/templates/wrong.yaml:2"),
            (DescribeAnalyzedWorkloads(model), $"{Assert.Single(model.Gaps).At}")
        );
        Assert.Contains(reason, model.Gaps[0].Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Secret", "ab{{Zk4pw}}")]
    [InlineData("Secret", "ab{{$Zk4pw}}")]
    [InlineData("Secret", "ab{{.none.Zk4pw}}")]
    [InlineData("Secret", "ab{{.Chart.Name.Zk4pw}}")]
    [InlineData("Secret", "{{ include `Zk4pw` . }}")]
    [InlineData("Secret", "{{ required `Zk4pw` .Values.none }}")]
    [InlineData("Secret", "{{ include `helper` . }}")]
    [InlineData("ConfigMap", "ab{{Zk4pw}}")]
    [InlineData("ConfigMap", "{{ fail `Zk4pw` }}")]
    public void No_gap_quotes_a_word_of_a_template_that_may_be_a_password(string kind, string password)
    {
        var model = Read([
            .. Chart,
            ("chart/templates/_words.tpl", "{{ define `helper` }}{{ .none.Zk4pw }}{{ end }}"),
            (
                "chart/templates/key.yaml",
                $"apiVersion: v1\nkind: {kind}\nmetadata: {{ name: key }}\ndata:\n  password: {password}"
            ),
        ]);

        Assert.DoesNotContain("Zk4", Assert.Single(model.Gaps).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_begins_with_a_comment_may_be_indented_into_a_block() =>
        Assert.Empty(
            Read([
                .. Chart,
                (
                    "chart/templates/map.yaml",
                    "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  a: |\n    {{ \"# one\\ntwo\" | nindent 4 }}\n"
                ),
            ]).Gaps
        );

    [Theory]
    [InlineData("true", "desk 1, desk-postgresql 1")]
    [InlineData("false", "desk 1")]
    public void A_missing_chart_dependency_is_a_gap_and_its_store_is_inferred(string isOn, string judged)
    {
        var model = Read([
            .. Chart,
            ("chart/Chart.yaml", "name: desk\ndependencies: [{ name: postgresql, condition: db }]"),
            ("chart/values.yaml", $"db: {isOn}"),
        ]);

        Assert.Equal(
            (judged, bool.Parse(isOn)),
            (DescribeAnalyzedWorkloads(model), model.Gaps.Any(g => g.Reason.Contains("'postgresql'", StringComparison.Ordinal)))
        );
    }

    [Fact]
    public void A_replica_count_from_a_packaged_library_chart_cites_its_template_and_value()
    {
        using var tree = new TempTree([
            .. Chart,
            ("chart/templates/desk.yaml", "{{ include \"whole\" . | fromYaml | toYaml }}"),
            ("chart/charts/.keep", ""),
        ]);
        TempTree.Write(Path.Join(tree.Outside, "Chart.yaml"), "{ name: parts, type: library }");
        TempTree.Write(
            Path.Join(tree.Outside, "templates/_all.tpl"),
            "{{ define \"whole\" }}\n" + CreateDeployment("desk", "{{ add1 .Values.count }}") + "{{ end }}"
        );
        using (
            var packed = new GZipStream(File.Create(Path.Join(tree.Root, "chart/charts/parts-1.tgz")), CompressionLevel.Fastest)
        )
        {
            TarFile.CreateFromDirectory(tree.Outside, packed, includeBaseDirectory: true);
        }

        var desk = Assert.Single(Assert.Single(tree.Read().Targets).Workloads);

        Assert.Equal(
            "2 chart/templates/desk.yaml:1 chart/values.yaml:2",
            $"{desk.Instances} {desk.InstancesAt.At} {desk.InstancesAt.At.ValuePosition}"
        );
    }

    [Fact]
    public void An_application_that_manages_itself_deploys_its_other_applications_once()
    {
        var model = Read([
            .. Base,
            CreateOverlay("large", 3),
            ("apps/kustomization.yaml", "resources: [root.yaml, desk.yaml]"),
            ("apps/root.yaml", Create("root", "path: apps")),
            ("apps/desk.yaml", Create("desk", "path: large, kustomize: { namePrefix: eu- }")),
        ]);

        Assert.Equal("eu-desk 3", DescribeResult(model));

        static string Create(string name, string source) =>
            Argo + $"kind: Application\nmetadata: {{ name: {name} }}\nspec: {{ source: {{ {source} }} }}";
    }

    [Theory]
    [InlineData("", "desk", "desk 4, till 4")]
    [InlineData("-", "desk", "desk 4, till 4")]
    [InlineData("-", "other", "desk 1, till 4")]
    public void A_replacements_file_holds_one_replacement_or_a_list(string listMarker, string target, string workloads)
    {
        var replacement = $$"""
            {{listMarker}}
              source: { name: till, fieldPath: spec.replicas }
              targets:
              - select: { name: {{target}} }
                fieldPaths: [spec.replicas]
            """;

        var model = Read([
            .. Base,
            ("prod/kustomization.yaml", "resources: [../base, till.yaml]\nreplacements: [{ path: size.yaml }]"),
            ("prod/till.yaml", CreateDeployment("till", "4")),
            ("prod/size.yaml", replacement),
        ]);

        Assert.Equal(workloads, DescribeResult(model));
    }
}
