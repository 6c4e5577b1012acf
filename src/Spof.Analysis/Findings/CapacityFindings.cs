using System.Globalization;
using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports failures that overload the remaining instances (SPOF7010), and overloads that cascade to other components (SPOF7011).
/// </summary>
internal sealed class CapacityFindings(TargetAnalysis analysis, EvidenceChain evidence)
{
    /// <summary>The finding property that describes the overloaded components. It is always appended to the fix text.</summary>
    public const string Overloads = "overloads";

    private const string Survivors = "SPOF7010";
    private const string Cascading = "SPOF7011";
    private readonly DeploymentTarget _target = analysis.Index.Target;
    private readonly AffectedEntryPoints _affected = new(analysis);

    public IEnumerable<Finding> All()
    {
        var told = new HashSet<string>(StringComparer.Ordinal);
        foreach (var cascade in analysis.Assessment.Capacity?.Cascades ?? [])
        {
            // Instance failures are listed first, so a domain failure is reported only for overloads that no instance failure
            // causes. The cut sets of a domain already cover the case that it holds too many instances for a declared load.
            var isDomain = cascade.Loss.Class > FailureClass.ThirdParty;
            var news = cascade
                .Steps.Where(s =>
                    !isDomain || (!told.Contains(s.ComponentId) && (cascade.Verdict == Verdict.Possible || !s.From.IsEmpty))
                )
                .ToArray();
            if (news.Length > 0 && (cascade.StopsByLoad.Length > 0 || !isDomain))
            {
                yield return FromCascade(cascade);
            }

            told.UnionWith(isDomain ? [] : cascade.Steps.Select(s => s.ComponentId));
        }
    }

    private Finding FromCascade(Cascade cascade)
    {
        var node = cascade.Loss.NodeId;
        var component = evidence.ComponentOf(node);
        var name = component?.Name
            ?? _target.Domains.FirstOrDefault(d => d.Id == node)?.Name
            ?? node[(node.LastIndexOf('/') + 1)..];
        var stops = cascade.StopsByLoad.IsEmpty ? [] : cascade.Stops;
        var entryPoints = _target.EntryPoints.Where(e => stops.Contains(e.Id)).ToArray();
        ImmutableArray<Evidence> chain =
        [
            .. cascade
                .Steps.Select(s => evidence.ComponentOf(s.ComponentId)!)
                .SelectMany(c => c.Capacity!.Evidence.Concat(c.Evidence.Take(1)))
                .Concat(component?.Evidence.Take(1) ?? [])
                .Distinct()
                .OrderBy(e => e.Layer),
        ];
        var confidence =
            entryPoints.Length == 0
                ? Confidences.WeakestHop(chain)
                : Confidences.Weakest(
                    Confidences.WeakestHop(chain),
                    evidence.ConfidenceOf(
                        cascade.Witness,
                        cascade.Modes[0],
                        entryPoints.First(e => evidence.ComponentOf(e.ComponentId)?.Id == cascade.Witness[^1]),
                        []
                    )
                );
        var isCascading = cascade.Steps.Any(s => !s.From.IsEmpty);
        var details = DescribeDetails(cascade, component);
        var hit = cascade.Stops.ToHashSet(StringComparer.Ordinal);
        var level =
            entryPoints.Length == 0
                ? JudgedLevel.Note("it takes down no entry point")
                : Levels.OfOverload(cascade.Loss.Class, cascade.Verdict, entryPoints.Min(e => e.Tier), confidence);
        var (ruleId, fix) = isCascading ? (Cascading, Fixes.CascadingLoad) : (Survivors, Fixes.Overload);
        return new FindingDraft
        {
            RuleId = ruleId,
            Level = level,
            Message = DescribeProblem(cascade, component, name),
            NodeId = node,
            NodeName = name,
            RankedAs = cascade.Loss.Class,
            Modes = cascade.Modes,
            EntryPoints = entryPoints,
            DownComponents = entryPoints.Length == 0 ? [] : FindDownComponents(cascade),
            Hit = [.. Enumerable.Range(0, _target.EntryPoints.Length).Where(e => hit.Contains(_target.EntryPoints[e].Id))],
            Chain = chain,
            Witness = cascade.Witness,
            Confidence = confidence,
            Verdict = cascade.Verdict,
            Fix = fix + " " + details,
            Discriminator = "capacity",
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("class", "capacity")
                .Add(Overloads, details)
                .Add("utilisation", cascade.Steps[0].Utilisation.ToString("0.####", CultureInfo.InvariantCulture)),
        }.In(analysis);
    }

    private HashSet<string> FindDownComponents(Cascade cascade)
    {
        int[] overloaded = [.. cascade.Steps.Select(step => analysis.Index.IndexOf(step.ComponentId))];
        return _affected.FindDownComponents(
            graph => overloaded.Concat(overloaded.Select(c => graph.PrimaryOf[c])),
            Verdict.Certain,
            cascade.Modes
        );
    }

    private string DescribeProblem(Cascade cascade, Component? component, string name)
    {
        var lost = component switch
        {
            null => $"{cascade.Loss.Class.ToString().ToLowerInvariant()} '{name}'",
            { Instances.Min: > 1 } => $"one of {component.Instances.Min} instances of '{name}'",
            _ => $"'{name}'",
        };
        var first = cascade.Steps[0];
        var overloaded = first.ComponentId == component?.Id ? "the rest" : $"'{evidence.ComponentOf(first.ComponentId)!.Name}'";
        var verb = cascade.Verdict == Verdict.Certain ? "overloads" : "may overload";
        return $"Losing {lost} {verb} {overloaded} ({FormatLoad(first.Utilisation)}).";
    }

    private string DescribeDetails(Cascade cascade, Component? component)
    {
        var steps = cascade.Steps.Select(s =>
            $"'{evidence.ComponentOf(s.ComponentId)!.Name}' at {FormatLoad(s.Utilisation)} on {Messages.Instances(s.Instances)}"
        );
        var details = $"Overloaded, in this order: {Phrases.List(steps)}.";
        if (cascade.Verdict != Verdict.Certain)
        {
            return details + " This assumes that the instances run at the target of their autoscaler.";
        }

        var before = analysis.Assessment.Capacity!.Groups.FirstOrDefault(g => g.ComponentId == component?.Id)?.Utilisation;
        return before > 1 ? $"{details} It is already overloaded without a failure ({FormatLoad(before.Value)})." : details;
    }

    private static string FormatLoad(decimal utilization) => $"{Math.Ceiling(utilization * 100)}% load";
}
