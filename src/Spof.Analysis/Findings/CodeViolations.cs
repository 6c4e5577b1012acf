using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Creates a violation for each problem that a code rule reports.</summary>
/// <param name="system">The system with its code findings.</param>
/// <param name="systemFindings">The findings of the system rules, of which a code finding can be a part.</param>
internal sealed class CodeViolations(SystemModel system, IEnumerable<Finding> systemFindings)
{
    private readonly SystemFindingIndex _index = new(system, systemFindings);
    private readonly UseIndex _uses = new(system);
    private readonly CodePremises _premises = new(system);

    private CodeFindingMitigations Mitigations => field ??= new(system, _uses);

    /// <summary>Returns the name of the client, host or type that a finding is about.</summary>
    public static string GetName(CodeFinding code) =>
        code.Properties.ClientClass ?? code.Properties.ClientName ?? new NodeId(code.NodeId).Name;

    /// <summary>Reports one problem of one client once, even if the code registers the client in several places.</summary>
    public IEnumerable<CodeViolation> FindAll() =>
        system
            .CodeFindings.GroupBy(f => (f.RuleId, CodeViolation.GetSubjectId(f), f.ProjectId))
            .SelectMany(group =>
                // Parts get the last ordinals, so that they do not take the fingerprint of a finding in a stored baseline.
                group
                    .OrderBy(f => f.Stated is null && _index.FindWholes(f).Any())
                    .ThenBy(f => f.Evidence.FirstOrDefault()?.At)
                    .ThenBy(f => f.Message, StringComparer.Ordinal)
                    .GroupBy(f => (f.Message, f.Level, f.Stated))
                    .Select((same, index) => Create([.. same], index + 1))
            );

    /// <summary>Returns the reported line with its replica count, with the code that uses a setting, or with its failing call.</summary>
    private static ImmutableArray<Evidence> SelectKeyEvidence(CodeFinding code) =>
        code switch
        {
            { IsReplicated: true } or { Rule.Subject: RuleSubject.Outcome, Evidence.Length: > 1 } =>
            [
                code.Evidence[0],
                code.Evidence[^1],
            ],
            { Evidence: [{ Layer: not EvidenceLayer.Code } setting, ..] } =>
            [
                setting,
                .. code.Evidence.Where(e => e.Layer == EvidenceLayer.Code).Take(1),
            ],
            { Rule: { Subject: RuleSubject.Memory or RuleSubject.Other, Use: RequiredUse.Execution } } =>
            [
                .. code.Evidence.Take(2),
            ],
            { Properties.IsHardCoded: true } => [.. code.Evidence.DistinctBy(e => (e.At.Path, e.At.Line)).Take(2)],
            _ => [],
        };

    private CodeViolation Create(List<CodeFinding> same, int ordinal)
    {
        var code = same[0] with { Evidence = [.. same.SelectMany(f => f.Evidence).Distinct()] };
        var use = same.Select(_uses.Find).MinBy(candidate => (candidate?.Usage, candidate?.Basis));
        var properties = code.Properties.SetItem(FindingKeys.ProjectId, code.ProjectId);
        return new(code, ordinal)
        {
            RuleId = code.RuleId,
            Rule = code.Rule,
            Problem = code.Problem,
            NodeId = code.NodeId,
            NodeName = GetName(code),
            SubjectIds = [.. FindSubjectIds(code, use)],
            Chain = code.Evidence,
            KeyEvidence = SelectKeyEvidence(code),
            Basis = code.Evidence.GetBasis(),
            Fix = Remedy.FromText(code.Fix),
            Unknowns = use is null ? [] : [.. FindUnknowns(code, use)],
            Properties = use is null ? properties : properties.SetItem("callGraph", use.Describe()),
            Use = use,
            Mitigation = code.Level == FindingLevel.Warning ? Mitigations.Find(code, use) : null,
            IsInServer = code.Properties.EndsProcess && Mitigations.ServesRoutes(code) == true,
            Premises = [.. same.SelectMany(copy => _premises.FindAll(copy, use)).DistinctBy(premise => premise.Id)],
            Wholes = [.. same.SelectMany(_index.FindWholes).DistinctBy(whole => whole.Fingerprint)],
        };
    }

    /// <summary>Returns the dependency whose calls the finding counts, or else its host and all dependencies of its client.</summary>
    private IEnumerable<string> FindSubjectIds(CodeFinding finding, FindingUse? use) =>
        (finding.Rule.Subject, use?.Failing) switch
        {
            (not RuleSubject.Client, _) => [],
            (_, { } failing) => [failing.DependencyId],
            _ => _uses
                .FindClients(finding)
                .SelectMany(client => client.Dependencies, (_, d) => d.Id)
                .Union(new NodeId(finding.NodeId).IsHost ? [finding.NodeId] : []),
        };

    private IEnumerable<UnknownFact> FindUnknowns(CodeFinding finding, FindingUse use)
    {
        if (use.Basis != PremiseBasis.Read)
        {
            yield return new("affected routes", use.Reason);
        }

        if (
            finding.Rule.Use == RequiredUse.FailingCall
            && !use.IsRefuted
            && _uses.FindMissingPackages(finding) is [_, ..] missing
        )
        {
            yield return new(
                "retries that a package adds",
                $"the scan could not read {Phrases.FormatList(missing, maxShown: 3)}"
            );
        }
    }
}
