namespace Spof.Proving.Running;

/// <summary>Compares outcomes with predictions.</summary>
internal static class ClaimEvaluator
{
    /// <summary>Returns the claim with its outcome and verdict.</summary>
    public static Claim Evaluate(Claim claim, Outcome outcome)
    {
        var observed = outcome.IsSuccess ? Prediction.Works : Prediction.Fails;
        var verdict = claim.Prediction switch
        {
            not Prediction.Works when outcome.Kind == OutcomeKind.NoResponse && claim.Phase != ProofPhase.Recovery =>
                ClaimVerdict.Unanswered,
            Prediction.Unknown => ClaimVerdict.Observed,
            _ when claim.Prediction == observed => ClaimVerdict.Confirmed,
            _ => ClaimVerdict.Refuted,
        };
        return claim with { Outcome = outcome, Verdict = verdict };
    }

    /// <summary>Evaluates a claim about a request, unless the outcome cannot be attributed to the outage.</summary>
    /// <param name="claim">The claim.</param>
    /// <param name="isDependent">True if the scan predicts that the route calls the dependency.</param>
    /// <param name="outcomes">The outcomes of the repetitions. The last two must agree.</param>
    /// <param name="isMachineBusy">True if requests that do not call the dependency failed now and then.</param>
    public static Claim EvaluateRequest(Claim claim, bool isDependent, IReadOnlyList<Outcome> outcomes, bool isMachineBusy)
    {
        var outcome = outcomes[^1];
        var reason = outcome switch
        {
            _ when outcomes.Any(other => other.Kind == OutcomeKind.NotSent) => "the request could not be prepared",
            _ when outcomes.Any(other => other.IsRateLimited) => "the program limited the rate of requests",
            _ when outcome.IsSuccess != outcomes[^2].IsSuccess => "the repetitions had different outcomes",
            { IsSuccess: false } when isMachineBusy => "unrelated requests failed too, so the machine may be too busy",
            { IsSuccess: true } when isDependent && claim.Calls == CallFrequency.Never => "this request does not call it",
            { IsSuccess: true } when isDependent && claim.Calls == CallFrequency.Sometimes =>
                "this request does not call it every time",
            { IsSuccess: true, Status: >= 300 } when claim.Prediction != Prediction.Works && MayHideFailure(claim, outcome) =>
                "this request gets the same status with and without it",
            _ => null,
        };
        return reason is null ? Evaluate(claim, outcome) : claim with { Outcome = outcome, Reason = reason };
    }

    /// <summary>An expected 404 or redirect may also be the answer to a failed call, unless it came after the end of the outage.</summary>
    private static bool MayHideFailure(Claim claim, Outcome outcome) =>
        claim is { Calls: CallFrequency.Always, RequestAt: null }
        && (claim.Phase != ProofPhase.ShortOutage || outcome.Seconds < ProofResult.ShortOutageSeconds - 1);
}
