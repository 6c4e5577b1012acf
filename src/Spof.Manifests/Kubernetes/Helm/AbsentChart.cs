using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>
/// Creates stub objects for a chart that is not among the scanned files, based on its name. A data store gets an unknown number
/// of instances.
/// </summary>
internal static class AbsentChart
{
    /// <summary>The suffixes that common data store charts append to their Service names.</summary>
    private static readonly string[] Endings = ["", "-master", "-primary", "-headless", "-hl", "-replicas", "-read", "-pgpool"];

    /// <summary>Returns the stub objects, or none if the chart is neither Dapr nor named after a data store.</summary>
    /// <param name="chart">The chart name and its source position.</param>
    /// <param name="alias">The name of the chart within the release.</param>
    /// <param name="release">The release, with the values of this chart.</param>
    public static IEnumerable<Value> StandIn(Value chart, string alias, HelmRelease release)
    {
        var product = chart
            .Text?.Split('/')[^1]
            .Replace("-ha", "", StringComparison.Ordinal)
            .Replace("-cluster", "", StringComparison.Ordinal);
        if (product == "dapr")
        {
            return DaprControlPlane(release.Values)
                .Select(service =>
                {
                    var container = Value.MapOf(("name", service.Name), ("image", "dapr/" + service.Name));
                    var template = Value.MapOf(("spec", Value.MapOf(("containers", Value.ListOf([container])))));
                    return Object(
                        "apps/v1",
                        "Deployment",
                        "dapr-" + service.Name,
                        ("replicas", service.Replicas),
                        ("template", template)
                    );
                });
        }

        if (product is null || ProductImages.ProductFromImage(product)?.Kind.IsStore() != true)
        {
            return [];
        }

        var own = release.Values["nameOverride"].Text ?? alias;
        var name = release.Values["fullnameOverride"].Text
            ?? (release.Name.Contains(own, StringComparison.Ordinal) ? release.Name : $"{release.Name}-{own}");
        var labels = Value.MapOf(("absent-chart", name));
        var pod = Value.MapOf(("containers", Value.ListOf([Value.MapOf(("name", own), ("image", product))])));
        return Endings
            .Select(ending => Object("v1", "Service", name + ending, ("selector", labels)))
            .Prepend(
                Object(
                    "apps/v1",
                    "StatefulSet",
                    name,
                    ("replicas", Value.Null with { Unknown = new($"the chart '{product}' is not in the scanned files") }),
                    ("template", Value.MapOf(("metadata", Value.MapOf(("labels", labels))), ("spec", pod))),
                    ("volumeClaimTemplates", Value.ListOf([Value.MapOf(("metadata", Value.MapOf(("name", "data"))))]))
                )
            );

        Value Object(string version, string kind, string called, params (string, Value)[] spec) =>
            Value.MapOf(
                ("apiVersion", version),
                ("kind", kind),
                ("metadata", Value.MapOf(("name", called), ("namespace", release.Namespace))),
                ("spec", Value.MapOf(spec).Copy())
            ) with
            {
                At = chart.At,
            };
    }

    /// <summary>Returns the control plane services and their replica counts, as defined by the Dapr 1.18 chart.</summary>
    private static (string Name, Value Replicas)[] DaprControlPlane(Value values)
    {
        var isRedundant = values.Find("global.ha.enabled").Text == "true";
        var placementReplicas = isRedundant || values.Find("dapr_placement.ha").Text == "true" ? 3 : 1;
        return
        [
            ("placement", placementReplicas),
            ("scheduler", 3),
            .. new[] { "sentry", "operator" }.Select(name =>
                (name, isRedundant ? values.Find("global.ha.replicaCount").Or(3) : values.Find($"dapr_{name}.replicaCount").Or(1))
            ),
        ];
    }
}
