namespace Spof.Model;

public enum ProofStatus
{
    Passed,
    Failed,
    Inconclusive,
}

/// <summary>Decides whether a service has passed <c>spof prove</c>. The reports and the exit code only show it.</summary>
public sealed class ProofVerdict
{
    private readonly ILookup<Claim, ProofFault> _faultsByClaim;

    /// <param name="result">The run.</param>
    /// <param name="expectsSurvival">True if the routes must survive a short outage.</param>
    /// <param name="findAcceptance">Returns the valid acceptance of the risk behind a failed test, or null.</param>
    public ProofVerdict(ProofResult result, bool expectsSurvival = false, Func<Claim, Acceptance?>? findAcceptance = null)
    {
        Result = result;
        Faults =
        [
            .. from claim in result.Claims
            let kind = Classify(claim, expectsSurvival)
            where kind is not null
            orderby kind
            select new ProofFault(claim, kind.Value, findAcceptance?.Invoke(claim)),
        ];
        _faultsByClaim = Faults.ToLookup(fault => fault.Claim);
        InconclusiveReason = FindSetupProblem(result) ?? FindUntestedPart(result, expectsSurvival);
    }

    public ProofResult Result { get; }

    /// <summary>Gets everything that broke, including the accepted risks.</summary>
    public ImmutableArray<ProofFault> Faults { get; }

    /// <summary>Gets why the run proves too little, as a sentence; null if it is complete.</summary>
    public string? InconclusiveReason { get; }

    public ProofStatus Status =>
        Faults.Any(fault => fault.Acceptance is null) ? ProofStatus.Failed
        : InconclusiveReason is null ? ProofStatus.Passed
        : ProofStatus.Inconclusive;

    /// <summary>Returns why outages would prove nothing, as a sentence; null if the programs and requests work.</summary>
    public static string? FindSetupProblem(ProofResult result)
    {
        if (!result.CrashedPrograms.IsEmpty)
        {
            return $"{Phrases.FormatList(result.CrashedPrograms)} did not keep running without an outage.";
        }

        if (result.FindBrokenRequest() is { } broken)
        {
            return $"The request at {broken.RequestAt} fails without an outage ({broken.Outcome.Description}).";
        }

        var routes = result.Traces.RemoveAll(trace => trace.IsProbe);
        if (!result.ExpectsCalls || routes.Any(trace => trace is { Outcome.IsSuccess: true, Calls.IsEmpty: false }))
        {
            return null;
        }

        return routes.FirstOrDefault(trace => !trace.Outcome.IsSuccess) is { } failed
            ? $"No route that calls a dependency works without an outage. {failed.Route} answers {failed.Outcome.Description}."
            : "No request calls a dependency. Write one, or set 'allowWrites: true' if the plan skips routes.";
    }

    /// <summary>Returns the fault that a claim shows; null if it shows none.</summary>
    public ProofFault? FindFault(Claim claim) => _faultsByClaim[claim].FirstOrDefault();

    /// <summary>Returns the status and its reason, as one line.</summary>
    public string Summarize() =>
        Status switch
        {
            ProofStatus.Failed => $"Failed: {ListFaults(Faults.Where(fault => fault.Acceptance is null))}.",
            ProofStatus.Inconclusive => $"Inconclusive: {InconclusiveReason}",
            _ when Result.IsTraceOnly => "Passed, but no outage was tested.",
            _ when Faults.IsEmpty => $"Passed: {DescribeTests()}.",
            _ => $"Passed, with accepted risks: {ListFaults(Faults)}.",
        };

    /// <summary>A route or a start that fails during an outage is expected. An outcome that was not attributed shows nothing.</summary>
    private static FaultKind? Classify(Claim claim, bool expectsSurvival) =>
        claim switch
        {
            { Verdict: ClaimVerdict.NotTested } or { Outcome: null or { IsSuccess: true } } => null,
            { IsAboutInstances: true, Subject: Claim.StartupSubject } => FaultKind.FailedStart,
            { Phase: ProofPhase.SecondInstance } => FaultKind.InstancesDiffer,
            { Phase: ProofPhase.Restart } => FaultKind.DataLoss,
            { Phase: ProofPhase.Recovery, Outcome.HasExited: true } => FaultKind.Crash,
            { Phase: ProofPhase.Recovery, Subject: Claim.ProcessSubject } => FaultKind.NoRecovery,
            { Phase: ProofPhase.Recovery } => FaultKind.EndedWork,
            { Phase: ProofPhase.ShortOutage } when expectsSurvival => FaultKind.ShortOutage,
            _ => null,
        };

