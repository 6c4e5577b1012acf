using Spof.Model;

namespace Spof.Analysis.Tests.Findings;

/// <summary>Each finding says what decided its level.</summary>
public sealed class LevelReasonTests
{
    private static Finding Database(int tier = 0, Certainty how = Certainty.Declared, Phase phase = Phase.Request) =>
        new SystemBuilder()
            .Component("web", 3)
            .Component("db", kind: ComponentKind.Database)
            .Needs("web", "db", phase: phase, how: how)
            .Entry("web", tier)
            .Analyse()
            .Findings.Single();

    [Theory]
    [InlineData(0, Certainty.Declared, Phase.Request, FindingLevel.Error, "it certainly takes down an entry point of tier 0")]
    [InlineData(1, Certainty.Declared, Phase.Request, FindingLevel.Error, "it certainly takes down an entry point of tier 1")]
    [InlineData(2, Certainty.Declared, Phase.Request, FindingLevel.Warning, "not an error, because the entry point has tier 2")]
    [InlineData(0, Certainty.Declared, Phase.Startup, FindingLevel.Warning, "not an error, because it only blocks startup")]
    [InlineData(0, Certainty.Inferred, Phase.Request, FindingLevel.Warning, "not an error, because the confidence is medium")]
    [InlineData(
        2,
        Certainty.Inferred,
        Phase.Request,
        FindingLevel.Warning,
        "not an error, because the entry point has tier 2 and the confidence is medium"
    )]
    [InlineData(3, Certainty.Declared, Phase.Request, FindingLevel.Note, "the entry point has tier 3, the least critical")]
    public void A_single_point_of_failure_says_what_it_lacks_for_an_error(
        int tier,
        Certainty how,
        Phase phase,
        FindingLevel level,
        string reason
    )
    {
        var finding = Database(tier, how, phase);
        Assert.Equal((level, reason), (finding.Level, finding.LevelReason));
    }

    [Fact]
    public void Of_several_entry_points_the_one_that_decides_is_named()
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .Component("admin", 3)
            .Component("db")
            .Needs("web", "db")
            .Needs("admin", "db")
            .Entry("admin", 3)
            .Entry("web", 1)
            .Analyse()
            .Findings.Single();
        Assert.Equal("it certainly takes down an entry point of tier 1 (entry point 'web')", finding.LevelReason);
    }

    [Fact]
    public void What_depends_on_something_unknown_says_so()
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .Component("db", 3, style: ReplicationStyle.Unknown)
            .Needs("web", "db")
            .Entry("web")
            .Analyse()
            .Findings.First(f => f.RuleId == "SPOF7001");
        Assert.Equal((FindingLevel.Note, "the outage depends on an unknown value"), (finding.Level, finding.LevelReason));
    }

    [Theory]
    [InlineData(0, FindingLevel.Warning, "a host failure is at most a warning, and this one takes down an entry point of tier 0")]
    [InlineData(2, FindingLevel.Note, "a host failure that takes down an entry point of tier 2 is a note")]
    public void A_host_is_no_error(int tier, FindingLevel level, string reason)
    {
        var onOne = new Placement { Kind = DomainKind.Host, Shares = [new DomainShare("domain:host/h1", 2)] };
        var finding = new SystemBuilder()
            .Component("web", 2, placements: onOne)
            .Entry("web", tier)
            .Analyse()
            .Findings.Single(f => f.RuleId == "SPOF7003");
        Assert.Equal((level, reason), (finding.Level, finding.LevelReason));
    }

    [Theory]
    [InlineData(
        0,
        FindingLevel.Warning,
        "a double failure is at most a warning, and this one takes down an entry point of tier 0"
    )]
    [InlineData(1, FindingLevel.Note, "a double failure that takes down an entry point of tier 1 is a note")]
    public void A_pair_is_no_error(int tier, FindingLevel level, string reason)
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .ThirdParty("a.example.com")
            .ThirdParty("b.example.com")
            .NeedsOf(1, "web", "host:a.example.com", "host:b.example.com")
            .Entry("web", tier)
            .Analyse()
            .Findings.Single(f => f.RuleId == "SPOF7002");
        Assert.Equal((level, reason), (finding.Level, finding.LevelReason));
    }
}
