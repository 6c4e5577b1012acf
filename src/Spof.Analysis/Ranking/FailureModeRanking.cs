using Spof.Analysis.Findings;

namespace Spof.Analysis.Ranking;

/// <summary>Ranks the failure modes by their loss, and the findings by their failure modes. See "Ranking" in docs/analysis.md.</summary>
internal static class FailureModeRanking
{
    public const double MaxRank = 100;

    /// <summary>The groups of rows, from last to first. Each has a tenth of the ranks, within which the loss decides.</summary>
    private enum RankGroup
    {
        Safe,
        Accepted,
        PossibleNote,
        Note,
        PossibleQuestion,
        PossibleRisk,
        Question,
        LimitedRisk,
        Risk,
        CriticalRisk,
    }

    /// <summary>Returns the assessment with its failure modes, and with its findings in their order.</summary>
    public static Assessment Apply(Assessment assessment)
    {
        var functions = assessment
            .System.AnalyzedTargets.Select(target => new PrimaryFunction(target))
            .OrderByDescending(function => function.Routes.Count)
            .ToList();
        var isComplete = !assessment.System.HasProductionDeployment || !assessment.System.UnjoinedPrograms.Any();
        var losses = new LossCalculator([.. functions.SelectMany(function => function.Routes)], isComplete);
        var findings = assessment.Findings.DistinctBy(f => f.Fingerprint).ToDictionary(f => f.Fingerprint);
        var calls = new UnresolvedPrimaryCalls(assessment.System);
        var rows = functions
            .GroupBy(function => string.Join('\n', function.ListServices()))
            .SelectMany(copies => MergeCopies(copies.SelectMany(CreateRows), findings))
            .Select(row => row with { Rank = GetRank(row, findings.GetValueOrDefault(row.Failure ?? "")) })
            .OrderByDescending(row => (row.Rank, row.Status, row.Loss.BlocksRestart, row.Loss.Possible?.Share))
            .ThenBy(GetOrderAmongEqualLosses)
            .ThenBy(row => row.NodeId ?? row.Name, StringComparer.Ordinal)
            .ToList();
        return assessment with
        {
            Findings = RankFindings(assessment.Findings, rows),
            FailureModes = new([.. functions.SelectMany(function => function.ListServices()).Distinct()], [.. rows])
            {
                UnresolvedCalls = calls.Count(functions, rows),
                HasCallsIntoMissingPackages = functions.Exists(calls.NeedRestore),
            },
        };

        IEnumerable<FailureModeRow> CreateRows(PrimaryFunction function) =>
            new FailureModeBuilder(assessment, function, losses).Build().Concat(calls.CreateRows(function, losses));
    }

    /// <summary>Ranks again if settings have changed a severity or accepted a risk.</summary>
    public static Assessment Update(Assessment ranked, Assessment withSettings)
    {
        return ranked.Findings.Select(GetState).SequenceEqual(withSettings.Findings.Select(GetState))
            ? withSettings
            : Apply(withSettings);

        static (FindingLevel, bool) GetState(Finding finding) => (finding.Level, finding.IsAccepted);
    }

    /// <summary>Merges the rows of deployments that run the same services, if one line of a shared module causes both.</summary>
    private static IEnumerable<FailureModeRow> MergeCopies(
        IEnumerable<FailureModeRow> rows,
        Dictionary<string, Finding> findings
    ) =>
        from row in rows
        let cause = findings.GetValueOrDefault(row.Failure ?? "")?.PrimaryEvidence?.At
        group row by (row.NodeId, row.Name, row.Status, Loss: row.DescribeLoss(), cause) into copies
        let first = copies.First()
        let others = copies
            .Skip(1)
            .SelectMany(copy => copy.Status >= FailureModeStatus.Warning ? copy.GetFingerprints() : copy.Weaknesses)
        select first with
        {
            Weaknesses = [.. first.Weaknesses.Union(others)],
        };

    /// <summary>A second instance of a program is the cheapest fix. Otherwise, stores take the longest to recover.</summary>
    private static int GetOrderAmongEqualLosses(FailureModeRow row) =>
        row.Kind switch
        {
            ComponentKind.Workload when row.Status >= FailureModeStatus.Warning => 0,
            ComponentKind.Database => 1,
            { } kind when kind.IsStore() => 2,
            null => 4,
            _ => 3,
        };

    private static double GetRank(FailureModeRow row, Finding? failure)
    {
        var group = row switch
        {
            { IsRisk: true, Loss.IsProven: false } => RankGroup.PossibleRisk,
            { IsRisk: true } when row.HasOnlyLimitedRisk() => RankGroup.LimitedRisk,
            { IsRisk: true } => failure?.Properties.Tier == 0 ? RankGroup.CriticalRisk : RankGroup.Risk,
            { IsQuestion: true } => row.Loss.IsProven ? RankGroup.Question : RankGroup.PossibleQuestion,
            { Status: FailureModeStatus.Note } => row.Loss.IsProven ? RankGroup.Note : RankGroup.PossibleNote,
            { Status: FailureModeStatus.Accepted } => RankGroup.Accepted,
            _ => RankGroup.Safe,
        };
        var share = group <= RankGroup.Accepted && !row.Loss.IsProven ? 0 : row.Loss.Share;
        return Math.Round((10 * (int)group) + 1 + (9 * share), 4);
    }

    /// <summary>Gives errors and warnings the upper half of the ranks. Those without a row come last in their half.</summary>
    private static ImmutableArray<Finding> RankFindings(ImmutableArray<Finding> findings, List<FailureModeRow> rows)
    {
        var positions = rows.SelectMany(row => row.GetFingerprints(), (row, fingerprint) => (Fingerprint: fingerprint, row.Rank))
            .Index()
            .DistinctBy(position => position.Item.Fingerprint)
            .ToDictionary(position => position.Item.Fingerprint, position => (position.Index, position.Item.Rank));
        var possibleLosses = rows.Where(row => row.Loss.IsProven).ToLookup(row => row.Failure, row => row.Loss.Possible);
        return
        [
            .. findings
                .Select(finding =>
                    FindingDecider.Decide(
                        finding,
                        finding.Status with
                        {
                            Rank = GetRank(finding),
                            PossibleLoss = possibleLosses[finding.Fingerprint].FirstOrDefault(),
                        }
                    )
                )
                .OrderByDescending(finding => finding.Rank)
                .ThenBy(finding => positions.GetValueOrDefault(finding.Fingerprint).Index),
        ];

        double GetRank(Finding finding)
        {
            var isUrgent = finding is { TargetRole: TargetRole.Analyzed, Level: >= FindingLevel.Warning, IsAccepted: false };
            var rowRank = positions.TryGetValue(finding.Fingerprint, out var position) ? position.Rank : (int)finding.Level;
            return Math.Round((rowRank + (isUrgent ? MaxRank : 0)) / 2, 1);
        }
    }
}
