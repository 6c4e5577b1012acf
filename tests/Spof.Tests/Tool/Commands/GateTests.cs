using Spof.Analysis;
using Spof.Model;

namespace Spof.Tool.Tests.Commands;

public sealed class GateTests
{
    private static readonly DeploymentTarget Target = new()
    {
        Id = "k8s",
        Name = "k8s",
        Kind = TargetKind.Kubernetes,
        EntryPoints =
        [
            new EntryPoint
            {
                Id = "k8s:shop/Ingress/web",
                Name = "web",
                Kind = EntryPointKind.Ingress,
                ComponentId = "k8s:shop/Deployment/web",
            },
        ],
        Coverage = new Coverage(3, 4, 4, 4),
    };

    private static Assessment CreateAssessment(FindingLevel? level, TargetRole role = TargetRole.Analyzed, params Gap[] gaps) =>
        new()
        {
            System = new SystemModel
            {
                Name = "shop",
                Environment = "Production",
                Targets = [Target],
                Gaps = [.. gaps],
            },
            Findings = level is null ? [] : [CreateFinding(level.Value, role)],
        };

    private static Finding CreateFinding(FindingLevel level, TargetRole role) =>
        new()
        {
            RuleId = "SPOF7001",
            Level = level,
            Message = "Losing 'db' stops 1 of 1 entry points.",
            NodeId = "k8s:shop/StatefulSet/db",
            NodeName = "db",
            TargetRole = role,
            Basis = PremiseBasis.Read,
            Verdict = OutageCertainty.Certain,
            Fix = "Add a standby.",
            Fingerprint = "0123456789abcdef",
        };

    [Theory]
    [InlineData(FindingLevel.Error, FindingLevel.Error, ExitCode.GateFailed)]
    [InlineData(FindingLevel.Warning, FindingLevel.Error, ExitCode.Passed)]
    [InlineData(FindingLevel.Warning, FindingLevel.Warning, ExitCode.GateFailed)]
    [InlineData(FindingLevel.Error, FindingLevel.None, ExitCode.Passed)]
    [InlineData(null, FindingLevel.Note, ExitCode.Passed)]
    internal void A_finding_at_or_above_the_severity_threshold_fails_the_gate(
        FindingLevel? found,
        FindingLevel failOn,
        ExitCode expected
    ) => Assert.Equal(expected, QualityGate.Evaluate(CreateAssessment(found), failOn, strict: false).Code);

