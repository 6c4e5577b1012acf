using Spof.Analysis;
using Spof.Analysis.Changes;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Tool.Tests.Laws;

/// <summary>Law 2: advice resolves its finding and raises no other. Law 3: redundancy never hurts, and an unknown never helps.</summary>
public sealed class ChangeTests
{
    private const int MostChanges = 12;

    public static TheoryData<string, string> Subjects => LawSubjects.All;

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task Advice_resolves_its_finding_and_raises_no_new_error_or_warning(string kind, string name)
    {
        foreach (var assessment in await LawSubjects.LoadAsync(kind, name))
        {
            foreach (var target in assessment.System.AnalyzedTargets)
            {
                var before = GetLevels(LawSubjects.Analyze(assessment.System, target));
                foreach (var advice in assessment.Targets.Single(t => t.TargetId == target.Id).Advice.Take(MostChanges))
                {
                    var after = LawSubjects
                        .Analyze(assessment.System, FailureSimulator.ApplyFixes(assessment.System, target, [advice.Id]))
                        .Findings;

                    Assert.DoesNotContain(after, f =>
                        f.NodeId == advice.NodeId
                        && f is { IsCertainSingleFailure: true, RuleId: "SPOF7001" or "SPOF7006" or "SPOF7010" }
                    );
                    Assert.DoesNotContain(after, f =>
                        f.Level >= FindingLevel.Warning && f.Level > before.GetValueOrDefault((f.RuleId, f.NodeId))
                    );
                }
            }
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task A_system_does_not_differ_from_its_own_baseline_file(string kind, string name)
    {
        foreach (var assessment in await LawSubjects.LoadAsync(kind, name))
        {
            using var file = new MemoryStream();
            BaselineJson.Write(file, BaselineBuilder.Build(assessment));

            Assert.Empty(BaselineComparison.Compare(assessment, BaselineJson.Read(file.ToArray())!).Changes!.Findings);
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task Another_instance_adds_no_single_point_of_failure_and_no_downtime(string kind, string name)
    {
        foreach (var (before, after) in await ChangeEachAsync(kind, name, c => IsStateless(c) && !IsOverloaded(c), AddInstance))
        {
            Assert.Empty(GetCertainFailures(after).Except(GetCertainFailures(before)));
            Assert.All(Compare(before, after), availability => Assert.False(availability.After < availability.Before - 1e-9));
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task An_unknown_replica_count_resolves_no_finding_and_saves_no_downtime(string kind, string name)
    {
        foreach (var (before, after) in await ChangeEachAsync(kind, name, IsDeployed, WithUnknownInstances))
        {
            AssertIsNoBetter(before, after);
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task An_unknown_strength_resolves_no_finding_and_saves_no_downtime(string kind, string name)
    {
        foreach (var (before, after) in await ChangeEachAsync(kind, name, c => c.CanFail, WithUnknownStrength))
        {
            AssertIsNoBetter(before, after);
        }
    }

    private static void AssertIsNoBetter(Assessment before, Assessment after)
    {
        var reported = after.Findings.Where(f => f.IsAboutFailure).Select(f => f.NodeId).ToHashSet();
        Assert.All(before.Findings.Where(f => f.RuleId is "SPOF7001" or "SPOF7006"), f => Assert.Contains(f.NodeId, reported));
        Assert.All(Compare(before, after), availability =>
            Assert.False(availability.After > availability.Before + 1e-9, $"{before.System.Name}: {availability}")
        );
    }

    /// <summary>An external or managed service has no replica count that a manifest could hide.</summary>
    private static bool IsDeployed(Component component) =>
        component is { CanFail: true, Cloud: not { IsManaged: true } }
        && !component.Id.StartsWith("host:", StringComparison.Ordinal);

    private static bool IsStateless(Component component) =>
        component
            is {
                Kind: ComponentKind.Workload,
                CanFail: true,
                Replication: ReplicationStyle.None,
                Required: { Min: 1, Max: 1 },
                Instances: { IsExact: true, Min: > 0 }
            }
        && component.Placements.IsEmpty;

    /// <summary>
    /// Returns true if the load requires more instances than exist. The estimate omits that outage but requires every instance,
    /// so it rises with each one until they can carry the load.
    /// </summary>
    private static bool IsOverloaded(Component component) =>
        component.Capacity is { } capacity && capacity.GetRequiredInstances(capacity.Load) > component.Instances.Min;

    private static DeploymentTarget AddInstance(DeploymentTarget target, Component component) =>
        Replace(target, component with { Instances = Count.FromExact(component.Instances.Min!.Value + 1) });

    private static DeploymentTarget WithUnknownInstances(DeploymentTarget target, Component component) =>
        Replace(target, component with { Instances = Count.CreateUnknown("a variable sets it") });

    private static DeploymentTarget WithUnknownStrength(DeploymentTarget target, Component component) =>
        target with
        {
            Dependencies =
            [
                .. target.Dependencies.Select(d =>
                    d.Strength == DependencyStrength.Hard && d.Targets.Contains(component.Id)
                        ? d with
                        {
                            Strength = DependencyStrength.Unknown,
                        }
                        : d
                ),
            ],
        };

    private static DeploymentTarget Replace(DeploymentTarget target, Component changed) =>
        target with
        {
            Components = [.. target.Components.Select(c => c.Id == changed.Id ? changed : c)],
        };

    private static async Task<IEnumerable<(Assessment Before, Assessment After)>> ChangeEachAsync(
        string kind,
        string name,
        Func<Component, bool> isChanged,
        Func<DeploymentTarget, Component, DeploymentTarget> change
    ) =>
        from assessment in await LawSubjects.LoadAsync(kind, name)
        from target in assessment.System.AnalyzedTargets.Take(2)
        let before = LawSubjects.Analyze(assessment.System, target, withAvailability: true)
        from component in target.Components.Where(isChanged).Take(MostChanges)
        select (before, LawSubjects.Analyze(assessment.System, change(target, component), withAvailability: true));

    private static Dictionary<(string Rule, string Node), FindingLevel> GetLevels(Assessment assessment) =>
        assessment.Findings.GroupBy(f => (f.RuleId, f.NodeId)).ToDictionary(same => same.Key, same => same.Max(f => f.Level));

    private static IEnumerable<(string EntryPoint, OperationMode Mode, string Node)> GetCertainFailures(Assessment assessment) =>
        from answer in assessment.Targets[0].EntryPoints
        from cut in answer.CutSets
        where cut is { Order: 1, Verdict: OutageCertainty.Certain, Events: [{ Class: <= FailureClass.ThirdParty }] }
        select (answer.EntryPointId, answer.Mode, cut.Events[0].NodeId);

    /// <summary>Returns the estimated availability of each entry point and mode; null where there is no estimate.</summary>
    private static IEnumerable<(double? Before, double? After)> Compare(Assessment before, Assessment after) =>
        before
            .Targets[0]
            .Availability!.EntryPoints.Zip(after.Targets[0].Availability!.EntryPoints, (first, second) =>
                (first.Percent, second.Percent)
            );
}
