using Spof.Analysis.Findings;
using Spof.Analysis.Rules;
using Spof.Shared;

namespace Spof.Analysis.Acceptances;

/// <summary>Applies suppression comments and annotations in manifests to the findings about the annotated resources.</summary>
internal static class ManifestSuppressions
{
    public static Assessment Apply(Assessment assessment)
    {
        var system = assessment.System;
        if (system.Suppressions.IsEmpty)
        {
            return assessment;
        }

        var suppressionsByFile = system.Suppressions.ToLookup(s => s.At.Path, StringComparer.Ordinal);
        var declarations = system
            .Targets.SelectMany(t => t.Components, (t, c) => (t.Id, Component: c))
            .ToLookup(c => ((string?)c.Id, c.Component.Id), c => c.Component.Evidence.Take(1));
        var redundancyFindings = assessment
            .Findings.Where(f =>
                f.RuleId is RuleIds.SingleCloudInstance or RuleIds.SingleCloudZone or RuleIds.StandbyWithoutFailover
            )
            .ToLookup(f => (f.TargetId, f.NodeId));
        Finding[] findings = [.. assessment.Findings.Select(ApplySuppressions)];
        var stale = system
            .Suppressions.Where(s => s.Stated is not null)
            .ExceptBy(findings.Select(f => f.Stated), s => s.Stated)
            .Select(s => new SettingRemark(
                s.At,
                $"the acceptance of '{s.Check}' is stale: there is no such finding about this resource; remove it",
                IsError: false
            )
            {
                IsStale = true,
            });
        return assessment with { Findings = [.. findings], System = system with { Remarks = [.. system.Remarks, .. stale] } };

        Finding ApplySuppressions(Finding finding)
        {
            var suppressions = FindSuppressions(finding);
            var relatedFindings = finding.IsCertainSingleFailure
                ? redundancyFindings[(finding.TargetId, finding.NodeId)]
                : [finding];
            var equivalentChecks = relatedFindings
                .SelectMany(f => f.Properties.GetValueOrDefault(ResourceCheckRule.OtherScannersProperty, "").Split(' '))
                .Concat(finding.EquivalentChecks);
            var otherScannerSuppression = Array.Find(suppressions, s => s.Stated is null && equivalentChecks.Contains(s.Check));
            var status = finding.Status with
            {
                Stated = finding.Stated ?? Array.Find(suppressions, s => s.Check == finding.RuleId)?.Stated,
                AcceptedElsewhere = otherScannerSuppression is { } other ? new(other.Check, other.At) : null,
            };
            return FindingDecider.Decide(finding, status);
        }

        Suppression[] FindSuppressions(Finding finding)
        {
            // An external host is only mentioned in a resource, so the suppressions of that resource do not apply to it.
            if (new NodeId(finding.NodeId).IsHost)
            {
                return [];
            }

            return
            [
                .. declarations[(finding.TargetId, finding.NodeId)]
                    .SelectMany(e => e)
                    .Append(finding.PrimaryEvidence)
                    .OfType<Evidence>()
                    .SelectMany(e => suppressionsByFile[e.At.Path].Where(s => s.AppliesTo(e.At))),
            ];
        }
    }
}
