namespace Spof.Analysis.Severity;

/// <summary>
/// Sets the levels of findings. The section "Severity" of <c>docs/analysis.md</c> lists the steps in the same order.
/// </summary>
internal static class SeverityPolicy
{
    /// <summary>The least critical tier whose outage is an error.</summary>
    public const int MaxCriticalTier = 1;

    /// <summary>
    /// Returns the level of a system finding. The effect sets it; certainty, criticality and mitigations can only lower it.
    /// </summary>
    public static SeverityDecision Decide(SeverityFacts facts)
    {
        var (level, maxTier, reason) = RateEffect(facts.Effect);
        return new SeverityDecision(level, [reason])
            .LimitByBasis(facts.Basis)
            .LimitByCriticality(facts.EntryPoint, maxTier)
            .Limit(FindingLevel.Note, facts.Mitigation);
    }

    /// <summary>Returns the level of a code finding, which starts with the severity that its analyzer reports.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="use">How production uses its code; null if that does not matter.</param>
    /// <param name="mitigations">Finds what limits its harm.</param>
    /// <param name="wholes">The system findings that it is part of.</param>
    public static SeverityDecision Decide(
        CodeFinding finding,
        FindingUse? use,
        CodeFindingMitigations mitigations,
        List<Finding> wholes
    )
    {
        if (finding.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty))
        {
            return new(finding.Level, ["an .editorconfig or the project sets this severity"]);
        }

        var reported = new SeverityDecision(finding.Level, [finding.Caveat ?? "this is the default severity of the rule"]);
        if (use is { IsRefuted: true })
        {
            return reported.Limit(FindingLevel.Note, use.Reason);
        }

        if (finding is { IsReplicated: true, Properties.IsMinorWithReplicas: false })
        {
            return new(FindingLevel.Warning, ["several instances already run"]);
        }

        if (finding is { Rule.Subject: RuleSubject.Outcome, Level: FindingLevel.Warning })
        {
            var outcome =
                finding.Properties.EndsProcessOnRefusal && mitigations.ServesRoutes(finding) == true
                    ? new(FindingLevel.Error, ["one failed call ends a process that serves routes"])
                    : reported;
            return outcome.Limit(FindingLevel.Note, mitigations.Find(finding, use));
        }

