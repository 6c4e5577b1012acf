using Spof.Model;

namespace Spof.Reporting.Tests.Text;

public sealed class AvailabilityTableTests
{
    private const string Checkout = "k8s:shop/Ingress/web#/checkout";
    private const string Catalogue = "k8s:shop/Ingress/web#/catalogue";

    [Fact]
    public void Each_service_has_one_line_with_its_worse_mode()
    {
        Assert.Contains(
            """
            Availability, estimated for the worst route of each service (component failures only)
              checkout (write)         down about 40 hours a year, mostly orders-db; SLO 99.95% missed
              catalogue                down about 10 minutes a year, mostly zone a
              Figures: 1 from spof.yml, 1 published, 1 assumed: spof scan -v detailed


            """,
            Write(TextDetail.Normal),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void The_detailed_table_separates_reads_and_writes_and_shows_the_source_of_each_figure()
    {
        var text = Write(TextDetail.Detailed);
        Assert.Contains("  checkout (read)             99.91%", text, StringComparison.Ordinal);
        Assert.Contains("       mostly orders-db about 40 hours, zone a about 50 minutes\n", text, StringComparison.Ordinal);
        Assert.Contains(
            "       assumed   a zone: 99.99% (99.9 to 100); no source; for domain:zone/a\n",
            text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_estimate_based_only_on_configured_figures_shows_its_numbers()
    {
        var assessment = CreateEstimatedAssessment();
        var answer = assessment.Targets[0].Availability!;
        Assert.Contains(
            "  checkout (write)         99.49%, down 44 hours a year, mostly orders-db; SLO 99.95% missed\n",
            Write(
                TextDetail.Normal,
                WithAvailability(
                    assessment,
                    answer with
                    {
                        EntryPoints = [.. answer.EntryPoints.Select(e => e with { IsStated = true })],
                    }
                )
            ),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void No_figure_is_shown_if_no_known_component_can_fail()
    {
        var assessment = CreateEstimatedAssessment();
        var answer = assessment.Targets[0].Availability!;
        Assert.Contains(
            "  catalogue                not computed: none of its dependencies is known\n",
            Write(
                TextDetail.Normal,
                WithAvailability(
                    assessment,
                    answer with
                    {
                        EntryPoints =
                        [
                            .. answer.EntryPoints.Select(e => e.EntryPointId == Catalogue ? e with { Percent = 100 } : e),
                        ],
                    }
                )
            ),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_failed_estimate_shows_its_reason_and_the_table_is_omitted_without_estimates()
    {
        var assessment = CreateEstimatedAssessment();
        EntryPointAvailability none = new()
        {
            EntryPointId = Checkout,
            Mode = OperationMode.Read,
            InexactReason = "a cycle is too large",
        };
        var answer = assessment.Targets[0].Availability!;
        Assert.Contains(
            "  checkout                 not computed: a cycle is too large\n",
            Write(
                TextDetail.Normal,
                WithAvailability(
                    assessment,
                    answer with
                    {
                        EntryPoints = [none, .. answer.EntryPoints.Where(e => e.EntryPointId == Catalogue)],
                    }
                )
            ),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "Availability",
            Write(TextDetail.Normal, WithAvailability(assessment, answer with { EntryPoints = [none] })),
            StringComparison.Ordinal
        );
    }

    private static string Write(TextDetail detail, Assessment? assessment = null)
    {
        using var output = new StringWriter { NewLine = "\n" };
        new TextReport(output, assessment ?? CreateEstimatedAssessment(), detail).Write();
        return output.ToString();
    }

    private static Assessment WithAvailability(Assessment assessment, AvailabilityAssessment answer) =>
        assessment with
        {
            Targets = [new TargetAssessment { TargetId = "k8s", Availability = answer }],
        };

    private static Assessment CreateEstimatedAssessment()
    {
        var assessment = Sample.CreateAssessment();
        var target = assessment.System.Targets[0];
        assessment = assessment with
        {
            System = assessment.System with
            {
                Targets =
                [
                    target with
                    {
                        Domains = [new FailureDomain("domain:zone/a", FailureDomainKind.Zone, "a", null, [])],
                        EntryPoints = [target.EntryPoints[0] with { Target = 99.95 }, target.EntryPoints[1]],
                    },
                ],
            },
        };
        var db = CreateShare(FailureClass.Instance, target.Components[0].Id, 2628);
        var zone = CreateShare(FailureClass.Zone, "domain:zone/a", 52.56);
        return WithAvailability(
            assessment,
            new AvailabilityAssessment
            {
                EntryPoints =
                [
                    CreateEstimate(Checkout, OperationMode.Read, 99.91, 99.2, 99.99, db, zone),
                    CreateEstimate(Checkout, OperationMode.Write, 99.494, 99.1, 99.89, db, zone),
                    CreateEstimate(Catalogue, OperationMode.Read, 99.9978, 99.9, 100, zone),
                    CreateEstimate(Catalogue, OperationMode.Write, 99.9978, 99.9, 100, zone),
                ],
                Figures =
                [
                    new AvailabilityFigure("orders-db", 99.5, 99.5, 99.5, FigureGrade.Stated, "spof.yml:4", [db.NodeId]),
                    new AvailabilityFigure(
                        "one instance",
                        99.5,
                        99.5,
                        99.9,
                        FigureGrade.Secondary,
                        "a data set",
                        ["code:Orders"]
                    ),
                    new AvailabilityFigure("a zone", 99.99, 99.9, 100, FigureGrade.Assumed, "no source", ["domain:zone/a"]),
                ],
            }
        );
    }

    private static AvailabilityShare CreateShare(FailureClass failureClass, string node, double minutes) =>
        new(failureClass, node, minutes, 1, 0.5, 0.5, 100, 2);

    private static EntryPointAvailability CreateEstimate(
        string id,
        OperationMode mode,
        double percent,
        double low,
        double high,
        params AvailabilityShare[] shares
    ) =>
        new()
        {
            EntryPointId = id,
            Mode = mode,
            Percent = percent,
            LowestPercent = low,
            HighestPercent = high,
            Shares = [.. shares],
        };
}
