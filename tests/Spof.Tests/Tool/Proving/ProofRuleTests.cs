using System.Net;
using Spof.Model;
using Spof.Proving.Observations;
using Spof.Proving.Requests;
using Spof.Proving.Running;

namespace Spof.Tool.Tests.Proving;

/// <summary>Tests the rules of <c>spof prove</c> that need no running program.</summary>
public sealed class ProofRuleTests
{
    [Theory]
    [InlineData(
        """{"price":8,"at":"10:00:01.5"}""",
        """{"price":8,"at":"10:00:01.7"}""",
        """{"price":8,"at":"10:00:02.1"}""",
        true
    )]
    [InlineData(
        """{"price":8,"at":"10:00:01.5"}""",
        """{"price":8,"at":"10:00:01.7"}""",
        """{"price":9,"at":"10:00:02.1"}""",
        false
    )]
    [InlineData("""["tea"]""", """["tea"]""", "[]", false)]
    [InlineData("requests 7 orders 1", "requests 8 orders 1", "requests 1 orders 0", null)]
    [InlineData("a short tip", "a much longer tip", "a short tip", null)]
    public void Only_the_stable_words_of_a_body_are_compared(string once, string twice, string other, bool? matches)
    {
        var outcome = new Outcome(OutcomeKind.Succeeded, "200", 0);
        var stable = Answer.Create(outcome, twice).Merge(Answer.Create(outcome, once));

        Assert.Equal(matches, stable.Matches(Answer.Create(outcome, other)));
    }

    [Theory]
    [InlineData(Prediction.Fails, CallFrequency.Always, "--", false, ClaimVerdict.Confirmed)]
    [InlineData(Prediction.Fails, CallFrequency.Always, "+--", false, ClaimVerdict.Confirmed)]
    [InlineData(Prediction.Fails, CallFrequency.Always, "++", false, ClaimVerdict.Refuted)]
    [InlineData(Prediction.Fails, CallFrequency.Always, "-+-", false, ClaimVerdict.NotTested)]
    [InlineData(Prediction.Fails, CallFrequency.Always, "--", true, ClaimVerdict.NotTested)]
    [InlineData(Prediction.Fails, CallFrequency.Sometimes, "++", false, ClaimVerdict.NotTested)]
    [InlineData(Prediction.Works, CallFrequency.Never, "++", false, ClaimVerdict.NotTested)]
    [InlineData(Prediction.Works, CallFrequency.Never, "--", false, ClaimVerdict.Refuted)]
    [InlineData(Prediction.Works, CallFrequency.Always, "++", true, ClaimVerdict.Confirmed)]
    [InlineData(Prediction.Unknown, CallFrequency.Always, "++", false, ClaimVerdict.Observed)]
    public void A_verdict_needs_two_equal_outcomes_that_the_outage_explains(
        Prediction prediction,
        CallFrequency calls,
        string repetitions,
        bool isMachineBusy,
        ClaimVerdict expected
    )
    {
        var claim = new Claim("db", "shop", "GET /", ProofPhase.Refused, prediction) { Calls = calls };
        var outcomes = repetitions.Select(mark => new Outcome(mark == '+' ? OutcomeKind.Succeeded : OutcomeKind.Failed, "", 0));

        Assert.Equal(expected, ClaimEvaluator.EvaluateRequest(claim, isDependent: true, [.. outcomes], isMachineBusy).Verdict);
    }

    [Theory]
    [InlineData(OutcomeKind.Succeeded, 404, ProofPhase.Refused, 3, ClaimVerdict.NotTested)]
    [InlineData(OutcomeKind.Succeeded, 404, ProofPhase.ShortOutage, 0, ClaimVerdict.NotTested)]
    [InlineData(OutcomeKind.Succeeded, 404, ProofPhase.ShortOutage, 3, ClaimVerdict.Refuted)]
    [InlineData(OutcomeKind.Failed, 429, ProofPhase.Refused, 0, ClaimVerdict.NotTested)]
    [InlineData(OutcomeKind.Failed, 500, ProofPhase.Refused, 0, ClaimVerdict.Confirmed)]
    public void An_unchanged_error_or_a_rate_limit_decides_nothing(
        OutcomeKind kind,
        int status,
        ProofPhase phase,
        int seconds,
        ClaimVerdict expected
    )
    {
        var claim = new Claim("db", "shop", "GET /", phase, Prediction.Fails) { Calls = CallFrequency.Always };
        var outcome = new Outcome(kind, "", seconds) { Status = status };

        Assert.Equal(
            expected,
            ClaimEvaluator.EvaluateRequest(claim, isDependent: true, [outcome, outcome], isMachineBusy: false).Verdict
        );
    }

    [Fact]
    public void A_request_that_was_not_sent_confirms_nothing()
    {
        var claim = new Claim("db", "shop", "GET /", ProofPhase.Refused, Prediction.Fails) { Calls = CallFrequency.Always };
        var outcome = new Outcome(OutcomeKind.NotSent, "@before cart: 500", 0);

        var evaluated = ClaimEvaluator.EvaluateRequest(claim, isDependent: true, [outcome, outcome], isMachineBusy: false);

        Assert.Equal(ClaimVerdict.NotTested, evaluated.Verdict);
    }

    [Theory]
    [InlineData(Prediction.Fails, ClaimVerdict.Unanswered)]
    [InlineData(Prediction.Unknown, ClaimVerdict.Unanswered)]
    [InlineData(Prediction.Works, ClaimVerdict.Refuted)]
    public void No_response_confirms_no_failure(Prediction prediction, ClaimVerdict expected)
    {
        var claim = new Claim("db", "shop", "GET /", ProofPhase.Silent, prediction);

        Assert.Equal(expected, ClaimEvaluator.Evaluate(claim, new(OutcomeKind.NoResponse, "", 10)).Verdict);
    }

