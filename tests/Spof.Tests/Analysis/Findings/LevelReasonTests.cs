using Spof.Model;

namespace Spof.Analysis.Tests.Findings;

/// <summary>Tests that each finding gives the reason for its severity.</summary>
public sealed class LevelReasonTests
{
    private static Finding GetDatabaseFinding(
        int tier = 0,
        PremiseBasis basis = PremiseBasis.Read,
        UsagePhases phase = UsagePhases.Request
    ) =>
        new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("db", kind: ComponentKind.Database)
            .AddDependency("web", "db", phase: phase, basis: basis)
            .AddEntryPoint("web", tier)
            .Analyze()
            .Findings.Single();

    [Theory]
    [InlineData(
        0,
        PremiseBasis.Read,
        UsagePhases.Request,
        FindingLevel.Error,
        "one failure takes down an entry point; 'web' is critical for users (tier 0)"
    )]
    [InlineData(
        1,
        PremiseBasis.Read,
        UsagePhases.Request,
        FindingLevel.Error,
        "one failure takes down an entry point; 'web' is critical for users (tier 1)"
    )]
    [InlineData(
        2,
        PremiseBasis.Read,
        UsagePhases.Request,
        FindingLevel.Warning,
        "one failure takes down an entry point; 'web' is not critical for users (tier 2)"
    )]
    [InlineData(
        0,
        PremiseBasis.Read,
        UsagePhases.Startup,
        FindingLevel.Warning,
        "it blocks startup; 'web' is critical for users (tier 0)"
    )]
    [InlineData(
        0,
        PremiseBasis.Guessed,
        UsagePhases.Request,
        FindingLevel.Warning,
        "one failure takes down an entry point; a premise is guessed; 'web' is critical for users (tier 0)"
    )]
    [InlineData(
        2,
        PremiseBasis.Guessed,
        UsagePhases.Request,
        FindingLevel.Warning,
        "one failure takes down an entry point; a premise is guessed; 'web' is not critical for users (tier 2)"
    )]
    [InlineData(
        3,
        PremiseBasis.Read,
        UsagePhases.Request,
        FindingLevel.Note,
        "one failure takes down an entry point; 'web' is not critical for users (tier 3)"
    )]
    public void A_single_point_of_failure_explains_why_it_is_not_an_error(
        int tier,
        PremiseBasis basis,
        UsagePhases phase,
        FindingLevel level,
        string reason
    )
    {
        var finding = GetDatabaseFinding(tier, basis, phase);
        Assert.Equal((level, reason), (finding.Level, string.Join("; ", finding.LevelReasons)));
    }

    [Fact]
    public void The_entry_point_that_determines_the_severity_is_named()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("admin", 3)
            .AddComponent("db")
            .AddDependency("web", "db")
            .AddDependency("admin", "db")
            .AddEntryPoint("admin", 3)
            .AddEntryPoint("web", 1)
            .Analyze()
            .Findings.Single();
        Assert.Equal(
            "one failure takes down an entry point; 'web' is critical for users (tier 1)",
            string.Join("; ", finding.LevelReasons)
        );
    }

    [Fact]
    public void A_severity_that_depends_on_an_unknown_reports_that_reason()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("db", 3, style: ReplicationStyle.Unknown)
            .AddDependency("web", "db")
            .AddEntryPoint("web")
            .Analyze()
            .Findings.First(f => f.RuleId == "SPOF7001");
        Assert.Equal((FindingLevel.Note, "a premise is unknown"), (finding.Level, finding.LevelReasons[1]));
    }

    [Theory]
    [InlineData(
        0,
        FindingLevel.Warning,
        "the failure of a host or zone takes down an entry point; 'web' is critical for users (tier 0)"
    )]
    [InlineData(
        2,
        FindingLevel.Note,
        "the failure of a host or zone takes down an entry point; 'web' is not critical for users (tier 2)"
    )]
    public void A_host_failure_is_not_an_error(int tier, FindingLevel level, string reason)
    {
        var onOne = new Placement { Kind = FailureDomainKind.Host, Shares = [new DomainShare("domain:host/h1", 2)] };
        var finding = new SystemBuilder()
            .AddComponent("web", 2, placements: onOne)
            .AddEntryPoint("web", tier)
            .Analyze()
            .Findings.Single(f => f.RuleId == "SPOF7003");
        Assert.Equal((level, reason), (finding.Level, string.Join("; ", finding.LevelReasons)));
    }
}
