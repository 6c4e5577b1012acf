using System.Text;
using Spof.Manifests.Containers;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>What a template sees beside its values.</summary>
internal static class BuiltInObjects
{
    /// <summary>That of <c>helm template</c> 4.2.0.</summary>
    private const string KubernetesVersion = "v1.36.0";

    /// <summary>What a current cluster serves without extensions. Unlike <c>helm template</c> it knows their kinds too, and no version that was removed.</summary>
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

    /// <summary>Endings of groups whose objects watch, sign or resize, or that are of another platform.</summary>
    private static readonly string[] GroupsWithoutBearing =
    [
        "monitoring.coreos.com",
        "cert-manager.io",
        "autoscaling.k8s.io",
        "metrics.k8s.io",
        "openshift.io",
    ];

    /// <param name="operators">The operators whose API groups the cluster is assumed to serve.</param>
    /// <param name="tell">Takes what is assumed of an extension that a template asks for.</param>
    public static Value Capabilities(OperatorCatalog operators, Action<string, GapKind> tell) =>
        Value.MapOf(
            (
                "KubeVersion",
                new ValueMap
                {
                    ["Version"] = KubernetesVersion,
                    ["GitVersion"] = KubernetesVersion,
                    ["Major"] = "1",
                    ["Minor"] = KubernetesVersion.Split('.')[1],
                    Methods = (name, _) => name == "String" ? KubernetesVersion : default(Value),
                }
            ),
            ("HelmVersion", Value.MapOf(("Version", "v4.2.0"))),
            (
                "APIVersions",
                new ValueMap
                {
                    ["v1"] = "v1",
                    Methods = (name, arguments) =>
                        (name, arguments) is ("Has", [{ Text: { } asked }]) ? Serves(asked, operators, tell) : default(Value),
                }
            )
        );

    /// <summary>An operator whose objects are read is taken to be there: a chart has them to be used.</summary>
    private static bool Serves(string api, OperatorCatalog operators, Action<string, GapKind> tell)
    {
        var group = api.Split('/')[0];
        if (!group.Contains('.') || ApiVersions.Contains(group + "/v1"))
        {
            return ApiVersions.Contains(api) || ApiVersions.Contains(RootedPath.Folder(api));
        }

        var hasBearing = !GroupsWithoutBearing.Any(ending => group.EndsWith(ending, StringComparison.Ordinal));
        var isThere = hasBearing && KindCatalog.ReadsGroup(group, operators);
        tell(
            isThere
                ? $"the cluster is assumed to serve the API '{group}', which this template checks for"
                : "objects that require the API checked here are not rendered",
            hasBearing ? GapKind.Unread : GapKind.Note
        );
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

    /// <summary>The files of a chart that are no part of its definition. Each is read when it is asked for.</summary>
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
