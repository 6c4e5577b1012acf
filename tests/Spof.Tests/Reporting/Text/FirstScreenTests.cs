using Spof.Analysis.Ranking;
using Spof.Model;

namespace Spof.Reporting.Tests.Text;

public sealed class FirstScreenTests
{
    private static string Write(Assessment assessment, TerminalStyle? screen = null)
    {
        using var output = new StringWriter { NewLine = "\n" };
        new ScanSummaryReport(
            output,
            FailureModeRanking.Apply(assessment),
            screen ?? TerminalStyle.Plain,
            FollowUpCommands.Default
        ).Write();
        return output.ToString();
    }

    private static Assessment WithoutUnknowns(Assessment assessment) =>
        WithChangedTarget(assessment with { System = assessment.System with { Gaps = [] } }, t =>
            t with
            {
                Unlinked = [],
                Coverage = new Coverage(4, 4, 4, 4),
            }
        );

    private static Assessment WithChangedTarget(Assessment assessment, Func<DeploymentTarget, DeploymentTarget> change) =>
        assessment with
        {
            System = assessment.System with { Targets = [.. assessment.System.Targets.Select(change)] },
        };

    [Fact]
    public void The_first_screen_shows_the_result_the_risks_and_next_commands_in_order() =>
        Assert.Equal(
            """
            shop: 1 risk (Kubernetes)

            ✖ 'PostgreSQL (orders-db)' runs 1 instance. If it fails, checkout is down.  SPOF7001
              deploy/orders-db.yaml:12  replicas: 1
              Fix: run a standby with automatic failover.

            If this is down         Users lose         Redundancy
            PostgreSQL (orders-db)  calls to checkout  1 instance

            Preview edits with 'spof fix', or the details with 'spof explain orders-db'.

            """,
            Write(WithoutUnknowns(Sample.CreateAssessment()))
        );

    [Fact]
    public void An_outage_that_rests_on_several_assumptions_is_possible_and_no_all_clear()
    {
        var finding = new Finding(Sample.CreateFinding(level: FindingLevel.Note)) { Basis = PremiseBasis.Unknown };

        var screen = Write(WithoutUnknowns(Sample.CreateAssessment(finding)));

        Assert.StartsWith("shop: no confirmed single point of failure, 1 question (", screen, StringComparison.Ordinal);
    }

