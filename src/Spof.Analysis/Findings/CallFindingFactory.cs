using System.Globalization;
using Spof.Analysis.Calls;
using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>Creates the findings of the rules about retries and timeouts along call chains.</summary>
internal sealed class CallFindingFactory(TargetAnalysis analysis)
{
    /// <summary>The finding property that has the number of entry points whose requests take the path.</summary>
    public const string EntryPointCountProperty = "entryPointCount";

    /// <summary>
    /// The maximum number of ids in the "entryPoints" property. The "entryPointCount" property counts all of them.
    /// </summary>
    private const int MaxListedEntryPoints = 20;

    private readonly TargetIndex _index = analysis.Index;

    /// <summary>The call chains of each entry point.</summary>
    public IReadOnlyList<EntryPointCallAnalysis> CallAnalyses => analysis.CallAnalyses;

    public string GetServiceName(int component) => _index.Services.GetName(GetComponentId(component));

    /// <summary>Returns the name of the service that receives the requests of an entry point.</summary>
    public string GetServiceName(EntryPoint entryPoint) =>
        _index.Services.GetImpact([entryPoint.ComponentId]).FirstOrDefault()?.Name ?? entryPoint.Name;

    public ComponentKind GetKind(int component) => _index.Components[component].Kind;

    public string GetComponentId(int component) => _index.Components[component].Id;

    /// <summary>Creates a finding about a call path.</summary>
    /// <param name="ruleId">The id of the rule.</param>
    /// <param name="isProven">False if the harm depends on something that the files do not show.</param>
    /// <param name="component">The index of the component to fix.</param>
    /// <param name="discriminator">Distinguishes findings of the same rule for the same component.</param>
    /// <param name="entryPoints">The entry points whose requests are affected.</param>
    /// <param name="message">The description of the problem.</param>
    /// <param name="fix">The description of the fix.</param>
    /// <param name="hops">The calls on the path, from the outermost to the innermost.</param>
    public SystemViolation CreateViolation(
        string ruleId,
        bool isProven,
        int component,
        string discriminator,
        IReadOnlyList<EntryPoint> entryPoints,
        string message,
        string fix,
        IReadOnlyList<ComponentCall> hops
    )
    {
        var node = _index.Components[component];
        var basis = hops.Max(hop => hop.Dependency.Evidence.GetBasis());
        var verdict = isProven ? OutageCertainty.Certain : OutageCertainty.Possible;
        return new SystemViolation(analysis)
        {
            RuleId = ruleId,
            Severity = new(FindingEffect.ReducedAvailability),
            Problem = message,
            NodeId = node.Id,
            NodeName = GetServiceName(component),
            EntryPoints = entryPoints,
            AreEntryPointsDown = false,
            Chain = [.. hops.SelectMany(GetCallEvidence).Distinct()],
            KeyEvidence = [.. hops.SelectMany(GetKeyLine)],
            Witness = [_index.Components[hops[0].From].Id, .. hops.Select(h => _index.Components[h.To].Id)],
            Basis = basis,
            Verdict = verdict,
            Fix = Remedy.FromText(fix),
            Discriminator = discriminator,
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("entryPoints", string.Join(' ', entryPoints.Take(MaxListedEntryPoints).Select(e => e.Id)))
                .Add(EntryPointCountProperty, entryPoints.Count.ToString(CultureInfo.InvariantCulture)),
        };
    }

    public static string FormatNumber(double number) => number.ToString("0.###", CultureInfo.InvariantCulture);

    /// <summary>Returns the evidence for the retry and timeout settings of a call, or for the call if it has none.</summary>
    public static IEnumerable<Evidence> GetCallEvidence(ComponentCall hop) =>
        hop.ClientResilience is { Evidence: { IsEmpty: false } resilienceEvidence }
            ? resilienceEvidence
            : hop.Dependency.Evidence.Take(1);

    private static IEnumerable<Evidence> GetKeyLine(ComponentCall hop) =>
        hop.ClientResilience?.Evidence is [var setting, ..]
            ? [setting]
            : hop.Dependency.Evidence.Where(e => e.Layer == EvidenceLayer.Code).TakeLast(1);
}
