using System.Text;
using Spof.Manifests.Containers;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>
/// Creates Helm's built-in template objects: <c>.Capabilities</c>, <c>.Release</c>, <c>.Chart</c> and <c>.Files</c>.
/// </summary>
internal static class BuiltInObjects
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
    private static readonly string[] GroupsWithoutBearing =
    [
        "monitoring.coreos.com",
        "cert-manager.io",
        "autoscaling.k8s.io",
        "metrics.k8s.io",
        "openshift.io",
    ];

    /// <param name="operators">The operators whose API groups the cluster is assumed to serve.</param>
    /// <param name="tell">A callback that receives the assumption made about each extension API that a template checks.</param>
    public static Value Capabilities(OperatorCatalog operators, Action<string, GapKind> tell) =>
        Value.MapOf(
            ("KubeVersion", CreateKubeVersion()),
            ("HelmVersion", Value.MapOf(("Version", "v4.2.0"))),
            ("APIVersions", CreateApiVersions(operators, tell))
        );

    private static ValueMap CreateKubeVersion() =>
        new()
        {
            ["Version"] = KubernetesVersion,
            ["GitVersion"] = KubernetesVersion,
            ["Major"] = "1",
            ["Minor"] = KubernetesVersion.Split('.')[1],
            Methods = (name, _) => name == "String" ? KubernetesVersion : default(Value),
        };

    private static ValueMap CreateApiVersions(OperatorCatalog operators, Action<string, GapKind> reportAssumption) =>
        new()
        {
            ["v1"] = "v1",
            Methods = (name, arguments) =>
                (name, arguments) is ("Has", [{ Text: { } api }]) ? Serves(api, operators, reportAssumption) : default(Value),
        };

    /// <summary>
    /// Returns whether the cluster is assumed to serve an API. Supported operators are assumed to be installed.
    /// </summary>
    private static bool Serves(string api, OperatorCatalog operators, Action<string, GapKind> tell)
    {
        var group = api.Split('/')[0];
        if (!group.Contains('.') || ApiVersions.Contains(group + "/v1"))
        {
            return ApiVersions.Contains(api) || ApiVersions.Contains(RootedPath.Folder(api));
        }

        var hasBearing = !GroupsWithoutBearing.Any(ending => group.EndsWith(ending, StringComparison.Ordinal));
        var isThere = hasBearing && KindCatalog.ReadsGroup(group, operators);
        var assumption = isThere
            ? $"the cluster is assumed to serve the API '{group}', which this template checks for"
            : "objects that require the API checked here are not rendered";
        tell(assumption, hasBearing ? GapKind.Unread : GapKind.Note);
        return isThere;
    }

    public static Value Release(HelmRelease release) =>
        Value.MapOf(
            ("Name", release.Name),
            ("Namespace", release.Namespace ?? "default"),
            ("Service", "Helm"),
            ("Revision", 1L),
            ("IsInstall", true),
            ("IsUpgrade", false)
        );

    public static Value Metadata(ChartScope scope, bool isRoot)
    {
        var stated = scope.Chart!.Metadata;
        return HelmValues.Overlay(
            Fields(stated),
            Value.MapOf(
                ("Name", scope.Name),
                ("APIVersion", stated["apiVersion"]),
                ("Version", stated["version"].Text ?? ""),
                ("AppVersion", stated["appVersion"].Text ?? ""),
                ("IsRoot", isRoot),
                ("Annotations", stated["annotations"].Entries),
                ("Dependencies", Value.ListOf(scope.Children.Select(c => Fields(c.Dependency))))
            )
        );
    }

    /// <summary>
    /// Creates <c>.Files</c> from the files that are not part of the chart definition. Files are read on demand.
    /// </summary>
    public static Value Files(Chart chart, Budget budget) =>
        Files(
            chart,
            [.. chart.Names.Where(n => n.Split('/')[0] is not ("templates" or "charts" or "values.yaml" or Chart.FileName))],
            budget,
            isListed: false
        );

    private static Value Files(Chart chart, HashSet<string> names, Budget budget, bool isListed)
    {
        budget.Spend(isListed ? 10_000 : 0);
        var files = new ValueMap
        {
            Methods = (method, arguments) =>
                (method, arguments) switch
                {
                    ("Get" or "GetBytes", [{ Text: var name }]) => Content(name ?? ""),
                    ("Lines", [{ Text: { } name }]) => budget.Walk(
                        Value.ListOf(Content(name).Text!.TrimEnd('\n') is { Length: > 0 } text ? text.Split('\n') : [])
                    ),
                    ("Glob", [{ Text: { } pattern }]) when GoRegex.Glob(pattern) is var glob => Files(
                        chart,
                        [.. names.Where(name => glob.IsMatch(name))],
                        budget,
                        isListed: true
                    ),
                    ("AsConfig", []) => AsData(Content),
                    ("AsSecrets", []) => AsData(name => Convert.ToBase64String(Encoding.UTF8.GetBytes(Content(name).Text!))),
                    _ => null,
                },
        };
        foreach (var name in isListed ? names : [])
        {
            files[name] = Content(name);
        }

        return files;

        Value Content(string name) =>
            names.Contains(name) && chart.Open(name) is { } file ? budget.Walk(new(file.Text, file.Start)) : "";

        Value AsData(Func<string, Value> content) =>
            GoText.ToYaml(Value.MapOf(names.Select(name => (RootedPath.FileName(name), content(name)))));
    }

    private static Value Fields(Value map) =>
        Value.MapOf(
            map.Entries.Where(e => e.Key.Length > 0).Select(e => (char.ToUpperInvariant(e.Key[0]) + e.Key[1..], e.Value))
        );
}
