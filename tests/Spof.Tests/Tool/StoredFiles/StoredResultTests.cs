using System.IO.Pipes;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Spof.Model;
using Spof.Model.Json;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>The results and fragments of earlier releases open with all of their content.</summary>
public sealed partial class StoredResultTests : IDisposable
{
    private const string WithoutPremises = "7af81bca";
    private const string WithPremises = "403dc527";

    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Results => new(Fixture.Find("*.json.gz"));

    public static TheoryData<string> Fragments => new(Fixture.Find("*.spof.gz"));

    /// <summary>The values that describe the writer, that are derived, or that a migration replaces.</summary>
    [GeneratedRegex(
        @"^\.(schemaVersion|tool|questions)\b|\.assumptions\[\d+\]\.(id|text) = "
            + @"|\.(how|confidence|fixFirst|isAssumed|isTierGuessed|isSideWorkload|isTimer|uncertainty) = "
    )]
    private static partial Regex ReplacedValue { get; }

    [Theory]
    [MemberData(nameof(Results))]
    public void A_result_keeps_every_value(string name)
    {
        using var rewritten = new MemoryStream();
        SpofJson.Write(rewritten, ReadResult(name));

        var lost = JsonValues.FindLost(Fixture.ReadText(name), Encoding.UTF8.GetString(rewritten.ToArray()));

        Assert.All(lost, value => Assert.Matches(ReplacedValue, value));
    }

    [Theory]
    [MemberData(nameof(Fragments))]
    public void A_fragment_keeps_every_value(string name)
    {
        using var file = File.OpenRead(Fixture.GetPath(name));
        var body = Assert.Single(FragmentFile.Read(file)).Deserialize().Body;
        var rewritten = JsonSerializer.Serialize(body, SpofJson.CompactOptions);

        var lost = JsonValues.FindLost(Fixture.ReadText(name).Split('\n')[1], rewritten);

        Assert.All(lost, value => Assert.Matches(ReplacedValue, value));
    }

    [Theory]
    [MemberData(nameof(Results))]
    public async Task The_commands_report_a_result(string name)
    {
        var file = _folder.WithFile("spof.json", Fixture.ReadText(name))["spof.json"];
        var error = ReadResult(name).Findings.First(finding => finding.Level == FindingLevel.Error);

        var scan = await ShopFixture.RunAsync("scan", "--from", file, "-o", $"html={_folder["a.html"]}", "-o", "sarif=-");
        var explanation = await ShopFixture.RunAsync("explain", error.Fingerprint, "--from", file);
        var difference = await ShopFixture.RunAsync("diff", file, file, "--format", "json");

        Assert.Equal((1, 0, 0), (scan.Code, explanation.Code, difference.Code));
        Assert.Contains(error.Fingerprint, scan.Out, StringComparison.Ordinal);
        Assert.Contains(error.NodeName, explanation.Out, StringComparison.Ordinal);
        Assert.Empty(JsonNode.Parse(difference.Out)!["skippedChecks"]!.AsArray());
    }

