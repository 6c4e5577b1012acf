using Spof.Model;

namespace Spof.Analysis.Tests;

/// <summary>Tests the decisions of the quality gate, and the reasons that it gives.</summary>
public sealed class QualityGateTests
{
    private const string MissedSlo = "SPOF7030";
    private const string ChangeCausesOutage = "SPOF7070";
    private const string ChangeAddsUnknown = "SPOF7071";
    private const string ChangeRemovesRedundancy = "SPOF7072";

    private static readonly SystemModel Shop = new SystemBuilder().AddComponent("web", 3).AddEntryPoint("web").Build();
    private static readonly DeploymentTarget Target = Shop.Targets[0] with { Coverage = new Coverage(4, 4, 4, 4) };
    private static readonly DeploymentTarget TargetWithLowCoverage = Target with { Coverage = new Coverage(1, 4, 1, 4) };
    private static readonly EntryPoint Web = Target.EntryPoints[0];
    private static readonly Gap UnreadFile = new(new SourcePosition("deploy/db.yaml", 3), "not read");
    private static readonly GateResult Passed = new(GateOutcome.Passed, "passed (fail-on error)");
    private static readonly GateResult PassedWithBaseline = new(
        GateOutcome.Passed,
        "passed (fail-on error) compared with the baseline"
    );
    private static readonly GateResult NotEstimated = new(
        GateOutcome.Inconclusive,
        "the availability of 'web' could not be estimated (gate.budget)"
    );

    [Theory]
    [InlineData(0, "passed (fail-on error)")]
    [InlineData(1, "passed (fail-on error); 1 open question")]
    [InlineData(2, "passed (fail-on error); 2 open questions")]
    public void Open_questions_are_counted_but_do_not_fail(int count, string reason)
    {
        var loss = new Loss(LossKind.State, Certain: null, Possible: null, BlocksRestart: false, Share: 0);
        var questions = Enumerable
            .Range(0, count)
            .Select(i => new FailureModeRow(Target.Id, $"db{i}", FailureModeStatus.Question, loss));
        var assessment = CreateAssessment(Target) with { FailureModes = new([], [.. questions]) };

        Assert.Equal(new GateResult(GateOutcome.Passed, reason), Evaluate(assessment));
    }

    [Theory]
    [InlineData(FindingLevel.None, false, GateOutcome.Passed, "passed (fail-on none)")]
    [InlineData(FindingLevel.Error, false, GateOutcome.Failed, "1 error (fail-on error)")]
    [InlineData(FindingLevel.Warning, false, GateOutcome.Failed, "1 error and 2 warnings (fail-on warning)")]
    [InlineData(FindingLevel.Warning, true, GateOutcome.Failed, "1 new error and 2 new warnings (fail-on warning)")]
    public void Failing_findings_are_counted_with_the_highest_severity_first(
        FindingLevel failOn,
        bool hasBaseline,
        GateOutcome outcome,
        string reason
    )
    {
        var warning = CreateFinding(FindingLevel.Warning);
        var assessment = CreateAssessment(Target, warning, CreateFinding(FindingLevel.Error), warning) with
        {
            Changes = hasBaseline ? new SystemChanges() : null,
        };

        Assert.Equal(new GateResult(outcome, reason), Evaluate(assessment, failOn));
    }

    [Fact]
    public void Missed_SLOs_are_counted_after_the_failing_findings()
    {
        var missed = CreateFinding(FindingLevel.Note, MissedSlo);
        var assessment = CreateAssessment(Target, missed, missed, CreateFinding(FindingLevel.Error));

        Assert.Equal(
            new GateResult(GateOutcome.Failed, "1 error (fail-on error); 2 entry points miss their SLOs (gate.budget)"),
            Evaluate(assessment, enforceSlos: true)
        );
    }

    [Theory]
    [InlineData(1, 0, "1 input was not fully read (--strict; use -v d for the list)")]
    [InlineData(2, 0, "2 inputs were not fully read (--strict; use -v d for the list)")]
    [InlineData(0, 1, "1 setting does not apply (--strict)")]
    [InlineData(0, 2, "2 settings do not apply (--strict)")]
    public void Unread_inputs_and_invalid_settings_are_inconclusive_only_in_strict_mode(int inputs, int settings, string reason)
    {
        var remark = new SettingRemark(new SourcePosition("spof.yml", 2), "No component matches 'cart'.");
        var system = Shop with
        {
            Targets = [Target],
            Gaps = [.. Enumerable.Repeat(UnreadFile, inputs)],
            Remarks = [.. Enumerable.Repeat(remark, settings), remark with { IsError = false }],
        };
        var assessment = new Assessment { System = system };

        Assert.Equal(
            new GateResult(GateOutcome.Inconclusive, reason),
            QualityGate.Evaluate(assessment, FindingLevel.Error, strict: true)
        );
        Assert.False(QualityGate.IsInconclusive(assessment));
    }

