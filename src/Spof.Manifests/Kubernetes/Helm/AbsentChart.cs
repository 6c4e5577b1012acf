using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>What a chart that is not in the tree would bring, as far as its name tells: a store of which nobody knows how many instances run.</summary>
internal static class AbsentChart
{
    /// <summary>What the usual charts of stores put behind the names of their Services.</summary>
    private static readonly string[] Endings = ["", "-master", "-primary", "-headless", "-hl", "-replicas", "-read", "-pgpool"];

    /// <summary>None for a chart that is not that of Dapr, nor named after a store.</summary>
    /// <param name="chart">Its name, where that is written.</param>
    /// <param name="alias">Its name in the release.</param>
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
                .Select(part =>
                    Object(
                        "apps/v1",
                        "Deployment",
                        "dapr-" + part.Name,
                        ("replicas", part.Replicas),
                        (
                            "template",
                            Value.MapOf(
                                (
                                    "spec",
                                    Value.MapOf(
                                        (
                                            "containers",
                                            Value.ListOf([Value.MapOf(("name", part.Name), ("image", "dapr/" + part.Name))])
                                        )
                                    )
                                )
                            )
                        )
                    )
                );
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

    /// <summary>By the chart of Dapr 1.18.</summary>
    private static (string Name, Value Replicas)[] DaprControlPlane(Value values)
    {
        var isRedundant = values.Find("global.ha.enabled").Text == "true";
        return
        [
            ("placement", isRedundant || values.Find("dapr_placement.ha").Text == "true" ? 3 : 1),
            ("scheduler", 3),
            .. new[] { "sentry", "operator" }.Select(name =>
                (name, isRedundant ? values.Find("global.ha.replicaCount").Or(3) : values.Find($"dapr_{name}.replicaCount").Or(1))
            ),
        ];
    }
}