    [Fact]
    public void A_short_outage_is_compared_with_the_last_one_of_the_same_routes()
    {
        using var cache = new TemporaryFolder();

        Assert.Equal(0, CountEarlierFailures("shop", OutcomeKind.Failed, "GET /a", "GET /b"));
        Assert.Equal(0, CountEarlierFailures("other", OutcomeKind.Succeeded, "GET /a"));
        Assert.Equal(1, CountEarlierFailures("shop", OutcomeKind.Succeeded, "GET /a"));
        Assert.Equal(1, CountEarlierFailures("shop", OutcomeKind.Succeeded, "GET /a", "GET /b"));
        Assert.Equal(0, CountEarlierFailures("shop", OutcomeKind.Succeeded, "GET /a", "GET /b"));

        int CountEarlierFailures(string folder, OutcomeKind kind, params string[] routes)
        {
            var claims = routes.Select(route =>
                ClaimEvaluator.Evaluate(new("db", "shop", route, ProofPhase.ShortOutage, Prediction.Fails), new(kind, "", 0))
            );
            return Spof.Tool.Proving.ShortOutageHistory.Update(cache.Root, folder, new([], [.. claims], [])).Values.Sum();
        }
    }

    [Theory]
    [InlineData("0", true, "200")]
    [InlineData("14", false, "gRPC status 14")]
    [InlineData(null, false, "200 without a gRPC status")]
    public void A_gRPC_call_succeeds_only_with_status_0_in_its_trailers(string? status, bool isSuccess, string description)
    {
        using var response = new HttpResponseMessage(HttpStatusCode.OK) { Content = new ByteArrayContent([]) };
        response.Content.Headers.ContentType = new("application/grpc");
        if (status is not null)
        {
            response.TrailingHeaders.Add("grpc-status", status);
        }

        Assert.Equal((isSuccess, description), ResponseCheck.Check(new("POST", ""), response, body: "", expectedTexts: []));
    }

    [Theory]
    [InlineData("GET", "/items/by", "GET /items/by")]
    [InlineData("GET", "/Items/{{id}}/", "GET /items/{id:int}")]
    [InlineData("GET", "/items/1/files/a/b", "GET /items/{id}/files/{**path}")]
    [InlineData("POST", "/Home/Index", "ANY /Home/Index/{id?}")]
    [InlineData("POST", "/shop.Basket/Update", "grpc BasketService/Update")]
    [InlineData("POST", "/items/by", null)]
    public void A_request_belongs_to_the_most_specific_route(string method, string path, string? expected)
    {
        string[] routes = ["GET /items/{id:int}", "GET /items/by", "GET /items/{id}/files/{**path}", "ANY /Home/Index/{id?}"];
        var entries = routes
            .Select(name => new ProgramEntry(EntryKind.Route, name, [], null, []))
            .Append(new(EntryKind.GrpcMethod, "grpc BasketService/Update", [], null, []));

        Assert.Equal(expected, RoutePattern.FindEntry(entries, method, path)?.Name);
    }

    [Theory]
    [InlineData(DependencyStrength.Unknown, DependencyStrength.Soft)]
    [InlineData(DependencyStrength.Hard, DependencyStrength.Hard)]
    public void An_observation_never_removes_a_dependency_that_the_code_shows(
        DependencyStrength scanned,
        DependencyStrength expected
    )
    {
        var entry = new ProgramEntry(EntryKind.Route, "GET /", [new("db", scanned, AccessModes.Both, null, [])], null, []);
        var project = new CodeProject
        {
            Id = "code:Shop",
            AssemblyName = "Shop",
            RootNamespace = "",
            Path = "",
            Entries = [entry],
        };

        // The fingerprint is the hash of no files.
        var file = ObservationFile.Format([new("code:Shop", "GET /", "db", "db", IsRequired: false, "e3b0c44298fc1c14")]);
        var (code, remarks) = ObservationApplier.Apply(new() { Projects = [project] }, _ => file);

        Assert.Empty(remarks);
        Assert.Equal(expected, code.Projects[0].Entries[0].Needs[0].Level);
    }

    [Theory]
    [InlineData("{")]
    [InlineData("[null]")]
    [InlineData("[{ \"project\": \"code:Shop\" }]")]
    public void An_invalid_observation_file_is_reported(string text) =>
        Assert.True(Assert.Single(ObservationApplier.Apply(new CodeModel(), _ => text).Remarks).IsError);

    [Theory]
    [InlineData("""<input name="token" type="hidden" value="a&#x2B;b&amp;c" />""")]
    [InlineData("""<INPUT value="a+b&amp;c" name="token">""")]
    public void A_form_field_of_an_earlier_response_is_encoded_for_a_form_body(string field)
    {
        const string OtherField = """<input data-name="token" name="user" value="ada">""";
        var scope = new VariableScope(new Dictionary<string, SavedResponse>(), []);
        scope.Responses["login"] = new(new Dictionary<string, string>(), OtherField + field);

        Assert.Equal("token=a%2Bb%26c", scope.Expand("token={{login.response.form.token}}", new("POST", "/")));
    }

    [Theory]
    [InlineData("GET {{shop}}/\n{ \"a\": 1 }", "a.http:2: expected a header")]
    [InlineData("\n\nshop/orders", "a.http:3: expected a request")]
    [InlineData("# @status ok\nGET {{shop}}/", "a.http:1: @status must be")]
    public void An_invalid_request_is_an_error_with_its_line(string text, string message) =>
        Assert.StartsWith(
            message,
            Assert.Throws<SettingsException>(() => HttpFileParser.Parse("a.http", text)).Message,
            StringComparison.Ordinal
        );
}
