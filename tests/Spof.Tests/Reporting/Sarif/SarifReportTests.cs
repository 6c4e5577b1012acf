using System.Text.Json;
using NJsonSchema;
using Spof.Model;

namespace Spof.Reporting.Tests.Sarif;

public sealed class SarifReportTests
{
    private static readonly Lazy<Task<JsonSchema>> Schema = new(() =>
        JsonSchema.FromFileAsync(Checkout.GetPath("tests", "Spof.Tests", "Reporting", "Sarif", "sarif-2.1.0.json"))
    );

    private static string Write(Assessment assessment, SarifOptions? options = null)
    {
        using var stream = new MemoryStream();
        SarifReport.Write(stream, assessment, options ?? new SarifOptions("0.1.0", 1));
        return System.Text.Encoding.UTF8.GetString(stream.ToArray());
    }

    private static JsonElement GetRun(string sarif) => JsonDocument.Parse(sarif).RootElement.GetProperty("runs")[0];

    public static TheoryData<string> Cases => ["one", "none", "many", "hostile"];

    private static Assessment CreateCase(string name) =>
        name switch
        {
            "one" => Sample.CreateAssessment(),
            "none" => Sample.CreateAssessment() with { Findings = [] },
            "many" => Sample.CreateAssessment([.. Enumerable.Range(0, 1001).Select(i => Sample.CreateFinding(name: "node" + i))]),
            _ => Sample.CreateAssessment(
                Sample.CreateFinding(
                    name: "<script>alert(1)</script>\u001b[31m",
                    message: "Losing '[x](javascript:alert(1))' stops \u202E1 entry point."
                )
            ),
        };

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Output_follows_the_official_schema(string name)
    {
        var errors = (await Schema.Value).Validate(Write(CreateCase(name)));
        Assert.Empty(errors);
    }

    [Theory]
    [InlineData("", "spof/system/")]
    [InlineData("services/shop/", "spof/system/services/shop/")]
    public void Each_scanned_folder_has_its_own_alerts(string folder, string expected)
    {
        var run = GetRun(Write(Sample.CreateAssessment(), new("0.1.0", 1, PathPrefix: folder)));

        Assert.Equal(expected, run.GetProperty("automationDetails").GetProperty("id").GetString());
    }

    [Fact]
    public void Findings_of_one_rule_on_one_line_are_different_alerts()
    {
        var finding = Sample.CreateFinding();
        var results = GetRun(Write(Sample.CreateAssessment(finding, new Finding(finding) { Fingerprint = "fedcba9876543210" })))
            .GetProperty("results")
            .EnumerateArray();

        Assert.Distinct(
            results.Select(r => r.GetProperty("partialFingerprints").GetProperty("primaryLocationLineHash").GetString())
        );
    }

    [Fact]
    public void The_help_of_a_rule_has_no_relative_link()
    {
        var rule = GetRun(Write(Sample.CreateAssessment())).GetProperty("tool").GetProperty("driver").GetProperty("rules")[0];
        var help = rule.GetProperty("help").GetProperty("markdown").GetString();

        Assert.Contains($"]({RuleBook.RepositoryUrl}", help, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"\]\((?!https:)", help);
    }

