using Spof.Analysis.Calls;

namespace Spof.Analysis.Findings;

/// <summary>SPOF7022: a call that nothing ends when the answer does not come, neither its own time limit nor one of a call before it.</summary>
internal sealed class EndlessCalls(CallFindings findings)
{
    private const string Fix =
        "Give the call a time limit that fits its caller, or set one where requests come in, which bounds all that is behind it. A limit below what the "
        + "slowest good answer needs makes an outage of its own.";

    /// <summary>One for each pair of caller and called.</summary>
    public IEnumerable<Finding> FindingsFrom(IReadOnlyList<EntryCalls> entryPoints) =>
        entryPoints
            .SelectMany(e => e.Endless.Select(h => (e.EntryPoint, Hop: h)))
            .GroupBy(c => (c.Hop.From, c.Hop.To))
            .Select(g => FindingAbout([.. g.Select(c => c.EntryPoint).Distinct()], g.First().Hop));

    private Finding FindingAbout(IReadOnlyList<EntryPoint> entryPoints, ComponentCall hop) =>
        findings.Make(
            "SPOF7022",
            hop.Fails ? FindingLevel.Warning : FindingLevel.Note,
            hop.From,
            "endless/" + findings.IdOf(hop.To),
            entryPoints,
            $"Nothing ends a call of '{findings.NameOf(hop.From)}' to '{findings.NameOf(hop.To)}' when the answer does not come, and nothing before it on the way "
                + $"from {CallFindings.Names(entryPoints)} does: when it hangs, all that wait for it hang too.",
            Fix,
            [hop]
        );
}
