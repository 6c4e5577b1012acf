using System.Text;
using Spof.Code;
using Spof.Code.Caching;
using Spof.Model;
using Spof.Model.Json;
using Spof.Tool.Scanning;

namespace Spof.Tool.Tests.Caching;

/// <summary>Verifies that the caches never change the result of a scan.</summary>
public sealed class RandomEditTests
{
    private static readonly int EditCount = RandomCases.IsLongRun ? 100 : 15;

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task A_scan_after_any_edit_gives_the_same_bytes_as_a_cold_scan(int seed, bool isCachedInMemory)
    {
        using var folder = new TemporaryFolder();
        var system = new EditableSystem(folder["shop"], new Random(seed));
        var cold = CreateRequest(folder["shop"]);
        var cached = isCachedInMemory ? cold with { Compilations = new() } : cold with { CacheFolder = folder["cache"] };
        var results = new HashSet<string>();
        for (var i = 0; i < EditCount; i++)
        {
            var edit = system.EditRandomly();
            var expected = await ScanAsync(cold);

            Assert.True(expected == await ScanAsync(cached), $"The results differ after edit {i}: {edit}");
            results.Add(expected);
        }

        Assert.InRange(results.Count, EditCount / 2, EditCount);
    }

    [Theory]
    [InlineData("Desk/Program.cs", new[] { "Stock" })]
    [InlineData("Clients/Rates.cs", new string[0])]
    [InlineData("k8s.yaml", new[] { "Desk", "Stock" })]
    public async Task Two_copies_share_the_programs_that_a_change_does_not_affect(string changedFile, string[] expected)
    {
        using var folder = new TemporaryFolder();
        _ = new EditableSystem(folder["base"], new Random(0));
        _ = new EditableSystem(folder["head"], new Random(0));
        await File.AppendAllTextAsync(folder["head/" + changedFile], "\n", TestContext.Current.CancellationToken);
        var cache = new CompilationCache();

        var before = await ReadCodeAsync(folder["base"], cache);
        var after = await ReadCodeAsync(folder["head"], cache);

        // Immutable arrays are equal only if they are the same instance.
        var shared = after.Projects.Where(
            (project, i) => !project.Entries.IsEmpty && project.Entries == before.Projects[i].Entries
        );
        Assert.Equal(expected, shared.Select(project => project.AssemblyName));
    }

    [Theory]
    [InlineData("Desk/Program.cs", 3)]
    [InlineData("Clients/Rates.cs", 4)]
    [InlineData("Desk/appsettings.json", 1)]
    [InlineData("Core/Core.csproj", 0)]
    public async Task An_edit_repeats_the_rules_only_for_the_projects_that_it_can_affect(string changedFile, int projectCount)
    {
        using var folder = new TemporaryFolder();
        _ = new EditableSystem(folder["shop"], new Random(0));
        var request = CreateRequest(folder["shop"]) with { CacheFolder = folder["cache"] };
        await ScanAsync(request);
        var countBefore = CountRuleResults();

        await File.AppendAllTextAsync(folder["shop/" + changedFile], "\n", TestContext.Current.CancellationToken);
        await ScanAsync(request);

        Assert.Equal(projectCount, CountRuleResults() - countBefore);

        int CountRuleResults() => Directory.GetFiles(folder["cache"], $"*.{nameof(ProjectRuleResult)}.json").Length;
    }

    private static Task<CodeModel> ReadCodeAsync(string root, CompilationCache cache) =>
        new CodeReader().ReadAsync(new() { RootPath = root, Compilations = cache }, null, TestContext.Current.CancellationToken);

    private static ScanRequest CreateRequest(string root) =>
        new()
        {
            Folder = root,
            Root = root,
            Settings = SpofSettings.Default,
        };

    private static async Task<string> ScanAsync(ScanRequest request)
    {
        using var json = new MemoryStream();
        SpofJson.Write(json, await ScanPipeline.RunAsync(request, null, TestContext.Current.CancellationToken));
        return Encoding.UTF8.GetString(json.ToArray());
    }
}
