using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

public sealed class OracleTests
{
    private static readonly int Systems = RandomCases.GetCount(500);

    [Fact]
    public void Cut_sets_and_their_certainty_match_the_reference_model_on_random_systems()
    {
        var (certain, possible, pairs) = (0, 0, 0);
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var oracle = new BruteForceCutSetSolver(target);
            foreach (var answer in Analyze(target).EntryPoints)
            {
                var entryPoint = target.EntryPoints.Single(e => e.Id == answer.EntryPointId);
                string[] actual =
                [
                    .. answer
                        .CutSets.Select(c => $"{BruteForceCutSetSolver.FormatEvents(c.Events)} {c.Verdict}")
                        .Order(StringComparer.Ordinal),
                ];
                var expected = oracle.FormatCutSets(entryPoint, answer.Mode);
                if (!expected.SequenceEqual(actual))
                {
                    Assert.Fail(
                        $"seed {seed}, {answer.EntryPointId}, {answer.Mode}: missing [{string.Join("; ", expected.Except(actual))}], "
                            + $"too many [{string.Join("; ", actual.Except(expected))}]"
                    );
                }

                certain += answer.CutSets.Count(c => c.Verdict == OutageCertainty.Certain);
                possible += answer.CutSets.Count(c => c.Verdict == OutageCertainty.Possible);
                pairs += answer.CutSets.Count(c => c.Order == 2);
            }
        }

