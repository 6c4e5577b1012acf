using Spof.Manifests.Containers;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads the allowed calls between workloads from NetworkPolicies whose labels identify both sides. Rules without peers, IP
/// blocks and match-all selectors are ignored, because they allow traffic without indicating a specific call.
/// </summary>
internal sealed class NetworkPolicyReader(ObjectSet objects, PodIndex pods)
{
    private readonly PolicyPeers _peers = new(objects, pods);
    private readonly Dictionary<(string From, string To), TrafficDeclaration> _traffic = [];

    public IEnumerable<TrafficDeclaration> Traffic => _traffic.Values;

    /// <summary>A gap for each policy whose selector matches no workload in the policy's own namespace.</summary>
    public List<Gap> Gaps { get; } = [];

    public void Read() => objects.ReadEach(objects.OfKind("NetworkPolicy"), Read);

    private void Read(KubernetesObject policy)
    {
        var selector = policy.Spec?["podSelector"];
        if (_peers.Named(policy.Namespace, selector) is not { } subjects)
        {
            return;
        }

        if (subjects.IsEmpty)
        {
            NoteMissing(policy, selector!);
            return;
        }

        YamlNode? missing = null;
        foreach (var (isCaller, peer) in Peers(policy, "Ingress", "from").Concat(Peers(policy, "Egress", "to")))
        {
            var named = _peers.NamedBy(peer, policy.Namespace);
            if (named is [] && peer["namespaceSelector"] is null)
            {
                missing ??= peer;
            }

            foreach (var other in named ?? [])
            {
                foreach (var subject in subjects)
                {
                    AddForbiddenPair(policy, peer, isCaller ? (other, subject) : (subject, other));
                }
            }
        }

        if (missing is not null)
        {
            NoteMissing(policy, missing["podSelector"]!);
        }
    }

    /// <summary>Returns the peers of the ingress or egress rules, unless <c>policyTypes</c> excludes that direction.</summary>
    private static IEnumerable<(bool IsCaller, YamlNode Peer)> Peers(KubernetesObject policy, string direction, string side)
    {
        var types = policy.Spec?["policyTypes"]?.Items;
        return types is { Count: > 0 } && types.All(t => t.Text != direction)
            ? []
            : (policy.Spec?[direction.ToLowerInvariant()]?.Items ?? [])
                .SelectMany(r => r[side]?.Items ?? [])
                .Select(p => (side == "from", p));
    }

    private void AddForbiddenPair(KubernetesObject policy, YamlNode peer, (string From, string To) pair)
    {
        if (pair.From == pair.To)
        {
            return;
        }

        var text = $"NetworkPolicy {policy.Name} lets {RootedPath.FileName(pair.From)} call {RootedPath.FileName(pair.To)}";
        _traffic.TryAdd(pair, new TrafficDeclaration(pair.From, pair.To, new Evidence(EvidenceLayer.Manifest, peer.At, text)));
    }

    private void NoteMissing(KubernetesObject policy, YamlNode selector) =>
        Gaps.Add(
            new Gap(
                selector.At,
                $"NetworkPolicy '{policy.Name}' selects pods that match no workload in the scanned files.",
                GapKind.Note
            )
        );
}
