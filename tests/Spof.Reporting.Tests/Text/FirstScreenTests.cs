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
    public void The_first_screen_shows_the_result_the_failure_modes_and_next_commands_in_order() =>
        Assert.Equal(
            """
            shop: 1 risk to fix
            Serves users: catalogue, checkout
            Analyzed: Kubernetes, coverage 100%

              If this fails           Users lose         Why          Fix
            ✖ orders-db (PostgreSQL)  calls to checkout  1 instance   run a standby with automatic failover
                deploy/orders-db.yaml:12
            ✓ catalogue               all of catalogue   3 instances
            ✓ checkout                all of checkout    3 instances

            Fix first: orders-db (PostgreSQL). Run a standby with automatic failover.
            Next: spof explain orders-db · spof fail orders-db · spof scan -o report.html

            """,
            Write(WithoutUnknowns(Sample.CreateAssessment()))
        );

    [Fact]
    public void An_outage_that_rests_on_several_assumptions_is_possible_and_no_all_clear()
    {
        var finding = Sample.CreateFinding(level: FindingLevel.Note) with { Basis = PremiseBasis.Unknown };

        var screen = Write(WithoutUnknowns(Sample.CreateAssessment(finding)));

        Assert.StartsWith("shop: no confirmed single point of failure, 1 question\n", screen, StringComparison.Ordinal);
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
        Assert.Contains(
            "coverage 36%. Details: spof doctor\nNot read: Terraform in infra, which deploys this system\n",
            text,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("no single point of failure", text, StringComparison.Ordinal);
        Assert.DoesNotContain('✓', text);
        Assert.Matches("orders-db .* calls to checkout", text);
    }

    [Fact]
    public void A_service_with_an_unresolved_call_gets_no_all_clear()
    {
        var call = new UnlinkedEndpoint("prices", "no such host", Sample.CreateWorkload("catalogue").Id, [], []);
        var text = Write(WithChangedTarget(WithoutUnknowns(Sample.CreateAssessment()), t => t with { Unlinked = [call] }));
        Assert.Matches(@"\? prices +maybe calls to catalogue", text);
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
        var assessment = WithoutUnknowns(Sample.CreateAssessment(Sample.CreateFinding() with { Acceptance = acceptance }));
        Assert.StartsWith("shop: 1 accepted single point of failure\n", Write(assessment), StringComparison.Ordinal);
        Assert.StartsWith(
            "shop: no single point of failure\n",
            Write(assessment with { Findings = [] }),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(new[] { OperationMode.Read, OperationMode.Write }, "  calls to checkout")]
    [InlineData(new[] { OperationMode.Write }, "calls to checkout (writes)")]
    public void The_impact_names_the_operations_that_fail(OperationMode[] modes, string impact) =>
        Assert.Contains(
            impact,
            Write(Sample.CreateAssessment(Sample.CreateFinding() with { Modes = [.. modes] })),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(80)]
    [InlineData(60)]
    public void The_first_screen_fits_the_terminal_width(int width)
    {
        Finding[] findings =
        [
            .. Enumerable
                .Range(1, 7)
                .Select(i =>
                    Sample.CreateFinding(name: $"orders-db-{i}") with
                    {
                        Fix = "Add a standby with automatic failover, and a connection string that follows it.",
                    }
                ),
        ];
        var text = Write(WithoutUnknowns(Sample.CreateAssessment(findings)), new TerminalStyle(width, HasColor: false));
        Assert.All(text.Split('\n'), line => Assert.True(line.Length <= width, line));
        Assert.Matches(@"  deploy/orders-db.yaml:12\s", text);
        Assert.DoesNotContain('…', text);
    }

    [Fact]
    public void The_last_of_many_findings_share_a_line_to_fit_on_one_screen()
    {
        Finding[] findings =
        [
            .. Enumerable
                .Range(1, 60)
                .Select(i => Sample.CreateFinding(name: $"db-{i}") with { NodeId = $"db-{i}", Fingerprint = $"{i:x16}" }),
        ];
        var text = Write(WithoutUnknowns(Sample.CreateAssessment(findings)));
        Assert.True(text.Split('\n').Length <= 25, text);
        Assert.Matches(@"\d+ more: \d+ risks", text);
    }

    [Fact]
    public void Services_that_do_not_fit_are_counted()
    {
        Component[] workloads = [.. Enumerable.Range(1, 40).Select(i => Sample.CreateWorkload($"web-{i}"))];
        var entryPoints = workloads.Select(w => new EntryPoint
        {
            Id = w.Id,
            Name = w.Name,
            Kind = EntryPointKind.Ingress,
            ComponentId = w.Id,
        });
        var assessment = WithChangedTarget(WithoutUnknowns(Sample.CreateAssessment()), t =>
            t with
            {
                Components = [.. t.Components, .. workloads],
                EntryPoints = [.. t.EntryPoints, .. entryPoints],
            }
        );

        var lines = Write(assessment).TrimEnd().Split('\n');

        var shown = lines.Count(line => line.StartsWith('✓'));
        Assert.Equal(24, lines.Length);
        Assert.Contains(lines, line =>
            line.StartsWith($"  {42 - shown} more: {42 - shown} safe (web-", StringComparison.Ordinal)
        );
        Assert.Contains(lines, line => line.StartsWith("✖ orders-db", StringComparison.Ordinal));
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