        // Verify that the random systems cover the interesting cases.
        Assert.True(
            certain > Systems && possible > Systems && pairs > Systems,
            $"{certain} certain, {possible} possible, {pairs} pairs"
        );
    }

    [Fact]
    public void The_impact_of_a_finding_matches_a_simulation_of_its_failure()
    {
        var exact = new Dictionary<string, int>();
        var mayBeDown = 0;
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var assessment = AnalyzeSystem(target);
            var ofPrimaries = assessment
                .Targets[0]
                .EntryPoints.SelectMany(a => a.CutSets)
                .SelectMany(c => c.Events)
                .Where(e => e.Role is not null)
                .Select(e => e.NodeId)
                .ToHashSet();
            foreach (var finding in assessment.Findings.Where(f => f.Class is not null && f.Modes is not [OperationMode.Start]))
            {
                string[] nodes = finding.Nodes.IsEmpty ? [finding.NodeId] : [.. finding.Nodes.Distinct()];
                var tried = FailureSimulator.SimulateFailure(assessment.System, target.Id, nodes);
                var stops =
                    finding.Verdict == OutageCertainty.Certain
                        ? tried.DownEntryPointIds
                        :
                        [
                            .. target
                                .EntryPoints.Select(e => e.Id)
                                .Except(tried.SurvivingEntryPointIds)
                                .Except(ListUnknownEntryPoints(tried)),
                        ];
                var where = $"seed {seed}, {finding.RuleId} {finding.NodeId}: ";

                // The failure of one replica or of an unnamed domain is smaller than the failure of the whole component.
                var isAll =
                    nodes.All(n => n.StartsWith("domain:", StringComparison.Ordinal))
                    || (
                        finding.Class <= FailureClass.ThirdParty
                        && !nodes.Any(ofPrimaries.Contains)
                        && (finding.Nodes.IsEmpty || nodes.Length == 2)
                    );
                if (isAll)
                {
                    exact[finding.RuleId] = exact.GetValueOrDefault(finding.RuleId) + 1;
                    Assert.Equal(where + Join(stops), where + Join(finding.Stops));
                    Assert.Equal(where + Join(tried.SurvivingEntryPointIds), where + Join(finding.Survives));
                    Assert.Equal(
                        where + Join(target.EntryPoints.Select(e => e.Id).Except(stops).Except(tried.SurvivingEntryPointIds)),
                        where + Join(finding.MayBeDown)
                    );
                    mayBeDown += finding.MayBeDown.Length;
                }
                else
                {
                    Assert.Equal(where, where + Join(finding.Stops.Except(stops)));
                    Assert.Equal(where, where + Join(tried.SurvivingEntryPointIds.Except(finding.Survives)));
                }
            }
        }

        Assert.All(["SPOF7001", "SPOF7003", "SPOF7004", "SPOF7005"], rule =>
            Assert.True(exact.GetValueOrDefault(rule) > Systems / 30, $"{rule}: {exact.GetValueOrDefault(rule)}")
        );
        Assert.True(mayBeDown > Systems / 30, $"{mayBeDown} not known");

        static string Join(IEnumerable<string> ids) => string.Join(' ', ids.Order(StringComparer.Ordinal));
    }

    private static IEnumerable<string> ListUnknownEntryPoints(FailureSimulationResult result) =>
        result.UnknownEntryPoints.Select(o => o.EntryPointId);

    /// <summary>An unresolved call acts as a dependency of unknown strength on everything that it can reach.</summary>
    [Fact]
    public void An_entry_point_stays_up_only_if_it_does_for_every_target_of_its_unresolved_calls()
    {
        var (open, goesOn) = (0, 0);
        for (var seed = 0; seed < Systems / 3; seed++)
        {
            var target = RandomSystems.Create(seed);
            var worst = target with
            {
                Unlinked = [],
                Dependencies =
                [
                    .. target.Dependencies,
                    .. from call in target.Unlinked
                    where !call.IsSoft
                    from to in target.Components
                    let asked = target.EntryPoints.Where(e => e.ComponentId == to.Id).ToArray()
                    let isJob = asked.Length > 0 && asked.All(e => e.Kind == EntryPointKind.ScheduledJob)
                    where to.Id != call.From && to is { CanFail: true, Kind: ComponentKind.Workload } && !isJob
                    select new Dependency
                    {
                        From = call.From,
                        Targets = [to.Id],
                        Strength = DependencyStrength.Unknown,
                    },
                ],
            };
            foreach (var lost in target.Components.Select(c => c.Id).Concat(target.Domains.Select(d => d.Id)))
            {
                var told = Lose(target, lost);
                var known = Lose(target with { Unlinked = [] }, lost).SurvivingEntryPointIds;
                var expected = Lose(worst, lost).SurvivingEntryPointIds;
                Assert.Equal(
                    $"seed {seed}, {lost}: {string.Join(' ', expected)}",
                    $"seed {seed}, {lost}: {string.Join(' ', told.SurvivingEntryPointIds)}"
                );
                Assert.Equal(known.Except(expected), ListUnknownEntryPoints(told));
                (open, goesOn) = (open + told.UnknownEntryPoints.Length, goesOn + expected.Length);
            }
        }

        Assert.True(open > Systems / 8 && goesOn > Systems / 8, $"{open} open, {goesOn} go on");

        static FailureSimulationResult Lose(DeploymentTarget target, string id) =>
            FailureSimulator.SimulateFailure(
                new SystemModel
                {
                    Name = "s",
                    Environment = "Production",
                    Targets = [target],
                },
                target.Id,
                [id]
            );
    }

    [Fact]
    public void Domains_are_reported_if_the_reference_model_shows_an_independent_cause()
    {
        var told = 0;
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var oracle = new BruteForceCutSetSolver(target);
            var assessment = AnalyzeSystem(target);
            var expected = new SortedSet<string>(StringComparer.Ordinal);
            foreach (var answer in assessment.Targets[0].EntryPoints.Where(a => a.Mode != OperationMode.Start))
            {
                var entryPoint = target.EntryPoints.Single(e => e.Id == answer.EntryPointId);
                foreach (
                    var cut in answer.CutSets.Where(c =>
                        c.Order == 1 && c.Events[0].NodeId.StartsWith("domain:", StringComparison.Ordinal)
                    )
                )
                {
                    if (oracle.IsIndependentCause(entryPoint, answer.Mode, cut.Events[0], cut.Verdict == OutageCertainty.Certain))
                    {
                        expected.Add(cut.Events[0].NodeId);
                    }
                }
            }

            var actual = assessment
                .Findings.Where(f => f.NodeId.StartsWith("domain:", StringComparison.Ordinal))
                .Select(f => f.NodeId)
                .Order(StringComparer.Ordinal);
            Assert.True(
                expected.SequenceEqual(actual),
                $"seed {seed}: {string.Join(", ", expected)} against {string.Join(", ", actual)}"
            );
            told += expected.Count;
        }

        Assert.True(told > Systems / 3, $"{told} domains told");
    }

    [Fact]
    public void Every_witness_is_a_dependency_path_and_every_possible_cut_set_names_its_unknown()
    {
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            foreach (var answer in Analyze(target).EntryPoints)
            {
                foreach (var cut in answer.CutSets)
                {
                    Assert.Equal(target.EntryPoints.Single(e => e.Id == answer.EntryPointId).ComponentId, cut.Witness[^1]);
                    for (var i = 0; i + 1 < cut.Witness.Length; i++)
                    {
                        Assert.Contains(target.Dependencies, d =>
                            d.From == cut.Witness[i + 1]
                            && d.Targets.Contains(cut.Witness[i])
                            && d.Strength != DependencyStrength.Soft
                        );
                    }

                    Assert.Equal(cut.Verdict == OutageCertainty.Possible, cut.Unknowns.Length > 0);
                    if (cut.Events.All(e => e.Class <= FailureClass.ThirdParty))
                    {
                        Assert.Contains(cut.Witness[0], cut.Events.Select(e => e.NodeId));
                    }
                }
            }
        }
    }

    internal static TargetAssessment Analyze(DeploymentTarget target) => AnalyzeSystem(target).Targets[0];

    private static Assessment AnalyzeSystem(DeploymentTarget target) =>
        SystemAnalyzer.Analyze(
            new SystemModel
            {
                Name = "s",
                Environment = "Production",
                Targets = [target],
            },
            new AnalysisOptions { ShouldRecommendFixes = false, ShouldEstimateAvailability = false },
            CancellationToken.None
        );
}