    [Theory]
    [InlineData(null, GateOutcome.Inconclusive)]
    [InlineData("shop.slnx", GateOutcome.NothingToAnalyze)]
    public void An_unread_deployment_is_inconclusive_unless_a_requested_solution_is_unread_too(
        string? solution,
        GateOutcome outcome
    )
    {
        var assessment = new Assessment { System = Shop with { Targets = [], Gaps = [UnreadFile with { Deploys = "Helm" }] } };

        var result = QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false, requestedProject: solution);

        Assert.Equal(outcome, result.Outcome);
    }

    [Fact]
    public void Entry_points_are_not_reported_as_missing_if_no_target_is_selected() =>
        Assert.Null(QualityGate.FindReasonNothingCanBeAnalyzed(Shop, analyzedTargets: [], requestedProject: null));

    [Theory]
    [InlineData(ChangeCausesOutage, FindingLevel.Error, GateOutcome.Failed)]
    [InlineData(ChangeCausesOutage, FindingLevel.Warning, GateOutcome.NothingToAnalyze)]
    [InlineData(ChangeRemovesRedundancy, FindingLevel.Error, GateOutcome.NothingToAnalyze)]
    public void A_change_that_causes_an_outage_fails_even_if_no_entry_point_remains(
        string rule,
        FindingLevel level,
        GateOutcome outcome
    )
    {
        var assessment = CreateAssessment(Target with { EntryPoints = [] }, CreateFinding(level, rule));

        Assert.Equal(outcome, Evaluate(assessment).Outcome);
    }

    [Theory]
    [InlineData(ChangeCausesOutage, FindingLevel.Error, GateOutcome.Failed)]
    [InlineData(ChangeRemovesRedundancy, FindingLevel.Error, GateOutcome.Failed)]
    [InlineData(ChangeCausesOutage, FindingLevel.Warning, GateOutcome.Inconclusive)]
    [InlineData(MissedSlo, FindingLevel.Error, GateOutcome.Inconclusive)]
    public void A_harmful_change_fails_even_if_coverage_is_low(string rule, FindingLevel level, GateOutcome outcome) =>
        Assert.Equal(outcome, Evaluate(CreateAssessment(TargetWithLowCoverage, CreateFinding(level, rule))).Outcome);

    [Fact]
    public void A_change_that_breaks_a_file_is_inconclusive()
    {
        var assessment = CreateAssessment(Target) with { Changes = new() { Broken = [UnreadFile] } };

        Assert.Equal(CreateInconclusive("deploy/db.yaml:3 can no longer be read"), Evaluate(assessment));
    }

    [Theory]
    [InlineData(FindingLevel.Error, true)]
    [InlineData(FindingLevel.Warning, true)]
    [InlineData(FindingLevel.Note, false)]
    public void A_change_that_adds_unknowns_is_inconclusive_unless_they_are_notes(FindingLevel level, bool isInconclusive)
    {
        string[] names = ["db", "db", "cache", "queue"];
        var assessment = CreateAssessment(Target) with
        {
            Findings = [.. names.Select(name => new Finding(CreateFinding(level, ChangeAddsUnknown)) { NodeName = name })],
            Changes = new(),
        };
        var inconclusive = CreateInconclusive("the change makes facts about 'db', 'cache' and 1 more unknown (SPOF7071)");

        Assert.Equal(isInconclusive ? inconclusive : PassedWithBaseline, Evaluate(assessment));
    }

    [Fact]
    public void An_edit_of_unread_text_is_inconclusive_unless_no_coverage_is_required()
    {
        var assessment = CreateAssessment(Target) with { Changes = new() { UnreadEdits = ["main.tf", "db.tf"] } };

        Assert.Equal(
            CreateInconclusive("the change edits a part of main.tf and 1 more that is not read (spof doctor)"),
            Evaluate(assessment)
        );
        Assert.Equal(PassedWithBaseline, Evaluate(assessment with { MinimumCoverage = 0 }));
    }

    [Theory]
    [InlineData(null, null, null, null, true)]
    [InlineData(99.0, null, 99.9, null, true)]
    [InlineData(99.0, null, null, 99.9, false)]
    [InlineData(null, 99.0, null, 99.9, true)]
    [InlineData(null, 99.0, 99.9, null, false)]
    [InlineData(99.0, 99.0, 99.9, 99.9, true)]
    public void A_read_or_write_SLO_needs_an_estimate_for_its_own_mode(
        double? readSlo,
        double? writeSlo,
        double? read,
        double? write,
        bool passes
    )
    {
        var target = Target with { EntryPoints = [Web with { ReadTarget = readSlo, WriteTarget = writeSlo }] };
        var assessment = CreateAssessment(target) with { Targets = [CreateEstimates(Target.Id, Web.Id, read, write)] };

        Assert.Equal(passes ? Passed : NotEstimated, Evaluate(assessment, enforceSlos: true));
    }

    [Theory]
    [InlineData("k8s", "entry:web", 99.9, 99.9, true)]
    [InlineData("k8s", "entry:web", 99.9, null, false)]
    [InlineData("k8s", "entry:web", null, 99.9, false)]
    [InlineData("k8s", "entry:admin", 99.9, 99.9, false)]
    [InlineData("compose", "entry:web", 99.9, 99.9, false)]
    public void A_general_SLO_needs_both_estimates_for_its_own_entry_point(
        string targetId,
        string entryPointId,
        double? read,
        double? write,
        bool passes
    )
    {
        var admin = Web with { Id = "entry:admin", Name = "admin" };
        var target = Target with { EntryPoints = [admin, Web with { Target = 99 }] };
        var assessment = CreateAssessment(target) with { Targets = [CreateEstimates(targetId, entryPointId, read, write)] };

        Assert.Equal(passes ? Passed : NotEstimated, Evaluate(assessment, enforceSlos: true));
    }

    [Theory]
    [InlineData(TargetRole.Analyzed, false)]
    [InlineData(TargetRole.Development, true)]
    public void Only_an_enforced_SLO_of_an_analyzed_target_needs_an_estimate(TargetRole role, bool passes)
    {
        var other = Target with { Id = "other", Role = role, EntryPoints = [Web with { Target = 99 }] };
        var assessment = new Assessment
        {
            System = Shop with { Targets = [Target, other] },
            Targets = [new() { TargetId = other.Id }],
        };

        Assert.Equal(passes ? Passed : NotEstimated, Evaluate(assessment, enforceSlos: true));
        Assert.False(QualityGate.IsInconclusive(assessment));
    }

    [Theory]
    [InlineData(FindingLevel.Note, FindingLevel.Warning, "gate.failOn from note to warning")]
    [InlineData(FindingLevel.Warning, null, "gate.failOn from warning to error")]
    [InlineData(null, FindingLevel.None, "gate.failOn from error to none")]
    [InlineData(null, FindingLevel.Error, null)]
    [InlineData(FindingLevel.Error, FindingLevel.Warning, null)]
    [InlineData(FindingLevel.None, FindingLevel.Error, null)]
    [InlineData(FindingLevel.None, FindingLevel.None, null)]
    public void Failing_on_fewer_severities_relaxes_the_gate(FindingLevel? before, FindingLevel? now, string? expected) =>
        Assert.Equal(expected, FindRelaxedSetting(new() { FailOnSeverity = before }, new() { FailOnSeverity = now }));

    [Theory]
    [InlineData(79, "gate.coverage from 80 to 79")]
    [InlineData(80, null)]
    [InlineData(81, null)]
    public void Requiring_less_coverage_relaxes_the_gate(double now, string? expected) =>
        Assert.Equal(expected, FindRelaxedSetting(new() { MinimumCoverage = 80 }, new() { MinimumCoverage = now }));

    [Theory]
    [InlineData(true, false, "gate.budget is turned off")]
    [InlineData(true, true, null)]
    [InlineData(false, true, null)]
    public void Turning_off_the_budget_relaxes_the_gate(bool before, bool now, string? expected) =>
        Assert.Equal(
            expected,
            FindRelaxedSetting(new() { IsAvailabilityGateEnabled = before }, new() { IsAvailabilityGateEnabled = now })
        );

    private static string? FindRelaxedSetting(SpofSettings before, SpofSettings now) =>
        Spof.Analysis.Changes.GatePolicy.DescribeRelaxations(before, now).SingleOrDefault();

    private static GateResult Evaluate(
        Assessment assessment,
        FindingLevel failOn = FindingLevel.Error,
        bool enforceSlos = false
    ) => QualityGate.Evaluate(assessment, failOn, strict: false, enforceSlos);

    private static GateResult CreateInconclusive(string reason) => new(GateOutcome.Inconclusive, $"inconclusive: {reason}");

    private static Assessment CreateAssessment(DeploymentTarget target, params Finding[] findings) =>
        new() { System = Shop with { Targets = [target] }, Findings = [.. findings] };

    private static TargetAssessment CreateEstimates(string targetId, string entryPointId, double? read, double? write)
    {
        var reads = new EntryPointAvailability
        {
            EntryPointId = entryPointId,
            Mode = OperationMode.Read,
            Percent = read,
        };
        var writes = reads with { Mode = OperationMode.Write, Percent = write };
        return new()
        {
            TargetId = targetId,
            Availability = new() { EntryPoints = [reads, writes] },
        };
    }

    private static Finding CreateFinding(FindingLevel level, string rule = "SPOF7001") =>
        new()
        {
            RuleId = rule,
            Level = level,
            Message = "Losing 'db' stops 'web'.",
            NodeId = "db",
            NodeName = "db",
            Rule = new(rule is ChangeCausesOutage or ChangeRemovesRedundancy or ChangeAddsUnknown ? RuleSubject.Change : default),
            Basis = rule == ChangeAddsUnknown ? PremiseBasis.Unknown : PremiseBasis.Read,
            Verdict = OutageCertainty.Certain,
            Fingerprint = "0123456789abcdef",
        };
}
