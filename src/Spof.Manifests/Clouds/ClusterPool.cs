using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Represents a Kubernetes node pool. An untainted pool counts as part of its cluster; a tainted pool is a separate component.
/// </summary>
/// <param name="Nodes">The component that the nodes belong to.</param>
/// <param name="Labels">The node labels, each in the form <c>key=value</c>.</param>
/// <param name="Taints">The taints that prevent pods from being scheduled.</param>
internal sealed record ClusterPool(KnownResource Nodes, ImmutableArray<string> Labels, ImmutableArray<Taint> Taints)
{
    private static readonly string[] Effects = ["NoSchedule", "NoExecute"];

    /// <summary>Returns the node pools of a cluster, excluding tainted pools that can scale to zero.</summary>
    public static IEnumerable<ClusterPool> AllOf(KnownResource cluster, Evaluation evaluation)
    {
        if (cluster["node_pools"].IsNull)
        {
            yield break;
        }

        foreach (var (index, pool) in cluster.ListOf("node_pools").Index())
        {
            var taints = Texts(cluster, pool, "taints").Select(Parse).Where(taint => taint.Effect is not null).ToImmutableArray();
            if (taints.IsEmpty || cluster.Member(pool, "instances").Text != "0")
            {
                var component = taints.IsEmpty ? cluster : Component(cluster, pool, index, evaluation);
                yield return new(component, [.. Texts(cluster, pool, "labels")], taints);
            }
        }
    }

    private static IEnumerable<string> Texts(KnownResource cluster, Value pool, string fact) =>
        cluster.All(cluster.Member(pool, fact)).Items.Select(item => item.Text).OfType<string>();

    /// <summary>Parses <c>key=value:effect</c>. Providers differ in the casing and underscores of the effect.</summary>
    private static Taint Parse(string text)
    {
        var parts = text.Split(':');
        var (label, effect) = (parts[0].Split('=', 2), parts[^1].Replace("_", "", StringComparison.Ordinal));
        return new(
            label[0],
            label.ElementAtOrDefault(1) ?? "",
            Array.Find(Effects, known => known.Equals(effect, StringComparison.OrdinalIgnoreCase))
        );
    }

    private static KnownResource Component(KnownResource cluster, Value pool, int index, Evaluation evaluation)
    {
        var parent = cluster.Resource;
        var name = evaluation.Symbols.Shown(cluster.Member(pool, "name").Text) is [_, ..] poolName ? poolName : $"pool-{index}";
        var facts = Value.MapOf(
            ("instances", cluster.Member(pool, "instances")),
            ("zones", cluster.Member(pool, "zones")),
            ("region", cluster["region"])
        );
        var resource = new CloudResource(
            $"{parent.Key}#{name}",
            $"{parent.Id}#{name}",
            "NodePool",
            $"{cluster.Label}-{name}",
            pool.At ?? facts["instances"].At ?? parent.At,
            facts
        )
        {
            Existence = parent.Existence,
        };
        return new ResourceIndex([resource], evaluation).All[0];
    }
}
