namespace Spof.Model;

/// <summary>Specifies the situation that a claim is about.</summary>
public enum ProofPhase
{
    /// <summary>The dependency refuses connections for <see cref="ProofResult.ShortOutageSeconds"/>, which retries can bridge.</summary>
    ShortOutage,

    /// <summary>The dependency refuses new connections and resets open ones.</summary>
    Refused,

    /// <summary>The dependency accepts connections and does not respond.</summary>
    Silent,

    /// <summary>The program starts while the dependency refuses connections.</summary>
    RefusedAtStartup,

    /// <summary>The program starts while the dependency does not respond.</summary>
    SilentAtStartup,

    /// <summary>The dependency is available again.</summary>
    Recovery,

    /// <summary>A second copy of the program starts with the first, and gets the same GET requests.</summary>
    SecondInstance,

    /// <summary>A fresh copy of the program replaces the first.</summary>
    Restart,
}

/// <summary>Specifies what a scan predicts for a route or program.</summary>
public enum Prediction
{
    Works,
    Fails,
    Unknown,
}

/// <summary>Specifies the result of testing a claim, in the order of reports.</summary>
public enum ClaimVerdict
{
    Refuted,

    /// <summary>The scan made no prediction, and the test has an outcome.</summary>
    Observed,

    /// <summary>No response arrived in time, so it is unknown whether the request would have failed.</summary>
    Unanswered,
    NotTested,
    Confirmed,
}

public enum OutcomeKind
{
    Succeeded,
    Failed,

    /// <summary>The response did not arrive within the time limit.</summary>
    NoResponse,

    /// <summary>The request was not sent, because its preparation failed or a variable has no value.</summary>
    NotSent,
}

/// <summary>The result of a request, a startup or a recovery. It contains no header or body.</summary>
/// <param name="Kind">Whether it succeeded.</param>
/// <param name="Description">A short text, such as "201", "gRPC status 14" or "exited with code 0".</param>
/// <param name="Seconds">The time that it took.</param>
public sealed record Outcome(OutcomeKind Kind, string Description, double Seconds)
{
    /// <summary>The HTTP status code; null if there was no response.</summary>
    public int? Status { get; init; }

    /// <summary>True if a startup or recovery failed because the process ended.</summary>
    public bool HasExited { get; init; }

    /// <summary>For a server error without an outage, the type and masked message of its exception; otherwise null.</summary>
    public string? Exception { get; init; }

    public bool IsSuccess => Kind == OutcomeKind.Succeeded;

    /// <summary>True if the program refused the request because of a rate limit, which says nothing about an outage.</summary>
    public bool IsRateLimited => Status == 429 && !IsSuccess;

    /// <summary>Returns the description, with the exception if there is one.</summary>
    public string DescribeWithException() => Exception is null ? Description : $"{Description} after {Exception}";
}

/// <summary>Specifies whether a request checks the health of a program.</summary>
public enum ProbeKind
{
    None,

    /// <summary>A health check endpoint of a program whose liveness probe is unknown, or uses another path.</summary>
    Health,

    /// <summary>The path of the liveness probe in the deployment.</summary>
    Liveness,
}

/// <summary>Specifies how often a request calls a dependency while everything is available.</summary>
public enum CallFrequency
{
    Never,

    /// <summary>Only some repetitions call it, for example because of a cache.</summary>
    Sometimes,

    Always,
}

/// <summary>A prediction of the scan about one route or program during one outage, with the result of its test.</summary>
/// <param name="Dependency">The name of the unavailable component; for a second instance or a restart, that of the program.</param>
/// <param name="Program">The name of the service.</param>
/// <param name="Subject">The route, consumer or job, or <see cref="StartupSubject"/> or <see cref="ProcessSubject"/>.</param>
/// <param name="Phase">The situation.</param>
/// <param name="Prediction">The prediction.</param>
public sealed record Claim(string Dependency, string Program, string Subject, ProofPhase Phase, Prediction Prediction)
{
    /// <summary>The subject of the claim that a new instance starts and serves what a running instance serves.</summary>
    public const string StartupSubject = "startup";

    /// <summary>The subject of the claim that a program keeps running and reconnects.</summary>
    public const string ProcessSubject = "process";

    public ClaimVerdict Verdict { get; init; } = ClaimVerdict.NotTested;

    /// <summary>The outcome; null if nothing was measured.</summary>
    public Outcome? Outcome { get; init; }

    /// <summary>The reason why the claim was not tested; otherwise null.</summary>
    public string? Reason { get; init; }

    /// <summary>True if no request can test it, because it is about background work or the user runs without the dependency.</summary>
    public bool IsOutOfScope { get; init; }

    /// <summary>How often the request calls the dependency.</summary>
    public CallFrequency Calls { get; init; }

