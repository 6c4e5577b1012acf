using Spof.Analysis.Findings;

namespace Spof.Analysis.Premises;

/// <summary>Finds the guesses about a deployment without which a system finding may be wrong.</summary>
/// <param name="system">The analyzed system.</param>
/// <param name="violations">The violations of all deployments, including those that are not analyzed as production.</param>
internal sealed class DeploymentGuesses(SystemModel system, IEnumerable<SystemViolation> violations)
{
    private readonly ProductionAlternatives _alternatives = new(system);
    private readonly ILookup<string, SystemViolation> _violationsByTarget = violations.ToLookup(violation => violation.TargetId);

    private readonly Dictionary<string, PremiseFinder> _premisesByTarget = system
        .Targets.DistinctBy(target => target.Id)
        .ToDictionary(target => target.Id, target => new PremiseFinder(system, target));

    /// <summary>Returns the guesses that the user can deny, first the one about production.</summary>
    public ImmutableArray<Premise> FindAll(Finding finding)
    {
        if (finding.TargetRole != TargetRole.Analyzed)
        {
            return [];
        }

        var premises = _premisesByTarget[finding.TargetId!];
        var guesses = finding.Basis == PremiseBasis.Guessed ? premises.FindAll(finding) : [];
        guesses = guesses.Where(premise => premise.Kind != PremiseKind.Production);
        if (_alternatives.MayLackFinding(finding, _violationsByTarget))
        {
            guesses = premises.FindProduction().Concat(guesses);
        }

        return [.. guesses.Where(premise => premise is { Basis: PremiseBasis.Guessed, Denial: not null })];
    }

    /// <inheritdoc cref="PremiseFinder.FindGuessedServices"/>
    public ImmutableArray<string>? FindGuessedServices(Finding finding) =>
        finding.TargetRole == TargetRole.Analyzed ? _premisesByTarget[finding.TargetId!].FindGuessedServices(finding) : null;
}
