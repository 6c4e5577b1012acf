using System.Xml.Linq;
using Spof.Model;
using Spof.Reporting;

namespace Spof.Tool.Tests.Proving;

/// <summary>Tests the reports of <c>spof prove</c> on given results.</summary>
public sealed class ProofReportTests
{
    private static readonly Outcome Success = new(OutcomeKind.Succeeded, "200", Seconds: 0.1);
    private static readonly Outcome Failure = new(OutcomeKind.Failed, "500", Seconds: 3);

    private static readonly Claim Confirmed = new("db", "shop", "GET /a", ProofPhase.Refused, Prediction.Works)
    {
        Verdict = ClaimVerdict.Confirmed,
        Outcome = Success,
        At = new("Program.cs", 7),
    };

    private static readonly Claim Refuted = Confirmed with
    {
        Phase = ProofPhase.Silent,
        Verdict = ClaimVerdict.Refuted,
        Outcome = Failure,
    };

    [Fact]
    public void A_refuted_route_is_shown_with_all_its_phases_and_a_confirmed_route_only_on_request()
    {
        const string Expected = """
            refuted   shop GET /a without db
                refused: predicted to work; 200
                silent: predicted to work; 500 after 3 s
                Program.cs:7
            """;
        var result = new ProofResult([], [Confirmed with { Subject = "GET /b" }, Refuted, Confirmed], []);

        Assert.StartsWith(Expected, Format(result), StringComparison.Ordinal);
        Assert.EndsWith("2 claims confirmed, 1 refuted, 0 not tested.\n", Format(result), StringComparison.Ordinal);
        Assert.DoesNotContain("GET /b", Format(result), StringComparison.Ordinal);
        Assert.Contains("confirmed shop GET /b without db", Format(result, showsConfirmed: true), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(14, false)]
    [InlineData(15, true)]
    public void A_predicted_recovery_is_shown_only_if_it_is_slow(int seconds, bool isShown)
    {
        var claim = Confirmed with { Phase = ProofPhase.Recovery, Outcome = Success with { Seconds = seconds } };

        Assert.Equal(isShown, Format(new([], [claim], [])).Contains("after an outage of db", StringComparison.Ordinal));
    }

    [Fact]
    public void A_trace_marks_occasional_calls_unpredicted_calls_and_failed_requests()
    {
        const string Expected = """
              shop GET /a calls db, cache (sometimes), mail (not found by the scan)
              shop GET /b calls nothing
            ! shop GET /c (a.http:2) is left out, because it fails without an outage: 500
            """;
        TracedCall[] calls =
        [
            new("db", CallFrequency.Always, IsPredicted: true),
            new("cache", CallFrequency.Sometimes, IsPredicted: true),
            new("mail", CallFrequency.Always, IsPredicted: false),
        ];
        RequestTrace[] traces =
        [
            new("shop", "GET /a", Success, [.. calls], null),
            new("shop", "GET /b", Success, [], null),
            new("shop", "GET /c", Failure, [], new("a.http", 2)),
        ];

        Assert.StartsWith(Expected, Format(new([.. traces], [], [])), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 0, "1 route failed during a 3 s outage.")]
    [InlineData(false, 1, "1 route failed during a 3 s outage.")]
    [InlineData(true, 0, "No route failed during a 3 s outage.")]
    [InlineData(true, 1, "1 route failed during a 3 s outage in the last run; now none does.")]
    public void A_short_outage_is_compared_with_the_last_run(bool works, int earlierFailures, string expected)
    {
        var claim = Confirmed with { Phase = ProofPhase.ShortOutage, Outcome = works ? Success : Failure };
        var result = new ProofResult([], [claim], []);
        result = result with { EarlierShortOutageFailures = result.EarlierShortOutageFailures.Add("db", earlierFailures) };

        Assert.Contains($"\n  {expected}\n", Format(result), StringComparison.Ordinal);
    }

    [Fact]
    public void The_summary_has_the_process_the_liveness_path_and_the_start()
    {
        Claim[] claims =
        [
            Confirmed with
            {
                Subject = Claim.ProcessSubject,
                Phase = ProofPhase.Recovery,
            },
            Confirmed with
            {
                Subject = "GET /alive",
                Probe = ProbeKind.Liveness,
                Outcome = Failure,
            },
            Confirmed with
            {
                Subject = "GET /ready",
                Probe = ProbeKind.Health,
            },
            Confirmed with
            {
                Subject = Claim.StartupSubject,
                Phase = ProofPhase.RefusedAtStartup,
                Outcome = Failure with { HasExited = true },
            },
        ];

        Assert.StartsWith(
            "Without db:\n  No route that calls it was tested.\n  shop stayed alive. Its liveness path /alive failed (500). A new instance could not start.\n",
            Format(new([], [.. claims], [])),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_JUnit_case_fails_only_if_something_fails_that_should_work()
    {
        var betterThanPredicted = Refuted with { Prediction = Prediction.Fails, Outcome = Success };
        using var output = new StringWriter();

        new ProofReport(new([], [Confirmed, Refuted, betterThanPredicted], []), isTraceOnly: false).WriteJUnit(output);

        Assert.Equal(
            ["failure: predicted to work; 500 after 3 s", "skipped: predicted to fail; 200"],
            XDocument
                .Parse($"{output}")
                .Descendants("testcase")
                .Elements()
                .Select(e => $"{e.Name}: {e.Attribute("message")!.Value}")
        );
    }

    private static string Format(ProofResult result, bool showsConfirmed = false)
    {
        using var output = new StringWriter { NewLine = "\n" };
        new ProofReport(result, isTraceOnly: result.Claims.IsEmpty).WriteText(output, TerminalStyle.Plain, showsConfirmed);
        return output.ToString();
    }
}