    [Fact]
    public void No_text_contains_an_invisible_character()
    {
        const string Hidden = "a\u200Bb\uFEFFc\u202Ed\u00ADe";
        var finding = new Finding(Sample.CreateFinding(name: Hidden, message: Hidden))
        {
            NodeId = Hidden,
            Advice = Hidden,
            Chain =
            [
                Sample.CreateEvidence(EvidenceLayer.Manifest, "deploy/a.yaml", 3, Hidden),
                Sample.CreateEvidence(EvidenceLayer.Code, "src/a.cs", 3, Hidden),
            ],
            Properties = Sample.CreateFinding().Properties.SetItem("host", Hidden),
        };

        var texts = Texts(GetRun(Write(Sample.CreateAssessment(finding))).GetProperty("results")).ToArray();

        Assert.Contains("a·b·c·d·e", texts);
        Assert.All(texts, text => Assert.True(InvisibleCharacters.FindFirstIndex(text) < 0, text));

        static IEnumerable<string> Texts(JsonElement json) =>
            json.ValueKind switch
            {
                JsonValueKind.Object => json.EnumerateObject().SelectMany(p => Texts(p.Value)),
                JsonValueKind.Array => json.EnumerateArray().SelectMany(Texts),
                JsonValueKind.String => [json.GetString()!],
                _ => [],
            };
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, true)]
    [InlineData(3, false)]
    [InlineData(4, true)]
    public void A_completed_scan_is_marked_successful_even_if_the_gate_fails(int exitCode, bool expected)
    {
        using var sarif = JsonDocument.Parse(Write(Sample.CreateAssessment(), new SarifOptions("0.1.0", exitCode)));
        Assert.Equal(
            expected,
            sarif.RootElement.GetProperty("runs")[0].GetProperty("invocations")[0].GetProperty("executionSuccessful").GetBoolean()
        );
    }

    [Fact]
    public void A_third_party_is_located_at_the_call_and_a_domain_at_the_first_deciding_line()
    {
        Assert.Equal("src/Orders/Program.cs", Place(new Finding(Sample.CreateFinding()) { Class = FailureClass.ThirdParty }));
        Assert.Equal(
            "deploy/a.yaml",
            Place(
                new Finding(Sample.CreateFinding("SPOF7004"))
                {
                    Class = FailureClass.Zone,
                    Chain =
                    [
                        Sample.CreateEvidence(EvidenceLayer.Manifest, "deploy/a.yaml", 3, "zone: a"),
                        Sample.CreateEvidence(EvidenceLayer.Manifest, "deploy/b.yaml", 3, "zone: a"),
                    ],
                }
            )
        );

        static string? Place(Finding finding)
        {
            using var sarif = JsonDocument.Parse(Write(Sample.CreateAssessment(finding)));
            return sarif
                .RootElement.GetProperty("runs")[0]
                .GetProperty("results")[0]
                .GetProperty("locations")[0]
                .GetProperty("physicalLocation")
                .GetProperty("artifactLocation")
                .GetProperty("uri")
                .GetString();
        }
    }

    [Fact]
    public async Task Schema_validation_detects_an_invalid_document()
    {
        var broken = Write(CreateCase("one")).Replace("\"ruleIndex\": 0", "\"ruleIndex\": \"first\"", StringComparison.Ordinal);
        Assert.NotEmpty((await Schema.Value).Validate(broken));
    }

    [Fact]
    public void The_primary_location_is_the_line_to_change_and_the_evidence_is_in_related_locations()
    {
        var result = GetRun(Write(Sample.CreateAssessment())).GetProperty("results")[0];
        var place = result.GetProperty("locations")[0].GetProperty("physicalLocation");
        Assert.Equal("deploy/orders-db.yaml", place.GetProperty("artifactLocation").GetProperty("uri").GetString());
        Assert.Equal(12, place.GetProperty("region").GetProperty("startLine").GetInt32());
        Assert.Equal(
            "'orders-db' runs 1 instance. If it fails, checkout is down. Fix: run a standby with automatic failover. Evidence: [code](1) → [config](2).",
            result.GetProperty("message").GetProperty("text").GetString()
        );
        Assert.Equal(2, result.GetProperty("relatedLocations").GetArrayLength());
        Assert.Equal(
            3,
            result.GetProperty("codeFlows")[0].GetProperty("threadFlows")[0].GetProperty("locations").GetArrayLength()
        );
        Assert.Equal("error", result.GetProperty("level").GetString());
    }

    [Fact]
    public void Paths_are_relative_to_the_repository_and_encoded()
    {
        var finding = new Finding(Sample.CreateFinding())
        {
            Chain = [Sample.CreateEvidence(EvidenceLayer.Manifest, "my deploy/a#b.yaml", 1, "replicas: 1")],
        };
        var sarif = Write(Sample.CreateAssessment(finding), new SarifOptions("0.1.0", 1, PathPrefix: "samples/shop/"));
        Assert.Contains("\"uri\": \"samples/shop/my%20deploy/a%23b.yaml\"", sarif, StringComparison.Ordinal);
        Assert.DoesNotContain("file:", sarif, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("../Directory.Build.props", "samples/Directory.Build.props")]
    [InlineData("../../Directory.Build.props", "Directory.Build.props")]
    public void A_path_outside_the_scanned_folder_is_relative_to_the_repository(string path, string expected)
    {
        var finding = new Finding(Sample.CreateFinding())
        {
            Chain = [Sample.CreateEvidence(EvidenceLayer.Manifest, path, 1, "replicas: 1")],
        };
        var sarif = Write(Sample.CreateAssessment(finding), new SarifOptions("0.1.0", 1, PathPrefix: "samples/shop/"));
        Assert.Contains($"\"uri\": \"{expected}\"", sarif, StringComparison.Ordinal);
    }

    [Fact]
    public void Fingerprints_include_the_logical_identity_and_the_code_scanning_line_hash()
    {
        var sarif = Write(
            Sample.CreateAssessment(),
            new SarifOptions("0.1.0", 1, ReadFile: path =>
                path == "deploy/orders-db.yaml" ? string.Concat(Enumerable.Repeat("alpha\n", 12)) : null
            )
        );
        var prints = GetRun(sarif).GetProperty("results")[0].GetProperty("partialFingerprints");
        Assert.Equal("0123456789abcdef", prints.GetProperty("spofFinding/v1").GetString());
        Assert.Equal(
            LineHashes.HashLines(string.Concat(Enumerable.Repeat("alpha\n", 12)))[11],
            prints.GetProperty("primaryLocationLineHash").GetString()
        );
    }

    [Fact]
    public void Results_over_the_limit_are_dropped_from_the_lowest_rank_with_a_notice()
    {
        var run = GetRun(Write(CreateCase("many")));
        Assert.Equal(1000, run.GetProperty("results").GetArrayLength());
        Assert.Contains(
            "1 result of the lowest rank left out",
            run.GetProperty("invocations")[0]
                .GetProperty("toolExecutionNotifications")[0]
                .GetProperty("message")
                .GetProperty("text")
                .GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Scanned_text_produces_no_links_or_control_characters()
    {
        var sarif = Write(CreateCase("hostile"));
        var text = GetRun(sarif).GetProperty("results")[0].GetProperty("message").GetProperty("text").GetString()!;
        Assert.StartsWith("Losing '\\[x\\](javascript:alert(1))' stops ·1 entry point.", text, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', sarif);
    }

    [Fact]
    public void Disabled_findings_and_findings_of_a_development_target_are_omitted()
    {
        var sarif = Write(
            Sample.CreateAssessment(
                new Finding(Sample.CreateFinding()) { TargetRole = TargetRole.Development },
                Sample.CreateFinding(level: FindingLevel.None)
            )
        );
        Assert.Equal(0, GetRun(sarif).GetProperty("results").GetArrayLength());
    }

    [Fact]
    public void An_unread_input_is_a_notification_with_its_location()
    {
        var notification = GetRun(Write(Sample.CreateAssessment()))
            .GetProperty("invocations")[0]
            .GetProperty("toolExecutionNotifications")[0];
        Assert.Equal("The document is broken.", notification.GetProperty("message").GetProperty("text").GetString());
        Assert.Equal(
            "deploy/broken.yaml",
            notification
                .GetProperty("locations")[0]
                .GetProperty("physicalLocation")
                .GetProperty("artifactLocation")
                .GetProperty("uri")
                .GetString()
        );
    }

    [Fact]
    public void Scanned_text_in_a_notification_produces_no_links()
    {
        var assessment = Sample.CreateAssessment();
        var gap = new Gap(new SourcePosition("a.yaml", 1), "unknown kind '[x](javascript:alert(1))'");
        var sarif = Write(assessment with { System = assessment.System with { Gaps = [gap] } });
        var notification = GetRun(sarif).GetProperty("invocations")[0].GetProperty("toolExecutionNotifications")[0];
        Assert.Equal(
            "unknown kind '\\[x\\](javascript:alert(1))'.",
            notification.GetProperty("message").GetProperty("text").GetString()
        );
    }

    [Fact]
    public void A_rule_includes_the_help_text_from_its_page()
    {
        var rule = GetRun(Write(Sample.CreateAssessment())).GetProperty("tool").GetProperty("driver").GetProperty("rules")[0];
        Assert.Equal("SPOF7001", rule.GetProperty("id").GetString());
        Assert.StartsWith(
            RuleBook.Find("SPOF7001")!.Markdown[..200],
            rule.GetProperty("help").GetProperty("markdown").GetString(),
            StringComparison.Ordinal
        );
        Assert.NotEqual("SPOF7001", rule.GetProperty("name").GetString());
        Assert.DoesNotContain("security-severity", rule.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_invocation_reports_how_completely_the_code_was_read()
    {
        var load = GetRun(Write(Sample.CreateAssessmentWithProjects())).GetProperty("invocations")[0].GetProperty("properties");

        Assert.Equal(
            (1, 1),
            (
                load.GetProperty("projectsByLoader").GetProperty("source").GetInt32(),
                load.GetProperty("projectsByLoader").GetProperty("exact").GetInt32()
            )
        );
        Assert.Equal(1, load.GetProperty("readFromSourceBecause").GetProperty("the SDK cannot evaluate the project").GetInt32());
        Assert.Equal(
            (9, 7, 1),
            (
                load.GetProperty("calls").GetInt32(),
                load.GetProperty("callsBound").GetInt32(),
                load.GetProperty("callsMatchedByName").GetInt32()
            )
        );
        Assert.Equal((20, 1), (load.GetProperty("files").GetInt32(), load.GetProperty("packagesMissing").GetInt32()));
    }
}
