using Spof.Model;
using Spof.Model.Json;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Fleets;

/// <summary>Holds several repositories, and runs the commands that create and merge their fragments.</summary>
internal sealed class RepositorySet : IDisposable
{
    public const string Today = "2027-01-10";

    private readonly List<string> _names = [];

    public TemporaryFolder Folder { get; } = new TemporaryFolder().WithFile("org.yml", "");

    public RepositorySet AddRepository(string name, SmallSystem repository)
    {
        repository.WriteTo(Folder, "repos/" + name);
        _names.Add(name);
        return this;
    }

    public RepositorySet WriteOrganizationSettings(string text)
    {
        Folder.WithFile("org.yml", text);
        return this;
    }

    /// <returns>The files, in the order in which the repositories were added.</returns>
    public async Task<string[]> CreateFragmentsAsync()
    {
        foreach (var name in _names.Where(name => !File.Exists(GetFragmentPath(name))))
        {
            var (code, _, error) = await ShopFixture.RunAsync(
                "fragment",
                Folder["repos/" + name],
                "-o",
                GetFragmentPath(name),
                "--now",
                Today
            );
            Assert.True(code == 0, error);
        }

        return [.. _names.Select(GetFragmentPath)];
    }

    public string GetFragmentPath(string name) => Folder[$"fragments/{name}.spof.gz"];

    /// <param name="arguments">The inputs and options of the merge. If empty, all fragments are merged.</param>
    public async Task<byte[]> MergeToBytesAsync(params string[] arguments)
    {
        var all = await CreateFragmentsAsync();
        var (code, _, error) = await ShopFixture.RunAsync([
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
        SpofJson.Read(new MemoryStream(await MergeToBytesAsync(arguments)));

    /// <summary>
    /// Returns one line for each entry point, with its single points of failure and its unresolved calls. Possible single points
    /// of failure have a trailing "?".
    /// </summary>
    public static string DescribeSinglePoints(Assessment assessment)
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
                            .EntryPoints.Where(a => a.EntryPointId == entry.Id && a.Mode != OperationMode.Start)
                            .SelectMany(a => a.CutSets)
                            .Where(cut => cut is { Order: 1, Events: [{ Class: <= FailureClass.ThirdParty }] })
                            .Select(cut =>
                                target.Components.First(c => c.Id == cut.Events[0].NodeId).Name
                                + (cut.Verdict == OutageCertainty.Certain ? "" : "?")
                            )
                            .Distinct()
                            .Order(StringComparer.Ordinal)
                            .Concat(
                                answer
                                    .UnresolvedCalls.Where(open => open.EntryPointId == entry.Id)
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