    [Fact]
    public void No_service_gets_an_all_clear_when_an_unread_format_deploys_the_system()
    {
        var assessment = WithChangedTarget(WithoutUnknowns(Sample.CreateAssessment()), t => t with { Kind = TargetKind.Code });
        var unread = new Gap(new SourcePosition("infra", 1), "not read by this version: Terraform")
        {
            Deploys = "Terraform",
            Files = 14,
        };
        var text = Write(assessment with { System = assessment.System with { Gaps = [unread] } });
        Assert.StartsWith("shop: inconclusive, ", text, StringComparison.Ordinal);
        Assert.Contains("\nNot read: Terraform in infra, which deploys this system\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("no single point of failure", text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_service_with_an_unresolved_call_gets_no_all_clear()
    {
        var call = new UnlinkedEndpoint(
            "prices",
            UnlinkedEndpoint.UnknownHostReason,
            Sample.CreateWorkload("catalogue").Id,
            [],
            []
        );
        var text = Write(WithChangedTarget(WithoutUnknowns(Sample.CreateAssessment()), t => t with { Unlinked = [call] }));
        Assert.Contains("1 more: 'spof routes'", text, StringComparison.Ordinal);
        Assert.DoesNotContain("no single point of failure", text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_accepted_single_point_of_failure_prevents_an_all_clear()
    {
        var acceptance = new Acceptance(
            AcceptanceState.Accepted,
            "team",
            "planned",
            new DateOnly(2027, 3, 31),
            null,
            new SourcePosition(".spof/risks.yml", 1)
        );
        var assessment = WithoutUnknowns(
            Sample.CreateAssessment(new Finding(Sample.CreateFinding()) { Acceptance = acceptance })
        );
        Assert.StartsWith("shop: 1 accepted single point of failure (", Write(assessment), StringComparison.Ordinal);
        Assert.StartsWith(
            "shop: no single point of failure (",
            Write(assessment with { Findings = [] }),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(80)]
    [InlineData(60)]
    public void The_first_screen_fits_the_terminal_width(int width)
    {
        Finding[] findings =
        [
            .. Enumerable
                .Range(1, 7)
                .Select(i => new Finding(Sample.CreateFinding(name: $"orders-db-{i}"))
                {
                    Fix = "Add a standby with automatic failover, and a connection string that follows it.",
                }),
        ];
        var text = Write(WithoutUnknowns(Sample.CreateAssessment(findings)), new TerminalStyle(width, HasColor: false));
        Assert.All(text.Split('\n'), line => Assert.True(line.Length <= width, line));
        Assert.Matches(@"  deploy/orders-db.yaml:12\s", text);
        Assert.DoesNotContain('…', text);
    }

    [Fact]
    public void Findings_of_one_kind_share_a_block_before_another_kind_is_cut()
    {
        var settings = Enumerable.Range(1, 12).Select(i => CreateSetting("SPOF7017", i));

        var text = Write(WithoutUnknowns(Sample.CreateAssessment([.. settings, CreateSetting("SPOF7009", 13)])));

        Assert.StartsWith("shop: 2 risks", text, StringComparison.Ordinal);
        Assert.Contains("  Also: 'web-2', 'web-3' and 9 more.", text, StringComparison.Ordinal);
        Assert.Contains("! Problem 13.  SPOF7009", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_more_than_six_kinds_a_warning_is_cut_and_named()
    {
        var warnings = Enumerable.Range(11, 6).Select(i => CreateSetting($"SPOF70{i}", i));
        var error = new Finding(CreateSetting("SPOF7060", 21)) { Level = FindingLevel.Error };

        var text = Write(WithoutUnknowns(Sample.CreateAssessment([.. warnings, error])));

        Assert.Equal((5, 1), (text.Count('!'), text.Count('✖')));
        Assert.Matches(@"\n1 more risk: 'web-\d+' \(SPOF70\d\d\)", text);
    }

    private static Finding CreateSetting(string rule, int number) =>
        new Finding(Sample.CreateFinding(rule, FindingLevel.Warning, $"web-{number}", $"Problem {number}."))
        {
            Class = null,
            Fix = $"Change setting {number}.",
            Fingerprint = $"{number:x16}",
        };

    [Fact]
    public void Two_lines_are_about_the_scan_however_many_gaps_it_has()
    {
        var assessment = Sample.CreateAssessment();
        var gaps = assessment.System.Gaps.Add(new(new("infra/main.tf", 1), "not read") { Deploys = "Terraform" });
        var remark = new SettingRemark(new("spof.yml", 3), "'gone' matches nothing", IsError: true);

        var text = Write(assessment with { System = assessment.System with { Gaps = gaps, Remarks = [remark, remark] } });

        Assert.EndsWith(
            """


            spof.yml:3: 'gone' matches nothing
            Preview edits with 'spof fix'. 1 other setting does not apply; see 'spof doctor'.

            """,
            text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Colors_convey_no_information_beyond_the_text()
    {
        var plain = Write(WithoutUnknowns(Sample.CreateAssessment()));
        var coloured = Write(
            WithoutUnknowns(Sample.CreateAssessment()),
            new TerminalStyle(TerminalStyle.Plain.Width, HasColor: true)
        );
        Assert.NotEqual(plain, coloured);
        Assert.Equal(plain, System.Text.RegularExpressions.Regex.Replace(coloured, "\e\\[[0-9]+m", ""));
        Assert.DoesNotContain('\e', plain);
    }
}
