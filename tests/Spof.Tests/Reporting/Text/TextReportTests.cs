using Spof.Analysis.Ranking;
using Spof.Model;

namespace Spof.Reporting.Tests.Text;

public sealed class TextReportTests
{
    private static string Write(Assessment assessment, TextDetail detail = TextDetail.Normal)
    {
        using var output = new StringWriter { NewLine = "\n" };
        new TextReport(output, FailureModeRanking.Apply(assessment), detail).Write();
        return output.ToString();
    }

    [Fact]
    public void The_report_shows_the_services_and_each_finding_with_its_evidence_and_fix()
    {
        var text = Write(Sample.CreateAssessment());
        Assert.Equal(
            """
            shop: 1 risk (Kubernetes)
            Serves users: catalogue, checkout
            Invalid input: deploy/broken.yaml:3: The document is broken
            1 unresolved address: ordrs-db

            If this is down         Users lose         Redundancy
            PostgreSQL (orders-db)  calls to checkout  1 instance

              catalogue  service  no single point of failure
              checkout   service  requires orders-db

            ERROR  orders-db  (PostgreSQL, 1 instance)                              SPOF7001
                   'orders-db' runs 1 instance. If it fails, checkout is down.
                   code      src/Orders/Program.cs:21  AddNpgsqlDataSource("orders")
                   config    deploy/orders.yaml:7      ConnectionStrings__Orders
                   manifest  deploy/orders-db.yaml:12  replicas: 1
                   fix       Run a standby with automatic failover.
                   accept    spof risk accept 01234567 --owner WHO --reason WHY --until DATE
                             spof explain 01234567

            Coverage 83%: 1 endpoint unresolved, 0 values unknown, 1 input not read

            """,
            text
        );
    }

    /// <summary>An image that only one component runs is not a common-cause failure.</summary>
    [Theory]
    [InlineData(new[] { "web" }, false)]
    [InlineData(new[] { "web", "admin" }, true)]
    public void The_common_cause_heading_appears_only_if_there_are_common_cause_failures(string[] takesDown, bool isTold)
    {
        var loss = new CommonCauseFailure
        {
            Cause = CommonFailureCause.BadDeployment,
            NodeId = "image:web",
            Name = "web:1",
            TakesDown = [.. takesDown],
            Stops = ["k8s:shop/Ingress/web#/checkout"],
        };
        var text = Write(
            Sample.CreateAssessment() with
            {
                Targets = [new TargetAssessment { TargetId = "k8s", CommonCauseFailures = [loss] }],
            },
            TextDetail.Detailed
        );
        Assert.Equal(
            isTold,
            text.Contains(
                "Blast radius of shared causes\n       bad deployment web:1: takes down checkout\n\n",
                StringComparison.Ordinal
            )
        );
        Assert.Equal(isTold, text.Contains("Blast radius", StringComparison.Ordinal));
    }

