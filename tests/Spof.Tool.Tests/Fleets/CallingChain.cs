using System.Globalization;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Fleets;

/// <summary>Repositories of which each calls the next, in a folder as the templates for engines want it.</summary>
internal sealed class CallingChain : IDisposable
{
    private readonly Company _company = new();

    /// <param name="names">The first is "desk", which is public.</param>
    public CallingChain(params string[] names)
    {
        Names = names;
        foreach (var (index, name) in names.Index())
        {
            _company.With(
                name,
                new SmallSystem().Deploy(
                    name,
                    1,
                    names.ElementAtOrDefault(index + 1) is { } next ? SmallSystem.Variable("NEXT_URL", "http://" + next) : ""
                )
            );
        }

        Folder.With("repos.txt", string.Join('\n', names.Select(name => Folder["repos/" + name])));
    }

    public string[] Names { get; }

    public TemporaryFolder Folder => _company.Folder;

    /// <summary>The day of all scans, and the built tool behind the stand-ins of a test.</summary>
    public (string Name, string Value)[] Variables =>
        [
            ("PATH", $"{Folder["bin"]}:{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}"),
            (
                "SOURCE_DATE_EPOCH",
                DateTimeOffset
                    .Parse(Company.Today + "T00:00Z", CultureInfo.InvariantCulture)
                    .ToUnixTimeSeconds()
                    .ToString(CultureInfo.InvariantCulture)
            ),
        ];

    /// <summary>The repositories of which the output of some shards says this, each as often as it does.</summary>
    public static string[] Told(string outcome, string output) =>
        [
            .. output
                .Split('\n')
                .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                .Where(words => words.FirstOrDefault() == outcome)
                .Select(words => words[1])
                .Order(StringComparer.Ordinal),
        ];

    public Task StandInAsync(string program, string script) =>
        Programs.RunAsync(Folder.With("bin/" + program, "#!/bin/sh\n" + script).Root, ["chmod", "+x", "bin/" + program]);

    /// <summary>The result without any engine or shard, in which the chain is joined from end to end.</summary>
    public async Task<string> UndisturbedAsync()
    {
        var result = await _company.ResultAsync();
        File.Delete(Folder["org.json"]);
        Assert.Contains(
            Names[^1],
            Company
                .Stops(Model.Json.SpofJson.Read(new MemoryStream(result)))
                .Split('\n')
                .Single(line => line.StartsWith("desk", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );
        return System.Text.Encoding.UTF8.GetString(result);
    }

    public void Dispose() => _company.Dispose();
}
