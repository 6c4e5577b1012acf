using Spof.Manifests.Containers;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads the allowed calls between workloads from NetworkPolicies whose labels identify both sides. Rules without peers, IP
/// blocks and match-all selectors are ignored, because they allow traffic without indicating a specific call.
/// </summary>
internal sealed class NetworkPolicyReader(KubernetesObjectSet objects, PodIndex pods)
{
    private readonly NetworkPolicyPeerResolver _peers = new(objects, pods);
    private readonly Dictionary<(string From, string To), TrafficDeclaration> _traffic = [];

    public IEnumerable<TrafficDeclaration> Traffic => _traffic.Values;

    /// <summary>A gap for each policy whose selector matches no workload in the policy's own namespace.</summary>
    public List<Gap> Gaps { get; } = [];

    public void Read() => objects.ReadEach(objects.GetByKind("NetworkPolicy"), Read);

    private void Read(KubernetesObject policy)
    {
        var selector = policy.Spec?["podSelector"];
        if (_peers.ResolvePodSelector(policy.Namespace, selector) is not { } policyTargetIds)
        {
            return;
        }

        if (policyTargetIds.IsEmpty)
        {
            ReportUnmatchedSelector(policy, selector!);
            return;
        }

        YamlNode? unmatchedPeer = null;
        var peers = GetPeers(policy, "Ingress", "from").Concat(GetPeers(policy, "Egress", "to"));
        foreach (var (isCaller, peer) in peers)
        {
            var peerIds = _peers.ResolvePeer(peer, policy.Namespace);
            if (peerIds is [] && peer["namespaceSelector"] is null)
            {
                unmatchedPeer ??= peer;
            }

            foreach (var peerId in peerIds ?? [])
            {
                foreach (var policyTargetId in policyTargetIds)
                {
                    AddAllowedTraffic(policy, peer, isCaller ? (peerId, policyTargetId) : (policyTargetId, peerId));
                }
            }
        }

        if (unmatchedPeer is not null)
        {
            ReportUnmatchedSelector(policy, unmatchedPeer["podSelector"]!);
        }
    }

    /// <summary>Returns the peers of the ingress or egress rules, unless <c>policyTypes</c> excludes that direction.</summary>
    private static IEnumerable<(bool IsCaller, YamlNode Peer)> GetPeers(
        KubernetesObject policy,
        string direction,
        string peersKey
    )
    {
        var types = policy.Spec?["policyTypes"]?.Items;
        if (types is { Count: > 0 } && types.All(type => type.Text != direction))
        {
            return [];
        }

        var rules = policy.Spec?[direction.ToLowerInvariant()]?.Items ?? [];
        var isCaller = peersKey == "from";
        return rules.SelectMany(rule => rule[peersKey]?.Items ?? []).Select(peer => (isCaller, peer));
    }

    private void AddAllowedTraffic(KubernetesObject policy, YamlNode peer, (string From, string To) pair)
    {
        if (pair.From == pair.To)
        {
            return;
        }

        var text =
            $"NetworkPolicy {policy.Name} lets {RepositoryPath.GetFileName(pair.From)} call {RepositoryPath.GetFileName(pair.To)}";
        _traffic.TryAdd(pair, new TrafficDeclaration(pair.From, pair.To, new Evidence(EvidenceLayer.Manifest, peer.At, text)));
    }

    private void ReportUnmatchedSelector(KubernetesObject policy, YamlNode selector) =>
        Gaps.Add(
            new Gap(
                selector.At,
                $"NetworkPolicy '{policy.Name}' selects pods that match no workload in the scanned files.",
                GapKind.Note
            )
        );
}
