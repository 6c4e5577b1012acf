using Spof.Model;
using Spof.Proving.Running;

namespace Spof.Tool.Tests.Proving;

/// <summary>Tests when a service passes or fails <c>spof prove</c>, on given results.</summary>
public sealed class ProofVerdictTests
{
    private static readonly Outcome Success = new(OutcomeKind.Succeeded, "200", 0);
    private static readonly Outcome Failure = new(OutcomeKind.Failed, "500", 0);

    private static readonly Claim ExpectedFailure = ClaimEvaluator.Evaluate(
        new("db", "shop", "GET /orders", ProofPhase.Refused, Prediction.Fails) { Calls = CallFrequency.Always },
        Failure
    );

    [Theory]
    [InlineData(ProofPhase.SecondInstance, "GET /a", false, "instances of shop differ")]
    [InlineData(ProofPhase.Restart, "GET /a", false, "a restart of shop loses data")]
    [InlineData(ProofPhase.SecondInstance, Claim.StartupSubject, true, "an instance of shop does not start")]
    [InlineData(ProofPhase.Recovery, Claim.ProcessSubject, true, "shop crashes without db")]
    [InlineData(ProofPhase.Recovery, Claim.ProcessSubject, false, "shop does not recover from an outage of db")]
    [InlineData(ProofPhase.Recovery, "background Poller", false, "background work of shop ends without db")]
    [InlineData(ProofPhase.Refused, "GET /a", false, null)]
    [InlineData(ProofPhase.Silent, "GET /a", false, null)]
    [InlineData(ProofPhase.ShortOutage, "GET /a", false, null)]
    [InlineData(ProofPhase.RefusedAtStartup, Claim.StartupSubject, true, null)]
    public void The_verdict_does_not_depend_on_the_prediction(ProofPhase phase, string subject, bool hasExited, string? fault) =>
        Assert.All(Enum.GetValues<Prediction>(), prediction =>
        {
            var claim = ClaimEvaluator.Evaluate(
                new("db", "shop", subject, phase, prediction),
                Failure with
                {
                    HasExited = hasExited,
                }
            );

            var verdict = new ProofVerdict(new([], [ExpectedFailure, claim], []));

            Assert.Equal(fault is null ? "Passed: outages of db." : $"Failed: {fault}.", verdict.Summarize());
        });

    [Theory]
    [InlineData(0, "Passed: a second instance and a restart of shop.")]
    [InlineData(38, "Passed: a second instance and a restart of shop, except for 38 untried routes.")]
    public void A_pass_says_how_many_routes_it_does_not_cover(int untriedRoutes, string summary)
    {
        var result = new ProofResult([], [], []) { InstanceRuns = [new("shop", "shop", 3, 0, untriedRoutes)] };

        Assert.Equal(summary, new ProofVerdict(result).Summarize());
    }

    [Theory]
    [InlineData(OutcomeKind.Succeeded, ProofStatus.Passed)]
    [InlineData(OutcomeKind.Failed, ProofStatus.Failed)]
    [InlineData(OutcomeKind.NoResponse, ProofStatus.Failed)]
    [InlineData(null, ProofStatus.Inconclusive)]
    public void Survival_needs_a_route_that_works_during_the_short_outage(OutcomeKind? kind, ProofStatus expected)
    {
        var claim = new Claim("db", "shop", "GET /orders", ProofPhase.ShortOutage, Prediction.Unknown);
        claim = kind is null ? claim : ClaimEvaluator.Evaluate(claim, new(kind.Value, "", 0));

        Assert.Equal(expected, new ProofVerdict(new([], [ExpectedFailure, claim], []), expectsSurvival: true).Status);
    }

    [Theory]
    [InlineData("SPOF4004", 0, ProofPhase.SecondInstance, ProofStatus.Passed)]
    [InlineData("SPOF4004", 0, ProofPhase.Restart, ProofStatus.Passed)]
    [InlineData("SPOF4004", -1, ProofPhase.Restart, ProofStatus.Failed)]
    [InlineData("SPOF4003", 0, ProofPhase.Restart, ProofStatus.Failed)]
    [InlineData("SPOF7001", 0, ProofPhase.SecondInstance, ProofStatus.Passed)]
    public async Task Only_a_valid_acceptance_of_the_cause_passes(
        string rule,
        int daysLeft,
        ProofPhase phase,
        ProofStatus expected
    )
    {
        using var shop = new ProofFolder(
            """
            builder.Services.AddAuthentication().AddCookie();
            builder.Services.AddDistributedMemoryCache().AddSession();
            var app = builder.Build();
            app.UseSession();
            app.MapGet("/me", (HttpContext http) => http.Session.GetString("name")).RequireAuthorization();
            app.Run();
            """
        );
        new Joins.SmallSystem()
            .Deploy("shop", 1)
            .WriteTo((path, text) => shop.Add(path, text.Replace("ClusterIP", "LoadBalancer")));
        var today = new DateOnly(2027, 1, 1);
        var risk = new Spof.Analysis.Acceptances.RiskEntry
        {
            Rule = rule,
            Owner = "shop",
            Reason = "known",
            ExpiryDate = today.AddDays(daysLeft),
            Location = new("risks.yml", 1),
        };
        var scan = new Spof.Tool.Proving.ProofScan(shop.Request with { Risks = new([risk], []), Today = today });
        var plan = await scan.CreatePlanAsync(progress: null, TestContext.Current.CancellationToken);
        var claim = new Claim("shop", "shop", "GET /me", phase, Prediction.Fails)
        {
            Cause = new InstancePredictions(plan, plan.Programs[0]).FindCookieState(401),
        };
        var accepted = new AcceptedFaults(plan, scan.FindRisks(plan, TestContext.Current.CancellationToken));

        var result = new ProofResult([], [ExpectedFailure, ClaimEvaluator.Evaluate(claim, Failure)], []);

        Assert.Equal(expected, new ProofVerdict(result, findAcceptance: accepted.Find).Status);
    }

