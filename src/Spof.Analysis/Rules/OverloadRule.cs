using System.Globalization;
using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>
/// Reports failures that overload the remaining instances (SPOF7010), and overloads that cascade to other components (SPOF7011).
/// </summary>
internal sealed class OverloadRule(TargetAnalysis analysis, EvidenceChainBuilder evidence, RedundancyFixBuilder fixes)
    : ISystemRule
{
    /// <summary>The finding property that describes the overloaded components.</summary>
    private const string OverloadsProperty = "overloads";

    private readonly DeploymentTarget _target = analysis.Index.Target;
    private readonly OutageFinder _outages = new(analysis);

    public IEnumerable<SystemViolation> FindAll()
    {
        var reportedComponents = new HashSet<string>(StringComparer.Ordinal);
        foreach (var cascade in analysis.Assessment.Capacity?.Cascades ?? [])
        {
            // Instance failures come first in the list. The failure of a host, zone or region is reported only if it overloads a
            // component that no instance failure overloads. A certain overload without load moved from other components is
            // skipped too, because the cut sets of that domain already report it.
            var isDomain = cascade.Loss.Class > FailureClass.ThirdParty;
            var isReportable = isDomain
                ? cascade.Steps.Any(IsUnreported) && cascade.StopsByLoad.Length > 0
                : cascade.Steps.Length > 0;
            if (isReportable)
            {
                yield return CreateViolation(cascade);
            }

            if (!isDomain)
            {
                reportedComponents.UnionWith(cascade.Steps.Select(s => s.ComponentId));
            }

            bool IsUnreported(Overload overload) =>
                !reportedComponents.Contains(overload.ComponentId)
                && (cascade.Verdict == OutageCertainty.Possible || !overload.From.IsEmpty);
        }
    }

    private SystemViolation CreateViolation(CascadingFailure cascade)
    {
        var nodeId = cascade.Loss.NodeId;
        var component = evidence.FindComponent(nodeId);
        var name = component?.Name ?? _target.Domains.FirstOrDefault(d => d.Id == nodeId)?.Name ?? new NodeId(nodeId).Name;
        var downEntryPointIds = cascade.StopsByLoad.IsEmpty ? [] : cascade.Stops;
        var entryPoints = _target.EntryPoints.Where(e => downEntryPointIds.Contains(e.Id)).ToArray();
        ImmutableArray<Evidence> chain =
        [
            .. cascade
                .Steps.Select(s => evidence.FindComponent(s.ComponentId)!)
                .SelectMany(c => c.Capacity!.Evidence.Concat(c.Evidence.Take(1)))
                .Concat(component?.Evidence.Take(1) ?? [])
                .Distinct()
                .OrderBy(e => e.Layer),
        ];
        var basis = chain.GetBasis();
        if (entryPoints.Length > 0)
        {
            var mode = cascade.Modes[0];
            var entryPointOnPath = entryPoints.First(e => evidence.FindComponent(e.ComponentId)?.Id == cascade.Witness[^1]);
            var pathBasis = evidence.GetBasis(FailurePath.FromIds(cascade.Witness), mode, entryPointOnPath, []);
            basis = basis.And(pathBasis);
        }
        var isCascading = cascade.Steps.Any(s => !s.From.IsEmpty);
        var details = DescribeDetails(cascade, component);
        var affectedEntryPointIds = cascade.Stops.ToHashSet(StringComparer.Ordinal);
        var (ruleId, fix) = isCascading
            ? (RuleIds.CascadingOverload, Fixes.PreventCascadingOverload)
            : (RuleIds.Overload, (component is null ? null : fixes.CreateCapacityFix(component)?.Fix) ?? Fixes.AddCapacity);
        return new SystemViolation(analysis)
        {
            RuleId = ruleId,
            Rule = new(RuleSubject.Failure, Cause: "no spare capacity"),
            Severity = SeverityFacts.FromFailure(cascade.Loss.Class, FindingEffect.Overload),
            Problem = DescribeProblem(cascade, component, name),
            NodeId = nodeId,
            NodeName = name,
            Modes = cascade.Modes,
            EntryPoints = entryPoints,
            DownComponents = entryPoints.Length == 0 ? [] : FindDownComponents(cascade),
            PossiblyDownEntryPoints =
            [
                .. Enumerable
                    .Range(0, _target.EntryPoints.Length)
                    .Where(e => affectedEntryPointIds.Contains(_target.EntryPoints[e].Id)),
            ],
            Chain = chain,
            Witness = cascade.Witness,
            Basis = basis,
            Verdict = cascade.Verdict,
            Fix = fix.AddCaution(details),
            Discriminator = "capacity",
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("class", "capacity")
                .Add(OverloadsProperty, details)
                .Add("utilisation", cascade.Steps[0].Utilisation.ToString("0.####", CultureInfo.InvariantCulture)),
        };
    }

    private List<int> FindDownComponents(CascadingFailure cascade)
    {
        int[] overloaded = [.. cascade.Steps.Select(step => analysis.Index.IndexOf(step.ComponentId))];
        return _outages.FindDownComponents(
            graph => overloaded.Concat(overloaded.Select(c => graph.PrimaryFunctionByComponent[c])),
            OutageCertainty.Certain,
            cascade.Modes
        );
    }

    private string DescribeProblem(CascadingFailure cascade, Component? component, string name)
    {
        var failureDescription = component switch
        {
            null => $"{cascade.Loss.Class.ToString().ToLowerInvariant()} '{name}'",
            { Instances.Min: > 1 } => $"one of {component.Instances.Min} instances of '{name}'",
            _ => $"'{name}'",
        };
        var first = cascade.Steps[0];
        var overloaded = first.ComponentId == component?.Id ? "the rest" : $"'{evidence.FindComponent(first.ComponentId)!.Name}'";
        var verb = cascade.Verdict == OutageCertainty.Certain ? "overloads" : "may overload";
        return $"Losing {failureDescription} {verb} {overloaded} ({FormatLoad(first.Utilisation)}).";
    }

    private string DescribeDetails(CascadingFailure cascade, Component? component)
    {
        var steps = cascade.Steps.Select(s =>
            $"'{evidence.FindComponent(s.ComponentId)!.Name}' at {FormatLoad(s.Utilisation)} on {Messages.FormatInstanceCount(s.Instances)}"
        );
        var details = $"Overloaded, in this order: {Phrases.FormatList(steps)}.";
        if (cascade.Verdict != OutageCertainty.Certain)
        {
            return details + " This assumes that the instances run at the target of their autoscaler.";
        }

        var normalUtilization = analysis
            .Assessment.Capacity!.Groups.FirstOrDefault(g => g.ComponentId == component?.Id)
            ?.Utilisation;
        return normalUtilization > 1
            ? $"{details} It is already overloaded without a failure ({FormatLoad(normalUtilization.Value)})."
            : details;
    }

    private static string FormatLoad(decimal utilization) => $"{Math.Ceiling(utilization * 100)}% load";
}
