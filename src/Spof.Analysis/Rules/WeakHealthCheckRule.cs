using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>
/// Reports probes that fail when a dependency fails (SPOF7009), and proxies that detect only some backend failures (SPOF7012).
/// No cut set shows these problems, because they occur during a failover or while an instance hangs.
/// </summary>
internal sealed class WeakHealthCheckRule(TargetAnalysis analysis) : ISystemRule
{
    /// <summary>The finding property that holds the number of dependencies whose failure fails the probe.</summary>
    public const string CheckedDependenciesProperty = "checkedDependencies";

    /// <summary>Returns one finding for each probe or backend list, regardless of its number of dependencies or routes.</summary>
    public IEnumerable<SystemViolation> FindAll()
    {
        var weakDependencies = analysis
            .Index.Target.Dependencies.Where(d => d.Strength == DependencyStrength.Hard)
            .Where(d => d.Weakness is { IsCause: false } or { Kind: WeaknessKind.ReadinessOfOptional });
        return weakDependencies.OrderBy(d => d.Weakness!.Kind).GroupBy(d => d.Evidence[^1].At).Select(CreateViolationForLocation);

        SystemViolation CreateViolationForLocation(IEnumerable<Dependency> dependencies)
        {
            var first = dependencies.First();
            return CreateViolation(first, dependencies.Count(d => d.Weakness!.Kind == first.Weakness!.Kind));
        }
    }

    private SystemViolation CreateViolation(Dependency dependency, int checkedDependencyCount)
    {
        var (kind, reason, fix) = dependency.Weakness!;
        var component = analysis.Index.Components[analysis.Index.IndexOf(dependency.From)];
        var isProxy = kind is WeaknessKind.PartialFailover or WeaknessKind.SharedCircuitBreaker;
        var ruleId = isProxy ? RuleIds.PartialProxyFailover : RuleIds.DependentProbe;
        var chain = isProxy ? dependency.Evidence : [dependency.Evidence[^1], .. dependency.Evidence[..^1]];
        return new SystemViolation(analysis)
        {
            RuleId = ruleId,
            Rule = new() { IsHarmful = !isProxy && kind != WeaknessKind.ReadinessOfSome },
            Severity = GetSeverityFacts(kind),
            Problem = reason,
            NodeId = component.Id,
            NodeName = analysis.Index.Services.GetName(component.Id),
            AreEntryPointsDown = false,
            Chain = chain,
            KeyEvidence = isProxy ? [] : [chain[0], .. chain.Where(e => e.Layer == EvidenceLayer.Code).TakeLast(1)],
            Witness = [component.Id],
            Basis = dependency.Evidence.GetBasis(),
            Fix = fix,
            // A finding keeps its identity while the share of the routes changes.
            Discriminator = (kind == WeaknessKind.ReadinessOfFew ? WeaknessKind.ReadinessOfSome : kind).ToString(),
            Properties = isProxy
                ? ImmutableSortedDictionary<string, string>.Empty
                : ImmutableSortedDictionary<string, string>.Empty.Add(CheckedDependenciesProperty, $"{checkedDependencyCount}"),
        };
    }

    private static SeverityFacts GetSeverityFacts(WeaknessKind kind) =>
        new(FindingEffect.SpreadingFailure)
        {
            Mitigation = kind switch
            {
                WeaknessKind.Liveness or WeaknessKind.ReadinessOfOptional or WeaknessKind.ReadinessOfFew => null,
                WeaknessKind.ReadinessOfSome => "at least half of the routes may require the dependency anyway",
                WeaknessKind.SharedCircuitBreaker => "the failover works at low traffic",
                _ => "the proxy does skip a backend that has exited",
            },
        };
}