    private static string ListFaults(IEnumerable<ProofFault> faults) =>
        Phrases.FormatAll([.. faults.Select(fault => fault.Describe()).Distinct()], maxShown: 3);

    private static string? FindUntestedPart(ProofResult result, bool expectsSurvival)
    {
        if (result.IsTraceOnly)
        {
            return result.Traces.IsEmpty || result.Traces.Any(trace => trace.Outcome.IsSuccess) ? null : "No request succeeded.";
        }

        var outageClaims = result.Claims.RemoveAll(claim => claim.IsAboutInstances);
        if (outageClaims.IsEmpty && !result.InstanceRuns.IsEmpty)
        {
            return result.InstanceRuns.All(run => run.ComparedRoutes > 0)
                ? null
                : "No GET route of a program could be compared. Write a request that reads what the others write.";
        }

        if (!outageClaims.Any(claim => claim.IsDecided))
        {
            return "No claim was tested.";
        }

        var untested = outageClaims.GroupBy(claim => claim.Dependency).Where(HasOnlyUntestedRoutes).Select(claims => claims.Key);
        if (untested.ToList() is [_, ..] names)
        {
            return $"No route that calls {Phrases.FormatList(names)} was tested. "
                + "Write a request for one, or set it to 'none' under 'servers' in .spof/prove.yml.";
        }

        if (result.InstanceRuns.FirstOrDefault(run => run is { ComparedRoutes: 0, Writes: 0, UntriedRoutes: > 0 }) is { } idle)
        {
            return $"No route of {idle.Program} was tried with a second instance. Write a request for one.";
        }

        if (expectsSurvival && !outageClaims.Any(claim => claim is { Phase: ProofPhase.ShortOutage, IsDecided: true }))
        {
            return $"No route was tested with a {ProofPhase.ShortOutage.Describe()}.";
        }

        // A failing request may call a dependency that the scan did not find, and then has no claim.
        var hasWorkingCall = result.Traces.Any(trace => trace is { Outcome.IsSuccess: true, Calls.IsEmpty: false });
        return hasWorkingCall || result.Traces.All(trace => trace.Outcome.IsSuccess)
            ? null
            : "Each request that may call a dependency fails without an outage.";
    }

    /// <summary>
    /// Probes, the start, and routes that work without calling the dependency say nothing about the routes that call it. Tested
    /// background work is enough if each route has worked during the outages.
    /// </summary>
    private static bool HasOnlyUntestedRoutes(IEnumerable<Claim> claims)
    {
        var routes = claims
            .Where(claim => claim is { Probe: ProbeKind.None, IsOutOfScope: false })
            .Where(claim => claim.Subject is not (Claim.StartupSubject or Claim.ProcessSubject))
            .Where(claim => claim is not { Calls: CallFrequency.Never, IsDecided: true, Outcome.IsSuccess: true })
            .ToList();
        var hasTestedWork = claims.Any(claim => claim is { IsOutOfScope: true, IsDecided: true });
        return !routes.Exists(claim => claim.IsDecided)
            && routes.Exists(claim => !hasTestedWork || claim.Outcome?.IsSuccess != true);
    }

    private string DescribeTests()
    {
        var dependencies = Result.Claims.Where(claim => claim is { IsAboutInstances: false, IsDecided: true });
        var programs = Result.InstanceRuns.Where(run => run.ComparedRoutes > 0);
        string?[] tests =
        [
            Describe("outages of", dependencies.Select(claim => claim.Dependency)),
            Describe("a second instance and a restart of", programs.Select(run => run.Program)),
        ];
        var untriedCount = programs.Sum(run => run.UntriedRoutes);
        var limit =
            untriedCount == 0 ? "" : $", except for {Phrases.FormatCount(untriedCount, "untried route", "untried routes")}";
        return string.Join("; ", tests.OfType<string>()) + limit;

        static string? Describe(string test, IEnumerable<string> names) =>
            names.Distinct().ToArray() is [_, ..] tested ? $"{test} {Phrases.FormatAll(tested, maxShown: 3)}" : null;
    }
}
