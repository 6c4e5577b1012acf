using System.Collections.Immutable;
using Spof.Analysis.Findings;
using Spof.Analysis.Severity;
using Spof.Model;

namespace Spof.Analysis.Tests.Findings;

/// <summary>Tests the steps in the section "Severity" of <c>docs/analysis.md</c>.</summary>
public sealed class SeverityPolicyTests
{
    private const string DefaultReason = "this is the default severity of the rule";

    private static readonly SystemModel Shop = new SystemBuilder().AddComponent("web").AddEntryPoint("web").Build();
    private static readonly EntryPoint Web = Shop.Targets[0].EntryPoints[0];
    private static readonly SeverityFacts Outage = new(FindingEffect.Outage) { EntryPoint = Web };

    private static readonly Finding SystemError = new()
    {
        RuleId = "SPOF7001",
        Level = FindingLevel.Error,
        Message = "Losing 'db' stops 'web'.",
        NodeId = "db",
        NodeName = "db",
        Basis = PremiseBasis.Read,
        Verdict = OutageCertainty.Certain,
        Fingerprint = "0123456789abcdef",
    };

    private static readonly CodeFinding CodeWarning = new(
        "SPOF4003",
        FindingLevel.Warning,
        "Sessions are kept in memory.",
        "Use a shared store.",
        "code:Web/Program",
        "code:Web",
        [new(EvidenceLayer.Code, new("Web/Program.cs", 1), "AddSession()")],
        ImmutableSortedDictionary<string, string>.Empty
    );

    [Theory]
    [InlineData(FindingEffect.InconsistentData, FindingLevel.Error, "the data is inconsistent even if nothing fails")]
    [InlineData(FindingEffect.HarmfulChange, FindingLevel.Error, "the change causes an outage or removes redundancy")]
    [InlineData(FindingEffect.RiskyChange, FindingLevel.Warning, "the change relies on a fallback, or has an unknown effect")]
    [InlineData(FindingEffect.Malfunction, FindingLevel.Warning, "the system stops or misses its SLO in normal operation")]
    [InlineData(
        FindingEffect.SpreadingFailure,
        FindingLevel.Warning,
        "a short or partial failure becomes a long or complete one"
    )]
    [InlineData(FindingEffect.RegionOutage, FindingLevel.Note, "it takes the failure of a region")]
    [InlineData(FindingEffect.Weakness, FindingLevel.Note, "it causes no outage by itself")]
    internal void Some_effects_have_their_severity_at_any_tier(FindingEffect effect, FindingLevel level, string reason) =>
        Assert.Equal((level, reason), Decide(effect, tier: 3));

    [Theory]
    [InlineData(FindingEffect.LostWork, 2, "requests or data are lost in normal operation")]
    [InlineData(FindingEffect.BlockedStartup, 2, "it blocks startup")]
    [InlineData(FindingEffect.Overload, 2, "one failure overloads the remaining instances")]
    [InlineData(FindingEffect.DomainOutage, 1, "the failure of a host or zone takes down an entry point")]
    [InlineData(FindingEffect.ReducedAvailability, 1, "it makes outages longer or more frequent")]
    internal void Some_effects_are_warnings_only_up_to_a_tier(FindingEffect effect, int lastTier, string reason)
    {
        var role = lastTier > 1 ? "not critical" : "critical";
        Assert.Equal((FindingLevel.Warning, $"{reason}; 'web' is {role} for users (tier {lastTier})"), Decide(effect, lastTier));
        Assert.Equal(FindingLevel.Note, Decide(effect, lastTier + 1).Level);
    }

    [Fact]
    public void An_outage_with_an_unknown_premise_is_a_note() =>
        AssertNote("a premise is unknown", Outage with { Basis = PremiseBasis.Unknown });

    [Fact]
    public void An_outage_without_a_known_entry_point_is_a_note() =>
        AssertNote("no entry point is known to be affected", Outage with { EntryPoint = null });

    [Fact]
    public void A_guessed_tier_is_stated_as_a_guess()
    {
        var backup = Web with { Name = "backup", Tier = 3, TierBasis = PremiseBasis.Guessed };

        AssertNote("'backup' is not critical for users (tier 3, guessed)", Outage with { EntryPoint = backup });
    }

    [Theory]
    [InlineData(FindingLevel.Warning, null, DefaultReason)]
    [InlineData(FindingLevel.Note, "the store may be replaced", "the store may be replaced")]
    public void A_code_finding_gives_its_caveat_or_its_rule_as_the_reason(FindingLevel level, string? caveat, string reason) =>
        Assert.Equal((level, reason), Decide(CodeWarning with { Level = level, Caveat = caveat }));

    [Theory]
    [InlineData(FindingLevel.Warning, $"{DefaultReason}; only a job uses it")]
    [InlineData(FindingLevel.Note, DefaultReason)]
    public void A_mitigation_applies_to_a_code_warning_but_not_to_a_note(FindingLevel level, string reasons) =>
        Assert.Equal((FindingLevel.Note, reasons), Decide(CodeWarning with { Level = level, Mitigation = "only a job uses it" }));

