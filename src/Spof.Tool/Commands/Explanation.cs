using Spof.Analysis.Premises;

namespace Spof.Tool.Commands;

/// <summary>Holds the findings and the failure modes that a name or a fingerprint selects.</summary>
internal sealed class Explanation
{
    private readonly Assessment _assessment;
    private readonly string _name;
    private readonly FollowUpCommands _commands;
    private readonly List<FailureModeRow> _rows;

    /// <summary>The findings about the subject itself. They would scroll off the screen if the related ones followed in full.</summary>
    private readonly Finding[] _own;
    private readonly Finding[] _related;

    /// <exception cref="UserError">Neither a finding nor a row matches.</exception>
    public Explanation(Assessment assessment, string name, FollowUpCommands commands)
    {
        (_assessment, _name, _commands) = (assessment, name, commands);
        _rows = FindingSearch.FindRows(assessment, name);
        var fingerprints = _rows.SelectMany(row => row.GetFingerprints()).ToHashSet();
        var inRows = assessment.Findings.Where(f => fingerprints.Contains(f.Fingerprint)).ToList();
        var found =
            _rows.Count == 0
                ? FindingSearch.Find(assessment, name, commands)
                : [.. FindingSearch.FindRelated(assessment, name).Where(f => f.TargetRole == TargetRole.Analyzed)];
        _own = found.Where(f => f.NodeName == name).ToArray() switch
        {
            [_, ..] named => named,
            _ => _rows.Count == 0 ? found : [.. inRows],
        };
        _related = [.. found.Union(inRows).Except(_own)];
    }

    private IEnumerable<Premise> OwnPremises => _own.SelectMany(finding => PremiseFinder.List(_assessment, finding));

    public void WriteJson(TextWriter output) =>
        FindingJson.Write(
            output,
            [.. _own, .. _related],
            OwnPremises.UnionBy(_rows.SelectMany(ListPremises), premise => premise.Statement)
        );

    public void WriteText(TextWriter output, TerminalStyle screen)
    {
        foreach (var finding in _own)
        {
            new FindingReport(output, _assessment, finding, screen).Write();
            output.WriteLine();
        }

        var shown = OwnPremises.Select(premise => premise.Statement).ToList();
        foreach (var row in _rows)
        {
            var premises = ListPremises(row).ExceptBy(shown, premise => premise.Statement).ToList();
            if (premises.Count > 0 || _own.Length == 0)
            {
                output.WriteLine(SafeText.MakeSafe($"Loss if {row.Name} is unavailable: {row.DescribeLoss()}", 500));
                new PremiseReport(output, _assessment.System, screen).Write(
                    shown.Count == 0 ? "Premises" : "Further premises",
                    premises
                );
                output.WriteLine();
            }
        }

        RelatedFindings.Write(output, _name, _related, _commands);
    }

    private IEnumerable<Premise> ListPremises(FailureModeRow row)
    {
        var weaknesses = _related.Where(finding => row.Weaknesses.Contains(finding.Fingerprint));
        return PremiseFinder
            .List(_assessment, row)
            .Concat(weaknesses.SelectMany(finding => PremiseFinder.List(_assessment, finding)));
    }
}
