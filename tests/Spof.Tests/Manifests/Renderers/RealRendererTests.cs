using System.Text.Json;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Tests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>Verifies that the rendering of a chart or overlay matches Helm and Kustomize.</summary>
[EndToEnd]
public sealed class RealRendererTests
{
    private const string Base = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: desk, labels: { tier: front } }
        spec:
          selector: { matchLabels: { app: desk } }
          template:
            metadata: { labels: { app: desk } }
            spec:
              topologySpreadConstraints: [{ topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: desk } } }]
              containers:
              - { name: main, image: 'hub:5000/desk:1', args: ['$(SHELF)'], env: [{ name: A, value: 'a:b' }, { name: B, value: b }], envFrom: [{ configMapRef: { name: settings } }] }
              - { name: side, image: side, envFrom: [{ secretRef: { name: keys } }] }
        ---
        { apiVersion: v1, kind: Service, metadata: { name: shelf }, spec: { selector: { app: desk }, ports: [{ port: 80 }] } }
        ---
        { apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: desk }, spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: desk } } }
        ---
        { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: door }, spec: { defaultBackend: { service: { name: shelf } } } }
        ---
        { apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: { name: more }, spec: { scaleTargetRef: { kind: Deployment, name: desk } } }
        """;

    private const string Pod =
        "patches:\n- target: { labelSelector: 'tier in (front, back)' }\n  patch: |\n    kind: Any\n    metadata: { name: any }\n    spec:\n      template:\n        spec: ";

    private static readonly List<Value> Recorded = YamlValueConverter
        .Parse(File.ReadAllText(Checkout.GetPath("tests", "Spof.Tests", "Manifests", "Renderers", "recorded.json")))[0]
        .Items;

    /// <summary>Each line is one template.</summary>
    private static readonly string[] Expressions = """
        {{ range $k, $v := .Values.map }}{{ $k }}={{ $v }};{{ else }}none{{ end }}{{ range list }}x{{ else }}none{{ end }}
        {{ range $i, $n := until 5 }}{{ if eq $n 1 }}{{ continue }}{{ else if gt $n 3 }}{{ break }}{{ end }}{{ $i }}{{ end }}{{ range 2 }}{{ . }}{{ end }}
        {{ $x := 1 }}{{ with .Values.none }}a{{ else with .Values.map }}{{ $x = .a }}{{ $x := 7 }}{{ end }}{{ $x }} {{- /* no */ -}} {{ (.Values.none).deep }}
        {{ and 1 "" (fail "never") }}|{{ or 0 "b" (fail "never") }}|{{ not .Values.none }}|{{ eq 2 1 2 }}|{{ 'a' }}|{{ 0x10 }}|{{ -1.5 }}|{{ `{{` }}
        {{ printf "%s %d %v %q %5.2f %03d %-3s| %t %d %s" "a" 1 .Values.list "b" 1.5 7 "c" true .Values.map.a .Values.none }} {{ printf "%s" "a" "b" }} {{ printf "%[2]s%[1]s" "a" "b" }}
        {{ print 1 2 "a" 3 }} {{ cat "a" nil 2 }} {{ quote "a\"b" nil 2 }} {{ squote 1 }} {{ toString .Values.none }} {{ .Values.map }} {{ 1234567.0 }} {{ 0.00001 }}
        {{ toYaml .Values }}
        {{ toJson .Values }} {{ toRawJson "<" }} {{ toPrettyJson .Values.map }} {{ (fromYaml "a: [1, on]").a }} {{ fromJsonArray "[1]" }} {{ hasKey (fromYaml "- a") "Error" }}
        {{ tpl .Values.template . }} {{ tpl (toYaml .Values.list) . }} {{ .Template.Name }} {{ .Chart.Version }} {{ .Release.Namespace }} {{ .Release.IsInstall }}
        {{ trunc 2 "abc" }} {{ trunc -2 "abc" }} {{ substr 1 9 "abc" }} {{ abbrev 5 "abcdefg" }} {{ repeat 2 "ab" }} {{ nospace "a b" }} {{ initials "a b" }} {{ wrap 5 "ab cd ef gh" }}
        {{ title "ab-cd e_f" }} {{ untitle "Ab Cd" }} {{ snakecase "HttpServer" }} {{ kebabcase "myHTTPServer" }} {{ camelcase "http_server" }} {{ swapcase "aB" }} {{ plural "a" "b" 2 }}
        {{ trimAll "-" "-a-" }} {{ trimPrefix "a" "aab" }} {{ trimSuffix "b" "abb" }} {{ replace "a" "" "aba" }} {{ indent 2 "a\nb" }} {{ nindent 1 "" }} {{ (splitn "." 2 "a.b.c")._1 }}
        {{ regexReplaceAll "(a)(b*)" "abac" "${2}-" }} {{ regexReplaceAll ".*" "ab" "x" }} {{ regexSplit "(,)" "a,b,c" 2 }} {{ regexFindAll "[[:digit:]]" "1a2" -1 }} {{ regexMatch "^a" "ba" }}
        {{ b64enc "a" }} {{ b64dec "YQ==" }} {{ b32enc "abc" }} {{ b32dec "MFRGG===" }} {{ sha1sum "a" }} {{ sha256sum "a" }} {{ adler32sum "abc" }} {{ urlquery "a b/" }}
        {{ base "a/b.c" }} {{ dir "/a/b" }} {{ ext "a.b" }} {{ clean "a/../b//c" }} {{ urlParse "https://u@h:1/p?q#f" }} {{ urlParse "http://h/p" | urlJoin }} {{ duration "3700" }}
        {{ add 1 "2" 3.9 }} {{ sub 1 2 }} {{ div 7 2 }} {{ mod 7 2 }} {{ max 1 3 }} {{ addf 0.1 0.2 }} {{ ceil 1.2 }} {{ round 1.255 1 }} {{ int "x" }} {{ atoi "08" }} {{ seq 3 1 }} {{ untilStep 1 6 2 }}
        {{ $l := list 3 1 3 "" }}{{ uniq $l }} {{ compact $l }} {{ without $l 3 }} {{ has 1 $l }} {{ slice $l 1 3 }} {{ chunk 3 $l }} {{ sortAlpha $l }} {{ join "," (rest $l) }} {{ last (reverse $l) }}
        {{ merge (dict "a" 0 "b" (dict "c" 1) "f" false) (dict "a" 2 "b" (dict "c" 2 "d" 3) "f" true) }} {{ mergeOverwrite (dict "a" 1 "b" true "c" 1) (dict "a" 0 "b" false "c" nil) }}
        {{ mergeOverwrite (dict "m" (dict "a" 1) "l" (list 1) "s" "x") (dict "m" dict "l" list "s" "") }} {{ merge (dict "m" dict "n" nil) (dict "m" (dict "a" 1) "n" 2 "o" nil) }}
        {{ $d := deepCopy .Values.map }}{{ $_ := unset (set $d "z" 1) "a" }}{{ $d }} {{ .Values.map.a }} {{ dig "b" "x" "no" $d }} {{ pick $d "z" }} {{ pluck "z" $d dict }} {{ get $d "q" | kindOf }}
        {{ semverCompare ">=1.19-0" "v1.30.2-gke" }} {{ semverCompare "<2" "1.0.0-rc" }} {{ semverCompare "~1.2 || ^3.1" "3.4.0" }} {{ semverCompare ">1.2" "1.2.5" }} {{ (semver "1.2.3").Minor }}
        {{ .Files.Get "conf/a.txt" }} {{ .Files.Lines "conf/a.txt" }} {{ (.Files.Glob "conf/*.{txt,md}").AsConfig }} {{ range $p, $_ := .Files.Glob "**.txt" }}{{ $p }}{{ end }} {{ .Files.Get "../x" }}
        {{ abbrevboth 6 9 "the quick lending desk" }} {{ camelcase "LOAN_DESK" }} {{ (semver "2.0.1").LessThan (semver "2.1.0") }} {{ regexReplaceAll "[[:punct:]]" "a_b" "+" }}
        {{ mulf 3 0x1p10 }} {{ 0x3p-1 }} {{ 0x1f }} {{ range mustFromJson `[{"a":1}]` }}{{ .a }}{{ end }} {{ mustFromJson `{"a":2}` }} {{ hasKey (fromJson "[1]") "Error" }}
        {{ fromToml "a = 1_000 # c\nb.\"c d\" = ['x\\y', 1.5, { e = true },\n]\n[t.u]\ns = \"\\u0041\\t\"\nm = \"\"\"\nx\\\n  y\"\"\"\n[[l]]\nn = 0x10\n[[l]]\n[l.k]\nn = ''" | toJson }}
        {{ hasKey (fromToml "a = b") "Error" }} {{ hasKey (fromToml "a = [1 2]") "Error" }} {{ (toToml .Values.map | fromToml).a }} {{ fromToml "" }}
        {{ $t := toDate "2006-01-02T15:04:05Z07:00" "2024-02-09T23:04:05+01:00" }}{{ unixEpoch $t }} {{ dateModify "-1h30m" $t | unixEpoch }} {{ $t.Unix }} {{ htmlDateInZone $t "UTC" }} {{ $t.UTC }}
        {{ dateInZone "Mon Jan _2 3:04:05.000 PM MST -0700 06 January 002 Z07:00" 1707516245 "UTC" }} {{ toDate "2 Jan 2006" "3 Mar 2021" | date "20060102" }}
        {{ durationRound "2h10m5s" }} {{ durationRound "2400h5s" }} {{ durationRound "1h" }} {{ durationRound "x" }}
        {{ has "apps/v1" .Capabilities.APIVersions }} {{ has "none/v1" .Capabilities.APIVersions }}
        {{ kindIs "float64" .Values.map.a }} {{ kindIs "int" 1 }} {{ typeOf .Values.list }} {{ coalesce 0 "" 2 }} {{ ternary 1 2 false }} {{ empty dict }} {{ len "abc" }} {{ index .Values "list" 0 }}
        """.Split('\n');

    public static TheoryData<string> RecordedIds => [.. Recorded.Select(row => row["id"].Text!)];

    /// <summary>
    /// If Helm versions differ, the newest applies and a replica count is unknown. Unlike <c>helm template</c>, the renderer
    /// assumes a cluster that knows its resource kinds.
    /// </summary>
    [Theory]
    [MemberData(nameof(RecordedIds))]
    public void Recorded_edge_cases_are_rendered_correctly(string id)
    {
        var row = Recorded.Find(r => r["id"].Text == id)!;
        using var tree = new TempTree([.. row["files"].Entries.Select(f => (f.Key, f.Value.Text!))]);
        var arguments = row["args"].Items.ConvertAll(a => a.Text!);

        var made = RenderResult.RenderBuiltIn(
            RenderResult.ListFiles(tree.Root),
            arguments is [var overlay] ? overlay : "",
            new()
            {
                ValuesFiles = arguments is ["-f", var file] ? [file] : [],
                SetArguments = arguments is ["--set", var assignment] ? [assignment] : [],
            }
        );

        Assert.Equal(
            row["truth"]
                ["v4.2.0"]
                .DefaultIfNull(row["truth"])
                .Items.Select(t => t.Text == "kind=false" ? "kind=true" : t.Text)
                .Order(),
            made.Objects.SelectMany(Summarize).Order()
        );
        Assert.All(made.Objects.Where(o => o.ObjectKind == "Deployment"), o =>
            Assert.Equal(row["truth"].Map is not null, o["spec"]["replicas"].Unknown is not null)
        );
    }

    [Fact]
    public void The_template_language_and_functions_produce_the_same_text_as_Helm()
    {
        using var tree = new TempTree(
            ("Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.2.3 }"),
            ("conf/a.txt", "one\ntwo\n"),
            (
                "values.yaml",
                """{ map: { b: { c: [] }, a: 1, gone: null }, list: ['{{ "x" }}', "1", "", "a: b", [2, { k: v, l: w }], "yes"], template: '{{ .Release.Name }}', text: "a\nb\n" }"""
            ),
            (
                "templates/_all.tpl",
                string.Concat(Expressions.Select((text, i) => $"{{{{ define \"{i}\" }}}}{text}{{{{ end }}}}\n"))
            ),
            (
                "templates/all.yaml",
                "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: all }\ndata:\n"
                    + string.Concat(Expressions.Select((_, i) => $"  line{i}: {{{{ include \"{i}\" . | quote }}}}\n"))
            )
        );

        AssertSame(tree, "");
    }

    [ProgramTheory("kustomize")]
    [InlineData("namePrefix: a-\nnameSuffix: -z\nnamespace: library")]
    [InlineData(
        "patchesJSON6902: [{ target: { kind: Service, name: shelf }, patch: '- { op: add, path: /spec/type, value: NodePort }' }]"
    )]
    [InlineData(
        "patches: [{ patch: '{ apiVersion: v1, kind: List, items: [{ apiVersion: v1, kind: Service, metadata: { name: shelf }, spec: { type: NodePort } }] }' }]"
    )]
    [InlineData("commonLabels: { team: x }\ncommonAnnotations: { note: z }")]
    [InlineData("labels: [{ pairs: { a: b } }, { pairs: { c: d }, includeTemplates: true }]")]
    [InlineData(
        "images: [{ name: 'hub:5000/desk', newName: other }, { name: side, newTag: '2' }, { name: desk, newTag: never }]"
    )]
    [InlineData("configMapGenerator: [{ name: settings, behavior: merge, literals: ['B=\"<2>\"'], files: [other=vars.env] }]")]
    [InlineData("secretGenerator: [{ name: keys, envs: [vars.env] }]")]
    [InlineData(
        "generatorOptions: { disableNameSuffixHash: true }\nconfigMapGenerator: [{ name: settings, behavior: replace, envs: [vars.env] }]"
    )]
    [InlineData("namePrefix: a-\nvars: [{ name: SHELF, objref: { apiVersion: v1, kind: Service, name: shelf } }]")]
    [InlineData(
        Pod
            + "{ containers: [{ name: side, image: new }, { name: main, env: [{ name: C, value: c }, { name: B, value: null }] }] }"
    )]
    [InlineData(Pod + "{ containers: [{ name: side, $patch: delete }], topologySpreadConstraints: [] }")]
    [InlineData(Pod + "{ containers: [{ name: only }, { $patch: replace }] }")]
    [InlineData("patches: [{ patch: '{ apiVersion: v1, kind: Service, metadata: { name: shelf }, $patch: delete }' }]")]
    [InlineData(
        "patches: [{ target: { kind: Service }, patch: \"- { op: add, path: /spec/ports/-, value: { port: 1 } }\\n- { op: move, from: /spec/selector, path: /spec/a~1b }\" }]"
    )]
    [InlineData("patches: [{ target: { kind: Service }, patch: '- { op: add, path: /metadata/annotations/a, value: b }' }]")]
    [InlineData(
        "replacements: [{ source: { kind: Service }, targets: [{ select: { kind: Deployment }, options: { delimiter: ':', index: 1 }, "
            + "fieldPaths: ['spec.template.spec.containers.[name=main].env.*.value'] }] }]"
    )]
    [InlineData(
        "replacements: [{ source: { kind: ConfigMap, fieldPath: data.A }, targets: [{ select: { kind: Deployment }, options: { create: true }, fieldPaths: [spec.replicas] }] }]"
    )]
    public void An_overlay_produces_the_same_objects_as_Kustomize(string change)
    {
        using var tree = new TempTree(
            ("base/all.yaml", Base),
            ("base/kustomization.yaml", "resources: [all.yaml]\nconfigMapGenerator: [{ name: settings, literals: [A=1] }]"),
            ("over/kustomization.yaml", $"resources: [../base]\n{change}\n"),
            ("over/vars.env", "# none\nC=\"3\"\n")
        );

        AssertSame(tree, "over");
    }

    /// <summary>With a custom schema, Kustomize merges only the lists that the schema specifies.</summary>
    [ProgramTheory("kustomize")]
    [InlineData("openapi: { path: schema.yaml }")]
    [InlineData("")]
    public void A_schema_determines_how_lists_are_patched(string field)
    {
        const string Objects = """
            { apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: { name: a }, spec: { template: { spec: { containers: [CONTAINER] } } } }
            ---
            { apiVersion: apps/v1, kind: Deployment, metadata: { name: a }, spec: { template: { spec: { containers: [CONTAINER] } } } }
            """;
        using var tree = new TempTree(
            ("all.yaml", Objects.Replace("CONTAINER", "{ name: c, image: desk, env: [{ name: A }] }", StringComparison.Ordinal)),
            ("patch.yaml", Objects.Replace("CONTAINER", "{ name: c, env: [{ name: B }] }", StringComparison.Ordinal)),
            ("kustomization.yaml", "resources: [all.yaml]\npatches: [{ path: patch.yaml }]\n" + field),
            (
                "schema.yaml",
                """
                definitions:
                  Pod: { properties: { containers: { type: array, items: { type: object }, x-kubernetes-patch-strategy: merge, x-kubernetes-patch-merge-key: name } } }
                  Rollout:
                    x-kubernetes-group-version-kind: [{ group: argoproj.io, version: v1alpha1, kind: Rollout }]
                    properties: { spec: { properties: { template: { properties: { spec: { $ref: '#/definitions/Pod' } } } } } }
                """
            )
        );

        AssertSame(tree, "");
    }

    private static void AssertSame(TempTree tree, string folder)
    {
        var real = RenderResult.RenderWithRealTool(Path.Join(tree.Root, folder));
        Assert.NotEmpty(real ?? []);
        var differences = string.Join(
            '\n',
            RenderResult.RenderBuiltIn(RenderResult.ListFiles(tree.Root), folder).FindDifferencesFrom(real!)
        );
        Assert.True(differences.Length == 0, differences);
    }

    private static IEnumerable<string> Summarize(Value item) =>
        item.ObjectKind switch
        {
            "Service" => [$"service {item.Name}"],
            "ConfigMap" => item["data"].Entries.Select(e => $"{e.Key}={e.Value.Text}"),
            _ =>
            [
                $"{item.Name} replicas={item["spec"]["replicas"].Text ?? "absent"}"
                    + string.Concat(
                        item.Find("spec.template.spec.containers")
                            .Items.SelectMany(c => c["env"].Items)
                            .Select(e => $" env={{\"{e["name"].Text}\": {JsonSerializer.Serialize(e["value"].Text)}}}")
                    ),
            ],
        };
}
