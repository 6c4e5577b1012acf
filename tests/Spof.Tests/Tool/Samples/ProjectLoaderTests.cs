using System.Text.Json;

namespace Spof.Tool.Tests.Samples;

/// <summary>Verifies that findings depend neither on the restored packages nor on the project loader.</summary>
[Collection(nameof(ProcessState))]
[EndToEnd]
public sealed class ProjectLoaderTests
{
    [Fact]
    public async Task FragileShop_has_the_same_findings_from_source_with_the_SDK_and_without_a_restore()
    {
        using var sample = new SampleCopy("FragileShop");
        using var noPackages = new TemporaryFolder();
        var shop = sample.Folder;

        var hidden = await ScanAsync([shop], new() { ["NUGET_PACKAGES"] = noPackages.Root });
        await sample.RunDotNetAsync("restore");
        var source = await ScanAsync([shop]);
        var exact = await ScanAsync([shop, "--exact"]);

        // Ensure that the three scans really used different modes.
        Assert.Equal(0, CountPackages(hidden));
        Assert.NotEqual(0, CountPackages(source));
        Assert.Equal(["exact"], GetLoaders(exact));
        Assert.Equal(["source"], GetLoaders(source));

        Assert.NotEmpty(GetFindings(source));
        Assert.Equal(GetFindings(source), GetFindings(hidden));
        Assert.Equal(GetFindings(source), GetFindings(exact));
    }

    private static async Task<JsonElement> ScanAsync(string[] arguments, Dictionary<string, string>? environment = null)
    {
        var (code, output, error) = await ProcessState.RunSpofAsync(
            ["scan", .. arguments, "--format", "json", "--fail-on", "none"],
            environment
        );
        Assert.True(code == 0, error);
        return JsonDocument.Parse(output).RootElement;
    }

    private static string[] GetFindings(JsonElement result) =>
        [
            .. result
                .GetProperty("findings")
                .EnumerateArray()
                .Select(f =>
                    $"{f.GetProperty("fingerprint")} {f.GetProperty("ruleId")} {f.GetProperty("level")} {f.GetProperty("nodeId")} {f.GetProperty("message")}"
                ),
        ];

    private static int CountPackages(JsonElement result) =>
        result
            .GetProperty("projects")
            .EnumerateArray()
            .Sum(p => p.GetProperty("load").TryGetProperty("packagesResolved", out var number) ? number.GetInt32() : 0);

    private static string[] GetLoaders(JsonElement result) =>
        [
            .. result
                .GetProperty("projects")
                .EnumerateArray()
                .Select(p => p.GetProperty("load").GetProperty("loader").GetString()!)
                .Distinct(),
        ];
}
