using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Creates a finding for each problem that a code rule reports, and gives it its level.</summary>
public static class CodeRuleFindings
{
    /// <summary>Adds the parts that a stored result of version 1.1 or earlier has only as code findings.</summary>
    public static Assessment RestoreParts(Assessment stored)
    {
        var index = new SystemFindingIndex(stored.System, stored.Findings);
        if (stored.Findings.Any(f => f.PartOf is not null) || !stored.System.CodeFindings.SelectMany(index.FindWholes).Any())
        {
            return stored;
        }

        var parts = Create(stored.System, stored.Findings, new([]))
            .Where(finding => finding.PartOf is not null)
            .ExceptBy(stored.Findings.Select(finding => finding.Fingerprint), finding => finding.Fingerprint)
            .ToLookup(part => part.PartOf!.Value[0]);
        return stored with
        {
            Findings =
            [
                .. stored.Findings.SelectMany(whole => parts[whole.Fingerprint].Select(p => Inherit(p, whole)).Prepend(whole)),
            ],
        };

        static Finding Inherit(Finding part, Finding whole) =>
            part with
            {
                Level = part.Level < whole.Level ? part.Level : whole.Level,
                Rank = whole.Rank,
                Acceptance = whole.Acceptance,
                IsInBaseline = whole.IsInBaseline,
            };
    }

    /// <param name="system">The system with its code findings.</param>
    /// <param name="systemFindings">The findings of the system rules, of which a code finding can be a part.</param>
    /// <param name="answers">The premises that the user has confirmed.</param>
    internal static IEnumerable<Finding> Create(SystemModel system, IEnumerable<Finding> systemFindings, PremiseAnswers answers)
    {
        var index = new SystemFindingIndex(system, systemFindings);
        var uses = new UseIndex(system);
        var premises = new CodePremises(system);
        var mitigations = new CodeFindingMitigations(system, uses);

        // Parts get the last ordinals, so that they do not take the fingerprint of a finding in a stored baseline.
        var groups = system
            .CodeFindings.GroupBy(f => (f.RuleId, GetSubjectId(f), f.ProjectId))
            .Select(group =>
                group
                    .OrderBy(f => f.Stated is null && index.FindWholes(f).Any())
                    .ThenBy(f => f.Evidence.FirstOrDefault()?.At)
                    .ThenBy(f => f.Message, StringComparer.Ordinal)
            );
        foreach (var group in groups)
        {
            var number = 0;
            foreach (var same in group.GroupBy(f => (f.Message, f.Level, f.Stated)))
            {
                var finding = CombineLocations(same);
                var use = same.Select(uses.Find).MinBy(candidate => (candidate?.Usage, candidate?.Basis));
                var wholes = same.SelectMany(index.FindWholes).DistinctBy(whole => whole.Fingerprint).ToList();
                var created = CreateFinding(finding, SeverityPolicy.Decide(finding, use, mitigations, wholes), ++number) with
                {
                    SubjectIds = [.. FindSubjectIds(finding, use, uses)],
                    PartOf = wholes.Count == 0 ? null : [.. wholes.Select(whole => whole.Fingerprint)],
                };
                yield return PremisePolicy.Apply(
                    use is null ? created : AddUse(created, use, uses.FindMissingPackages(finding)),
                    same.SelectMany(code => premises.FindAll(code, use))
                        .DistinctBy(premise => premise.Statement)
                        .Select(answers.Confirm)
                );
            }
        }
    }

    /// <summary>Returns the name of the client, host or type that a finding is about.</summary>
    internal static string GetName(CodeFinding code) =>
        code.Properties.ClientClass ?? code.Properties.ClientName ?? new NodeId(code.NodeId).Name;

    /// <summary>Returns the dependency whose calls the finding counts, or else its host and all dependencies of its client.</summary>
    private static IEnumerable<string> FindSubjectIds(CodeFinding finding, FindingUse? use, UseIndex uses) =>
        (finding.Rule.Subject, use?.Failing) switch
        {
            (not RuleSubject.Client, _) => [],
            (_, { } failing) => [failing.DependencyId],
            _ => uses.FindClients(finding)
                .SelectMany(client => client.Dependencies, (_, d) => d.Id)
                .Union(new NodeId(finding.NodeId).IsHost ? [finding.NodeId] : []),
        };

    private static Finding AddUse(Finding finding, FindingUse use, string[] missingPackages)
    {
        List<UnknownFact> unknowns = use.Basis == PremiseBasis.Read ? [] : [new("affected routes", use.Reason)];
        if (finding.Rule.Use == RequiredUse.FailingCall && !use.IsRefuted && missingPackages.Length > 0)
        {
            var packages = Phrases.FormatList(missingPackages, maxShown: 3);
            unknowns.Add(new("retries that a package adds", $"the scan could not read {packages}"));
        }

        return finding with
        {
            CallPath = use.Failing?.Path,
            Unknowns = [.. unknowns],
            Properties = finding.Properties.SetItem("callGraph", use.Describe()),
        };
    }

    /// <summary>Reports one problem of one client once, even if the code registers the client in several places.</summary>
    private static CodeFinding CombineLocations(IEnumerable<CodeFinding> findings) =>
        findings.First() with
        {
            Evidence = [.. findings.SelectMany(f => f.Evidence).Distinct()],
        };

    // A typed client is identified by its class, so that extracting an interface does not make its finding new.
    private static string GetSubjectId(CodeFinding code) =>
        code.Properties.ClientClass is { } name && !new NodeId(code.NodeId).IsHost
            ? NodeId.FormatCode(new NodeId(code.ProjectId).Path, name)
            : code.NodeId;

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

    // The ordinal distinguishes findings of the same rule for the same node. Unlike a path, it survives moving the file.
    private static Finding CreateFinding(CodeFinding code, SeverityDecision severity, int ordinal)
    {
        var basis = code.Evidence.GetBasis();
        return new Finding
        {
            RuleId = code.RuleId,
            Rule = code.Rule,
            Level = severity.Level,
            LevelReasons = severity.Reasons,
            Message = code.Message,
            Statement = code.Statement,
            Consequence = code.Consequence,
            NodeId = code.NodeId,
            NodeName = GetName(code),
            Chain = code.Evidence,
            KeyEvidence = SelectKeyEvidence(code),
            Basis = basis,
            Verdict = OutageCertainty.Certain,
            Fix = code.Fix,
            Fingerprint = Fingerprints.Compute(
                code.RuleId,
                GetSubjectId(code),
                ordinal == 1 ? code.ProjectId : $"{code.ProjectId}#{ordinal}"
            ),
            Properties = code.Properties.SetItem(FindingKeys.ProjectId, code.ProjectId),
            Stated = code.Stated,
        };
    }
}
