using SpofAnalyzers.Failures;

namespace SpofAnalyzers.Rules;

/// <summary>Represents a rule that reports one outcome of the <see cref="FailureAnalysis"/>.</summary>
internal abstract class FailureRule(DiagnosticDescriptor descriptor, LastingOutcome outcome) : FileRule(descriptor)
{
    private static readonly string[] HostedServiceTypeNames = ["IHostedService", "BackgroundService"];

    public override RuleTraits Traits { get; } = new(RuleSubject.Outcome, RequiredUse.Execution);

    public sealed override IEnumerable<RuleFinding?> AnalyzeFile(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        from failure in FailureAnalysis.Get(context).AnalyzeFile(tree, cancellationToken)
        where failure.Outcome == outcome
        select Describe(failure, context, cancellationToken)
            ?.WithAdditionalLocations(failure.GetWay())
            .WithProperty(FindingKeys.NeedsTimeout, failure.End.Failure.IsTimeout ? "true" : null)
            .WithCaveat(
                "the analyzed host does not use this class",
                LibraryUsage.IsUnusedByHost(failure.Location, context, cancellationToken)
                    && !ScansForHostedServices(context, cancellationToken)
            );

    /// <summary>Returns the finding for a failure with the outcome of this rule; null if it does no harm.</summary>
    protected abstract RuleFinding? Describe(TracedFailure failure, FactContext context, CancellationToken cancellationToken);

    /// <summary>Returns the fix for a failure that leaves a service loop.</summary>
    protected static string GetLoopFix(TracedFailure failure) =>
        failure.End.Failure.IsTimeout
            ? "Catch the exception inside the loop with the filter 'when (!stoppingToken.IsCancellationRequested)'. HttpClient reports a timeout as a cancellation."
            : "Catch the exception inside the loop. Log it and wait before the next iteration.";

    /// <summary>Returns true if the program may register its hosted services by reflection.</summary>
    private static bool ScansForHostedServices(FactContext context, CancellationToken cancellationToken) =>
        HostedServiceTypeNames
            .SelectMany(name => CallSearch.FindMentions(name, context, cancellationToken))
            .Any(mention => mention.FirstAncestorOrSelf<TypeOfExpressionSyntax>() is not null);
}
