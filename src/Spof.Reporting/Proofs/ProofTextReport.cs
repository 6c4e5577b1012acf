using static Spof.Model.SafeText;

namespace Spof.Reporting;

/// <summary>Writes the result of <c>spof prove</c> for a terminal. It begins with what broke, and ends with the verdict.</summary>
/// <param name="output">The writer to write to.</param>
/// <param name="screen">The width and color support of the terminal.</param>
/// <param name="isDetailed">True to list all claims, and all routes that were left out.</param>
public sealed class ProofTextReport(TextWriter output, TerminalStyle screen, bool isDetailed)
{
    public void Write(ProofVerdict verdict)
    {
        var result = verdict.Result;
        var sections = CreateSections(verdict).ToLookup(section => section.Sentences.Exists(sentence => sentence.IsFailure));
        WriteSections(sections[true]);
        WriteRequests(result);
        WriteUntestedClaims(result);
        WriteSections(sections[false]);
        foreach (var run in result.InstanceRuns)
        {
            WriteWrapped("", $"{run.Program}: {run.Describe()}.");
        }

        ClaimList.Write(output, screen, isDetailed ? result.Claims : []);
        if (!result.Claims.IsEmpty || !result.Traces.IsEmpty)
        {
            output.WriteLine(result.Claims.IsEmpty ? CountWorkingRequests(result) : ClaimList.Summarize(result.Claims));
        }

        if (verdict is { Status: ProofStatus.Failed, InconclusiveReason: { } reason })
        {
            WriteWrapped("? ", reason);
        }

        var summary = MakeSafe(verdict.Summarize(), 1000);
        output.WriteLine(
            verdict.Status switch
            {
                ProofStatus.Passed => screen.FormatGreen(summary),
                ProofStatus.Failed => screen.FormatRed(summary),
                _ => screen.FormatYellow(summary),
            }
        );
    }

    private static IEnumerable<Section> CreateSections(ProofVerdict verdict)
    {
        var byIsAboutInstances = verdict.Result.Claims.ToLookup(claim => claim.IsAboutInstances);
        var outages =
            from claim in byIsAboutInstances[false]
            group claim by claim.Dependency into claims
            let earlierFailures = verdict.Result.EarlierShortOutageFailures.GetValueOrDefault(claims.Key)
            select new Section($"Without {claims.Key}:", OutageSummary.Describe(claims, verdict, earlierFailures));
        var instances =
            from claim in byIsAboutInstances[true]
            orderby claim.Program, claim.Phase
            group claim by (claim.Program, claim.Phase) into claims
            let situation = claims.Key.Phase == ProofPhase.Restart ? "After a restart" : "With a second instance"
            select new Section($"{situation} of {claims.Key.Program}:", [.. InstanceSummary.Describe([.. claims], verdict)]);
        return outages.Concat(instances).Where(section => section.Sentences.Count > 0);
    }

    private static string CountWorkingRequests(ProofResult result) =>
        $"{result.Traces.Count(trace => trace.Outcome.IsSuccess)} of {Phrases.FormatCount(result.Traces.Length, "request", "requests")} traced.";

    private static string DescribeTrace(RequestTrace trace)
    {
        var request = $"{trace.Program} {trace.Route}";
        if (!trace.Outcome.IsSuccess)
        {
            var location = trace.RequestAt is null ? "" : $" ({trace.RequestAt})";
            var problem = trace.Outcome.Kind == OutcomeKind.NotSent ? "cannot be sent" : "fails without an outage";
            return $"{request}{location} {problem}: {trace.Outcome.DescribeWithException()}";
        }

        return trace.Calls.IsEmpty
            ? $"{request} calls nothing"
            : $"{request} calls {string.Join(", ", trace.Calls.Select(DescribeCall))}";
    }

    private static string DescribeCall(TracedCall call) =>
        call switch
        {
            { Frequency: CallFrequency.Sometimes } => $"{call.Dependency} (sometimes)",
            { IsPredicted: false } => $"{call.Dependency} (not found by the scan)",
            _ => call.Dependency,
        };

    private void WriteSections(IEnumerable<Section> sections)
    {
        foreach (var (heading, sentences) in sections)
        {
            output.WriteLine(screen.FormatBold(MakeSafe(heading)));
            foreach (var sentence in sentences.OrderBy(sentence => !sentence.IsFailure))
            {
                WriteWrapped(sentence.IsFailure ? "x " : "  ", sentence.Format());
            }
        }
    }

    /// <summary>Writes the warnings and the requests that failed. A trace also lists the others.</summary>
    private void WriteRequests(ProofResult result)
    {
        foreach (var warning in result.Warnings)
        {
            WriteWrapped("! ", warning);
        }

        foreach (var trace in result.Traces.Where(t => t.Outcome.IsSuccess ? result.IsTraceOnly : t.RequestAt is not null))
        {
            WriteWrapped(trace.Outcome.IsSuccess ? "  " : "! ", DescribeTrace(trace));
        }

        var failedDefaults = result.Traces.Where(trace => trace is { Outcome.IsSuccess: false, RequestAt: null });
        foreach (var traces in failedDefaults.GroupBy(trace => (trace.Program, Failure: trace.Outcome.DescribeWithException())))
        {
            var routes = ListRoutes(traces.Select(trace => trace.Route), isComplete: isDetailed || result.IsTraceOnly);
            WriteWrapped(
                "? ",
                $"Left out of {traces.Key.Program}, because they fail without an outage ({traces.Key.Failure}): {routes}"
            );
        }
    }

    private void WriteUntestedClaims(ProofResult result)
    {
        var untested = result.Claims.Where(claim => claim is { IsAboutInstances: false, Verdict: ClaimVerdict.NotTested });
        foreach (var claims in untested.GroupBy(claim => (claim.Dependency, claim.Reason)))
        {
            var routes = ListRoutes(claims.Select(claim => $"{claim.Program} {claim.Subject}"), isDetailed);
            WriteWrapped("? ", $"Not tested without {claims.Key.Dependency}, because {claims.Key.Reason}: {routes}");
        }
    }

    private static string ListRoutes(IEnumerable<string> routes, bool isComplete) =>
        Phrases.FormatList(routes.Distinct(), isComplete ? int.MaxValue : 3);

    private void WriteWrapped(string prefix, string text) => output.WriteWithHangingIndent(prefix, text, screen.Width);

    private sealed record Section(string Heading, List<ProofSentence> Sentences);
}
