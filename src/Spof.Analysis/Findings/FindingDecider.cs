namespace Spof.Analysis.Findings;

// This is the only file that may create a finding.
#pragma warning disable RS0030

/// <summary>Turns violations into findings. It gives each one its level and its premises, and has it worded.</summary>
public sealed class FindingDecider
{
    private readonly PremiseAnswers _answers;
    private readonly DeploymentGuesses _guesses;

    /// <param name="system">The analyzed system.</param>
    /// <param name="answers">The premises that the user has confirmed.</param>
    /// <param name="others">The violations of all deployments, including those that are not analyzed as production.</param>
    internal FindingDecider(SystemModel system, PremiseAnswers answers, IEnumerable<SystemViolation> others)
    {
        _answers = answers;
        _guesses = new(system, others);
    }

    /// <summary>Returns a finding with another status, and with the level and the text that follow from it.</summary>
    public static Finding Decide(Finding finding, FindingStatus status)
    {
        var origin = finding.Origin ?? finding;
        var severity = SeverityPolicy.ApplyStatus(origin, status);
        return new(origin)
        {
            Origin = origin,
            Status = status,
            Level = severity.Level,
            LevelReasons = severity.Reasons,
            Message = FindingRenderer.RenderMessage(origin, status),
            KeyEvidence = FindingRenderer.RenderKeyEvidence(origin, status),
            Properties = status.Setting is null
                ? origin.Properties
                : origin.Properties.SetItem(CodeFinding.ConfiguredSeverityProperty, "true"),
        };
    }

    /// <summary>Returns the finding for a violation.</summary>
    internal Finding Decide(Violation violation)
    {
        var facts = CollectFacts(violation);
        var (severity, premises) = (SeverityPolicy.Rate(violation), facts.Premises);
        severity = PremisePolicy.Limit(severity, premises, violation);
        ImmutableArray<string>? guessedServiceIds = null;
        if (violation is SystemViolation system)
        {
            severity = SeverityPolicy.LimitByDeployment(severity, system.Target, system.Class);
            var guesses = _guesses.FindAll(facts);
            severity = PremisePolicy.Limit(severity, guesses, violation);
            severity = SeverityPolicy.LimitByWitness(severity, system, guesses);
            premises = premises.AddRange(guesses);
            guessedServiceIds = severity.Level > FindingLevel.Note ? _guesses.FindGuessedServices(facts) : null;
        }

        var decided = new Finding(facts)
        {
            Level = severity.Level,
            LevelReasons = severity.Reasons,
            IsLimitedByProductionGuess = severity.IsLimitedByProductionGuess,
            Premises = premises,
            Basis = GetBasis(facts.Basis, premises),
            Condition = severity.Level > FindingLevel.Note ? premises.FirstOrDefault(p => p.IsOpen)?.Statement : null,
            GuessedServiceIds = guessedServiceIds,
        };
        var text = FindingRenderer.Render(decided, violation);
        return new(decided)
        {
            Problem = text.Problem,
            Consequence = text.Consequence,
            Statement = text.Statement,
            Message = text.Message,
            Remedy = text.Remedy,
        };
    }

    private static PremiseBasis GetBasis(PremiseBasis ofEvidence, IEnumerable<Premise> premises) =>
        premises.Aggregate(ofEvidence, (basis, premise) => basis.And(premise.Basis));

    /// <summary>Returns a finding that has everything but its level and its text.</summary>
    private Finding CollectFacts(Violation violation)
    {
        var (system, code) = (violation as SystemViolation, violation as CodeViolation);
        var extent = system is null ? null : new ViolationExtent(system);
        var (survives, survivesCount, mayBeDown) = extent?.ClassifyOthers() ?? ([], 0, []);
        ImmutableArray<Premise> premises = system?.Premise is { } premise
            ? [_answers.Confirm(premise, system.FindComponent()?.Repository)]
            : [.. (code?.Premises ?? []).Select(_answers.Confirm)];
        return new()
        {
            RuleId = violation.RuleId,
            Rule = violation.Rule,
            Fingerprint = violation.Fingerprint,
            NodeId = violation.NodeId,
            NodeName = violation.NodeName,
            SubjectIds = violation.SubjectIds,
            TargetId = violation.TargetId,
            TargetRole = system?.Target.Role ?? TargetRole.Analyzed,
            Class = violation.Class,
            Verdict = violation.Verdict,
            Basis = GetBasis(system?.EffectiveBasis ?? violation.Basis, premises),
            Premises = premises,
            Unknowns = violation.Unknowns,
            Chain = violation.Chain,
            KeyEvidence = violation.KeyEvidence,
            CheckedInEvidence = violation.CheckedInEvidence,
            Witness = violation.Witness,
            Remedy = violation.Fix,
            Properties = violation.Properties,
            EquivalentChecks = system?.EquivalentChecks ?? [],
            Modes = system?.Modes ?? [],
            Nodes = system?.Nodes ?? [],
            CannotRestart = system?.CannotRestart,
            AffectedServices = extent?.FindServices() ?? AffectedServices.None,
            Stops = extent?.Stops ?? [],
            Survives = survives,
            SurvivesCount = survivesCount,
            MayBeDown = mayBeDown,
            PartOf = code is { Wholes.IsEmpty: false } ? [.. code.Wholes.Select(whole => whole.Fingerprint)] : null,
            CallPath = code?.Use?.Failing?.Path,
            Stated = code?.Code.Stated,
            Level = FindingLevel.None,
            Message = "",
        };
    }
}
