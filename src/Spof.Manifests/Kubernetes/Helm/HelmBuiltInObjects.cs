using System.Text;
using Spof.Manifests.Containers;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>
/// Creates Helm's built-in template objects: <c>.Capabilities</c>, <c>.Release</c>, <c>.Chart</c> and <c>.Files</c>.
/// </summary>
internal static class HelmBuiltInObjects
{
    /// <summary>The Kubernetes version that <c>helm template</c> 4.2.0 reports.</summary>
    private const string KubernetesVersion = "v1.36.0";

    /// <summary>
    /// The APIs that a current cluster serves without extensions. Unlike in <c>helm template</c>, queries for their kinds also
    /// succeed, and removed versions are absent.
    /// </summary>
    private static readonly string[] ApiVersions =
    [
        "v1",
        "apps/v1",
        "batch/v1",
        "policy/v1",
        "autoscaling/v1",
        "autoscaling/v2",
        .. "admissionregistration apiextensions apiregistration authentication authorization certificates coordination discovery events flowcontrol.apiserver networking node rbac.authorization resource scheduling storage"
            .Split(' ')
            .Select(group => group + ".k8s.io/v1"),
    ];

    /// <summary>Suffixes of API groups that only monitor, issue certificates or resize, or belong to another platform.</summary>
    private static readonly string[] IrrelevantApiGroupSuffixes =
    [
        "monitoring.coreos.com",
        "cert-manager.io",
        "autoscaling.k8s.io",
        "metrics.k8s.io",
        "openshift.io",
    ];

    /// <summary>Creates <c>.Capabilities</c>, which describes the cluster that the chart is assumed to be installed in.</summary>
    /// <param name="operators">The operators whose API groups the cluster is assumed to serve.</param>
    /// <param name="reportAssumption">Receives the assumption made about each extension API that a template checks for.</param>
    public static Value CreateCapabilities(OperatorCatalog operators, Action<string, GapKind> reportAssumption) =>
        Value.CreateMap(
            ("KubeVersion", CreateKubeVersion()),
            ("HelmVersion", Value.CreateMap(("Version", "v4.2.0"))),
            ("APIVersions", CreateApiVersions(operators, reportAssumption))
        );

    private static ValueMap CreateKubeVersion() =>
        new()
        {
            ["Version"] = KubernetesVersion,
            ["GitVersion"] = KubernetesVersion,
            ["Major"] = "1",
            ["Minor"] = KubernetesVersion.Split('.')[1],
            MethodInvoker = (name, _) => name == "String" ? KubernetesVersion : default(Value),
        };

    private static ValueMap CreateApiVersions(OperatorCatalog operators, Action<string, GapKind> reportAssumption) =>
        new()
        {
            ["v1"] = "v1",
            MethodInvoker = (name, arguments) =>
                (name, arguments) is ("Has", [{ Text: { } api }])
                    ? IsApiServed(api, operators, reportAssumption)
                    : default(Value),
        };

    /// <summary>
    /// Returns whether the cluster is assumed to serve an API. Supported operators are assumed to be installed.
    /// </summary>
    private static bool IsApiServed(string api, OperatorCatalog operators, Action<string, GapKind> reportAssumption)
    {
        var group = api.Split('/')[0];
        if (!group.Contains('.') || ApiVersions.Contains(group + "/v1"))
        {
            return ApiVersions.Contains(api) || ApiVersions.Contains(RepositoryPath.GetFolder(api));
        }

        var isRelevant = !IrrelevantApiGroupSuffixes.Any(suffix => group.EndsWith(suffix, StringComparison.Ordinal));
        var isServed = isRelevant && KubernetesKindCatalog.IsSupportedGroup(group, operators);
        var assumption = isServed
            ? $"the cluster is assumed to serve the API '{group}', which this template checks for"
            : "objects that require the API checked here are not rendered";
        reportAssumption(assumption, isRelevant ? GapKind.Unread : GapKind.Note);
        return isServed;
    }

    public static Value CreateRelease(HelmRelease release) =>
        Value.CreateMap(
            ("Name", release.Name),
            ("Namespace", release.Namespace ?? "default"),
            ("Service", "Helm"),
            ("Revision", 1L),
            ("IsInstall", true),
            ("IsUpgrade", false)
        );

    public static Value CreateChartMetadata(ChartScope scope, bool isRoot)
    {
        var metadata = scope.Chart!.Metadata;
        var capitalized = CapitalizeKeys(metadata);
        var dependencies = Value.CreateList(scope.Children.Select(child => CapitalizeKeys(child.Dependency)));
        var overrides = Value.CreateMap(
            ("Name", scope.Name),
            ("APIVersion", metadata["apiVersion"]),
            ("Version", metadata["version"].Text ?? ""),
            ("AppVersion", metadata["appVersion"].Text ?? ""),
            ("IsRoot", isRoot),
            ("Annotations", metadata["annotations"].Entries),
            ("Dependencies", dependencies)
        );
        return HelmValues.Merge(capitalized, overrides);
    }

    /// <summary>
    /// Creates <c>.Files</c> from the files that are not part of the chart definition. Files are read on demand.
    /// </summary>
    public static Value CreateFiles(HelmChart chart, EvaluationBudget budget)
    {
        var names = chart.RelativePaths.Where(name =>
            name.Split('/')[0] is not ("templates" or "charts" or "values.yaml" or HelmChart.FileName)
        );
        return CreateFiles(chart, [.. names], budget, readsAllFiles: false);
    }

    private static Value CreateFiles(HelmChart chart, HashSet<string> names, EvaluationBudget budget, bool readsAllFiles)
    {
        budget.Spend(readsAllFiles ? 10_000 : 0);
        var files = new ValueMap
        {
            MethodInvoker = (method, arguments) =>
                (method, arguments) switch
                {
                    ("Get" or "GetBytes", [{ Text: var name }]) => ReadContent(name ?? ""),
                    ("Lines", [{ Text: { } name }]) => budget.SpendOnTraversal(
                        Value.CreateList(ReadContent(name).Text!.TrimEnd('\n') is { Length: > 0 } text ? text.Split('\n') : [])
                    ),
                    ("Glob", [{ Text: { } pattern }]) when GoRegex.ParseGlob(pattern) is var glob => CreateFiles(
                        chart,
                        [.. names.Where(name => glob.IsMatch(name))],
                        budget,
                        readsAllFiles: true
                    ),
                    ("AsConfig", []) => FormatAsYamlMap(ReadContent),
                    ("AsSecrets", []) => FormatAsYamlMap(name =>
                        Convert.ToBase64String(Encoding.UTF8.GetBytes(ReadContent(name).Text!))
                    ),
                    _ => null,
                },
        };
        foreach (var name in readsAllFiles ? names : [])
        {
            files[name] = ReadContent(name);
        }

        return files;

        Value ReadContent(string name) =>
            names.Contains(name) && chart.Open(name) is { } file ? budget.SpendOnTraversal(new(file.Text, file.Start)) : "";

        Value FormatAsYamlMap(Func<string, Value> content) =>
            GoFormatter.ToYaml(Value.CreateMap(names.Select(name => (RepositoryPath.GetFileName(name), content(name)))));
    }

    private static Value CapitalizeKeys(Value map) =>
        Value.CreateMap(
            map.Entries.Where(e => e.Key.Length > 0).Select(e => (char.ToUpperInvariant(e.Key[0]) + e.Key[1..], e.Value))
        );
}
