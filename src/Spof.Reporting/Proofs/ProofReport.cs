using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using static Spof.Model.SafeText;

namespace Spof.Reporting;

/// <summary>Writes the result of <c>spof prove</c>. The JSON form is documented in <c>docs/prove.md</c>.</summary>
/// <param name="result">The result.</param>
/// <param name="isTraceOnly">True if the run had no outages.</param>
public sealed class ProofReport(ProofResult result, bool isTraceOnly)
{
    private const string Indent = "    ";

    /// <summary>A recovery that takes this long is shown although it was predicted.</summary>
    private const double SlowRecoverySeconds = 15;

    /// <summary>Writes the requests that failed, the claims that were not confirmed, the effect of each outage, and the counts.</summary>
    /// <param name="output">The writer to write to.</param>
    /// <param name="screen">The width and color support of the terminal.</param>
    /// <param name="showsConfirmed">True to list the confirmed claims too.</param>
    public void WriteText(TextWriter output, TerminalStyle screen, bool showsConfirmed)
    {
        foreach (var warning in result.Warnings)
        {
            output.WriteWithHangingIndent("! ", warning, screen.Width);
        }

        foreach (var trace in result.Traces.Where(trace => trace.Outcome.IsSuccess ? isTraceOnly : trace.RequestAt is not null))
        {
            output.WriteWithHangingIndent(trace.Outcome.IsSuccess ? "  " : "! ", DescribeTrace(trace), screen.Width);
        }

        var maxListed = showsConfirmed || isTraceOnly ? int.MaxValue : 3;
        var failedDefaults = result.Traces.Where(trace => trace is { Outcome.IsSuccess: false, RequestAt: null });
        foreach (var traces in failedDefaults.GroupBy(trace => (trace.Program, Description: DescribeFailure(trace.Outcome))))
        {
            var routes = Phrases.FormatList(traces.Select(trace => trace.Route), maxListed);
            output.WriteWithHangingIndent(
                "? ",
                $"Left out of {traces.Key.Program}, because they fail without an outage ({traces.Key.Description}): {routes}",
                screen.Width
            );
        }

        var outageClaims = result.Claims.RemoveAll(claim => claim.IsAboutInstances);
        var listed = outageClaims.Where(claim => claim.Verdict != ClaimVerdict.NotTested).ToLookup(GetGroupKey);
        foreach (var claims in listed.OrderBy(claims => claims.Min(claim => claim.Verdict)))
        {
            WriteClaims(output, screen, [.. claims], showsConfirmed);
        }

        foreach (
            var claims in outageClaims.Where(c => c.Verdict == ClaimVerdict.NotTested).GroupBy(c => (c.Dependency, c.Reason))
        )
        {
            var routes = Phrases.FormatList(claims.Select(claim => $"{claim.Program} {claim.Subject}").Distinct(), maxListed);
            output.WriteWithHangingIndent(
                "? ",
                $"Not tested without {claims.Key.Dependency}, because {claims.Key.Reason}: {routes}",
                screen.Width
            );
        }

        foreach (var claims in outageClaims.GroupBy(claim => claim.Dependency))
        {
            var sentences = OutageSummary.Describe(claims, result.EarlierShortOutageFailures.GetValueOrDefault(claims.Key));
            if (sentences.Count > 0)
            {
                output.WriteLine(screen.FormatBold(MakeSafe($"Without {claims.Key}:")));
                sentences.ForEach(sentence => output.WriteWithHangingIndent("  ", sentence, screen.Width));
            }
        }

        foreach (var claims in result.Claims.Except(outageClaims).GroupBy(claim => claim.Program))
        {
            WriteInstances(output, screen, claims);
        }

        output.WriteLine(screen.FormatBold(Summarize()));
        if (result.FindInconclusiveReason(isTraceOnly) is { } reason)
        {
            output.WriteLine(MakeSafe($"Inconclusive: {reason}"));
        }
    }

    /// <summary>Writes one JSON document.</summary>
    public void WriteJson(TextWriter output) =>
        JsonReports.Write(
            output,
            new()
            {
                ["requests"] = result.Traces.ToJsonArray(ConvertTrace),
                ["claims"] = result.Claims.ToJsonArray(ConvertClaim),
                ["warnings"] = result.Warnings.ToJsonArray(warning => warning),
                ["inconclusive"] = result.FindInconclusiveReason(isTraceOnly),
            }
        );

