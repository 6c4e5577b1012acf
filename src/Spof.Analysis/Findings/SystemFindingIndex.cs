namespace Spof.Analysis.Findings;

/// <summary>
/// Finds the system findings that a code finding is part of: the failure of the third party that its client calls, or the
/// finding about the same line of startup code, of a probe, of a queue or of a crash. Reports show such findings together.
/// </summary>
internal sealed class SystemFindingIndex
{
    private readonly ILookup<string, Finding> _byThirdParty;
    private readonly ILookup<SourcePosition, Finding> _byLine;

    public SystemFindingIndex(SystemModel system, IEnumerable<Finding> findings)
    {
        var analyzed = findings.Where(finding => finding is { TargetId: not null, TargetRole: TargetRole.Analyzed }).ToList();
        var thirdParties = system
            .Targets.SelectMany(target => target.Components, (target, component) => (Target: target.Id, Component: component))
            .Where(item => item.Component.Kind == ComponentKind.ThirdParty)
            .ToLookup(item => (item.Target, item.Component.Id), item => item.Component);
        _byThirdParty = (
            from finding in analyzed
            where finding.Class == FailureClass.ThirdParty
            from name in thirdParties[(finding.TargetId!, finding.NodeId)].SelectMany(c => c.Aliases).Prepend(finding.NodeId)
            select (Name: name, Finding: finding)
        ).ToLookup(item => item.Name, item => item.Finding, StringComparer.Ordinal);
        _byLine = (
            from finding in analyzed
            from evidence in finding.Chain
            where evidence.Layer == EvidenceLayer.Code
            select (Line: evidence.At with { Column = 1 }, Finding: finding)
        ).ToLookup(item => item.Line, item => item.Finding);
    }

    /// <summary>Returns the findings of the analyzed targets that a code finding is part of.</summary>
    public IEnumerable<Finding> FindWholes(CodeFinding code)
    {
        // A fallback that never runs is a finding of its own.
        if (code.Properties.MissedException is not null)
        {
            return [];
        }

        if (code is { Rule.Use: RequiredUse.FailingCall, Properties.CallsThirdParty: true })
        {
            return _byThirdParty[code.NodeId];
        }

        if (code.Properties.EndsProcess)
        {
            return _byLine[code.Evidence[^1].At with { Column = 1 }]
                .Where(finding => finding.Properties.Cause == nameof(WeaknessKind.UnhandledException));
        }

        return code.Evidence.FirstOrDefault(evidence => evidence.Layer == EvidenceLayer.Code) is { } first
            ? _byLine[first.At with { Column = 1 }].Where(finding => ReportsSameProblem(finding, code))
            : [];
    }

    private static bool ReportsSameProblem(Finding systemFinding, CodeFinding code) =>
        code.Rule switch
        {
            { IsAboutInstances: true } => false,
            { Use: RequiredUse.Startup } => systemFinding
                is { Class: <= FailureClass.ThirdParty, Verdict: OutageCertainty.Certain, Modes: [OperationMode.Start] },
            { IncludedIn: { } ruleId } => systemFinding.RuleId == ruleId
                && (systemFinding.Level > FindingLevel.Note || code.Rule.Use != RequiredUse.Probe),
            _ => code.Properties.Destination is not null && systemFinding.Properties.ContainsKey(Finding.CauseProperty),
        };
}
