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
                .Select(service => CreateDaprDeployment(service.Name, service.Replicas));
        }

        if (product is null || ProductImages.FindProductByImage(product)?.Kind.IsStore() != true)
        {
            return [];
        }

        var chartName = release.Values["nameOverride"].Text ?? alias;
        var name = release.Values["fullnameOverride"].Text
            ?? (release.Name.Contains(chartName, StringComparison.Ordinal) ? release.Name : $"{release.Name}-{chartName}");
        var labels = Value.CreateMap(("absent-chart", name));
        var container = Value.CreateMap(("name", chartName), ("image", product));
        var pod = Value.CreateMap(("containers", Value.CreateList([container])));
        var podTemplate = Value.CreateMap(("metadata", Value.CreateMap(("labels", labels))), ("spec", pod));
        var claimTemplate = Value.CreateMap(("metadata", Value.CreateMap(("name", "data"))));
        var unknownReplicas = Value.Null with { Unknown = new($"the chart '{product}' is not in the scanned files") };
        var statefulSet = CreateObject(
            "apps/v1",
            "StatefulSet",
            name,
            ("replicas", unknownReplicas),
            ("template", podTemplate),
            ("volumeClaimTemplates", Value.CreateList([claimTemplate]))
        );
        var services = ServiceNameSuffixes.Select(suffix => CreateObject("v1", "Service", name + suffix, ("selector", labels)));
        return services.Prepend(statefulSet);

        Value CreateDaprDeployment(string service, Value replicas)
        {
            var daprContainer = Value.CreateMap(("name", service), ("image", "dapr/" + service));
            var template = Value.CreateMap(("spec", Value.CreateMap(("containers", Value.CreateList([daprContainer])))));
            return CreateObject("apps/v1", "Deployment", "dapr-" + service, ("replicas", replicas), ("template", template));
        }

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
            ("sentry", GetReplicas("sentry")),
            ("operator", GetReplicas("operator")),
        ];

        Value GetReplicas(string name) =>
            isRedundant
                ? values.Find("global.ha.replicaCount").DefaultIfNull(3)
                : values.Find($"dapr_{name}.replicaCount").DefaultIfNull(1);
    }
}