    [Theory]
    [InlineData(0, 3, ProofStatus.Inconclusive)]
    [InlineData(1, 3, ProofStatus.Passed)]
    [InlineData(0, 0, ProofStatus.Passed)]
    public void A_program_does_not_pass_while_none_of_its_routes_was_tried(int writes, int untried, ProofStatus expected)
    {
        var result = new ProofResult([], [ExpectedFailure], [])
        {
            InstanceRuns = [new("admin", "code:Admin", 0, writes, untried)],
        };

        Assert.Equal(expected, new ProofVerdict(result).Status);
    }

    [Fact]
    public void Outages_are_pointless_while_only_probes_reach_a_dependency()
    {
        var working = new RequestTrace("shop", "GET /a", Success, [new("db", CallFrequency.Always, IsPredicted: true)], null);
        var rejected = new RequestTrace("shop", "GET /b", Failure, [], null);

        Assert.EndsWith("GET /b answers 500.", FindProblem(working with { IsProbe = true }, rejected));
        Assert.Null(FindProblem(working, rejected));
        Assert.StartsWith("No request calls a dependency.", FindProblem());
        Assert.Null(ProofVerdict.FindSetupProblem(new([rejected], [], [])));
        Assert.Contains("a.http:2", FindProblem(working, rejected with { RequestAt = new("a.http", 2) }));

        static string? FindProblem(params RequestTrace[] traces) =>
            ProofVerdict.FindSetupProblem(new([.. traces], [], []) { ExpectsCalls = true });
    }

    [Fact]
    public void A_crash_before_any_outage_makes_confirmed_claims_inconclusive()
    {
        var claim = new Claim("db", "shop", "GET /", ProofPhase.Refused, Prediction.Fails) { Verdict = ClaimVerdict.Confirmed };
        var result = new ProofResult([], [claim], []);

        Assert.Equal(ProofStatus.Passed, new ProofVerdict(result).Status);
        Assert.Equal(ProofStatus.Inconclusive, new ProofVerdict(result with { CrashedPrograms = ["worker"] }).Status);
    }

    [Fact]
    public void A_run_is_inconclusive_for_each_dependency_without_a_tested_route()
    {
        var untested = new Claim("db", "shop", "GET /orders", ProofPhase.Refused, Prediction.Fails);
        var tested = ClaimEvaluator.Evaluate(untested with { Calls = CallFrequency.Always }, new(OutcomeKind.Failed, "500", 0));
        var control = ClaimEvaluator.Evaluate(
            untested with
            {
                Subject = "GET /",
                Prediction = Prediction.Works,
            },
            new(OutcomeKind.Succeeded, "200", 0)
        );
        Claim[] others =
        [
            control,
            tested with
            {
                Dependency = "cache",
            },
            tested with
            {
                Subject = Claim.StartupSubject,
            },
            tested with
            {
                Subject = "GET /health",
                Probe = ProbeKind.Health,
            },
        ];

        Assert.StartsWith("No route that calls db was tested.", FindReason(untested));
        Assert.StartsWith("No route that calls db was tested.", FindReason(tested with { Verdict = ClaimVerdict.Unanswered }));
        Assert.Null(FindReason(untested, tested with { Subject = "GET /items" }));
        Assert.Null(FindReason(untested with { IsOutOfScope = true }));
        Assert.Null(FindReason());

        string? FindReason(params Claim[] claims) => new ProofVerdict(new([], [.. others, .. claims], [])).InconclusiveReason;
    }

    [Theory]
    [InlineData(OutcomeKind.Succeeded, false)]
    [InlineData(OutcomeKind.Failed, true)]
    public void Failing_requests_make_a_run_inconclusive_even_if_the_scan_predicts_no_call(OutcomeKind kind, bool isInconclusive)
    {
        var claim = new Claim("db", "shop", Claim.StartupSubject, ProofPhase.RefusedAtStartup, Prediction.Works)
        {
            Verdict = ClaimVerdict.Confirmed,
        };
        RequestTrace[] traces =
        [
            new("shop", "GET /", new(OutcomeKind.Succeeded, "200", 0), [], null),
            new("shop", "GET /orders", new(kind, "", 0), [], null),
        ];

        Assert.Equal(isInconclusive, new ProofVerdict(new([.. traces], [claim], [])).InconclusiveReason is not null);
    }
}
