using Spof.Model;

namespace Spof.Reporting.Tests.Editors;

public sealed class EditorProblemListTests
{
    [Theory]
    [InlineData("SpofAnalyzers", EvidenceLayer.Config, false)]
    [InlineData("SpofAnalyzers", EvidenceLayer.Manifest, true)]
    [InlineData("SpofAnalyzers.Annotations", EvidenceLayer.Config, true)]
    public void A_code_finding_is_omitted_only_if_the_analyzer_package_can_show_it(
        string package,
        EvidenceLayer layer,
        bool isListed
    )
    {
        var finding = Sample.CreateFinding("SPOF2002");
        var assessment = Sample.CreateAssessment(
            new Finding(finding)
            {
                TargetId = null,
                Chain = [finding.Chain[0], Sample.CreateEvidence(layer, "settings", 1, "Host=orders-db")],
                Properties = finding.Properties.Add("project", "Orders"),
            }
        );
        var project = new CodeProject
        {
            Id = "Orders",
            AssemblyName = "Orders",
            RootNamespace = "Orders",
            Path = "Orders.csproj",
            Packages = [package],
        };

        var problems = EditorProblemList.ListFindings(
            assessment with
            {
                System = assessment.System with { Projects = [project] },
            }
        );

        Assert.Equal(isListed, !problems.IsEmpty);
    }

    [Fact]
    public void A_finding_in_a_template_prefers_the_line_that_defines_the_value()
    {
        var value = new SourcePosition("values.yaml", 4);
        var template = new SourcePosition("templates/db.yaml", 9) { ValuePosition = value };
        var finding = new Finding(Sample.CreateFinding()) { Chain = [new(EvidenceLayer.Manifest, template, "replicas: 1")] };

        var problem = Assert.Single(EditorProblemList.ListFindings(Sample.CreateAssessment(finding)));

        Assert.Equal([value, template], problem.Positions.Take(2));
    }

    [Fact]
    public void Scanned_text_cannot_add_lines_to_a_message()
    {
        var finding = new Finding(Sample.CreateFinding(message: "one\ntwo"))
        {
            Services =
            [
                new ServiceImpact
                {
                    ServiceId = Sample.Checkout,
                    Name = "checkout",
                    Routes = ["GET /a\nb"],
                },
            ],
        };

        var problem = Assert.Single(EditorProblemList.ListFindings(Sample.CreateAssessment(finding)));

        Assert.Equal("one·two\nTakes down:\n  checkout: GET /a·b", problem.Message);
    }
}