    /// <summary>Writes JUnit XML with a test case for each claim. A case fails if something fails that should work.</summary>
    public void WriteJUnit(TextWriter output)
    {
        var cases = result.Claims.Select(claim =>
            JUnitReport.CreateTestCase(
                $"{claim.Dependency}.{claim.Program}",
                $"{claim.Subject} ({claim.Phase.Describe()})",
                CreateJUnitOutcome(claim)
            )
        );
        var reason = result.FindInconclusiveReason(isTraceOnly);
        var inconclusive = reason is null ? null : new XElement("failure", new XAttribute("message", MakeSafeForXml(reason)));
        JUnitReport.WriteSuite(output, "spof prove", [JUnitReport.CreateTestCase("spof", "prove", inconclusive), .. cases]);
    }

    private static (string, string, string, SourcePosition?) GetGroupKey(Claim claim) =>
        (claim.Dependency, claim.Program, claim.Subject, claim.RequestAt);

    private static string DescribeTrace(RequestTrace trace)
    {
        var request = $"{trace.Program} {trace.Route}";
        if (!trace.Outcome.IsSuccess)
        {
            var location = trace.RequestAt is null ? "" : $" ({trace.RequestAt})";
            var problem = trace.Outcome.Kind == OutcomeKind.NotSent ? "cannot be sent" : "fails without an outage";
            return $"{request}{location} is left out, because it {problem}: {DescribeFailure(trace.Outcome)}";
        }

        return trace.Calls.IsEmpty
            ? $"{request} calls nothing"
            : $"{request} calls {string.Join(", ", trace.Calls.Select(DescribeCall))}";
    }

    private static string DescribeFailure(Outcome outcome) =>
        outcome.Exception is { } exception ? $"{outcome.Description} after {exception}" : outcome.Description;

    private static string DescribeCall(TracedCall call) =>
        call switch
        {
            { Frequency: CallFrequency.Sometimes } => $"{call.Dependency} (sometimes)",
            { IsPredicted: false } => $"{call.Dependency} (not found by the scan)",
            _ => call.Dependency,
        };

    private static void WriteClaims(TextWriter output, TerminalStyle screen, Claim[] claims, bool showsConfirmed)
    {
        var worst = claims.MinBy(claim => claim.Verdict)!;
        if (claims.All(IsUnremarkable) && !showsConfirmed)
        {
            return;
        }

        var label = worst.Verdict switch
        {
            ClaimVerdict.Refuted => screen.FormatRed("refuted  "),
            ClaimVerdict.Observed => screen.FormatYellow("observed "),
            ClaimVerdict.Unanswered => screen.FormatYellow("no answer"),
            _ => screen.FormatGreen("confirmed"),
        };
        var relation = worst.Phase == ProofPhase.Recovery ? "after an outage of" : "without";
        output.WriteLine($"{label} {MakeSafe($"{worst.Program} {worst.Subject} {relation} {worst.Dependency}")}");
        foreach (var claim in claims.OrderBy(claim => claim.Phase))
        {
            output.WriteLine(Indent + MakeSafe($"{claim.Phase.Describe()}: {DescribeComparison(claim)}"));
        }

        if (worst.At is { } at)
        {
            output.WriteLine(Indent + MakeSafe($"{at}"));
        }
    }

    /// <summary>Determines whether the summary of the outage says enough about a claim.</summary>
    private static bool IsUnremarkable(Claim claim) =>
        claim switch
        {
            { Verdict: ClaimVerdict.Refuted } => false,
            { Phase: ProofPhase.Recovery } => claim.Outcome is { IsSuccess: true, Seconds: < SlowRecoverySeconds },
            { Calls: CallFrequency.Never, Outcome.IsSuccess: true } => true,
            { Verdict: ClaimVerdict.Observed } => claim.Phase is ProofPhase.ShortOutage or ProofPhase.RefusedAtStartup,
            _ => true,
        };

