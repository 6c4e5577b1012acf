using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using Spof.Model;
using Spof.Model.Json;
using Spof.Tool.Fleets;
using Spof.Tool.Scanning;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Fleets;

/// <summary>Stored files that are valid JSON, but that the tool cannot have written. Each case changes the member at a path; null removes it.</summary>
public sealed class DamagedFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new TemporaryFolder().WithFile(
        "shop/compose.yml",
        "services: { web: { image: shop/web, ports: ['80:80'], environment: { Db: 'Host=db;Database=a' } }, db: { image: postgres } }"
    );

    public static TheoryData<string, string?> DamageToTarget =>
        new()
        {
            { "components/0/name", null },
            { "components/0/name", "null" },
            { "components/0/failover", "null" },
            { "components/0/evidence/0/at", null },
            { "components/0/evidence/0/at/path", null },
            { "components/0/kind", "999" },
            { "components/0/instances/min", "-1" },
            { "components/0/id", "\"renamed\"" },
            { "dependencies/0/from", "\"missing\"" },
            { "entryPoints/0/componentId", "\"missing\"" },
        };

    [Theory]
    [MemberData(nameof(DamageToTarget))]
    public async Task A_damaged_fragment_counts_as_an_unread_repository(string path, string? value)
    {
        var (code, text, error) = await MergeAsync("system/targets/0/" + path, value);

        Assert.True(code is not (0 or 2), error);
        Assert.Contains("its fragment is corrupt", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_fragment_with_a_counter_that_would_overflow_a_sum_is_not_read()
    {
        _folder.WithFile("shop/Web/Web.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");

        var (_, text, _) = await MergeAsync("system/projects/0/load/files", $"{int.MaxValue}");

        Assert.Contains("its fragment is corrupt", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_result_with_a_probe_dependency_that_has_no_evidence_is_rejected()
    {
        const string Probe =
            """{ "kind": "liveness", "reason": "A probe checks it.", "fix": { "change": "Remove the check." } }""";
        var (_, result, _) = await ShopFixture.RunAsync("scan", _folder["shop"], "-o", "json=-");
        var document = JsonNode.Parse(result)!;
        document["targets"]![0]!["dependencies"]![0]!["weakness"] = JsonNode.Parse(Probe);
        var withProbe = document.ToJsonString();
        _folder
            .WithFile("whole.json", withProbe)
            .WithFile("damaged.json", Change(withProbe, "targets/0/dependencies/0/evidence", "[]"));

        Assert.NotEqual(2, (await ShopFixture.RunAsync("scan", "--from", _folder["whole.json"])).Code);
        Assert.Equal(2, (await ShopFixture.RunAsync("scan", "--from", _folder["damaged.json"])).Code);
    }

    [Fact]
    public async Task A_fragment_without_an_optional_member_is_read()
    {
        var (code, text, _) = await MergeAsync("system/targets/0/components/0/evidence/0/at/column", null);

        Assert.Equal(1, code);
        Assert.DoesNotContain("corrupt", text, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(DamageToTarget))]
    [InlineData("id", "\"renamed\"")]
    [InlineData("advice/0/id", "\"standby:missing\"")]
    [InlineData("advice/0/effect/worth", "1e999")]
    [InlineData("advice/0/effect/gains/0/entryPointId", "\"missing\"")]
    public async Task A_damaged_result_is_rejected(string path, string? value)
    {
        var (_, result, _) = await ShopFixture.RunAsync("scan", _folder["shop"], "-o", "json=-");
        _folder.WithFile("spof.json", Change(result, "targets/0/" + path, value));

        var (code, _, error) = await ShopFixture.RunAsync("scan", "--from", _folder["spof.json"]);

        Assert.Equal(2, code);
        Assert.Contains("is not a result of 'spof scan'", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("findings/0/nodeName", null)]
    [InlineData("findings/0/fingerprint", "null")]
    [InlineData("entryPoints/0/id", null)]
    public async Task A_damaged_baseline_is_rejected(string path, string? value)
    {
        await ShopFixture.RunAsync("baseline", "create", _folder["shop"]);
        var file = _folder["shop/.spof/baseline.json"];
        _folder.WithFile(file, Change(File.ReadAllText(file), path, value));

        var (code, _, error) = await ShopFixture.RunAsync("scan", _folder["shop"], "--baseline", file);

        Assert.Equal(2, code);
        Assert.Contains("is not a baseline", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_result_whose_lines_are_zero_is_written_as_SARIF()
    {
        var (_, result, _) = await ShopFixture.RunAsync("scan", _folder["shop"], "-o", "json=-");
        _folder.WithFile("spof.json", result.Replace("\"line\":1,", "\"line\":0,", StringComparison.Ordinal));

        var (code, sarif, _) = await ShopFixture.RunAsync("scan", "--from", _folder["spof.json"], "-o", "sarif=-");

        Assert.Contains("\"line\":1,", result, StringComparison.Ordinal);
        Assert.Equal(1, code);
        Assert.Contains("SPOF7001", sarif, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("scan", "--since=main")]
    [InlineData("scan", "--ignore-baseline")]
    [InlineData("scan", "--ignore-acceptances")]
    [InlineData("scan", "--now=30d")]
    [InlineData("scan", "--load=2")]
    [InlineData("routes", "--set=replicas=2")]
    public async Task A_stored_result_does_not_silently_ignore_an_option(string command, string option)
    {
        var (code, _, error) = await ShopFixture.RunAsync(command, "--from", _folder["spof.json"], option);

        Assert.Equal(2, code);
        Assert.Contains("--from cannot be used with " + option.Split('=')[0], error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_result_whose_findings_are_missing_does_not_pass()
    {
        var (_, result, _) = await ShopFixture.RunAsync("scan", _folder["shop"], "-o", "json=-");
        var document = JsonNode.Parse(result)!.AsObject();
        document.Remove("findings");
        _folder.WithFile("spof.json", document.ToJsonString());

        Assert.Equal(2, (await ShopFixture.RunAsync("scan", "--from", _folder["spof.json"])).Code);
    }

    public void Dispose() => _folder.Dispose();

    private async Task<(int Code, string Out, string Error)> MergeAsync(string path, string? value)
    {
        var request = new ScanRequest
        {
            Folder = _folder["shop"],
            Root = _folder["shop"],
            Settings = SpofSettings.Default,
        };
        var stored = await FragmentScan.RunAsync(request, "shop", [], null, TestContext.Current.CancellationToken);
        var lines = Encoding.UTF8.GetString(stored.JsonLines.Span).Split('\n');
        var file = _folder["shop" + FragmentFile.Extension];
        using (var packed = new GZipStream(File.Create(file), CompressionMode.Compress))
        {
            packed.Write(Encoding.UTF8.GetBytes($"{lines[0]}\n{Change(lines[1], path, value)}\n"));
        }

        return await ShopFixture.RunAsync("merge", file, "-o", "json=-");
    }

    private static string Change(string json, string path, string? value)
    {
        var root = JsonNode.Parse(json)!;
        var steps = path.Split('/');
        var parent = steps[..^1].Aggregate(root, (node, step) => int.TryParse(step, out var index) ? node[index]! : node[step]!);
        Assert.NotNull(parent[steps[^1]]);
        if (value is null)
        {
            parent.AsObject().Remove(steps[^1]);
        }
        else
        {
            parent[steps[^1]] = JsonNode.Parse(value);
        }

        return root.ToJsonString();
    }
}
