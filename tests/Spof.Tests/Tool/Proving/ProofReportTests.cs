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

    private static readonly Claim Difference = Confirmed with
    {
        Dependency = "shop",
        Phase = ProofPhase.SecondInstance,
        Prediction = Prediction.Fails,
        Outcome = Failure with { Status = 500 },
        Cause = new("the keys", "SPOF4004", RuleSubject.State, new("Program.cs", 2), []),
    };

    [Fact]
    public void The_report_begins_with_what_broke_and_ends_with_the_verdict()
    {
        var text = Format(new([], [Confirmed, Refuted, Difference], ["A warning."]));

        Assert.StartsWith("With a second instance of shop:\nx GET /a answers 500 there.", text, StringComparison.Ordinal);
        Assert.EndsWith(
            "\nScan: 2 claims confirmed, 1 refuted, 0 not tested.\nFailed: instances of shop differ.\n",
            text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_accepted_fault_is_shown_with_its_expiry_date()
    {
        var acceptance = new Acceptance(AcceptanceState.Accepted, "shop", "", new(2027, 3, 1), Ticket: null, new("risks.yml", 4));

        var text = Format(new([], [Confirmed, Difference], []), acceptance: acceptance);

        Assert.Matches(@"Accepted\s+until\s+2027-03-01\s+\(risks.yml:4\)", text);
        Assert.EndsWith("Passed, with accepted risks: instances of shop differ.\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_claims_are_listed_only_on_request_and_the_refuted_ones_first()
    {
        const string Expected = """
            refuted   shop GET /a without db
                refused: predicted to work; 200
                silent: predicted to work; 500 after 3 s
                Program.cs:7
            confirmed shop GET /b without db
            """;
        var result = new ProofResult([], [Confirmed with { Subject = "GET /b" }, Refuted, Confirmed], []);

        Assert.DoesNotContain("predicted", Format(result), StringComparison.Ordinal);
        Assert.Contains(Expected, Format(result, isDetailed: true), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(14, false)]
    [InlineData(15, true)]
    public void A_predicted_recovery_is_shown_only_if_it_is_slow(int seconds, bool isShown)
    {
        var claim = Confirmed with
        {
            Subject = Claim.ProcessSubject,
            Phase = ProofPhase.Recovery,
            Outcome = Success with { Seconds = seconds },
        };

        Assert.Equal(isShown, Format(new([], [claim], [])).Contains("recovered after", StringComparison.Ordinal));
    }

    [Fact]
    public void A_trace_marks_occasional_calls_unpredicted_calls_and_failed_requests()
    {
        const string Expected = """
              shop GET /a calls db, cache (sometimes), mail (not found by the scan)
              shop GET /b calls nothing
            ! shop GET /c (a.http:2) fails without an outage: 500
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
    public void A_JUnit_case_fails_only_for_a_fault()
    {
        var untested = Confirmed with { Verdict = ClaimVerdict.NotTested, Reason = "it runs in the background" };
        using var output = new StringWriter();

        ProofJUnitReport.Write(output, new(new([], [Confirmed, Refuted, Difference, untested], [])));

        Assert.Equal(
            [
                "failure: Failed: instances of shop differ.",
                "failure: instances of shop differ: 500",
                "skipped: it runs in the background",
            ],
            XDocument
                .Parse($"{output}")
                .Descendants("testcase")
                .Elements()
                .Select(e => $"{e.Name}: {e.Attribute("message")!.Value}")
        );
    }

    private static string Format(ProofResult result, bool isDetailed = false, Acceptance? acceptance = null)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var verdict = new ProofVerdict(result with { IsTraceOnly = result.Claims.IsEmpty }, findAcceptance: _ => acceptance);
        new ProofTextReport(output, TerminalStyle.Plain, isDetailed).Write(verdict);
        return output.ToString();
    }
}
