using Spof.Analysis.Findings;

namespace Spof.Analysis.Acceptances;

/// <summary>Gives the comments and annotations of manifests to the findings about the resources that they stand on.</summary>
internal static class ManifestSuppressions
{
    /// <summary>The checks that other scanners have for what a rule about the graph says; a check of a resource names its own.</summary>
    private static readonly Dictionary<string, string[]> Peers = new(StringComparer.Ordinal)
    {
        ["SPOF7001"] = ["kube-linter:minimum-three-replicas", "kube-score:deployment-replicas"],
        ["SPOF7003"] =
        [
            "kube-linter:no-anti-affinity",
            "kube-score:deployment-has-host-podantiaffinity",
            "kube-score:statefulset-has-host-podantiaffinity",
        ],
        ["SPOF7004"] = ["kube-score:pod-topology-spread-constraints"],
        ["SPOF7008"] = ["kube-linter:pdb-max-unavailable", "kube-linter:pdb-min-available"],
    };

    public static Assessment Apply(Assessment assessment)
    {
        var system = assessment.System;
        if (system.Suppressions.IsEmpty)
        {
            return assessment;
        }

        var inFile = system.Suppressions.ToLookup(s => s.At.Path, StringComparer.Ordinal);
        var declared = system
            .Targets.SelectMany(t => t.Components, (t, c) => (t.Id, Component: c))
            .ToLookup(c => ((string?)c.Id, c.Component.Id), c => c.Component.Evidence.Take(1));
        var ofRedundancy = assessment
            .Findings.Where(f => ResourceFindings.OfRedundancy.Contains(f.RuleId))
            .ToLookup(f => (f.TargetId, f.NodeId));
        Finding[] findings = [.. assessment.Findings.Select(Marked)];
        var stale = system
            .Suppressions.Where(s => s.Stated is not null)
            .ExceptBy(findings.Select(f => f.Stated), s => s.Stated)
            .Select(s => new Remark(
                s.At,
                $"the acceptance of '{s.Check}' is stale: there is no such finding about this resource; remove it",
                IsError: false
            )
            {
                IsStale = true,
            });
        return assessment with { Findings = [.. findings], System = system with { Remarks = [.. system.Remarks, .. stale] } };

        Finding Marked(Finding finding)
        {
            // An outside host is only named in a resource, and is none.
            Suppression[] near = finding.NodeId.StartsWith("host:", StringComparison.Ordinal)
                ? []
                :
                [
                    .. declared[(finding.TargetId, finding.NodeId)]
                        .SelectMany(e => e)
                        .Append(finding.Place)
                        .OfType<Evidence>()
                        .SelectMany(e => inFile[e.At.Path].Where(s => s.Covers(e.At))),
                ];
            var peers = (finding.StopsAlone ? ofRedundancy[(finding.TargetId, finding.NodeId)] : [finding])
                .SelectMany(f => f.Properties.GetValueOrDefault(ResourceFindings.OtherScanners, "").Split(' '))
                .Concat(Peers.GetValueOrDefault(finding.RuleId, []));
            return finding with
            {
                Stated = finding.Stated ?? Array.Find(near, s => s.Check == finding.RuleId)?.Stated,
                AcceptedElsewhere = Array.Find(near, s => s.Stated is null && peers.Contains(s.Check)) is { } other
                    ? new(other.Check, other.At)
                    : null,
            };
        }
    }
}
