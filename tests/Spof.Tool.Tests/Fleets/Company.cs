using Spof.Model;
using Spof.Model.Json;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Fleets;

/// <summary>Some repositories side by side, whose fragments are made and merged by the commands.</summary>
internal sealed class Company : IDisposable
{
    public const string Today = "2027-01-10";

    private readonly List<string> _names = [];

    public TemporaryFolder Folder { get; } = new TemporaryFolder().With("org.yml", "");

    public Company With(string name, SmallSystem repository)
    {
        repository.WriteTo(Folder, "repos/" + name);
        _names.Add(name);
        return this;
    }

    public Company Org(string text)
    {
        Folder.With("org.yml", text);
        return this;
    }

    /// <returns>The files, in the order in which the repositories were added.</returns>
    public async Task<string[]> FragmentsAsync()
    {
        foreach (var name in _names.Where(name => !File.Exists(FragmentOf(name))))
        {
            var (code, _, error) = await Shop.RunAsync(
                "fragment",
                Folder["repos/" + name],
                "-o",
                FragmentOf(name),
                "--now",
                Today
            );
            Assert.True(code == 0, error);
        }

        return [.. _names.Select(FragmentOf)];
    }

    public string FragmentOf(string name) => Folder[$"fragments/{name}.spof.gz"];

    /// <param name="arguments">What is merged, and how; all fragments when there are none.</param>
    public async Task<byte[]> ResultAsync(params string[] arguments)
    {
        var all = await FragmentsAsync();
        var (code, _, error) = await Shop.RunAsync([
            "merge",
            .. arguments.Length > 0 ? arguments : all,
            "--org",
            Folder["org.yml"],
            "-o",
            Folder["org.json"],
            "--fail-on",
            "none",
            "--now",
            Today,
        ]);
        Assert.True(code == 0, error);
        return await File.ReadAllBytesAsync(Folder["org.json"], TestContext.Current.CancellationToken);
    }

    public async Task<Assessment> MergeAsync(params string[] arguments) =>
        SpofJson.Read(new MemoryStream(await ResultAsync(arguments)));

    /// <summary>Each entry point with the instances and third parties that stop it alone, "?" behind those that perhaps do, and the calls that leave it open; one a line.</summary>
    public static string Stops(Assessment assessment)
    {
        var (target, answer) = (assessment.System.Targets[0], assessment.Targets[0]);
        return string.Join(
            '\n',
            target
                .EntryPoints.Select(entry =>
                    $"{entry.Name}: "
                    + string.Join(
                        ", ",
                        answer
                            .EntryPoints.Where(a => a.EntryPointId == entry.Id && a.Mode != Mode.Start)
                            .SelectMany(a => a.CutSets)
                            .Where(cut => cut is { Order: 1, Events: [{ Class: <= FailureClass.ThirdParty }] })
                            .Select(cut =>
                                target.Components.First(c => c.Id == cut.Events[0].NodeId).Name
                                + (cut.Verdict == Verdict.Certain ? "" : "?")
                            )
                            .Distinct()
                            .Order(StringComparer.Ordinal)
                            .Concat(
                                answer
                                    .OpenCalls.Where(open => open.EntryPointId == entry.Id)
                                    .SelectMany(open => open.Calls)
                                    .Select(call => $"({call.Text})")
                            )
                    )
                )
                .Select(line => line.TrimEnd())
                .Order(StringComparer.Ordinal)
        );
    }

    public void Dispose() => Folder.Dispose();
}
