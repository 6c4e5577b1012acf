using Spof.Model;

namespace Spof.Reporting.Tests.Text;

public sealed class FirstScreenTests
{
    private static string Write(Assessment assessment, Screen? screen = null)
    {
        using var output = new StringWriter { NewLine = "\n" };
        new FirstScreen(output, assessment, screen ?? Screen.None, NextCommands.Default).Write();
        return output.ToString();
    }

    private static Assessment Known(Assessment assessment) =>
        With(assessment with { System = assessment.System with { Gaps = [] } }, t =>
            t with
            {
                Unlinked = [],
                Coverage = new Coverage(4, 4, 4, 4),
            }
        );

    private static Assessment With(Assessment assessment, Func<DeploymentTarget, DeploymentTarget> change) =>
        assessment with
        {
            System = assessment.System with { Targets = [.. assessment.System.Targets.Select(change)] },
        };

    [Fact]
    public void It_says_what_stops_first_then_where_and_what_to_do_then_what_to_ask_next() =>
        Assert.Equal(
            """
            shop, as Kubernetes deploys it   0 projects, 1 manifest, all read and linked

              checkout   stops without its one instance
              catalogue  survives the loss of any one part

            ✖ orders-db  PostgreSQL, 1 instance  deploy/orders-db.yaml:12  run a standby with automatic failover

            spof explain orders-db · spof fail orders-db · spof scan -v normal

            """,
            Write(Known(Sample.Assessment()))
        );

    [Fact]
    public void Nothing_is_called_surviving_where_an_unread_format_deploys_the_system()
    {
        var assessment = With(Known(Sample.Assessment()), t => t with { Kind = TargetKind.Code });
        var unread = new Gap(new SourcePosition("infra", 1), "not read by this version: Terraform")
        {
            Deploys = "Terraform",
            Files = 14,
        };
        var text = Write(assessment with { System = assessment.System with { Gaps = [unread] } });
        Assert.Contains(
            ", 36 % known: no verdict\n\n  Terraform deploys this system (infra, 14 files), and this version does not read it.\n  What mends it: spof doctor\n",
            text,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("survives", text, StringComparison.Ordinal);
        Assert.Contains("checkout  stops without", text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_entry_point_whose_losses_were_not_tried_out_is_called_so()
    {
        var assessment = Known(Sample.Assessment());
        Assert.Contains("catalogue  was not judged\n", Write(assessment with { Targets = [] }), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(80)]
    [InlineData(60)]
    public void It_keeps_to_the_width_of_the_terminal(int width)
    {
        Finding[] findings =
        [
            .. Enumerable
                .Range(1, 7)
                .Select(i =>
                    Sample.Finding(name: $"orders-db-{i}") with
                    {
                        Fix = "Add a standby with automatic failover, and a connection string that follows it.",
                    }
                ),
        ];
        var text = Write(Known(Sample.Assessment(findings)), new Screen(width, HasColour: false));
        Assert.All(text.Split('\n'), line => Assert.True(line.Length <= width, line));
        Assert.Contains("/orders-db.yaml:12  add a standby", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_many_findings_the_last_share_a_line_so_that_all_fits_on_one_screen()
    {
        Finding[] findings = [.. Enumerable.Range(1, 60).Select(i => Sample.Finding(name: $"db-{i}"))];
        var text = Write(Known(Sample.Assessment(findings)));
        Assert.True(text.Split('\n').Length <= 25, text);
        Assert.Contains(" more: db-", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Entry_points_that_stop_with_the_same_share_a_line_where_there_are_many()
    {
        var assessment = Known(Sample.Assessment());
        var entries = Enumerable
            .Range(1, 40)
            .Select(i => new EntryPoint
            {
                Id = $"route-{i}",
                Name = $"route-{i}",
                Kind = EntryPointKind.Ingress,
                ComponentId = "web",
            });
        var answers = Enumerable
            .Range(1, 40)
            .Select(i => new EntryPointAssessment
            {
                EntryPointId = $"route-{i}",
                Mode = Mode.Read,
                CutSets =
                    i % 2 == 0
                        ? []
                        :
                        [
                            new CutSet(
                                [new FailureEvent(FailureClass.Instance, "k8s:shop/StatefulSet/orders-db")],
                                Verdict.Certain,
                                [],
                                []
                            ),
                        ],
            });
        var text = Write(
            With(assessment, t => t with { EntryPoints = [.. entries] }) with
            {
                Targets = [new TargetAssessment { TargetId = "k8s", EntryPoints = [.. answers] }],
            }
        );
        Assert.Contains(
            "  route-1 and 19 more  stops reading, without orders-db\n  route-2 and 19 more  survives the loss of any one part\n",
            text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Colours_add_nothing_that_the_words_do_not_say()
    {
        var plain = Write(Known(Sample.Assessment()));
        var coloured = Write(Known(Sample.Assessment()), new Screen(Screen.None.Width, HasColour: true));
        Assert.NotEqual(plain, coloured);
        Assert.Equal(plain, System.Text.RegularExpressions.Regex.Replace(coloured, "\e\\[[0-9]+m", ""));
        Assert.DoesNotContain('\e', plain);
    }
}