    /// <summary>Whether the request is a probe.</summary>
    public ProbeKind Probe { get; init; }

    /// <summary>The call that the claim is about, or else the declaration of the route; null if neither is known.</summary>
    public SourcePosition? At { get; init; }

    /// <summary>The location of the request in an <c>.http</c> file; null for a default request.</summary>
    public SourcePosition? RequestAt { get; init; }

    /// <summary>The state in the scan that explains why two copies differ; null if there is none.</summary>
    public LocalState? Cause { get; init; }

    /// <summary>The route of the user's write whose effect another copy lacks; null if none is known.</summary>
    public string? Write { get; init; }

    /// <summary>True if it is about a second instance or a restart, and not about an outage.</summary>
    public bool IsAboutInstances => Phase is ProofPhase.SecondInstance or ProofPhase.Restart;

    /// <summary>True if an outcome decided the claim.</summary>
    public bool IsDecided => Verdict is not (ClaimVerdict.NotTested or ClaimVerdict.Unanswered);
}

/// <summary>A dependency that a request called.</summary>
/// <param name="Dependency">The name of the component.</param>
/// <param name="Frequency">How often the request called it.</param>
/// <param name="IsPredicted">False if the scan found no path from the route to the dependency.</param>
public sealed record TracedCall(string Dependency, CallFrequency Frequency, bool IsPredicted);

/// <summary>The behavior of one request while all dependencies are available.</summary>
/// <param name="Program">The name of the service.</param>
/// <param name="Route">The route.</param>
/// <param name="Outcome">The outcome. A request that does not succeed is left out of all outages.</param>
/// <param name="Calls">The dependencies that it called, directly or through other programs.</param>
/// <param name="RequestAt">The location of the request in an <c>.http</c> file; null for a default request.</param>
public sealed record RequestTrace(
    string Program,
    string Route,
    Outcome Outcome,
    ImmutableArray<TracedCall> Calls,
    SourcePosition? RequestAt
)
{
    /// <summary>True if it checks the health of the program.</summary>
    public bool IsProbe { get; init; }
}

/// <summary>The result of <c>spof prove</c>.</summary>
/// <param name="Traces">One trace for each request.</param>
/// <param name="Claims">The claims; empty if only the requests were traced.</param>
/// <param name="Warnings">Sentences about programs that did not start and hosts that were blocked.</param>
public sealed record ProofResult(
    ImmutableArray<RequestTrace> Traces,
    ImmutableArray<Claim> Claims,
    ImmutableArray<string> Warnings
)
{
    /// <summary>The length of a short outage, in seconds.</summary>
    public const int ShortOutageSeconds = 3;

    /// <summary>True if the run had no outages.</summary>
    public bool IsTraceOnly { get; init; }

    /// <summary>True if the requests were traced, and a route is expected to call a dependency that the run tests.</summary>
    public bool ExpectsCalls { get; init; }

    /// <summary>The number of the tested routes that failed during a short outage in the previous run, by dependency.</summary>
    public ImmutableDictionary<string, int> EarlierShortOutageFailures { get; init; } = [];

    /// <summary>What the tests of a second instance and a restart have tried, for each program.</summary>
    public ImmutableArray<InstanceRun> InstanceRuns { get; init; } = [];

    /// <summary>The names of the programs that crashed, or did not listen, before any outage.</summary>
    public ImmutableArray<string> CrashedPrograms { get; init; } = [];

    /// <summary>Returns true if the user's requests worked, routes of a program were compared, and its copies started and did not differ.</summary>
    public bool HasPassed(InstanceRun run) =>
        run.ComparedRoutes > 0
        && FindBrokenRequest() is null
        && !Claims.Any(claim => claim.Program == run.Program && claim is { IsAboutInstances: true, Outcome.IsSuccess: false });

    /// <summary>Returns the first request of the user that fails without an outage; null if there is none.</summary>
    public RequestTrace? FindBrokenRequest() =>
        Traces.FirstOrDefault(trace => trace is { RequestAt: not null, Outcome.IsSuccess: false });
}

public static class ProofPhaseExtensions
{
    /// <summary>Returns the name of a phase in messages, such as "silent at startup".</summary>
    public static string Describe(this ProofPhase phase) =>
        phase switch
        {
            ProofPhase.ShortOutage => $"{ProofResult.ShortOutageSeconds} s outage",
            ProofPhase.Refused => "refused",
            ProofPhase.Silent => "silent",
            ProofPhase.RefusedAtStartup => "refused at startup",
            ProofPhase.SilentAtStartup => "silent at startup",
            ProofPhase.SecondInstance => "second instance",
            ProofPhase.Restart => "restart",
            _ => "recovery",
        };
}
