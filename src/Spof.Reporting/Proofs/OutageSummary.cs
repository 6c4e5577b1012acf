namespace Spof.Reporting;

/// <summary>States in sentences what the outages of one dependency did to the routes, processes and probes.</summary>
internal static class OutageSummary
{
    /// <summary>A recovery that takes this long is mentioned.</summary>
    private const double SlowRecoverySeconds = 15;

    /// <summary>Returns the sentences; none if nothing was measured.</summary>
    /// <param name="claims">The claims about the dependency.</param>
    /// <param name="verdict">The verdict, which has the faults.</param>
    /// <param name="earlierFailures">The number of these routes that failed during a short outage in the previous run.</param>
    public static List<ProofSentence> Describe(IEnumerable<Claim> claims, ProofVerdict verdict, int earlierFailures)
    {
        var measured = claims.Where(claim => claim.Verdict != ClaimVerdict.NotTested).ToList();
        if (measured.Count == 0)
        {
            return [];
        }

        var routes = measured.FindAll(claim => claim.Probe == ProbeKind.None);
        string?[] sentences =
        [
            DescribeLongOutage(routes),
            DescribeShortOutage(routes.FindAll(claim => claim.Phase == ProofPhase.ShortOutage), earlierFailures),
            .. measured.GroupBy(claim => claim.Program).Select(DescribeProgram),
        ];
        var faults = measured.Select(verdict.FindFault).OfType<ProofFault>();
        return [.. DescribeFaults(faults), .. sentences.OfType<string>().Select(text => new ProofSentence(text))];
    }

    private static IEnumerable<ProofSentence> DescribeFaults(IEnumerable<ProofFault> faults) =>
        from fault in faults
        group fault by (fault.Kind, fault.Claim.Program, fault.Acceptance) into same
        let first = same.First()
        select new ProofSentence(DescribeFault(first, same.Select(fault => fault.Claim.Subject)), first);

    private static string DescribeFault(ProofFault fault, IEnumerable<string> subjects)
    {
        var (program, outcome) = (fault.Claim.Program, fault.Claim.Outcome!.Description);
        var location = fault.Claim.At is { } at ? $" ({at})" : "";
        return fault.Kind switch
        {
            FaultKind.Crash => $"{program} {outcome}{location}.",
            FaultKind.NoRecovery => $"{program} after the outage: {outcome}{location}.",
            FaultKind.EndedWork => $"{program} after the outage: {fault.Claim.Subject} {outcome}{location}.",
            _ => $"{program} did not survive a {fault.Claim.Phase.Describe()}: {Phrases.FormatList(subjects.Distinct(), 3)}",
        };
    }

    private static int CountRoutes(IEnumerable<Claim> claims) =>
        claims.DistinctBy(claim => (claim.Program, claim.Subject)).Count();

    private static int CountFailures(IEnumerable<Claim> claims) => CountRoutes(claims.Where(claim => !claim.Outcome!.IsSuccess));

    private static string FormatRoutes(int count) => Phrases.FormatCount(count, "route", "routes");

    private static string DescribeLongOutage(List<Claim> routes)
    {
        var refused = routes.FindAll(claim =>
            claim.Phase == ProofPhase.Refused && (claim.Calls != CallFrequency.Never || !claim.Outcome!.IsSuccess)
        );
        if (refused.Count == 0)
        {
            return "No route that calls it was tested.";
        }

        var failures = CountRoutes(refused.Where(claim => claim.Outcome!.Kind == OutcomeKind.Failed));
        var waiting = CountUnanswered(ProofPhase.Refused) is > 0 and var count ? $", and {count} did not answer" : "";
        var text =
            $"{failures} of {FormatRoutes(CountRoutes(refused))} that used it failed while it refused connections{waiting}.";
        return CountUnanswered(ProofPhase.Silent) is > 0 and var hanging
            ? $"{text} {hanging} did not answer while it was silent."
            : text;

        int CountUnanswered(ProofPhase phase) =>
            CountRoutes(routes.Where(claim => claim.Phase == phase && claim.Outcome!.Kind == OutcomeKind.NoResponse));
    }

    private static string? DescribeShortOutage(List<Claim> claims, int earlierFailures)
    {
        var outage = $"during a {ProofPhase.ShortOutage.Describe()}";
        var failures = CountFailures(claims);
        var now = failures switch
        {
            0 => "none does",
            1 => "1 does",
            _ => $"{failures} do",
        };
        return claims switch
        {
            [] => null,
            _ when earlierFailures > 0 && earlierFailures != failures =>
                $"{FormatRoutes(earlierFailures)} failed {outage} in the last run; now {now}.",
            _ when failures == 0 => $"No route failed {outage}.",
            _ => $"{FormatRoutes(failures)} failed {outage}.",
        };
    }

    private static string? DescribeProgram(IGrouping<string, Claim> claims)
    {
        if (claims.FirstOrDefault(claim => claim.Subject == Claim.ProcessSubject)?.Outcome is not { } process)
        {
            return null;
        }

        var startup = claims
            .FirstOrDefault(claim => claim is { Subject: Claim.StartupSubject, Phase: ProofPhase.RefusedAtStartup })
            ?.Outcome;
        string?[] sentences =
        [
            process switch
            {
                { HasExited: true } => $"{claims.Key} did not stay alive.",
                { IsSuccess: true, Seconds: >= SlowRecoverySeconds } =>
                    $"{claims.Key} stayed alive, and recovered after {(int)process.Seconds} s.",
                _ => $"{claims.Key} stayed alive.",
            },
            .. DescribeProbes(claims),
            startup switch
            {
                null => null,
                { HasExited: true } => "A new instance could not start.",
                _ => $"A new instance {startup.Description}.",
            },
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    private static IEnumerable<string> DescribeProbes(IEnumerable<Claim> claims)
    {
        var running = claims
            .Where(claim => claim.Phase is ProofPhase.Refused or ProofPhase.Silent)
            .ToLookup(claim => claim.Probe);
        var (probes, noun) = running.Contains(ProbeKind.Liveness)
            ? (running[ProbeKind.Liveness], "liveness path")
            : (running[ProbeKind.Health], "health check");
        foreach (var probe in probes.GroupBy(claim => claim.Subject.Split(' ', 2)[^1]))
        {
            var failure = probe.OrderBy(claim => claim.Phase).FirstOrDefault(claim => !claim.Outcome!.IsSuccess);
            yield return failure is null
                ? $"Its {noun} {probe.Key} answered."
                : $"Its {noun} {probe.Key} failed ({failure.Outcome!.Description}).";
        }
    }
}
