using System.Globalization;
using Spof.Analysis.Calls;
using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// What calls do to each other along a path: SPOF7020 where retries multiply, SPOF7021 where an inner call outlives an outer one, SPOF7022 where
/// nothing ends a call. One finding for each place that a person would change, whatever the number of paths through it.
/// </summary>
internal sealed class CallFindings(TargetAnalysis analysis)
{
    /// <summary>Entry points that a property names; the count is always whole.</summary>
    private const int EntryPointsNamed = 20;

    private readonly TargetIndex _index = analysis.Index;

    public IEnumerable<Finding> All()
    {
        var entryPoints = analysis.Requests;
        return new MultipliedRetries(this)
            .FindingsFrom(entryPoints)
            .Concat(new LateAnswers(this).FindingsFrom(entryPoints))
            .Concat(new EndlessCalls(this).FindingsFrom(entryPoints));
    }

    public string NameOf(int component) => _index.Services.GetName(IdOf(component));

    /// <summary>Returns the name of the service that receives the requests of an entry point.</summary>
    public string NameOf(EntryPoint entryPoint) =>
        _index.Services.GetImpact([entryPoint.ComponentId]).FirstOrDefault()?.Name ?? entryPoint.Name;

    public string IdOf(int component) => _index.Components[component].Id;

    /// <param name="ruleId">The rule.</param>
    /// <param name="level">What is proven; low confidence makes it a note.</param>
    /// <param name="component">Number of the component that a person would change.</param>
    /// <param name="discriminator">Tells findings of one rule about one component apart.</param>
    /// <param name="entryPoints">Entry points whose requests are concerned.</param>
    /// <param name="message">The sentence.</param>
    /// <param name="fix">What to do.</param>
    /// <param name="hops">The calls that show it, from the outside to the inside.</param>
    public Finding Make(
        string ruleId,
        FindingLevel level,
        int component,
        string discriminator,
        IReadOnlyList<EntryPoint> entryPoints,
        string message,
        string fix,
        IReadOnlyList<ComponentCall> hops
    )
    {
        var node = _index.Components[component];
        var confidence = hops.Select(h => Confidences.WeakestHop(h.Dependency.Evidence))
            .Aggregate(Confidence.VeryHigh, Confidences.Weakest);
        var tier = entryPoints.Min(e => e.Tier);
        var judged =
            level < FindingLevel.Warning ? JudgedLevel.Note("the scanned files do not prove it")
            : tier > Levels.LeastCritical ? JudgedLevel.Note($"the most critical entry point has tier {tier}")
            : confidence < Confidence.Medium ? JudgedLevel.Note(Levels.LowConfidence)
            : JudgedLevel.Warning($"it is proven for an entry point of tier {tier}");
        return new FindingDraft
        {
            RuleId = ruleId,
            Level = judged,
            Message = message,
            NodeId = node.Id,
            NodeName = NameOf(component),
            EntryPoints = entryPoints,
            Stops = false,
            Chain = [.. hops.SelectMany(EvidenceOf).Distinct()],
            Witness = [_index.Components[hops[0].From].Id, .. hops.Select(h => _index.Components[h.To].Id)],
            Confidence = confidence,
            Verdict = judged.Level == FindingLevel.Warning ? Verdict.Certain : Verdict.Possible,
            Fix = fix,
            Discriminator = discriminator,
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("entryPoints", string.Join(' ', entryPoints.Take(EntryPointsNamed).Select(e => e.Id)))
                .Add("entryPointCount", entryPoints.Count.ToString(CultureInfo.InvariantCulture)),
        }.In(analysis);
    }

    public static string Number(double number) => number.ToString("0.###", CultureInfo.InvariantCulture);

    /// <summary>Where retries and times are set; where nobody sets them, the call itself.</summary>
    public static IEnumerable<Evidence> EvidenceOf(ComponentCall hop) =>
        hop.Client is { Evidence: { IsEmpty: false } stated } ? stated : hop.Dependency.Evidence.Take(1);
}
