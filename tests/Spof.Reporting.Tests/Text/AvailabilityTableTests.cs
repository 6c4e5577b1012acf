using Spof.Model;

namespace Spof.Reporting.Tests.Text;

public sealed class AvailabilityTableTests
{
    private const string Checkout = "k8s:shop/Ingress/web#/checkout";
    private const string Catalogue = "k8s:shop/Ingress/web#/catalogue";

    [Fact]
    public void Each_service_has_one_line_with_the_mode_that_is_worse()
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
    public void In_detail_reading_and_writing_are_told_apart_and_each_figure_has_its_source()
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
    public void An_estimate_from_figures_of_the_user_alone_shows_its_numbers()
    {
        var assessment = Estimated();
        var answer = assessment.Targets[0].Availability!;
        Assert.Contains(
            "  checkout (write)         99.49%, down 44 hours a year, mostly orders-db; SLO 99.95% missed\n",
            Write(
                TextDetail.Normal,
                With(assessment, answer with { EntryPoints = [.. answer.EntryPoints.Select(e => e with { IsStated = true })] })
            ),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Where_nothing_is_known_that_can_fail_there_is_no_figure()
    {
        var assessment = Estimated();
        var answer = assessment.Targets[0].Availability!;
        Assert.Contains(
            "  catalogue                not computed: none of its dependencies is known\n",
            Write(
                TextDetail.Normal,
                With(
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
    public void What_could_not_be_computed_says_why_and_without_any_estimate_there_is_no_table()
    {
        var assessment = Estimated();
        EntryPointAvailability none = new()
        {
            EntryPointId = Checkout,
            Mode = Mode.Read,
            WhyNotExact = "a cycle is too large",
        };
        var answer = assessment.Targets[0].Availability!;
        Assert.Contains(
            "  checkout                 not computed: a cycle is too large\n",
            Write(
                TextDetail.Normal,
                With(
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
            Write(TextDetail.Normal, With(assessment, answer with { EntryPoints = [none] })),
            StringComparison.Ordinal
        );
    }

    private static string Write(TextDetail detail, Assessment? assessment = null)
    {
        using var output = new StringWriter { NewLine = "\n" };
        new TextReport(output, assessment ?? Estimated(), detail).Write();
        return output.ToString();
    }

    private static Assessment With(Assessment assessment, AvailabilityAssessment answer) =>
        assessment with
        {
            Targets = [new TargetAssessment { TargetId = "k8s", Availability = answer }],
        };

    private static Assessment Estimated()
    {
        var assessment = Sample.Assessment();
        var target = assessment.System.Targets[0];
        assessment = assessment with
        {
            System = assessment.System with
            {
                Targets =
                [
                    target with
                    {
                        Domains = [new Domain("domain:zone/a", DomainKind.Zone, "a", null, [])],
                        EntryPoints = [target.EntryPoints[0] with { Target = 99.95 }, target.EntryPoints[1]],
                    },
                ],
            },
        };
        var db = Share(FailureClass.Instance, target.Components[0].Id, 2628);
        var zone = Share(FailureClass.Zone, "domain:zone/a", 52.56);
        return With(
            assessment,
            new AvailabilityAssessment
            {
                EntryPoints =
                [
                    Estimate(Checkout, Mode.Read, 99.91, 99.2, 99.99, db, zone),
                    Estimate(Checkout, Mode.Write, 99.494, 99.1, 99.89, db, zone),
                    Estimate(Catalogue, Mode.Read, 99.9978, 99.9, 100, zone),
                    Estimate(Catalogue, Mode.Write, 99.9978, 99.9, 100, zone),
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

    private static AvailabilityShare Share(FailureClass failureClass, string node, double minutes) =>
        new(failureClass, node, minutes, 1, 0.5, 0.5, 100, 2);

    private static EntryPointAvailability Estimate(
        string id,
        Mode mode,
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
