namespace SpofAnalyzers.Failures;

/// <summary>Specifies what one failed call leaves behind after its server is back.</summary>
internal enum LastingOutcome
{
    /// <summary>The process has ended.</summary>
    ProcessEnds,

    /// <summary>The process runs, but a service loop does not.</summary>
    WorkEnds,

    /// <summary>Each later use throws the same exception.</summary>
    FailureIsKept,

    /// <summary>A message or request has been acknowledged, and its work was not done.</summary>
    WorkIsLost,
}

/// <summary>Specifies how work is acknowledged although it is not done.</summary>
internal enum Acknowledgment
{
    /// <summary>The consumer or its library acknowledges the message first.</summary>
    BeforeWork,

    /// <summary>The consumer acknowledges the message after its work has failed.</summary>
    AfterFailure,

    /// <summary>The route answers with success after its work has failed.</summary>
    Response,
}

/// <summary>Records the outcome of a failed remote call. Rules read this record.</summary>
/// <param name="Outcome">What it leaves behind.</param>
/// <param name="Location">The loop, the call or the member to report.</param>
/// <param name="Owner">The name of the class that contains the location, or of the member that keeps the failure.</param>
/// <param name="Call">The call at or in the location through which the failure comes.</param>
/// <param name="End">Where its exception ends.</param>
internal sealed record TracedFailure(LastingOutcome Outcome, Location Location, string Owner, IOperation Call, FailureEnd End)
{
    /// <summary>True if the location is a service loop that the failure leaves.</summary>
    public bool IsInLoop { get; init; }

    /// <summary>How the work of <see cref="LastingOutcome.WorkIsLost"/> is acknowledged.</summary>
    public Acknowledgment Acknowledgment { get; init; }

    /// <summary>The name of the remote method.</summary>
    public string RemoteMethod => End.Failure.Method;

    /// <summary>"timeout" or "failure".</summary>
    public string Cause => End.Failure.IsTimeout ? "timeout" : "failure";

    /// <summary>Returns the calls from <see cref="Call"/> down to the remote call.</summary>
    public Location[] GetWay() =>
        [
            .. End
                .Failure.Path.Reverse()
                .SkipWhile(site => site != Call)
                .Where(site => site is not IAnonymousFunctionOperation)
                .Select(site => site.GetNameLocation())
                .Where(location => location != Location),
        ];
}
