using System.Formats.Tar;
using System.IO.Compression;
using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>Which chart or overlay is judged with which values, what stays unknown, and what is said of bad input.</summary>
public sealed class DeploymentTests
{
    private const string Argo = "apiVersion: argoproj.io/v1alpha1\n";

    private const string Release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: a }\n";

    private static readonly (string, string)[] Chart =
    [
        ("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }"),
        ("chart/values.yaml", "password: Zk4pw9Qx\ncount: 1"),
        ("chart/templates/desk.yaml", Deployment("{{ .Release.Name }}", "{{ .Values.count }}")),
        ("more/four.yaml", "count: 4"),
    ];

    private static readonly (string, string)[] Base =
    [
        ("base/kustomization.yaml", "resources: [desk.yaml]"),
        ("base/desk.yaml", Deployment("desk", "1")),
    ];

    private static string Deployment(string name, string replicas) =>
        $"apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  replicas: {replicas}\n  template: {{ spec: {{ containers: [{{ name: c, image: \"acme/{name}\" }}] }} }}\n";

    private static (string, string) Overlay(string folder, int count, string more = "") =>
        ($"{folder}/kustomization.yaml", $"resources: [../base]\nreplicas: [{{ name: desk, count: {count} }}]\n{more}");

    private static ManifestModel Read((string, string)[] files, string environment = "Production")
    {
        using var tree = new TempTree(files);
        return tree.Read(options => options with { Environment = environment });
    }

    private static string Judged(ManifestModel model) =>
        string.Join(
            "; ",
            model
                .Targets.Where(t => !t.IsVariant)
                .Select(t =>
                    (t.Id == "k8s" ? "" : t.Id + " ") + string.Join(", ", t.Workloads.Select(w => $"{w.Name} {w.Instances}"))
                )
        );

    private static string Verdict(ManifestModel model) =>
        Judged(model) + (model.Gaps.Any(g => g is { IsError: true, Subject: GapSubject.Rendering }) ? ", not judged" : "");

    private static (string, string) Application(string name, int count, string? release = null) =>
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
        Assert.Equal(judged, Judged(Read([.. Chart, Application(one, 3), Application(other, 2)])));

    [Fact]
    public void Each_region_of_production_that_differs_is_judged() =>
        Assert.Equal(
            "desk 3; k8s@prod-us desk 2",
            Judged(
                Read([
                    .. Chart,
                    Application("prod-ap", 3, "desk"),
                    Application("prod-eu", 3, "desk"),
                    Application("prod-us", 2, "desk"),
                ])
            )
        );

    [Fact]
    public void What_a_controller_deploys_is_judged_beside_values_that_only_say_production() =>
        Assert.Equal(
            "desk 3; k8s@desk desk 2",
            Judged(Read([.. Chart, Application("desk", 2), ("chart/values-prod.yaml", "count: 3")]))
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
    public void What_changes_production_is_found_wherever_it_lies(string path, string text, string judged) =>
        Assert.Equal(judged, Judged(Read([.. Chart, (path, text)])));

    [Theory]
    [InlineData("test", "desk 1")]
    [InlineData("examples", "desk 1")]
    [InlineData("extra", "desk 1, probe 1")]
    public void What_tests_a_chart_is_not_deployed_with_it(string folder, string judged) =>
        Assert.Equal(judged, Judged(Read([.. Chart, ($"chart/{folder}/all.yaml", Deployment("probe", "1"))])));

    [Theory]
    [InlineData("-prod")]
    [InlineData("")]
    public void A_file_of_values_for_each_service_runs_them_all(string environment) =>
        Assert.Equal(
            "cart 1, till 2",
            Judged(
                Read([
                    .. Chart,
                    ("chart/templates/desk.yaml", Deployment("{{ .Values.name | default `any` }}", "{{ .Values.count }}")),
                    ($"chart/values-cart{environment}.yaml", "name: cart"),
                    ($"chart/values-till{environment}.yaml", "name: till\ncount: 2"),
                ])
            )
        );

    [Fact]
    public void A_program_that_only_plain_manifests_run_is_not_lost_with_their_twins() =>
        Assert.Equal(
            "desk 3, shelf 1",
            Judged(
                Read([
                    .. Chart,
                    ("chart/values-prod.yaml", "count: 3"),
                    ("plain/desk.yaml", Deployment("desk", "1")),
                    ("plain/shelf.yaml", Deployment("shelf", "1")),
                ])
            )
        );

    [Fact]
    public void A_required_value_that_is_missing_is_a_gap_and_loses_no_workload()
    {
        var model = Read([
            .. Chart,
            ("chart/templates/desk.yaml", Deployment("desk", "1") + "  minReadySeconds: {{ required `Say it` .Values.wait }}"),
        ]);
        Assert.Equal(("desk 1", "Helm: execution error: Say it."), (Judged(model), Assert.Single(model.Gaps).Reason));
    }

    [Theory]
    [InlineData("values-prod.yaml", "Production", "desk 3")]
    [InlineData("production.values.yaml", "Production", "desk 3")]
    [InlineData("values/prod-eu.yaml", "Production", "desk 3")]
    [InlineData("values-pre-prod.yaml", "Production", "desk 1")]
    [InlineData("values-staging.yaml", "Production", "desk 1")]
    [InlineData("values-staging.yaml", "staging", "desk 3")]
    [InlineData("values-ha.yaml", "ha", "desk 3")]
    public void The_values_of_the_environment_are_judged_and_else_the_default(string file, string environment, string judged)
    {
        var model = Read([.. Chart, ("chart/" + file, "count: 3")], environment);

        Assert.Equal(judged, Judged(model));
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
    public void What_chooses_a_chart_says_its_release_and_values(string path, string text, string judged)
    {
        var model = Read([.. Chart, (path, text)]);

        Assert.Equal(judged, Judged(model));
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
    public void A_command_is_read_as_pipelines_write_it(string command, string judged) =>
        Assert.Equal(judged, Judged(Read([.. Chart, (".github/workflows/ship.yml", $"steps:\n  - run: >\n      {command}\n")])));

    [Theory]
    [InlineData("VALUES=more/four.yaml\nhelm upgrade a chart -f $VALUES", "a 4")]
    [InlineData("DIR=./chart\nFILE=\"${DIR}/../more/four.yaml\"\nhelm upgrade a \"$DIR\" -f \"$FILE\"", "a 4")]
    [InlineData("helm upgrade a $CHART -f more/four.yaml", "a 4")]
    [InlineData("helm upgrade a $ROOT/chart -f $ROOT/more/four.yaml $WAIT", "a 4")]
    [InlineData("helm upgrade a $(dirname $0)/../chart -f more/four.yaml", "a 4")]
    [InlineData("helm upgrade a chart -f sites/$SITE.yaml", "a 2; k8s@us a 3")]
    [InlineData("helm upgrade a chart -f $VALUES --set count=2", "a 2, not judged")]
    [InlineData("helm upgrade a chart -f $TEMP/values.yaml", "a 1, not judged")]
    [InlineData("helm upgrade a chart -f made.yaml", "a 1, not judged")]
    [InlineData("helm upgrade a chart -n prod --set $ALL", "a 1, not judged")]
    [InlineData("helm upgrade a $CHART -n prod --set count=2", "a 2, not judged")]
    [InlineData("CHART=others/mailer\nhelm upgrade a $CHART -n prod --set count=2", "desk 1")]
    [InlineData("helm upgrade a others/$NAME -f $VALUES", "desk 1")]
    [InlineData("helm upgrade a chart -f $VALUES", "desk 1", "smoke.sh")]
    [InlineData(
        "env:\n  FILE: more/four.yaml\nsteps:\n- run: helm upgrade a chart -f ${{ env.FILE }}",
        "a 4",
        ".github/workflows/ship.yml"
    )]
    [InlineData(
        "variables:\n- name: file\n  value: more/four.yaml\nsteps:\n- script: helm upgrade a chart -f $(file)",
        "a 4",
        "azure-pipelines.yml"
    )]
    public void A_variable_in_a_path_is_followed_or_nothing_passes(string text, string verdict, string path = "ship.sh") =>
        Assert.Equal(
            verdict,
            Verdict(Read([.. Chart, ("sites/eu.yaml", "count: 2"), ("sites/us.yaml", "count: 3"), (path, text)]))
        );

    [Theory]
    [InlineData("kubectl apply -k small", "desk 1")]
    [InlineData("kubectl -n shop apply --kustomize=$ROOT/small", "desk 1")]
    [InlineData("kustomize build small | kubectl apply -f -", "desk 1")]
    [InlineData("kubectl apply -k small --dry-run=server", "desk 3; k8s@small desk 1")]
    [InlineData("kubectl kustomize small > all.txt", "desk 3; k8s@small desk 1")]
    public void A_command_chooses_an_overlay(string command, string judged) =>
        Assert.Equal(judged, Judged(Read([.. Base, Overlay("large", 3), Overlay("small", 1), ("ship.sh", command)])));

    [Theory]
    [InlineData("prod-us", "desk 1")]
    [InlineData("prod-eu", "desk 3")]
    public void An_environment_may_have_a_name_of_several_words(string environment, string judged) =>
        Assert.Equal(judged, Judged(Read([.. Base, Overlay("prod-eu", 3), Overlay("prod-us", 1)], environment)));

    [Theory]
    [InlineData("keda.sh/v1alpha1", "desk 1, more 1", GapKind.Unread)]
    [InlineData("acme.example/v1/Pool", "desk 1", GapKind.Unread)]
    [InlineData("monitoring.coreos.com/v1", "desk 1", GapKind.Note)]
    [InlineData("networking.k8s.io/v1beta1", "desk 1", null)]
    public void What_is_assumed_of_the_API_of_an_operator_is_told(string api, string judged, GapKind? kind)
    {
        var model = Read([
            .. Chart,
            (
                "chart/templates/more.yaml",
                $"{{{{ if .Capabilities.APIVersions.Has `{api}` }}}}\n{Deployment("more", "1")}{{{{ end }}}}"
            ),
        ]);

        Assert.Equal((judged, kind), (Judged(model), model.Gaps.SingleOrDefault()?.Kind));
    }

    [Theory]
    [InlineData(
        "app.yaml",
        Release + "spec: { chart: { spec: { chart: desk } }, valuesFrom: [{ kind: ConfigMap, name: c }] }",
        "a 1, not judged"
    )]
    [InlineData(
        "app.yaml",
        Release + "spec: { chart: { spec: { chart: desk } }, valuesFrom: [{ kind: Secret, name: c }] }",
        "a 1, not judged"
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
        "a 1, not judged"
    )]
    [InlineData(
        "app.yaml",
        Argo + "kind: Application\nmetadata: { name: a }\nspec: { source: { path: more, plugin: {} } }",
        "desk 1, not judged"
    )]
    [InlineData(
        "app.yaml",
        Argo + "kind: ApplicationSet\nspec: { generators: [{ merge: {} }], template: { spec: { source: { path: chart } } } }",
        "desk 1, not judged"
    )]
    [InlineData(
        "app.yaml",
        Argo
            + "kind: ApplicationSet\nspec: { generators: [{ pullRequest: {} }], template: { spec: { source: { path: chart } } } }",
        "desk 1"
    )]
    [InlineData("kustomization.yaml", "components: ['https://example.com/small']", "desk 1, not judged")]
    [InlineData("kustomization.yaml", "resources: ['https://example.com/more.yaml']", "desk 1")]
    [InlineData("helmfile.yaml", "helmfiles: ['git::https://example.com/all.git@part.yaml']", "desk 1, not judged")]
    [InlineData("helmfile.yaml", "releases: [{ name: a, chart: chart, jsonPatches: [{}] }]", "a 1, not judged")]
    public void What_is_not_read_and_may_change_a_count_lets_nothing_pass(string path, string text, string verdict) =>
        Assert.Equal(verdict, Verdict(Read([.. Chart, (path, text)])));

    [Fact]
    public void A_plug_in_of_another_environment_does_not_count() =>
        Assert.Equal(
            "desk 3",
            Verdict(
                Read([
                    .. Chart,
                    Application("desk-prod", 3, "desk"),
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
    [InlineData("parts/desk.yaml", "helmfile.yaml", "desk 1, not judged")]
    public void A_Helmfile_nests_others(string path, string entry, string verdict) =>
        Assert.Equal(
            verdict,
            Verdict(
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
    public void The_cluster_on_which_a_chart_is_tested_is_none_of_the_system(string folder, bool isRead) =>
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
    [InlineData("command: upgrade, valueFile: more/four.yaml, overrideValues: 'tag=$(tag)'", "a 4")]
    [InlineData("command: install, namespace: prod, arguments: --set count=2", "a 2")]
    [InlineData("command: package, valueFile: more/four.yaml", "desk 1")]
    public void The_task_of_Azure_Pipelines_is_a_command(string inputs, string judged) =>
        Assert.Equal(
            judged,
            Judged(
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
    public void A_set_of_applications_says_its_values_or_is_a_gap(string generators, string helm, string judged, int gaps)
    {
        var model = Read([
            .. Chart,
            (
                "app.yaml",
                $"{Argo}kind: ApplicationSet\nspec:\n  {generators}\n  template: {{ metadata: {{ name: a }}, spec: {{ source: {{ path: chart, helm: {{ {helm} }} }} }} }}"
            ),
        ]);

        Assert.Equal((judged, gaps), (Judged(model), model.Gaps.Length));
    }

    [Theory]
    [InlineData(".argocd-source.yaml", "a 5")]
    [InlineData(".argocd-source-a.yaml", "a 5")]
    [InlineData(".argocd-source-b.yaml", "a 2")]
    public void A_file_beside_a_chart_overrides_its_application(string name, string judged) =>
        Assert.Equal(
            judged,
            Judged(
                Read([.. Chart, Application("a", 2), ("chart/" + name, "helm: { parameters: [{ name: count, value: '5' }] }")])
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
    public void A_release_of_Flux_takes_its_values_in_order(string spec, string judged) =>
        Assert.Equal(
            judged,
            Judged(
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
    public void A_default_of_Flux_counts_where_no_ConfigMap_can_set_the_variable(string folder, string variable, string judged) =>
        Assert.Equal(
            judged,
            Judged(
                Read([
                    ("apps/desk.yaml", Deployment("desk", "${COUNT:=3}")),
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
    public void A_release_of_a_Helmfile_inherits(string release, string judged) =>
        Assert.Equal(
            judged,
            Judged(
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
    public void What_Skaffold_fills_in_is_unknown(string count, string judged) =>
        Assert.Equal(
            judged,
            Judged(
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
    public void A_chart_knows_its_sub_charts_and_what_its_templates_ask_for(string values, string judged) =>
        Assert.Equal(
            judged,
            Judged(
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
    public void Production_is_judged_where_another_environment_is_built_on_it(string other, string judged) =>
        Assert.Equal(
            judged,
            Judged(
                Read([
                    .. Base,
                    Overlay("prod", 2),
                    (other + "/kustomization.yaml", "resources: [../prod]\nreplicas: [{ name: desk, count: 3 }]"),
                ])
            )
        );

    [Theory]
    [InlineData("us", 1, "desk 3; k8s@us desk 1")]
    [InlineData("us", 3, "desk 3")]
    [InlineData("dev", 1, "desk 3")]
    public void Overlays_side_by_side_for_which_no_name_speaks_are_each_judged(string other, int count, string judged) =>
        Assert.Equal(judged, Judged(Read([.. Base, Overlay("eu", 3), Overlay(other, count)])));

    [Theory]
    [InlineData("all/charts/desk", "chart", "desk: { count: 2 }")]
    [InlineData("all/templates", "chart/templates", "count: 2")]
    public void A_link_to_a_folder_of_the_tree_is_a_part_of_its_chart(string link, string target, string values)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Links take a privilege there.");
        using var tree = new TempTree([
            .. Chart,
            ("all/Chart.yaml", "name: all"),
            ("all/values.yaml", values),
            ("all/charts/.keep", ""),
        ]);
        Directory.CreateSymbolicLink(Path.Join(tree.Root, link), Path.Join(tree.Root, target));

        Assert.Equal("2", $"{tree.Read().Targets.SelectMany(t => t.Workloads).Single(w => w.Name == "all").Instances}");
    }

    [Theory]
    [InlineData("distribute: [{ from: '*', to: { 'eu/a/*': 100 } }]", 1)]
    [InlineData("failover: [{ from: eu, to: us }]", 0)]
    public void Calls_that_are_tied_to_localities_are_a_gap(string setting, int gaps) =>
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
    public void Flux_says_which_overlay_is_production_and_fills_its_variables() =>
        Assert.Equal(
            "desk 5",
            Judged(
                Read([
                    .. Base,
                    Overlay("blue", 2),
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
    public void Bases_other_overlays_unused_components_and_files_left_over_are_not_judged()
    {
        var model = Read([
            .. Base,
            Overlay("prod", 3),
            Overlay("dev", 1, "namePrefix: dev-\npatches: [{ path: gone.yaml }]"),
            ("base/old.yaml", Deployment("old", "1")),
            ("option/kustomization.yaml", "kind: Component\nresources: [extra.yaml]"),
            ("option/extra.yaml", Deployment("extra", "1")),
            ("stores/db.yaml", Deployment("db", "2")),
        ]);

        Assert.Equal("db 2, desk 3", Judged(model));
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

        Assert.Equal((judged, "prod/kustomization.yaml:2"), (Judged(model), $"{Assert.Single(model.Gaps).At}"));
        Assert.Contains(reason, model.Gaps[0].Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shelf", 1)]
    [InlineData("p-shelf", 0)]
    public void A_host_that_a_prefix_leaves_behind_is_reported(string host, int gaps) =>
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
    [InlineData("{{ ternary 2 2 (empty $live) }}", "2")]
    [InlineData("{{ (dict \"a\" 2 \"b\" (randAlpha 4) | toYaml | fromYaml).a }}", "2")]
    public void What_the_cluster_decides_is_unknown_and_nothing_else(string replicas, string count) =>
        Assert.Equal(
            "desk " + count,
            Judged(
                Read([
                    .. Chart,
                    (
                        "chart/templates/desk.yaml",
                        "{{ $live := lookup \"apps/v1\" \"Deployment\" \"\" \"desk\" }}\n" + Deployment("desk", replicas)
                    ),
                ])
            )
        );

    [Theory]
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
    public void A_template_that_fails_is_a_gap_at_its_line_and_the_others_go_on(string line, string reason)
    {
        var model = Read([.. Chart, ("chart/templates/wrong.yaml", "# first\n" + line)]);

        Assert.Equal(("desk 1", "chart/templates/wrong.yaml:2"), (Judged(model), $"{Assert.Single(model.Gaps).At}"));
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
    [InlineData("true", "desk 1, desk-postgresql unknown")]
    [InlineData("false", "desk 1")]
    public void A_dependency_that_is_not_here_is_a_gap_and_its_store_has_no_known_count(string isOn, string judged)
    {
        var model = Read([
            .. Chart,
            ("chart/Chart.yaml", "name: desk\ndependencies: [{ name: postgresql, condition: db }]"),
            ("chart/values.yaml", $"db: {isOn}"),
        ]);

        Assert.Equal(
            (judged, bool.Parse(isOn)),
            (Judged(model), model.Gaps.Any(g => g.Reason.Contains("'postgresql'", StringComparison.Ordinal)))
        );
    }

    [Fact]
    public void A_count_from_a_packed_library_names_its_template_and_its_value()
    {
        using var tree = new TempTree([
            .. Chart,
            ("chart/templates/desk.yaml", "{{ include \"whole\" . | fromYaml | toYaml }}"),
            ("chart/charts/.keep", ""),
        ]);
        TempTree.Write(Path.Join(tree.Outside, "Chart.yaml"), "{ name: parts, type: library }");
        TempTree.Write(
            Path.Join(tree.Outside, "templates/_all.tpl"),
            "{{ define \"whole\" }}\n" + Deployment("desk", "{{ add1 .Values.count }}") + "{{ end }}"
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
            $"{desk.Instances} {desk.InstancesAt.At} {desk.InstancesAt.At.ValueAt}"
        );
    }
}
