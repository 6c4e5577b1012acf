using System.Globalization;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Fleets;
using Spof.Tool.Tests.Joins;

namespace Spof.EndToEnd.Tests.Fleets;

/// <summary>
/// Creates a chain of repositories that each call the next, in the folder layout that the job scheduler templates expect.
/// </summary>
internal sealed class RepositoryChain : IDisposable
{
    private readonly RepositorySet _company = new();

    /// <param name="names">The first is "desk", which is public.</param>
    public RepositoryChain(params string[] names)
    {
        Names = names;
        foreach (var (index, name) in names.Index())
        {
            _company.AddRepository(
                name,
                new SmallSystem().Deploy(
                    name,
                    1,
                    names.ElementAtOrDefault(index + 1) is { } next
                        ? SmallSystem.FormatVariable("NEXT_URL", "http://" + next)
                        : ""
                )
            );
        }

        Folder.WithFile("repos.txt", string.Join('\n', names.Select(name => Folder["repos/" + name])));
    }

    public string[] Names { get; }

    public TemporaryFolder Folder => _company.Folder;

    /// <summary>
    /// The environment variables that fix the scan date and put the test's stubs before the built tool on the path.
    /// </summary>
    public (string Name, string Value)[] Variables =>
        [
            ("PATH", $"{Folder["bin"]}:{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}"),
            (
                "SOURCE_DATE_EPOCH",
                DateTimeOffset
                    .Parse(RepositorySet.Today + "T00:00Z", CultureInfo.InvariantCulture)
                    .ToUnixTimeSeconds()
                    .ToString(CultureInfo.InvariantCulture)
            ),
        ];

    /// <summary>Returns the repositories for which the shard output reports the outcome, once for each occurrence.</summary>
    public static string[] GetRepositoriesWithOutcome(string outcome, string output) =>
        [
            .. output
                .Split('\n')
                .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                .Where(words => words.FirstOrDefault() == outcome)
                .Select(words => words[1])
                .Order(StringComparer.Ordinal),
        ];

    public Task CreateStubAsync(string program, string script) =>
        ExternalPrograms.RunAsync(
            Folder.WithFile("bin/" + program, "#!/bin/sh\n" + script).Root,
            ["chmod", "+x", "bin/" + program]
        );

    /// <summary>
    /// Returns the reference result of a run without a scheduler or shards, in which the whole chain is linked.
    /// </summary>
    public async Task<string> GetReferenceResultAsync()
    {
        var result = await _company.MergeToBytesAsync();
        File.Delete(Folder["org.json"]);
        Assert.Contains(
            Names[^1],
            RepositorySet
                .DescribeSinglePoints(Model.Json.SpofJson.Read(new MemoryStream(result)))
                .Split('\n')
                .Single(line => line.StartsWith("desk", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );
        return System.Text.Encoding.UTF8.GetString(result);
    }

    public void Dispose() => _company.Dispose();
}
