using System.Net;
using Spof.Proving.Requests;
using Spof.Shared;

namespace Spof.Proving.Running;

/// <summary>Collects what the copies of a program answer to one GET request, and decides whether they differ.</summary>
/// <remarks>
/// A status counts if a copy gives it twice, and so does each word of a body. A body counts only if two of the three copies agree on
/// it, because one that names its instance differs between all of them.
/// </remarks>
/// <param name="request">The request.</param>
/// <param name="query">Sends it with the same values each time.</param>
/// <param name="write">The route of the last related write before it; null for none.</param>
internal sealed class RouteComparison(PlannedRequest request, Query query, string? write)
{
    /// <summary>The answers of the first and the second copy, at the request's place among the writes.</summary>
    private Answer? _first,
        _second;

    /// <summary>The answers of both copies after all writes.</summary>
    private Answer? _firstBeforeRestart,
        _secondBeforeRestart;

    /// <summary>The answers of the fresh copy, and of the second one at that time.</summary>
    private Answer? _fresh,
        _secondAfterRestart;

    /// <summary>The answer of the first copy without cookies, if the second one differs.</summary>
    private Answer? _anonymous;

    public PlannedRequest Request => request;

    /// <summary>Gets a value indicating whether both phases have compared an answer that the request expects.</summary>
    public bool IsCompared =>
        _first is { Outcome.IsSuccess: true } && _second is not null && _firstBeforeRestart is not null && _fresh is not null;

    /// <summary>Asks both copies, and returns true if they agree or cannot be compared.</summary>
    public async Task<bool> CompareAsync(IPEndPoint first, IPEndPoint second)
    {
        _first = await AskTwiceAsync(first, _first) is { Outcome.Status: < 500 } answer ? answer : null;
        _second = _first is null ? null : await AskTwiceAsync(second, _second);
        var isDifferent = _second?.Matches(_first) == false;
        _anonymous = isDifferent ? await query(first, hasCookies: false) : null;
        return !isDifferent;
    }

    /// <summary>Records what both copies answer after all writes.</summary>
    public async Task PrepareRestartAsync(IPEndPoint first, IPEndPoint second)
    {
        _firstBeforeRestart =
            _first is not null && await AskTwiceAsync(first) is { Outcome.Status: < 500 } answer ? answer : null;
        _secondBeforeRestart = await query(second);
    }

    /// <summary>Asks the copy that replaced the first one, and returns true if it agrees with that or cannot be compared.</summary>
    public async Task<bool> CompareAfterRestartAsync(IPEndPoint fresh, IPEndPoint second)
    {
        _fresh = _firstBeforeRestart is null ? null : await AskTwiceAsync(fresh, _fresh);
        _secondAfterRestart = await AskTwiceAsync(second, _secondAfterRestart);
        return _fresh?.Matches(_firstBeforeRestart) != false;
    }

    /// <summary>Returns the claims about the second instance and the restart.</summary>
    public IEnumerable<Claim> Evaluate(InstancePredictions predictions)
    {
        var isFreshLikeSecond = _fresh?.Matches(_secondAfterRestart) == true;
        var isFreshLikeFirst = _fresh?.Matches(_firstBeforeRestart) == true;
        var isBodyCommon = (isFreshLikeSecond || isFreshLikeFirst) && _first?.HasStatusOf(_fresh!) == true;
        yield return CreateClaim(ProofPhase.SecondInstance, _first, _second, isBodyCommon, predictions);

        // If the second copy has changed too, the time or a server did that.
        var isBodyLasting = isFreshLikeSecond && _secondAfterRestart!.Matches(_secondBeforeRestart) == true;
        yield return CreateClaim(ProofPhase.Restart, _firstBeforeRestart, _fresh, isBodyLasting, predictions);
    }

    /// <summary>Returns what the answers of a copy have in common; null if its status changes, or is a rate limit.</summary>
    private async Task<Answer?> AskTwiceAsync(IPEndPoint copy, Answer? earlier = null)
    {
        var (one, two) = (await query(copy), await query(copy));
        return one.HasStatusOf(two) && !one.Outcome.IsRateLimited ? two.Merge(one).Merge(earlier) : null;
    }

    private Claim CreateClaim(
        ProofPhase phase,
        Answer? expected,
        Answer? actual,
        bool countsBody,
        InstancePredictions predictions
    )
    {
        var data = predictions.FindData(request);
        var subject = request is { Entry: null, Definition.At: { } at }
            ? $"{request.Definition.Method} at {at}"
            : request.RouteName;
        var prediction = data is { Routes.IsEmpty: false } ? Prediction.Unknown : Prediction.Works;
        var claim = new Claim(request.Program.Name, request.Program.Name, subject, phase, prediction)
        {
            At = request.Entry?.At?.At,
            RequestAt = request.Definition.At,
        };
        if (expected is null || actual is null)
        {
            return claim with { Reason = "one copy does not give the same answer twice" };
        }

        var (isSame, hasOtherStatus) = (actual.Matches(expected), !actual.HasStatusOf(expected));
        if (!hasOtherStatus && !(countsBody && isSame == false))
        {
            var success = new Outcome(OutcomeKind.Succeeded, actual.Outcome.Description, 0);
            return ClaimEvaluator.Evaluate(claim with { Reason = isSame == true ? null : "the body varies" }, success);
        }

        var ignoresCookies = _anonymous?.HasStatusOf(actual) == true && (hasOtherStatus || actual.Matches(_anonymous) == true);
        var cookieState = ignoresCookies ? predictions.FindCookieState(actual.Outcome.Status) : null;
        (var cause, prediction) = (cookieState, data) switch
        {
            ({ }, _) => (cookieState, Prediction.Fails),
            (_, { Routes.IsEmpty: false } or { RuleId: RuleIds.MissingSessionAffinity }) => (data, Prediction.Fails),
            (_, { }) when !ignoresCookies => (data, Prediction.Unknown),
            _ => (null, Prediction.Works),
        };
        var outcome = new Outcome(OutcomeKind.Failed, hasOtherStatus ? actual.Outcome.Description : "with another body", 0)
        {
            Status = actual.Outcome.Status,
        };
        return ClaimEvaluator.Evaluate(claim with { Prediction = prediction, Cause = cause, Write = write }, outcome);
    }
}
