using SpofAnalyzers.Failures;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3016: Reports a lazy value, a stored task or an options monitor that keeps the exception of a remote call, so that a brief
/// outage lasts until the next restart.
/// </summary>
internal sealed class CachedFailureRule() : FailureRule(Rule, LastingOutcome.FailureIsKept)
{
    private const string MemberFix =
        "Cache the result only after the call succeeds. Connect under a 'SemaphoreSlim' while the field is null, or replace the stored value after a failure.";

    private const string CacheFix =
        "Cache the result only after the call succeeds. Await the call in 'IMemoryCache.GetOrCreateAsync', and keep remote calls out of the setup of options.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.CachedFailure,
        DiagnosticSeverity.Warning,
        "Failed remote call is cached until a restart",
        "{0} caches a {1} of its first '{2}'.\nIt is never tried again, so every use fails until a restart.\nCache only a successful result.",
        "Lazy<T> and IOptionsMonitor<T> rethrow the same exception on every use, and a faulted task stays faulted."
    );

    /// <summary>A finding is at a member, where no statement runs.</summary>
    public override RuleTraits Traits { get; } = new(RuleSubject.Outcome);

    protected override RuleFinding Describe(TracedFailure failure, FactContext context, CancellationToken cancellationToken) =>
        CreateFinding(
            failure.Location,
            failure.End.Member is null ? CacheFix : MemberFix,
            failure.Owner,
            failure.Cause,
            failure.RemoteMethod
        );
}