    [Fact]
    public async Task A_route_with_a_missing_backend_has_no_availability_and_meets_no_budget()
    {
        using var shop = new ShopFixture();
        shop.Write(
            "deploy/app.yaml",
            """
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: { name: shop }
            spec: { rules: [{ http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }] } }] }
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: other }
            spec: { selector: { matchLabels: { app: other } }, template: { metadata: { labels: { app: other } }, spec: { containers: [{ name: o, image: acme/other }] } } }
            """
        );
        shop.Write(
            "spof.yml",
            """
            entryPoints: [{ name: shop, match: { node: "k8s:default/Ingress/shop" }, target: 99 }]
            gate: { budget: true, coverage: 20 }
            """
        );

        var (code, text, error) = await shop.ScanAsync("-v", "normal");

        Assert.Equal(
            (4, "gate: the availability of 'shop' could not be estimated (gate.budget); 2 open questions\n"),
            (code, error)
        );
        Assert.DoesNotContain("a year", text, StringComparison.Ordinal);
        Assert.Contains(
            "  unknown  shop /  shop is unresolved\n",
            (await ShopFixture.RunAsync("fail", "other", "--path", shop.Folder)).Out,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_internal_error_in_one_file_makes_the_gate_inconclusive()
    {
        var gap = InternalErrors.ToGap(new FormatException(), new("deploy/db.yaml", 1), "reading a Kubernetes object");

        var result = QualityGate.Evaluate(CreateAssessment(null, TargetRole.Analyzed, gap), FindingLevel.Error, strict: false);
        var ordinary = QualityGate.Evaluate(
            CreateAssessment(null, TargetRole.Analyzed, gap with { IsInternalError = false }),
            FindingLevel.Error,
            strict: false
        );

        Assert.Equal(new GateResult(GateOutcome.Inconclusive, "inconclusive: internal error in deploy/db.yaml:1"), result);
        Assert.Equal(ExitCode.Passed, ordinary.Code);
    }

    [Fact]
    public void A_development_target_never_fails_the_gate() =>
        Assert.Equal(
            ExitCode.Passed,
            QualityGate
                .Evaluate(CreateAssessment(FindingLevel.Error, TargetRole.Development), FindingLevel.Error, strict: false)
                .Code
        );

    [Theory]
    [InlineData(FailureClass.Instance, true)]
    [InlineData(FailureClass.ThirdParty, false)]
    public void A_certain_single_instance_fails_the_gate_at_any_coverage(FailureClass failureClass, bool fails)
    {
        var finding = new Finding(CreateFinding(FindingLevel.Error, TargetRole.Analyzed))
        {
            Class = failureClass,
            Verdict = OutageCertainty.Certain,
        };
        var assessment = CreateAssessment(level: null) with { Findings = [finding], MinimumCoverage = 90 };

        var result = QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false);

        Assert.Equal(fails ? ExitCode.GateFailed : ExitCode.Incomplete, result.Code);
    }

    [Fact]
    public void Insufficient_coverage_is_incomplete_and_reports_the_coverage()
    {
        var result = QualityGate.Evaluate(
            CreateAssessment(FindingLevel.Error) with
            {
                MinimumCoverage = 90,
            },
            FindingLevel.Error,
            strict: false
        );
        Assert.Equal(
            (ExitCode.Incomplete, "inconclusive: coverage 87% is below 90% (gate.coverage)"),
            (result.Code, result.Reason)
        );
        Assert.Equal(
            ExitCode.GateFailed,
            QualityGate
                .Evaluate(CreateAssessment(FindingLevel.Error) with { MinimumCoverage = 87 }, FindingLevel.Error, strict: false)
                .Code
        );
    }

    /// <summary>The finding for a missed availability target is a note if the estimate uses default values.</summary>
    [Theory]
    [InlineData(true, "SPOF7030", FindingLevel.Note, ExitCode.GateFailed, "1 entry point misses its SLO (gate.budget)")]
    [InlineData(false, "SPOF7030", FindingLevel.Note, ExitCode.Passed, "passed (fail-on error)")]
    [InlineData(true, "SPOF7005", FindingLevel.Note, ExitCode.Passed, "passed (fail-on error)")]
    [InlineData(true, "SPOF7030", FindingLevel.None, ExitCode.Passed, "passed (fail-on error)")]
    internal void A_missed_availability_target_fails_the_gate_if_the_budget_is_enforced(
        bool budget,
        string rule,
        FindingLevel level,
        ExitCode code,
        string reason
    )
    {
        var assessment = CreateAssessment(null) with
        {
            Findings = [new Finding(CreateFinding(level, TargetRole.Analyzed)) { RuleId = rule }],
        };
        var result = QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false, budget);
        Assert.Equal((code, reason), (result.Code, result.Reason));
    }

