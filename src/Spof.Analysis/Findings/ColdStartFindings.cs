using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports cycles of startup dependencies (SPOF7050). Such a cycle is harmless while its components run, but none of them can
/// start after a full shutdown.
/// </summary>
internal sealed class ColdStartFindings
{
    private const string RuleId = "SPOF7050";
    private readonly TargetAnalysis _analysis;
    private readonly DeploymentTarget _target;
    private readonly ILookup<int, Dependency> _needs;
    private readonly AffectedEntryPoints _affected;

    public ColdStartFindings(TargetAnalysis analysis)
    {
        _analysis = analysis;
        _target = analysis.Index.Target;
        _needs = _target
            .Dependencies.Where(d => d.Strength == Strength.Hard && (d.Phase & Phase.Startup) != 0)
            .ToLookup(d => analysis.Index.IndexOf(d.From));
        _affected = new AffectedEntryPoints(analysis);
    }

    public IEnumerable<Finding> All()
    {
        var stuck = Stuck();
        var told = new HashSet<int>();
        foreach (var component in stuck.Order())
        {
            // Keep only mutually reachable components, which excludes those that merely wait for the cycle.
            var cycle = Reached(component, stuck);
            cycle.RemoveWhere(other => !Reached(other, stuck).Contains(component));
            if (cycle.Contains(component) && !told.Overlaps(cycle))
            {
                told.UnionWith(cycle);
                yield return FromCycle([.. cycle.Order()]);
            }
        }
    }

    /// <summary>Returns the components that remain after repeatedly removing those whose dependencies can start.</summary>
    private HashSet<int> Stuck()
    {
        var stuck = _needs.Select(w => w.Key).Where(c => c >= 0).ToHashSet();
        while (
            stuck.RemoveWhere(c =>
                _needs[c].All(d => d.Targets.Count(t => !stuck.Contains(_analysis.Index.IndexOf(t))) >= d.Needed)
            ) > 0
        ) { }

        return stuck;
    }

    private HashSet<int> Reached(int start, HashSet<int> stuck)
    {
        var reached = new HashSet<int>();
        var open = new Stack<int>([start]);
        while (open.TryPop(out var component))
        {
            foreach (var target in _needs[component].SelectMany(d => d.Targets).Select(_analysis.Index.IndexOf))
            {
                if (stuck.Contains(target) && reached.Add(target))
                {
                    open.Push(target);
                }
            }
        }

        return reached;
    }

    private Finding FromCycle(int[] cycle)
    {
        var components = cycle.Select(c => _analysis.Index.Components[c]).ToArray();
        EntryPoint[] stopped =
        [
            .. _affected.WhereDown(cycle, Verdict.Certain, Mode.Start).EntryPoints.Select(e => _target.EntryPoints[e]),
        ];
        ImmutableArray<Evidence> chain =
        [
            .. cycle
                .SelectMany(c => _needs[c])
                .Where(d => d.Targets.Any(t => cycle.Contains(_analysis.Index.IndexOf(t))))
                .SelectMany(d => d.Evidence)
                .Distinct()
                .OrderBy(e => e.Layer),
        ];
        var confidence = Confidences.WeakestHop(chain);
        var level = ChooseSeverity(stopped, confidence);
        return new FindingDraft
        {
            RuleId = RuleId,
            Level = level,
            Message =
                $"{Messages.Names([.. components.Select(c => $"'{c.Name}'")])} require each other at startup. After a full shutdown, none of them can start.",
            NodeId = string.Join('+', components.Select(c => c.Id)),
            NodeName = string.Join(" and ", components.Select(c => c.Name)),
            Modes = [Mode.Start],
            Nodes = [.. components.Select(c => c.Id)],
            EntryPoints = stopped,
            Hit = _affected.WhereDown(cycle, Verdict.Possible, Mode.Start).EntryPoints,
            Chain = chain,
            Witness = [components[0].Id],
            Confidence = confidence,
            Fix = Fixes.ColdStart.ToString(),
        }.In(_analysis);
    }

    private static JudgedLevel ChooseSeverity(EntryPoint[] blockedEntryPoints, Confidence confidence)
    {
        if (confidence < Confidence.Medium)
        {
            return JudgedLevel.Note(Levels.LowConfidence);
        }

        return blockedEntryPoints.Any(e => e.Tier <= Levels.LeastCritical)
            ? JudgedLevel.Warning("it blocks the startup of an entry point of tier 0 or 1")
            : JudgedLevel.Note("it blocks the startup of no entry point of tier 0 or 1");
    }
}