    [Fact]
    public async Task Fragments_of_different_releases_merge_also_from_a_bundle()
    {
        var bundle = _folder["all.spof.gz"];
        var earlier = Fixture.GetPath($"{WithoutPremises}/FragileShop.spof.gz");
        await ShopFixture.RunAsync("merge", earlier, Fixture.GetPath($"{WithPremises}/guesses.spof.gz"), "--bundle", bundle);

        var (code, json, _) = await ShopFixture.RunAsync("merge", bundle, "--format", "json");

        Assert.Equal(1, code);
        var names = Parse(json).Findings.Where(f => f.Level == FindingLevel.Error).Select(f => f.NodeName);
        Assert.Contains(names, name => name.Contains("orders-db", StringComparison.Ordinal));
        Assert.Contains(names, name => name.Contains("admin-dashboard", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("guesses.json.gz")]
    [InlineData("compose.json.gz")]
    public void A_migrated_result_is_as_certain_as_a_later_scan_of_the_same_files(string name) =>
        Assert.Equal(
            DescribeCertainty(ReadResult($"{WithPremises}/{name}")),
            DescribeCertainty(ReadResult($"{WithoutPremises}/{name}"))
        );

    [Fact]
    public void Inferred_evidence_becomes_a_guess_and_other_evidence_does_not()
    {
        var name = $"{WithoutPremises}/FragileShop.json.gz";
        var stored = JsonNode.Parse(Fixture.ReadText(name))!["findings"]!.AsArray().SelectMany(f => f!["chain"]!.AsArray());

        var migrated = ReadResult(name).Findings.SelectMany(finding => finding.Chain).Select(step => step.IsGuess).ToList();

        Assert.Equal(stored.Select(step => (string?)step!["how"] == "inferred"), migrated);
        Assert.Contains(true, migrated);
    }

    [Theory]
    [InlineData(WithoutPremises, true)]
    [InlineData(WithPremises, false)]
    public void Only_a_result_without_premises_states_that_it_lacks_them(string release, bool isStated) =>
        Assert.Equal(
            isStated,
            ReadResult($"{release}/compose.json.gz")
                .System.GuessedAssumptions.Any(guess => guess.Statement.Contains("lacks premises", StringComparison.Ordinal))
        );

    [Theory]
    [InlineData("""[{ "id": "accepted-in-code", "text": "NoWarn counts." }]""", 2)]
    [InlineData("""[{ "kind": "protection", "statement": "NoWarn counts.", "basis": "read" }]""", 1)]
    public void A_result_without_evidence_is_recognized_by_its_assumptions(string assumptions, int count)
    {
        var result = Parse(
            $$"""
            {
              "schemaVersion": "1.0", "tool": { "name": "spof", "version": "0.1.0" }, "system": "how", "environment": "statement",
              "assumptions": {{assumptions}}, "findings": [],
              "coverage": { "endpointsResolved": 0, "endpoints": 0, "valuesKnown": 0, "values": 0, "inputsNotRead": 0 }
            }
            """
        );

        Assert.Equal(count, result.System.Assumptions.Length);
        Assert.Equal(new(PremiseKind.Protection, "NoWarn counts.", PremiseBasis.Read), result.System.Assumptions[0]);
    }

    [Theory]
    [InlineData("\"how\":\"declared\"", "\"how\":1")]
    [InlineData("\"how\":\"declared\"", "\"how\":\"declared\",\"how\":\"declared\"")]
    [InlineData("\"isTimer\": true", "\"isTimer\": []")]
    [InlineData("\"assumptions\": [", "\"assumptions\": 1, \"other\": [")]
    [InlineData("\"assumptions\": [", "\"assumptions\": [{ \"id\": \"observed\" },")]
    [InlineData("\"schemaVersion\": \"1.0\"", "\"schemaVersion\": \"0.9\"")]
    public void A_damaged_result_is_rejected(string before, string after)
    {
        var text = Fixture.ReadText($"{WithoutPremises}/guesses.json.gz").Replace(before, after, StringComparison.Ordinal);

        Assert.ThrowsAny<JsonException>(() => Parse(text));
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public async Task A_result_with_a_byte_order_mark_gives_the_same_report(string encoding)
    {
        var text = Fixture.ReadText($"{WithPremises}/compose.json.gz");
        var file = _folder.WithFile("spof.json", text)["spof.json"];
        var expected = await ShopFixture.RunAsync("scan", "--from", file, "--format", "json");

        await File.WriteAllTextAsync(file, text, Encoding.GetEncoding(encoding), TestContext.Current.CancellationToken);

        Assert.Equal(1, expected.Code);
        Assert.Equal(expected, await ShopFixture.RunAsync("scan", "--from", file, "--format", "json"));
    }

    [Fact]
    public async Task A_result_can_come_from_a_pipe()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The test opens a pipe through /dev/fd.");
        using var writer = new AnonymousPipeServerStream(PipeDirection.Out);
        using var readingEnd = writer.ClientSafePipeHandle;
        var text = Encoding.UTF8.GetBytes(Fixture.ReadText($"{WithPremises}/compose.json.gz"));
        await writer.WriteAsync(text, TestContext.Current.CancellationToken);
        writer.Close();

        Assert.Equal(1, (await ShopFixture.RunAsync("scan", "--from", $"/dev/fd/{readingEnd.DangerousGetHandle()}")).Code);
    }

    public void Dispose() => _folder.Dispose();

    private static Assessment Parse(string json) => SpofJson.Read(Encoding.UTF8.GetBytes(json));

    private static Assessment ReadResult(string name) => Parse(Fixture.ReadText(name));

    private static SortedSet<string> DescribeCertainty(Assessment result)
    {
        var system = result.System;
        var components = system.Targets.SelectMany(target => target.Components).ToList();
        return
        [
            .. result.Findings.Select(finding => $"{finding.RuleId} {finding.NodeId}: {finding.Basis}"),
            .. system.Assumptions.Where(a => a.Kind != PremiseKind.Behavior).Select(a => $"{a.Kind}: {a.Basis}"),
            .. (system.ProductionCandidates ?? []).Select(candidate => candidate.ToString()),
            .. system.Targets.SelectMany(t => t.Dependencies).Select(d => $"{d.From} to {d.Targets[0]}: {d.ServerBasis}"),
            .. system.Targets.SelectMany(t => t.EntryPoints).Select(entryPoint => $"{entryPoint.Id}: {entryPoint.TierBasis}"),
            .. components.SelectMany(c => c.ScaleOutBlockers).Select(blocker => $"{blocker.Name}: {blocker.Kind}"),
            .. components.SelectMany(c => c.Defects ?? []).Select(defect => $"{defect.Kind}: {defect.Premise?.Basis}"),
        ];
    }
}