    [Fact]
    public void A_target_without_an_estimate_is_incomplete()
    {
        var target = Target with { EntryPoints = [Target.EntryPoints[0] with { Target = 99.9 }] };
        var assessment = CreateAssessment(null) with
        {
            System = new SystemModel
            {
                Name = "shop",
                Environment = "Production",
                Targets = [target],
            },
        };
        Assert.Equal(
            new GateResult(GateOutcome.Inconclusive, "the availability of 'web' could not be estimated (gate.budget)"),
            QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false, enforceSlos: true)
        );
        EntryPointAvailability[] estimates =
        [
            .. new[] { OperationMode.Read, OperationMode.Write }.Select(m => new EntryPointAvailability
            {
                EntryPointId = target.EntryPoints[0].Id,
                Mode = m,
                Percent = 99.95,
            }),
        ];
        var estimated = assessment with
        {
            Targets =
            [
                new TargetAssessment
                {
                    TargetId = "k8s",
                    Availability = new AvailabilityAssessment { EntryPoints = [.. estimates] },
                },
            ],
        };
        Assert.Equal(ExitCode.Passed, QualityGate.Evaluate(estimated, FindingLevel.Error, strict: false, enforceSlos: true).Code);
    }

    [Fact]
    public void An_unreadable_input_is_incomplete_only_in_strict_mode()
    {
        var assessment = CreateAssessment(
            null,
            TargetRole.Analyzed,
            new Gap(new SourcePosition("a.yaml", 3), "broken", GapKind.Error)
        );
        Assert.Equal(ExitCode.Incomplete, QualityGate.Evaluate(assessment, FindingLevel.Error, strict: true).Code);
        Assert.Equal(ExitCode.Passed, QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false).Code);
    }

    [Fact]
    public void An_unsupported_input_kind_counts_as_not_fully_read_and_lowers_coverage()
    {
        var assessment = CreateAssessment(
            null,
            TargetRole.Analyzed,
            new Gap(new SourcePosition("main.tf", 1), "not read by this version: Terraform")
        );
        Assert.Equal(
            (ExitCode.Incomplete, "1 input was not fully read (--strict; use -v d for the list)"),
            Told(QualityGate.Evaluate(assessment, FindingLevel.Error, strict: true))
        );
        Assert.Equal(
            (ExitCode.Incomplete, "inconclusive: coverage 77% is below 80% (gate.coverage)"),
            Told(QualityGate.Evaluate(assessment with { MinimumCoverage = 80 }, FindingLevel.Error, strict: false))
        );

        static (ExitCode, string) Told(GateResult result) => (result.Code, result.Reason);
    }

    /// <summary>The deployment was not read, so the code coverage does not matter.</summary>
    [Fact]
    public void A_system_deployed_only_by_an_unsupported_format_is_inconclusive()
    {
        var unread = new Gap(new SourcePosition("infra", 1), "not read by this version: Terraform")
        {
            Deploys = "Terraform",
            Files = 14,
        };
        var code = CreateAssessment(null) with
        {
            System = new SystemModel
            {
                Name = "shop",
                Environment = "Production",
                Targets = [Target with { Kind = TargetKind.Code, Coverage = new Coverage(99, 99, 0, 0) }],
                Gaps = [unread],
            },
        };
        Assert.Equal(ExitCode.Incomplete, QualityGate.Evaluate(code, FindingLevel.Error, strict: false).Code);
        Assert.Equal(ExitCode.Passed, QualityGate.Evaluate(code, FindingLevel.None, strict: false).Code);

        var alone = QualityGate.Evaluate(
            code with
            {
                System = code.System with { Gaps = [] },
            },
            FindingLevel.Error,
            strict: false
        );
        Assert.Equal(
            new GateResult(GateOutcome.Passed, "passed (fail-on error), code only: no production deployment was found"),
            alone
        );
    }

    [Fact]
    public void A_note_does_not_count_as_unread_input()
    {
        var assessment = CreateAssessment(
            null,
            TargetRole.Analyzed,
            new Gap(new SourcePosition("override.yml", 1), "not used", GapKind.Note)
        );
        Assert.Equal(
            ExitCode.Passed,
            QualityGate.Evaluate(assessment with { MinimumCoverage = 87 }, FindingLevel.Error, strict: true).Code
        );
    }

    [Fact]
    public void The_gate_does_not_pass_if_no_analyzed_target_has_an_entry_point()
    {
        var one = CreateAssessment(null);
        var without = Target with { Id = "k8s:blog", EntryPoints = [] };
        var result = QualityGate.Evaluate(
            one with
            {
                System = one.System with { Targets = [without, Target with { Role = TargetRole.Development }] },
            },
            FindingLevel.None,
            strict: false
        );
        Assert.Equal(ExitCode.NothingToAnalyze, result.Code);
        Assert.StartsWith("Nothing to analyze: no entry point was found", result.Reason, StringComparison.Ordinal);
        Assert.Equal(
            ExitCode.Passed,
            QualityGate
                .Evaluate(
                    one with
                    {
                        System = one.System with { Targets = [without, Target] },
                    },
                    FindingLevel.Error,
                    strict: false
                )
                .Code
        );
    }

    [Fact]
    public void A_scan_with_nothing_to_analyze_is_reported_and_does_not_pass()
    {
        var empty = new Assessment
        {
            System = new SystemModel { Name = "x", Environment = "Production" },
        };
        var result = QualityGate.Evaluate(empty, FindingLevel.None, strict: false);
        Assert.Equal(ExitCode.NothingToAnalyze, result.Code);
        Assert.Equal("Nothing to analyze: no C# project and no manifest was found.", result.Reason);

        var unread = QualityGate.Evaluate(
            empty with
            {
                System = empty.System with
                {
                    Gaps = [new Gap(new SourcePosition("infra", 1), "not read by this version: Bicep")],
                },
            },
            FindingLevel.None,
            strict: false
        );
        Assert.Equal(
            (
                ExitCode.NothingToAnalyze,
                "Nothing to analyze: no input could be read. Run 'spof doctor' to list the problems (1)."
            ),
            (unread.Code, unread.Reason)
        );
    }

    [Fact]
    public void An_unreadable_requested_solution_does_not_pass_even_with_readable_manifests()
    {
        var result = QualityGate.Evaluate(
            CreateAssessment(FindingLevel.Note),
            FindingLevel.None,
            strict: false,
            requestedProject: "shop.slnx"
        );
        Assert.Equal(
            new GateResult(
                GateOutcome.NothingToAnalyze,
                "Nothing to analyze: no C# project of 'shop.slnx' could be read. Run 'spof doctor' for the reason."
            ),
            result
        );
        Assert.Equal(
            ExitCode.Passed,
            QualityGate.Evaluate(CreateAssessment(FindingLevel.Note), FindingLevel.None, strict: false).Code
        );
    }
}
