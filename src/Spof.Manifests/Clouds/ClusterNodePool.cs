using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Represents a Kubernetes node pool. An untainted pool counts as part of its cluster; a tainted pool is a separate component.
/// </summary>
/// <param name="NodeComponent">The component that the nodes belong to.</param>
/// <param name="Labels">The node labels, each in the form <c>key=value</c>.</param>
/// <param name="Taints">The taints that prevent pods from being scheduled.</param>
internal sealed record ClusterNodePool(CatalogResource NodeComponent, ImmutableArray<string> Labels, ImmutableArray<Taint> Taints)
{
    private static readonly string[] BlockingTaintEffects = ["NoSchedule", "NoExecute"];

    /// <summary>Returns the node pools of a cluster, excluding tainted pools that can scale to zero.</summary>
    public static IEnumerable<ClusterNodePool> ReadPools(CatalogResource cluster, EvaluationContext evaluation)
    {
        if (cluster["node_pools"].IsNull)
        {
            yield break;
        }

        foreach (var (index, pool) in cluster.GetFactItems("node_pools").Index())
        {
            var taints = GetStrings(cluster, pool, "taints")
                .Select(ParseTaint)
                .Where(taint => taint.Effect is not null)
                .ToImmutableArray();
            if (taints.IsEmpty || cluster.GetAttribute(pool, "instances").Text != "0")
            {
                var component = taints.IsEmpty ? cluster : CreatePoolComponent(cluster, pool, index, evaluation);
                yield return new(component, [.. GetStrings(cluster, pool, "labels")], taints);
            }
        }
    }

    private static IEnumerable<string> GetStrings(CatalogResource cluster, Value pool, string fact) =>
        cluster.FlattenToList(cluster.GetAttribute(pool, fact)).Items.Select(item => item.Text).OfType<string>();

    /// <summary>Parses <c>key=value:effect</c>. Providers differ in the casing and underscores of the effect.</summary>
    private static Taint ParseTaint(string text)
    {
        var parts = text.Split(':');
        var (label, effect) = (parts[0].Split('=', 2), parts[^1].Replace("_", "", StringComparison.Ordinal));
        return new(
            label[0],
            label.ElementAtOrDefault(1) ?? "",
            Array.Find(BlockingTaintEffects, blockingEffect => blockingEffect.Equals(effect, StringComparison.OrdinalIgnoreCase))
        );
    }

    private static CatalogResource CreatePoolComponent(
        CatalogResource cluster,
        Value pool,
        int index,
        EvaluationContext evaluation
    )
    {
        var parent = cluster.Resource;
        var name = evaluation.Symbols.GetDisplayName(cluster.GetAttribute(pool, "name").Text) is [_, ..] poolName
            ? poolName
            : $"pool-{index}";
        var facts = Value.CreateMap(
            ("instances", cluster.GetAttribute(pool, "instances")),
            ("zones", cluster.GetAttribute(pool, "zones")),
            ("region", cluster["region"])
        );
        var resource = new CloudResource(
            $"{parent.Key}#{name}",
            ChildId.Format(parent.Id, name),
            "NodePool",
            $"{cluster.DisplayName}-{name}",
            pool.At ?? facts["instances"].At ?? parent.At,
            facts
        )
        {
            ExistenceUncertainty = parent.ExistenceUncertainty,
        };
        return new CloudResourceIndex([resource], evaluation).Resources[0];
    }
}