    private static string DescribeComparison(Claim claim)
    {
        var prediction = claim.Prediction switch
        {
            Prediction.Works => "predicted to work",
            Prediction.Fails => "predicted to fail",
            _ => "not predicted",
        };
        var outcome = claim.Outcome!;
        var duration =
            outcome.Kind == OutcomeKind.NoResponse || outcome.Seconds < 1
                ? ""
                : string.Create(CultureInfo.InvariantCulture, $" after {outcome.Seconds:0} s");
        return $"{prediction}; {outcome.Description}{duration}";
    }

    private static XElement? CreateJUnitOutcome(Claim claim)
    {
        if (claim.Verdict == ClaimVerdict.Confirmed)
        {
            return null;
        }

        var message = MakeSafeForXml(claim.Reason ?? DescribeComparison(claim));
        return new(
            claim.IsUnexpectedFailure ? "failure" : "skipped",
            new XAttribute("message", message),
            MakeSafeForXml($"{claim.At}")
        );
    }

    private static string FormatName<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.CamelCase.ConvertName(value.ToString());

    private static JsonObject? ConvertOutcome(Outcome? outcome) =>
        outcome is null
            ? null
            : new()
            {
                ["kind"] = FormatName(outcome.Kind),
                ["description"] = outcome.Description,
                ["exception"] = outcome.Exception,
                ["seconds"] = Math.Round(outcome.Seconds, 1),
            };

    private static JsonObject ConvertTrace(RequestTrace trace) =>
        new()
        {
            ["program"] = trace.Program,
            ["route"] = trace.Route,
            ["request"] = trace.RequestAt?.ToString(),
            ["outcome"] = ConvertOutcome(trace.Outcome),
            ["calls"] = trace.Calls.ToJsonArray(call => new JsonObject
            {
                ["dependency"] = call.Dependency,
                ["frequency"] = FormatName(call.Frequency),
                ["predicted"] = call.IsPredicted,
            }),
        };

    private static JsonObject ConvertClaim(Claim claim) =>
        new()
        {
            ["dependency"] = claim.Dependency,
            ["program"] = claim.Program,
            ["subject"] = claim.Subject,
            ["phase"] = FormatName(claim.Phase),
            ["prediction"] = FormatName(claim.Prediction),
            ["verdict"] = FormatName(claim.Verdict),
            ["outcome"] = ConvertOutcome(claim.Outcome),
            ["calls"] = FormatName(claim.Calls),
            ["probe"] = FormatName(claim.Probe),
            ["reason"] = claim.Reason,
            ["ruleId"] = claim.Cause?.RuleId,
            ["write"] = claim.Write,
            ["at"] = claim.At?.ToString(),
            ["request"] = claim.RequestAt?.ToString(),
        };

    private void WriteInstances(TextWriter output, TerminalStyle screen, IGrouping<string, Claim> claims)
    {
        foreach (var phase in claims.GroupBy(claim => claim.Phase))
        {
            var situation = phase.Key == ProofPhase.Restart ? "After a restart" : "With a second instance";
            output.WriteLine(screen.FormatBold(MakeSafe($"{situation} of {claims.Key}:")));
            foreach (var sentence in InstanceSummary.Describe([.. phase]))
            {
                output.WriteWithHangingIndent("  ", sentence, screen.Width);
            }
        }

        foreach (var run in result.InstanceRuns.Where(run => run.Program == claims.Key))
        {
            output.WriteWithHangingIndent("", $"{claims.Key}: {run.Describe()}.", screen.Width);
        }
    }

    private string Summarize()
    {
        if (isTraceOnly)
        {
            return $"{result.Traces.Count(trace => trace.Outcome.IsSuccess)} of {Phrases.FormatCount(result.Traces.Length, "request", "requests")} traced.";
        }

        var observed = Count(ClaimVerdict.Observed) is > 0 and var count ? $", {count} observed without a prediction" : "";
        var unanswered = Count(ClaimVerdict.Unanswered) is > 0 and var timeouts
            ? $", {timeouts} without an answer (--patience)"
            : "";
        var confirmed = Phrases.FormatCount(Count(ClaimVerdict.Confirmed), "claim", "claims");
        return $"{confirmed} confirmed, {Count(ClaimVerdict.Refuted)} refuted{observed}{unanswered}, {Count(ClaimVerdict.NotTested)} not tested.";

        int Count(ClaimVerdict verdict) => result.Claims.Count(claim => claim.Verdict == verdict);
    }
}