    [Fact]
    public void A_code_note_is_a_warning_if_several_instances_run_unless_its_severity_is_configured()
    {
        var note = CodeWarning with { Level = FindingLevel.Note, IsReplicated = true };
        var configured = note with { Properties = note.Properties.Add(CodeFinding.ConfiguredSeverityProperty, "true") };

        Assert.Equal((FindingLevel.Warning, "several instances already run"), Decide(note));
        Assert.Equal((FindingLevel.Note, "an .editorconfig or the project sets this severity"), Decide(configured));
    }

    [Theory]
    [InlineData(TargetKind.Compose, false, "Helm", "Helm, which deploys production, was not read")]
    [InlineData(TargetKind.Compose, true, null, "the Compose project is for developers")]
    [InlineData(TargetKind.Aspire, true, null, "the AppHost is not known to be published")]
    public void A_finding_in_a_development_setup_is_a_note_unless_it_is_about_a_third_party(
        TargetKind kind,
        bool isUnpublished,
        string? unreadFormat,
        string reason
    )
    {
        var target = Shop.Targets[0] with { Kind = kind, IsUnpublished = isUnpublished, UnreadProductionFormat = unreadFormat };
        var error = new SeverityDecision(FindingLevel.Error, []);

        var decision = SeverityPolicy.LimitByDeployment(error, target, FailureClass.Instance);

        Assert.Equal((FindingLevel.Note, $"this is a development setup: {reason}"), Describe(decision));
        Assert.Equal(error, SeverityPolicy.LimitByDeployment(error, target, FailureClass.ThirdParty));
    }

    [Theory]
    [InlineData("SPOF7001", FindingLevel.None, "set for SPOF7001 under 'rules' in spof.yml")]
    [InlineData("SPOF7003", FindingLevel.Note, "set for SPOF700* under 'rules' in spof.yml")]
    [InlineData("SPOF7010", FindingLevel.Warning, "set for SPOF7* under 'rules' in spof.yml")]
    [InlineData("SPOF6001", FindingLevel.Error, "")]
    public void The_longest_matching_rule_setting_applies(string rule, FindingLevel level, string reason)
    {
        var finding = SystemAnalyzer.ApplyRuleSettings(
            new Finding(SystemError) { RuleId = rule },
            [new("SPOF700*", FindingLevel.Note), new("SPOF7001", FindingLevel.None), new("SPOF7*", FindingLevel.Warning)]
        );

        Assert.Equal((level, reason), Describe(finding));
    }

    [Theory]
    [InlineData(FindingLevel.Error, FindingLevel.Warning, "not an error for 14 days after its acceptance expired")]
    [InlineData(FindingLevel.Warning, FindingLevel.Warning, "")]
    [InlineData(FindingLevel.Note, FindingLevel.Note, "")]
    public void The_grace_period_changes_only_errors(FindingLevel before, FindingLevel after, string reason)
    {
        var expired = new Acceptance(AcceptanceState.Grace, "ops", "planned", new(2026, 1, 1), null, new("risks.yml", 1));

        var finding = FindingDecider.Decide(new Finding(SystemError) { Level = before }, new() { Acceptance = expired });

        Assert.Equal((after, reason), Describe(finding));
    }

    [Fact]
    public async Task The_copy_for_a_new_status_has_every_member()
    {
        var findings = (await Tool.Tests.Samples.Scanned.ScanSampleAsync("FragileShop")).Findings;
        var members = typeof(Finding).GetProperties().Where(member => member.Name != nameof(Finding.Services));

        Assert.All(findings, finding =>
            Assert.All(members, member => Assert.Equal(member.GetValue(finding), member.GetValue(new Finding(finding))))
        );
    }

    [Fact]
    public void A_level_follows_from_the_latest_status_alone()
    {
        var lowered = FindingDecider.Decide(SystemError, new() { Setting = new("SPOF7001", FindingLevel.Note) });

        Assert.Equal(FindingLevel.Note, lowered.Level);
        Assert.Equal((FindingLevel.Error, ""), Describe(FindingDecider.Decide(lowered, FindingStatus.None)));
    }

    private static void AssertNote(string reason, SeverityFacts facts)
    {
        var decision = SeverityPolicy.Rate(facts);
        Assert.Equal(FindingLevel.Note, decision.Level);
        Assert.Contains(reason, decision.Reasons);
    }

    private static (FindingLevel Level, string Reasons) Decide(FindingEffect effect, int tier) =>
        Describe(SeverityPolicy.Rate(new SeverityFacts(effect) { EntryPoint = Web with { Tier = tier } }));

    private static (FindingLevel Level, string Reasons) Decide(CodeFinding finding) =>
        Describe(SeverityPolicy.Rate(new CodeViolations(Shop with { CodeFindings = [finding] }, []).FindAll().Single()));

    private static (FindingLevel Level, string Reasons) Describe(SeverityDecision decision) =>
        (decision.Level, string.Join("; ", decision.Reasons));

    private static (FindingLevel Level, string Reasons) Describe(Finding finding) =>
        (finding.Level, string.Join("; ", finding.LevelReasons));
}
