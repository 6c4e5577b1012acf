using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>Reports failed resource checks (SPOF6001 to SPOF6013), rated by the entry points that require the resource.</summary>
/// <param name="analysis">The analyzed target.</param>
/// <param name="losses">The single-failure findings of the target.</param>
internal sealed class ResourceFindings(TargetAnalysis analysis, IEnumerable<Finding> losses)
{
    /// <summary>The finding property that lists the equivalent checks of other scanners.</summary>
    public const string OtherScanners = "otherScanners";

    /// <summary>The ids of the rules about instance or zone redundancy. The first one is about instances.</summary>
    public static readonly string[] OfRedundancy = ["SPOF6001", "SPOF6002", "SPOF6003"];

    /// <summary>The ids of the rules about unexpectedly low durability, which no single-failure finding covers.</summary>
    private static readonly string[] OfSurprise = ["SPOF6011", "SPOF6013"];

    private readonly AffectedEntryPoints _affected = new(analysis);

    private readonly HashSet<string> _told =
    [
        .. losses
            .Where(f => f is { Level: > FindingLevel.Note, Class: <= FailureClass.Zone })
            .SelectMany(f => f.Witness.Take(1).Append(f.NodeId)),
    ];

    public IEnumerable<Finding> All() =>
        from component in analysis.Index.Components
        where component is { Checks.IsEmpty: false, Instances.Max: not 0 }
        let needing = _affected
            .WhereDown([analysis.Index.IndexOf(component.Id)], Verdict.Certain, Modes.Serving)
            .EntryPoints.Select(e => analysis.Index.Target.EntryPoints[e])
            .ToArray()
        from check in component.Checks
        select FromCheck(component, check, needing);

    private JudgedLevel LevelOf(Component component, ConceptCheck check, EntryPoint[] needing)
    {
        if (check.UnknownReason is not null)
        {
            return JudgedLevel.Note("it depends on an unknown value");
        }

        if (OfSurprise.Contains(check.RuleId) && needing.Length > 0)
        {
            return JudgedLevel.Warning(
                "the deployment is less durable than its definition suggests, and an entry point requires it"
            );
        }

        if (!OfRedundancy.Concat(OfSurprise).Contains(check.RuleId))
        {
            return JudgedLevel.Note("it does not by itself create a single point of failure");
        }

        if (!needing.Any(e => e.Tier <= Levels.LeastCritical))
        {
            return JudgedLevel.Note("no entry point of tier 0 or 1 is known to require it");
        }

        return IsReportedElsewhere(component, check)
            ? JudgedLevel.Note("another finding reports the outage")
            : JudgedLevel.Warning("an entry point of tier 0 or 1 requires it");
    }

    private bool IsReportedElsewhere(Component component, ConceptCheck check) =>
        _told.Contains(component.Id)
        || component.Placements.SelectMany(p => p.Shares).Any(share => _told.Contains(share.DomainId))
        || (component is { Kind: ComponentKind.LoadBalancer } && check.RuleId == OfRedundancy[0]);

    private static Remedy ChooseFix(Component component)
    {
        var zoneFix = component.Cloud?.ZoneFix;
        var own = component.Instances.Min > 1 ? zoneFix ?? component.InstanceFix : component.InstanceFix ?? zoneFix;
        return own ?? Fixes.GetSingleInstanceFix(component.Kind);
    }

    private string DescribeProblem(Component component, ConceptCheck check, EntryPoint[] needing)
    {
        var problem = $"'{component.Name}' {check.Problem}.";
        if (check.UnknownReason is not null)
        {
            problem = $"It is unknown whether {problem}";
        }

        string[] callers =
        [
            .. analysis
                .Index.Services.GetImpact(needing.Select(e => e.ComponentId))
                .Where(s => s.ServiceId != component.Id)
                .Select(s => s.Name),
        ];
        return callers.Length == 0 ? problem : $"{problem} Required by {Phrases.List(callers, most: 1)}.";
    }

    private Finding FromCheck(Component component, ConceptCheck check, EntryPoint[] needing)
    {
        var verdict = check.UnknownReason is null ? Verdict.Certain : Verdict.Possible;
        return new FindingDraft
        {
            RuleId = check.RuleId,
            Level = LevelOf(component, check, needing),
            Message = DescribeProblem(component, check, needing),
            NodeId = component.Id,
            NodeName = component.Name,
            EntryPoints = needing,
            Stops = false,
            Verdict = verdict,
            Chain = [check.At],
            Witness = [component.Id],
            Confidence = Confidence.VeryHigh,
            Fix = check.Fix ?? ChooseFix(component).ToString(),
            Unknowns = check.UnknownReason is { } reason ? [new Unknown(check.Concept, reason, check.At.At)] : [],
            Discriminator = check.Concept,
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("concept", check.Concept)
                .Add(OtherScanners, check.Peers),
        }.In(analysis);
    }
}