    [Fact]
    public void The_fix_of_a_finding_shows_its_savings()
    {
        const string Node = "k8s:shop/StatefulSet/orders-db";
        var advice = new Advice
        {
            Id = "standby:orders-db",
            Kind = FixKind.Standby,
            NodeId = Node,
            Text = "Add a standby.",
            Caution = "Not on the same host.",
            Effect = new ChangeEffect
            {
                Removes = [Node, "k8s:shop/StatefulSet/queue"],
                Gains = [new AvailabilityGain("k8s:shop/Ingress/web#/checkout", OperationMode.Write, 99.5, 99.95)],
                Worth = 1,
                Cost = 3,
            },
        };
        var assessment = Sample.CreateAssessment(new Finding(Sample.CreateFinding()) { Advice = advice.Id }) with
        {
            Targets = [new TargetAssessment { TargetId = "k8s", Advice = [advice] }],
        };
        Assert.Contains(
            """
                   fix       Run a standby with automatic failover.
                   saves     about 40 hours a year for checkout (standby:orders-db); also resolves
                             k8s:shop/StatefulSet/queue

            """,
            Write(assessment),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_long_list_of_affected_services_ends_with_a_count()
    {
        var services = Enumerable.Range(1, 42).Select(i => new ServiceImpact { ServiceId = $"s{i}", Name = $"s{i}" });
        Assert.Contains(
            "affects   s1, s2, s3, s4, s5, s6, s7, s8, s9, s10 and 32 more\n",
            Write(Sample.CreateAssessment(new Finding(Sample.CreateFinding()) { Services = [.. services] })),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Omitted_items_are_reported_with_the_reason() =>
        Assert.Contains(
            "       skipped   What to change was not asked for.\n",
            Write(
                Sample.CreateAssessment() with
                {
                    Targets =
                    [
                        new TargetAssessment
                        {
                            TargetId = "k8s",
                            SkippedAnalyses = [new SkippedAnalysis(AnalysisSection.Advice, "What to change was not asked for.")],
                        },
                    ],
                }
            ),
            StringComparison.Ordinal
        );

    private static Assessment WithChangedTarget(Assessment assessment, Func<DeploymentTarget, DeploymentTarget> change) =>
        assessment with
        {
            System = assessment.System with { Targets = [change(assessment.System.Targets[0])] },
        };

    [Theory]
    [InlineData(TargetRole.Analyzed, TextDetail.Normal, true)]
    [InlineData(TargetRole.Development, TextDetail.Normal, false)]
    [InlineData(TargetRole.Development, TextDetail.Detailed, true)]
    public void Unreachable_components_are_shown_for_analyzed_targets_and_for_other_targets_only_in_detail(
        TargetRole role,
        TextDetail detail,
        bool isTold
    )
    {
        var text = Write(
            WithChangedTarget(Sample.CreateAssessment(), t => t with { Role = role, Unreached = [t.Components[0].Id] }),
            detail
        );
        Assert.Equal(isTold, text.Contains("No caller found for orders-db\n", StringComparison.Ordinal));
    }

    [Fact]
    public void A_target_without_entry_points_reports_that_nothing_was_analyzed()
    {
        var text = Write(
            WithChangedTarget(Sample.CreateAssessment(), t => t with { EntryPoints = [], Unreached = [t.Components[0].Id] })
        );
        Assert.Contains("No entry point was found. Add one under 'entryPoints' in spof.yml.\n", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(5, null)]
    [InlineData(7, "and 2 more")]
    public void The_first_five_lines_of_the_contents_of_a_domain_are_shown(int lines, string? rest)
    {
        var chain = Enumerable
            .Range(1, lines)
            .Select(i => Sample.CreateEvidence(EvidenceLayer.Manifest, $"deploy/{i}.yaml", 3, "nodeName: h1"));
        var text = Write(
            Sample.CreateAssessment(
                new Finding(Sample.CreateFinding("SPOF7003")) { Class = FailureClass.Host, Chain = [.. chain] }
            )
        );
        Assert.Equal(5, text.Split("nodeName: h1").Length - 1);
        Assert.Equal(rest is not null, text.Contains($"                 {rest ?? "and"}", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("SPOF7001", FailureClass.Instance, "k8s:shop/StatefulSet/db", "deploy/orders-db.yaml:12")]
    [InlineData("SPOF7001", FailureClass.ThirdParty, "host:api.stripe.com", "src/Orders/Program.cs:21")]
    [InlineData("SPOF7001", FailureClass.Instance, "host:db.corp.internal", "src/Orders/Program.cs:21")]
    [InlineData("SPOF4001", null, "code:Orders/CartStore", "src/Orders/Program.cs:21")]
    public void A_finding_on_the_first_screen_points_to_the_line_to_change(
        string rule,
        FailureClass? failureClass,
        string node,
        string place
    )
    {
        var finding = new Finding(Sample.CreateFinding(rule)) { Class = failureClass, NodeId = node };
        Assert.Contains($"\n  {place}  ", Write(Sample.CreateAssessment(finding), TextDetail.Minimal), StringComparison.Ordinal);
    }

    [Fact]
    public void A_project_that_no_workload_runs_is_not_an_endpoint()
    {
        var project = new UnlinkedEndpoint("Tools", "no workload of this target runs the project", "code:Tools", [], []);
        var text = Write(
            WithChangedTarget(Sample.CreateAssessment(), t =>
                t with
                {
                    Unlinked = [project],
                    Coverage = new Coverage(1, 1, 1, 1),
                }
            ),
            TextDetail.Detailed
        );
        Assert.Contains("not deployed  Tools (code:Tools)", text, StringComparison.Ordinal);
        Assert.Contains(": 0 endpoints unresolved", text, StringComparison.Ordinal);
        Assert.DoesNotContain("unresolved  ", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Notes_are_counted_and_shown_only_in_detail()
    {
        var assessment = Sample.CreateAssessment(Sample.CreateFinding("SPOF7005", FindingLevel.Note));
        Assert.Contains("1 note (SPOF7005 1)", Write(assessment), StringComparison.Ordinal);
        Assert.DoesNotContain("NOTE ", Write(assessment), StringComparison.Ordinal);
        Assert.Contains("NOTE ", Write(assessment, TextDetail.Detailed), StringComparison.Ordinal);
    }

    [Fact]
    public void A_note_is_listed_and_does_not_count_as_unread_input()
    {
        var assessment = Sample.CreateAssessment();
        var note = new Gap(new SourcePosition("override.yml", 1), "Compose: not used", GapKind.Note);
        var text = Write(assessment with { System = assessment.System with { Gaps = [note] } }, TextDetail.Detailed);
        Assert.Contains("note        override.yml:1: Compose: not used\n", text, StringComparison.Ordinal);
        Assert.Contains(", 0 inputs not read\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_detailed_report_lists_unlinked_addresses_unread_inputs_and_assumptions()
    {
        var text = string.Join(
            ' ',
            Write(Sample.CreateAssessment(), TextDetail.Detailed).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        );
        Assert.Contains(
            "ordrs-db (code:Orders): nothing answers to the name; similar: k8s:shop/StatefulSet/orders-db",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains("deploy/broken.yaml:3: The document is broken", text, StringComparison.Ordinal);
        Assert.Contains("assumed", text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_finding_names_its_target_only_if_several_targets_are_analyzed()
    {
        var one = Sample.CreateAssessment();
        var two = one with
        {
            System = one.System with { Targets = [one.System.Targets[0], one.System.Targets[0] with { Id = "k8s:blog" }] },
        };
        Assert.DoesNotContain("  in k8s", Write(one), StringComparison.Ordinal);
        Assert.Contains("ERROR  orders-db  (PostgreSQL, 1 instance)  in k8s  ", Write(two), StringComparison.Ordinal);
    }

    [Fact]
    public void An_accepted_risk_still_affects_the_entry_point_but_is_not_a_finding()
    {
        var accepted = new Finding(Sample.CreateFinding())
        {
            Acceptance = new Acceptance(
                AcceptanceState.Accepted,
                "team",
                "planned",
                new DateOnly(2027, 3, 31),
                null,
                new SourcePosition(".spof/risks.yml", 1)
            ),
        };
        var text = Write(Sample.CreateAssessment(accepted, Sample.CreateFinding(level: FindingLevel.None)));
        Assert.Contains("  checkout   service  requires orders-db (accepted)\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("ERROR", text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unmatched_setting_is_always_shown_and_does_not_count_as_unread_input()
    {
        var assessment = Sample.CreateAssessment();
        var remark = new SettingRemark(new SourcePosition("spof.yml", 3), "'nodes' match 'x' matches nothing");
        var text = Write(assessment with { System = assessment.System with { Gaps = [], Remarks = [remark] } });
        Assert.Contains("WARN   spof.yml:3  'nodes' match 'x' matches nothing\n", text, StringComparison.Ordinal);
        Assert.Contains(" 0 inputs not read", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_same_gap_in_many_locations_is_reported_once()
    {
        var assessment = Sample.CreateAssessment();
        Gap Chart(string path) => new(new SourcePosition(path, 1), "Helm chart, not rendered");
        var text = Write(
            assessment with
            {
                System = assessment.System with { Gaps = [Chart("a"), Chart("b")] },
            },
            TextDetail.Detailed
        );
        Assert.Contains("not read    Helm chart, not rendered, 2 times: a:1, b:1\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_first_broken_input_is_named_and_the_rest_counted()
    {
        var assessment = Sample.CreateAssessment();
        string With(int errors) =>
            Write(
                assessment with
                {
                    System = assessment.System with
                    {
                        Gaps =
                        [
                            .. Enumerable
                                .Range(1, errors)
                                .Select(line => new Gap(
                                    new SourcePosition("compose.yaml", line),
                                    "YAML: syntax error",
                                    GapKind.Error
                                )),
                            new Gap(new SourcePosition("main.tf", 1), "Terraform is not read"),
                        ],
                    },
                }
            );

        Assert.Contains("\nInvalid input: compose.yaml:1: YAML: syntax error\n", With(1), StringComparison.Ordinal);
        Assert.Contains("Invalid input: compose.yaml:1 (and 6 more): YAML: syntax error\n", With(7), StringComparison.Ordinal);
        Assert.DoesNotContain("Invalid input", With(0), StringComparison.Ordinal);
    }

    [Fact]
    public void The_detailed_report_lists_the_unknowns_of_the_manifests()
    {
        var assessment = Sample.CreateAssessment();
        var target = assessment.System.Targets[0] with
        {
            Unknowns =
            [
                new UnknownFact("k8s:shop/Service/db", "no workload carries the labels", new SourcePosition("db.yaml", 4)),
            ],
        };
        var text = Write(assessment with { System = assessment.System with { Targets = [target] } }, TextDetail.Detailed);
        Assert.Contains(
            "unknown     k8s:shop/Service/db: no workload carries the labels (db.yaml:4)\n",
            text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Quiet_prints_nothing_when_there_is_nothing_to_act_on()
    {
        Assert.Equal("", Write(Sample.CreateAssessment() with { Findings = [] }, TextDetail.Quiet));
        Assert.NotEqual("", Write(Sample.CreateAssessment(), TextDetail.Quiet));
    }

    [Fact]
    public void Quiet_treats_an_accepted_finding_as_not_actionable()
    {
        var acceptance = new Acceptance(
            AcceptanceState.Accepted,
            "team",
            "planned",
            new DateOnly(2027, 3, 31),
            null,
            new SourcePosition(".spof/risks.yml", 1)
        );
        Assert.Equal(
            "",
            Write(Sample.CreateAssessment(new Finding(Sample.CreateFinding()) { Acceptance = acceptance }), TextDetail.Quiet)
        );
        Assert.NotEqual(
            "",
            Write(
                Sample.CreateAssessment(
                    new Finding(Sample.CreateFinding()) { Acceptance = acceptance with { State = AcceptanceState.Grace } }
                ),
                TextDetail.Quiet
            )
        );
    }

    [Fact]
    public void Scanned_text_cannot_inject_terminal_control_sequences()
    {
        var hostile = new Finding(Sample.CreateFinding(name: "db\u001b]0;x\u0007\r\nERROR fake"))
        {
            Chain = [Sample.CreateEvidence(EvidenceLayer.Manifest, "a\u001b[2J.yaml", 1, "x\u202Ey")],
        };
        var text = Write(Sample.CreateAssessment(hostile), TextDetail.Detailed);
        Assert.DoesNotContain(text, c => c is '\u001b' or '\u0007' or '\r' or '\u202E');
        Assert.DoesNotContain("\nERROR fake", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_detailed_report_shows_how_projects_were_loaded_and_how_much_was_resolved()
    {
        var text = string.Join(
            ' ',
            Write(Sample.CreateAssessmentWithProjects(), TextDetail.Detailed)
                .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        );

        Assert.Contains(
            "C# 1 project by --exact, 1 project from source (1 because the SDK cannot evaluate the project), 20 files; 9 calls that may be remote: 7 bound, 1 matched by name, 1 unresolved; 9 of 10 endpoints resolved; packages: 1 from bundled reference assemblies, 1 not found",
            text,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "may be remote",
            Write(Sample.CreateAssessmentWithProjects(), TextDetail.Normal),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("may be remote", Write(Sample.CreateAssessment(), TextDetail.Detailed), StringComparison.Ordinal);
    }
}