        var minorWhole = wholes.MaxBy(whole => whole.Level) is { Level: FindingLevel.Note } note
            ? $"it is part of a note about '{note.NodeName}'"
            : null;
        return finding.Level == FindingLevel.Warning
            ? reported.Limit(FindingLevel.Note, mitigations.Find(finding, use) ?? minorWhole)
            : reported;
    }

    /// <summary>
    /// Lowers a finding about a development setup to a note. Third parties are exempt, because production calls them too.
    /// </summary>
    public static Finding ApplyDeployment(Finding finding, DeploymentTarget target) =>
        finding.Class != FailureClass.ThirdParty && GetNonProductionReason(target) is { } reason
            ? Limit(finding, FindingLevel.Note, "this is a development setup: " + reason)
            : finding;

    /// <summary>
    /// Replaces the caveat of a warning about a connection string, after a deployment has replaced that string.
    /// </summary>
    public static CodeFinding ApplyCaveat(CodeFinding finding, string? caveat)
    {
        var level = caveat is null ? FindingLevel.Warning : FindingLevel.Note;
        var isConfigured = finding.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty);
        return finding with { Caveat = caveat, Level = isConfigured ? finding.Level : level };
    }

    /// <summary>Applies the most specific entry under <c>rules</c> in <c>spof.yml</c>.</summary>
    public static Finding ApplySettings(Finding finding, ImmutableArray<RuleSetting> rules) =>
        FindSetting(finding.RuleId, rules) is { } rule
            ? SetLevel(finding, rule.Level, $"set for {rule.Pattern} under 'rules' in spof.yml") with
            {
                Properties = finding.Properties.SetItem(CodeFinding.ConfiguredSeverityProperty, "true"),
            }
            : finding;

    /// <summary>Makes a warning an error if a change has added it, and it does harm in normal operation. A severity of the user stays.</summary>
    public static Finding ApplyChange(Finding finding)
    {
        var isHarmful = finding.Rule.IsHarmful || (finding.Rule.IsAboutInstances && !finding.Properties.WorksOnEachInstance);
        var isConfigured = finding.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty);

        // A comparison guards every deployment that may be production, so that guess does not count.
        var guesses = finding.Premises.Where(premise => premise.IsOpen).Select(premise => premise.Kind).Distinct();

        // The manifests add only the count to a finding about instances, and the change did not add their guesses.
        var isCertain =
            finding.Basis < PremiseBasis.Guessed
            || guesses.SequenceEqual([PremiseKind.Production])
            || (finding.Rule.IsAboutInstances && !guesses.Any());
        return finding is { Level: FindingLevel.Warning, Acceptance: null } && isHarmful && isCertain && !isConfigured
            ? SetLevel(finding, FindingLevel.Error, "the change adds it, and it does harm while nothing is down")
            : finding;
    }

    /// <summary>Returns the most specific entry under <c>rules</c> that applies to a rule; null if there is none.</summary>
    public static RuleSetting? FindSetting(string ruleId, ImmutableArray<RuleSetting> rules) =>
        rules.Where(rule => rule.AppliesTo(ruleId)).MaxBy(rule => rule.Pattern.TrimEnd('*').Length);

    /// <summary>Keeps a finding whose acceptance has just expired from failing the gate.</summary>
    public static Finding ApplyGracePeriod(Finding finding, int days) =>
        Limit(finding, FindingLevel.Warning, $"not an error for {days} days after its acceptance expired");

    /// <summary>
    /// Returns the highest level of an effect, and the last tier for which it is more than a note (null if the tier is
    /// ignored).
    /// </summary>
    private static (FindingLevel Level, int? MaxTier, string Reason) RateEffect(FindingEffect effect) =>
        effect switch
        {
            FindingEffect.Outage => (FindingLevel.Error, 2, "one failure takes down an entry point"),
            FindingEffect.InconsistentData => (FindingLevel.Error, null, "the data is inconsistent even if nothing fails"),
            FindingEffect.HarmfulChange => (FindingLevel.Error, null, "the change causes an outage or removes redundancy"),
            FindingEffect.RiskyChange => (
                FindingLevel.Warning,
                null,
                "the change relies on a fallback, or has an unknown effect"
            ),
            FindingEffect.Malfunction => (FindingLevel.Warning, null, "the system stops or misses its SLO in normal operation"),
            FindingEffect.SpreadingFailure => (
                FindingLevel.Warning,
                null,
                "a short or partial failure becomes a long or complete one"
            ),
            FindingEffect.LostWork => (FindingLevel.Warning, 2, "requests or data are lost in normal operation"),
            FindingEffect.BlockedStartup => (FindingLevel.Warning, 2, "it blocks startup"),
            FindingEffect.Overload => (FindingLevel.Warning, 2, "one failure overloads the remaining instances"),
            FindingEffect.DomainOutage => (FindingLevel.Warning, 1, "the failure of a host or zone takes down an entry point"),
            FindingEffect.ReducedAvailability => (FindingLevel.Warning, 1, "it makes outages longer or more frequent"),
            FindingEffect.RegionOutage => (FindingLevel.Note, null, "it takes the failure of a region"),
            FindingEffect.Weakness => (FindingLevel.Note, null, "it causes no outage by itself"),
            _ => throw new ArgumentOutOfRangeException(nameof(effect)),
        };

    private static SeverityDecision LimitByCriticality(this SeverityDecision decision, EntryPoint? entryPoint, int? maxTier)
    {
        if (maxTier is null)
        {
            return decision;
        }

        if (entryPoint is null)
        {
            return decision.Limit(FindingLevel.Note, "no entry point is known to be affected");
        }

        var maximum = entryPoint.Tier switch
        {
            var tier when tier > maxTier => FindingLevel.Note,
            > MaxCriticalTier => FindingLevel.Warning,
            _ => FindingLevel.Error,
        };
        var role = entryPoint.Tier > MaxCriticalTier ? "is not critical for users" : "is critical for users";
        var origin = entryPoint.TierBasis == PremiseBasis.Guessed ? ", guessed" : "";
        return decision.Limit(maximum, $"'{entryPoint.Name}' {role} (tier {entryPoint.Tier}{origin})");
    }

    private static string? GetNonProductionReason(DeploymentTarget target) =>
        target switch
        {
            { UnreadProductionFormat: { } format } => $"{format}, which deploys production, was not read",
            { IsUnpublished: true, Kind.IsSingleHost: true } => "the Compose project is for developers",
            { IsUnpublished: true } => "the AppHost is not known to be published",
            _ => null,
        };

    /// <summary>Lowers a finding to a level, if it is higher.</summary>
    public static Finding Limit(Finding finding, FindingLevel maximum, string reason) =>
        finding.Level > maximum ? SetLevel(finding, maximum, reason) : finding;

    private static Finding SetLevel(Finding finding, FindingLevel level, string reason) =>
        finding with
        {
            Level = level,
            LevelReasons = finding.LevelReasons.Add(reason),
        };
}
