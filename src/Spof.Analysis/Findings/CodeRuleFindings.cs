using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Merges the findings of code rules with those of system rules. A third-party client without resilience (SPOF3001) becomes
/// evidence of the finding about that third party. A code finding about startup, a probe or a queue becomes evidence of
/// the system finding for the same line, unless it is accepted in the code. All other code findings are reported separately.
/// </summary>
public static class CodeRuleFindings
{
    internal static IEnumerable<Finding> Merge(SystemModel system, IReadOnlyList<Finding> systemFindings, PremiseAnswers answers)
    {
        var findings = systemFindings.ToArray();
        var byThirdParty = IndexThirdPartyFindings(system, findings);
        var byLine = IndexFindingsByCodeLine(findings);
        var uses = new UseIndex(system);
        var premises = new CodePremises(system);
        var unmerged = new List<CodeFinding>();
        foreach (var code in system.CodeFindings)
        {
            var isMergedIntoAnalyzedTarget = false;
            foreach (var i in FindMatchingFindings(code))
            {
                findings[i] = findings[i] with
                {
                    Chain = [.. findings[i].Chain.Concat(code.Evidence).DistinctBy(e => (e.At, e.Text)).OrderBy(e => e.Layer)],
                    Premises = [.. findings[i].Premises.Union(premises.FindAll(code, use: null).Select(answers.Confirm))],
                    Properties = code.Properties.CallsThirdParty
                        ? findings[i].Properties.SetItem(Finding.NoRetriesProperty, "true")
                        : findings[i].Properties,
                };
                isMergedIntoAnalyzedTarget |= findings[i].TargetRole == TargetRole.Analyzed;
            }

            // The quality gate ignores development targets, so merging only into such a target would hide the code finding.
            if (!isMergedIntoAnalyzedTarget)
            {
                unmerged.Add(code);
            }
        }

        return findings.Concat(CreateStandaloneFindings(unmerged, system, uses, answers));

        IEnumerable<int> FindMatchingFindings(CodeFinding code)
        {
            if (IsThirdPartyClient(code))
            {
                return byThirdParty[code.NodeId];
            }

            if (code.Stated is not null || code.Evidence.FirstOrDefault(e => e.Layer == EvidenceLayer.Code) is not { } first)
            {
                return [];
            }

            return byLine[first.At with { Column = 1 }].Where(i => ReportsSameProblem(findings[i], code));
        }
    }

    /// <summary>Returns the client findings that were merged into the finding of a third party, each with that finding.</summary>
    public static IEnumerable<(Finding Server, Finding Client)> ListMergedClients(Assessment assessment)
    {
        var thirdParties = assessment
            .UnacceptedFindings.Where(finding => finding.Properties.ContainsKey(Finding.NoRetriesProperty))
            .ToList();
        return from code in assessment.System.CodeFindings
            where code.Stated is null && IsThirdPartyClient(code)
            let target = thirdParties.Find(finding => finding.Chain.Any(evidence => evidence.At == code.Evidence[0].At))
            where target is not null
            let client = CreateFinding(
                code,
                new(target.Level > FindingLevel.Warning ? FindingLevel.Warning : target.Level, target.LevelReasons),
                ordinal: 1
            )
            select (
                target,
                client with
                {
                    Premises = [.. target.Premises.Where(premise => premise.At == code.Evidence[0].At)],
                    IsInBaseline = target.IsInBaseline,
                }
            );
    }

    /// <summary>Returns the name of the client, host or type that a finding is about.</summary>
    internal static string GetName(CodeFinding code) =>
        code.Properties.ClientClass ?? code.Properties.ClientName ?? new NodeId(code.NodeId).Name;

    private static bool IsThirdPartyClient(CodeFinding code) =>
        code is { Rule.Use: RequiredUse.FailingCall, Properties.CallsThirdParty: true };

    /// <summary>Maps each line of code to the indexes of the findings that have it as evidence.</summary>
    private static ILookup<SourcePosition, int> IndexFindingsByCodeLine(Finding[] findings)
    {
        var lines =
            from index in Enumerable.Range(0, findings.Length)
            from evidence in findings[index].Chain
            where evidence.Layer == EvidenceLayer.Code
            select (At: evidence.At with { Column = 1 }, Finding: index);
        return lines.ToLookup(x => x.At, x => x.Finding);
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

    /// <summary>Maps each id and alias of a third party to the indexes of the findings about its failure.</summary>
    private static ILookup<string, int> IndexThirdPartyFindings(SystemModel system, Finding[] findings)
    {
        var aliases = system
            .Targets.SelectMany(t =>
                t.Components.Where(c => c.Kind == ComponentKind.ThirdParty).Select(c => (Target: t.Id, Component: c))
            )
            .ToLookup(x => (x.Target, x.Component.Id), x => x.Component.Aliases);
        return Enumerable
            .Range(0, findings.Length)
            .Where(i => findings[i].Class == FailureClass.ThirdParty)
            .SelectMany(i => GetNames(findings[i]), (i, name) => (Name: name, Finding: i))
            .ToLookup(x => x.Name, x => x.Finding, StringComparer.Ordinal);

        IEnumerable<string> GetNames(Finding finding) =>
            aliases[(finding.TargetId!, finding.NodeId)].SelectMany(a => a).Prepend(finding.NodeId);
    }

    private static IEnumerable<Finding> CreateStandaloneFindings(
        List<CodeFinding> findings,
        SystemModel system,
        UseIndex uses,
        PremiseAnswers answers
    )
    {
        var premises = new CodePremises(system);
        var mitigations = new CodeFindingMitigations(system, uses);
        var groups = findings
            .GroupBy(f => (f.RuleId, GetSubjectId(f), f.ProjectId))
            .Select(g => g.OrderBy(f => f.Evidence.FirstOrDefault()?.At).ThenBy(f => f.Message, StringComparer.Ordinal));
        foreach (var group in groups)
        {
            var number = 0;
            foreach (var same in group.GroupBy(f => (f.Message, f.Level, f.Stated)))
            {
                var finding = CombineLocations(same);
                var use = same.Select(uses.Find).MinBy(candidate => (candidate?.Usage, candidate?.Basis));
                var created = CreateFinding(finding, SeverityPolicy.Decide(finding, use, mitigations), ++number) with
                {
                    SubjectIds = [.. FindSubjectIds(finding, use, uses)],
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
            { IsReplicated: true } => [code.Evidence[0], code.Evidence[^1]],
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
