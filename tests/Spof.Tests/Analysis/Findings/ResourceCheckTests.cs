using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

/// <summary>Tests the severity of SPOF6002 beside the finding about the same outage.</summary>
public sealed class ResourceCheckTests
{
    [Theory]
    [InlineData(PremiseBasis.Read, 1, FindingLevel.Note)]
    [InlineData(PremiseBasis.Guessed, 1, FindingLevel.Note)]
    [InlineData(PremiseBasis.Read, 2, FindingLevel.Warning)]
    public void Less_evidence_for_an_outage_does_not_turn_its_check_into_a_warning(
        PremiseBasis basis,
        int instances,
        FindingLevel expected
    )
    {
        var store = CreateComponent("store");
        var check = new ConceptCheck("zone", CheckKind.SingleCloudZone, "is in one zone", store.Evidence[0]);
        var system = new SystemBuilder()
            .AddComponent(CreateComponent("web"))
            .AddComponent(CreateComponent("api"))
            .AddComponent(store with { Checks = [check], Instances = Count.FromExact(instances) })
            .AddDependency("web", "api", basis: basis)
            .AddDependency("api", "store", basis: basis)
            .AddEntryPoint("web");

        Assert.Equal(expected, system.Analyze().Findings.Single(finding => finding.RuleId == "SPOF6002").Level);
    }
}
