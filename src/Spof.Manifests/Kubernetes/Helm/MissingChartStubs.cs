using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>
/// Creates stub objects for a chart that is not among the scanned files, based on its name. A data store gets an unknown number
/// of instances.
/// </summary>
internal static class MissingChartStubs
{
    /// <summary>The suffixes that common data store charts append to their Service names.</summary>
    private static readonly string[] ServiceNameSuffixes =
    [
        "",
        "-master",
        "-primary",
        "-headless",
        "-hl",
        "-replicas",
        "-read",
        "-pgpool",
    ];

    /// <summary>Returns the stub objects, or none if the chart is neither Dapr nor named after a data store.</summary>
    /// <param name="chart">The chart name and its source position.</param>
    /// <param name="alias">The name of the chart within the release.</param>
    /// <param name="release">The release, with the values of this chart.</param>
    public static IEnumerable<Value> CreateObjects(Value chart, string alias, HelmRelease release)
    {
        var product = chart
            .Text?.Split('/')[^1]
            .Replace("-ha", "", StringComparison.Ordinal)
            .Replace("-cluster", "", StringComparison.Ordinal);
        if (product == "dapr")
        {
            return GetDaprControlPlaneServices(release.Values)
                .Select(service =>
                {
                    var container = Value.CreateMap(("name", service.Name), ("image", "dapr/" + service.Name));
                    var template = Value.CreateMap(("spec", Value.CreateMap(("containers", Value.CreateList([container])))));
                    return CreateObject(
                        "apps/v1",
                        "Deployment",
                        "dapr-" + service.Name,
                        ("replicas", service.Replicas),
                        ("template", template)
                    );
                });
        }

        if (product is null || ProductImages.FindProductByImage(product)?.Kind.IsStore() != true)
        {
            return [];
        }

        var chartName = release.Values["nameOverride"].Text ?? alias;
        var name = release.Values["fullnameOverride"].Text
            ?? (release.Name.Contains(chartName, StringComparison.Ordinal) ? release.Name : $"{release.Name}-{chartName}");
        var labels = Value.CreateMap(("absent-chart", name));
        var pod = Value.CreateMap(("containers", Value.CreateList([Value.CreateMap(("name", chartName), ("image", product))])));
        return ServiceNameSuffixes
            .Select(ending => CreateObject("v1", "Service", name + ending, ("selector", labels)))
            .Prepend(
                CreateObject(
                    "apps/v1",
                    "StatefulSet",
                    name,
                    ("replicas", Value.Null with { Unknown = new($"the chart '{product}' is not in the scanned files") }),
                    ("template", Value.CreateMap(("metadata", Value.CreateMap(("labels", labels))), ("spec", pod))),
                    ("volumeClaimTemplates", Value.CreateList([Value.CreateMap(("metadata", Value.CreateMap(("name", "data"))))]))
                )
            );

        Value CreateObject(string version, string kind, string objectName, params (string, Value)[] spec) =>
            Value.CreateMap(
                ("apiVersion", version),
                ("kind", kind),
                ("metadata", Value.CreateMap(("name", objectName), ("namespace", release.Namespace))),
                ("spec", Value.CreateMap(spec).Copy())
            ) with
            {
                At = chart.At,
            };
    }

    /// <summary>Returns the control plane services and their replica counts, as defined by the Dapr 1.18 chart.</summary>
    private static (string Name, Value Replicas)[] GetDaprControlPlaneServices(Value values)
    {
        var isRedundant = values.Find("global.ha.enabled").Text == "true";
        var placementReplicas = isRedundant || values.Find("dapr_placement.ha").Text == "true" ? 3 : 1;
        return
        [
            ("placement", placementReplicas),
            ("scheduler", 3),
            .. new[] { "sentry", "operator" }.Select(name =>
                (
                    name,
                    isRedundant
                        ? values.Find("global.ha.replicaCount").DefaultIfNull(3)
                        : values.Find($"dapr_{name}.replicaCount").DefaultIfNull(1)
                )
            ),
        ];
    }
}
