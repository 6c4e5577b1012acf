using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>SPOF6001 to SPOF6013: the checks that a component does not pass, weighed by what needs it.</summary>
/// <param name="analysis">The target.</param>
/// <param name="losses">What the graph says of single losses there.</param>
internal sealed class ResourceFindings(TargetAnalysis analysis, IEnumerable<Finding> losses)
{
    /// <summary>The property of a finding that names the checks of other scanners for the same.</summary>
    public const string OtherScanners = "otherScanners";

    /// <summary>The rules about what one loss of an instance or a zone stops; the others are notes.</summary>
    public static readonly string[] OfRedundancy = ["SPOF6001", "SPOF6002", "SPOF6003"];

    /// <summary>The rules that say what no finding about a loss does.</summary>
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

    private JudgedLevel LevelOf(Component component, ConceptCheck check, EntryPoint[] needing) =>
        check.UnknownReason is not null ? JudgedLevel.Note("whether it is so depends on something unknown")
        : OfSurprise.Contains(check.RuleId) && needing.Length > 0
            ? JudgedLevel.Warning("what is deployed keeps less than its author is likely to think, and an entry point needs it")
        : !OfRedundancy.Concat(OfSurprise).Contains(check.RuleId)
            ? JudgedLevel.Note("it does not by itself make one instance or zone stop the system")
        : !needing.Any(e => e.Tier <= Levels.LeastCritical) ? JudgedLevel.Note("no entry point of tier 0 or 1 is seen to need it")
        : _told.Contains(component.Id)
        || component.Placements.SelectMany(p => p.Shares).Any(share => _told.Contains(share.DomainId))
        || component is { Kind: ComponentKind.LoadBalancer } && check.RuleId == OfRedundancy[0]
            ? JudgedLevel.Note("the finding about the loss says what stops")
        : JudgedLevel.Warning("an entry point of tier 0 or 1 needs it");

    private Finding FromCheck(Component component, ConceptCheck check, EntryPoint[] needing) =>
        new FindingDraft
        {
            RuleId = check.RuleId,
            Level = LevelOf(component, check, needing),
            Message =
                (
                    check.UnknownReason is { } reason
                        ? $"It is not known whether '{component.Name}' {check.Problem}: {reason}."
                        : $"'{component.Name}' {check.Problem}."
                ) + (needing.Length == 0 ? "" : $" Needed by: {Messages.Names([.. needing.Select(e => e.Name)])}."),
            NodeId = component.Id,
            NodeName = component.Name,
            EntryPoints = needing,
            Stops = false,
            Verdict = check.UnknownReason is null ? Verdict.Certain : Verdict.Possible,
            Chain = [check.At],
            Witness = [component.Id],
            Confidence = Confidence.VeryHigh,
            Fix = check.Fix
                ?? (
                    (component.Instances.Min > 1 ? component.Cloud!.ZoneFix : null)
                    ?? component.InstanceFix
                    ?? component.Cloud!.ZoneFix
                )?.ToString()
                ?? Fixes.OfSingleInstance(component.Kind),
            Discriminator = check.Concept,
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("concept", check.Concept)
                .Add(OtherScanners, check.Peers),
        }.In(analysis);
}
