using Spof.Analysis.Findings;

namespace Spof.Analysis.Severity;

/// <summary>
/// Computes the levels that <see cref="FindingDecider"/> gives to findings. The section "Severity" of <c>docs/analysis.md</c> lists the steps in the same order.
/// </summary>
internal static class SeverityPolicy
{
    /// <summary>The least critical tier whose outage is an error.</summary>
    public const int MaxCriticalTier = 1;

    /// <summary>
    /// The number of days after expiry during which a finding is at most a warning, so that a build does not break without
    /// notice.
    /// </summary>
    public const int GraceDays = 14;

    /// <summary>Returns the level of a violation before its premises and its deployment limit it.</summary>
    public static SeverityDecision Rate(Violation violation) =>
        violation switch
        {
            SystemViolation { Severity: var facts } system => Rate(
                facts with
                {
                    Basis = system.EffectiveBasis,
                    EntryPoint = facts.EntryPoint ?? new ViolationExtent(system).EntryPoints.MinBy(e => e.Tier),
                }
            ),
            ChangeViolation change => Rate(new SeverityFacts(change.Effect)),
            _ => RateCode((CodeViolation)violation),
        };

    /// <summary>
    /// Returns the level of a system finding. The effect sets it; certainty, criticality and mitigations can only lower it.
    /// </summary>
    public static SeverityDecision Rate(SeverityFacts facts)
    {
        var (level, maxTier, reason) = RateEffect(facts.Effect);
        return new SeverityDecision(level, [reason])
            .LimitByBasis(facts.Basis)
            .LimitByCriticality(facts.EntryPoint, maxTier)
            .Limit(FindingLevel.Note, facts.Mitigation);
    }

    /// <summary>
    /// Lowers a finding about a development setup to a note. Third parties are exempt, because production calls them too.
    /// </summary>
    public static SeverityDecision LimitByDeployment(
        SeverityDecision decision,
        DeploymentTarget target,
        FailureClass? failureClass
    ) =>
        failureClass != FailureClass.ThirdParty && GetNonProductionReason(target) is { } reason
            ? decision.Lower(FindingLevel.Note, "this is a development setup: " + reason)
            : decision;

    /// <summary>Lowers the failure of a third party to a note if only a setting, such as a developer's default, suggests a call.</summary>
    public static SeverityDecision LimitByWitness(
        SeverityDecision decision,
        SystemViolation violation,
        IEnumerable<Premise> guesses
    ) =>
        violation.Class == FailureClass.ThirdParty
        && guesses.Any(premise => premise.Kind == PremiseKind.Dependency)
        && violation.FindComponent() is { BackingStore: null }
            ? decision.Lower(FindingLevel.Note, "no call of production is known to reach it")
            : decision;

    /// <summary>
    /// Replaces the caveat of a warning about a connection string, after a deployment has replaced that string.
    /// </summary>
    public static CodeFinding ApplyCaveat(CodeFinding finding, string? caveat)
    {
        var level = caveat is null ? FindingLevel.Warning : FindingLevel.Note;
        var isConfigured = finding.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty);
        return finding with { Caveat = caveat, Level = isConfigured ? finding.Level : level };
    }

    /// <summary>Returns the level of a finding after a comparison, the user's settings and an acceptance.</summary>
    /// <param name="origin">The finding as it was decided or stored.</param>
    /// <param name="status">Its current status.</param>
    public static SeverityDecision ApplyStatus(Finding origin, FindingStatus status)
    {
        // Both sides of a comparison make the same guess about production.
        var isGuessShared =
            status.IsOutsideBaseline && origin is { IsLimitedByProductionGuess: true, Level: FindingLevel.Warning };
        var decision = new SeverityDecision(
            isGuessShared && !IsConfigured(origin) ? FindingLevel.Error : origin.Level,
            origin.LevelReasons
        );
        if (status.Setting is { } rule)
        {
            decision = decision.Set(rule.Level, $"set for {rule.Pattern} under 'rules' in spof.yml");
        }

        if (status.Acceptance is { State: AcceptanceState.Grace })
        {
            decision = decision.Lower(FindingLevel.Warning, $"not an error for {GraceDays} days after its acceptance expired");
        }

        return status.IsAddedHarm
            ? decision.Set(
                FindingLevel.Error,
                "the change adds it, and it does harm while nothing is down, or after one failed call"
            )
            : decision;
    }

    /// <summary>Returns true for a warning that a change must not add: it does harm in normal operation, or after one failed call.</summary>
    public static bool IsHarmfulIfAdded(Finding finding)
    {
        var isHarmful =
            finding.Rule is { IsHarmful: true } or { Subject: RuleSubject.Outcome }
            || (finding.Rule.IsAboutInstances && !finding.Properties.WorksOnEachInstance);

        // A comparison guards every deployment that may be production, so that guess does not count.
        var guesses = finding.Premises.Where(premise => premise.IsOpen).Select(premise => premise.Kind).Distinct();

        // The manifests add only the count to a finding about instances, and the change did not add their guesses.
        var isCertain =
            finding.Basis < PremiseBasis.Guessed
            || guesses.SequenceEqual([PremiseKind.Production])
            || (finding.Rule.IsAboutInstances && !guesses.Any());
        return finding is { Level: FindingLevel.Warning, Acceptance: null } && isHarmful && isCertain && !IsConfigured(finding);
    }

    /// <summary>Returns the most specific entry under <c>rules</c> that applies to a rule; null if there is none.</summary>
    public static RuleSetting? FindSetting(string ruleId, ImmutableArray<RuleSetting> rules) =>
        rules.Where(rule => rule.AppliesTo(ruleId)).MaxBy(rule => rule.Pattern.TrimEnd('*').Length);

    private static bool IsConfigured(Finding finding) => finding.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty);

    /// <summary>Returns the level of a code finding, which starts with the severity that its analyzer reports.</summary>
    private static SeverityDecision RateCode(CodeViolation violation)
    {
        var code = violation.Code;
        if (code.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty))
        {
            return new(code.Level, ["an .editorconfig or the project sets this severity"]);
        }

        var reported = new SeverityDecision(code.Level, [code.Caveat ?? "this is the default severity of the rule"]);
        if (violation.Use is { IsRefuted: true } use)
        {
            return reported.Limit(FindingLevel.Note, use.Reason);
        }

        if (code is { IsReplicated: true, Properties.IsMinorWithReplicas: false })
        {
            return new(FindingLevel.Warning, ["several instances already run"]);
        }

        if (code is { Rule.Subject: RuleSubject.Outcome, Level: FindingLevel.Warning })
        {
            var outcome =
                code.Properties.EndsProcessOnRefusal && violation.IsInServer
                    ? new(FindingLevel.Error, ["one failed call ends a process that serves routes"])
                    : reported;
            return outcome.Limit(FindingLevel.Note, violation.Mitigation);
        }

        var minorWhole = violation.Wholes.MaxBy(whole => whole.Level) is { Level: FindingLevel.Note } note
            ? $"it is part of a note about '{note.NodeName}'"
            : null;
        return code.Level == FindingLevel.Warning
            ? reported.Limit(FindingLevel.Note, violation.Mitigation ?? minorWhole)
            : reported;
    }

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
}
