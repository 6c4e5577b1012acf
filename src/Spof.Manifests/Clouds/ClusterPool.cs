using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>A pool of nodes. Those that any pod may use are counted with their cluster; one with a taint is a component of its own.</summary>
/// <param name="Nodes">The component.</param>
/// <param name="Labels">Each as <c>key=value</c>.</param>
/// <param name="Taints">Those that keep pods away.</param>
internal sealed record ClusterPool(KnownResource Nodes, ImmutableArray<string> Labels, ImmutableArray<Taint> Taints)
{
    private static readonly string[] Effects = ["NoSchedule", "NoExecute"];

    /// <summary>Without the tainted ones that may scale to none.</summary>
    public static IEnumerable<ClusterPool> AllOf(KnownResource cluster, Evaluation evaluation) =>
        cluster["node_pools"].IsNull
            ? []
            : from pool in cluster.ListOf("node_pools").Index()
            let taints = Texts(cluster, pool.Item, "taints")
                .Select(Parse)
                .Where(taint => taint.Effect is not null)
                .ToImmutableArray()
            where taints.IsEmpty || cluster.Member(pool.Item, "instances").Text != "0"
            select new ClusterPool(
                taints.IsEmpty ? cluster : Component(cluster, pool.Item, pool.Index, evaluation),
                [.. Texts(cluster, pool.Item, "labels")],
                taints
            );

    private static IEnumerable<string> Texts(KnownResource cluster, Value pool, string fact) =>
        cluster.All(cluster.Member(pool, fact)).Items.Select(item => item.Text).OfType<string>();

    /// <summary>The clouds spell an effect in their own ways.</summary>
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
        var (own, name) = (
            cluster.Resource,
            evaluation.Symbols.Shown(cluster.Member(pool, "name").Text) is [_, ..] shown ? shown : $"pool-{index}"
        );
        var facts = Value.MapOf(
            ("instances", cluster.Member(pool, "instances")),
            ("zones", cluster.Member(pool, "zones")),
            ("region", cluster["region"])
        );
        var resource = new CloudResource(
            $"{own.Key}#{name}",
            $"{own.Id}#{name}",
            "NodePool",
            $"{cluster.Label}-{name}",
            pool.At ?? facts["instances"].At ?? own.At,
            facts
        )
        {
            Existence = own.Existence,
        };
        return new ResourceIndex([resource], evaluation).All[0];
    }
}
