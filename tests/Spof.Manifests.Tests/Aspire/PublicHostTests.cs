using System.Diagnostics;
using System.Text.Json.Nodes;
using Spof.Manifests.Aspire;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Tests.Aspire;

/// <summary>App hosts against judges that CI need not have: see tests/AppModelJudge.</summary>
public sealed class PublicHostTests(ITestOutputHelper output)
{
    private static readonly string Judge = Path.GetFullPath(Path.Join(AppContext.BaseDirectory, "../../../../AppModelJudge"));

    [Fact]
    public void Public_app_hosts_have_what_a_reader_found_in_them()
    {
        var clones = Environment.GetEnvironmentVariable("SPOF_REPOSITORIES");
        Assert.SkipWhen(clones is null, "SPOF_REPOSITORIES names no folder of clones");
        var (right, all) = (0, 0);
        foreach (var row in File.ReadLines(Path.Join(Judge, "public-hosts.jsonl")).Select(line => JsonNode.Parse(line)!))
        {
            var ours = FactsOf(Path.Join(clones, Path.GetFileName($"{row["repository"]}")), $"{row["host"]}");
            var read = row["components"]!
                .AsObject()
                .Select(c => $"{c.Key} x{c.Value}")
                .Concat(row["references"]!.AsObject().SelectMany(r => r.Value!.AsArray(), (r, to) => $"{r.Key} > {to}"))
                .ToList();
            (right, all) = (right + read.Intersect(ours).Count(), all + read.Union(ours).Count());
            output.WriteLine(
                $"{row["repository"]} {row["host"]}: missing [{string.Join(", ", read.Except(ours))}], beyond [{string.Join(", ", ours.Except(read))}]"
            );
        }

        output.WriteLine($"{right} of {all}");
        Assert.True(right >= 0.95 * all);
    }

    [Fact]
    public async Task App_hosts_have_what_Aspire_builds_of_them()
    {
        var projects = Environment.GetEnvironmentVariable("SPOF_APP_HOSTS");
        Assert.SkipWhen(projects is null, "SPOF_APP_HOSTS names no projects");
        foreach (var project in projects.Split(' ').Select(path => new FileInfo(path)))
        {
            using var judge = Process.Start(
                new ProcessStartInfo(Path.Join(Judge, "print-model"), [project.FullName]) { RedirectStandardOutput = true }
            )!;
            var built = (await judge.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken)).Split(
                '\n',
                StringSplitOptions.RemoveEmptyEntries
            );
            output.WriteLine($"{project.Name}: {built.Length} facts");
            Assert.Equal(
                built.Order(),
                FactsOf(project.Directory!.Parent!.FullName, $"{project.Directory.Name}/{project.Name}").Order()
            );
        }
    }

    /// <summary>"name xN" for what runs or stores in publish mode, and "name > other" for what it is told of.</summary>
    private static HashSet<string> FactsOf(string root, string host)
    {
        var options = new ManifestReaderOptions { Root = root };
        var reading = new ManifestReading(
            new FileSet(root, ManifestFiles.List(options, default).Paths, options.MaxFileSize),
            options.Environment
        );
        var model = AspireFormat.NewModel(new(reading.Files.Open(host)!, reading.Files), reading, isPublished: true);
        model.Build();
        var parts = model.Resources.FindAll(r =>
            r is { Parent: null, IsExcluded.Data: not true, Integration.IsForDevelopment: false }
            && (r.IsProgram || r.Kind == ResourceKind.Cloud)
        );
        return
        [
            .. parts.Select(r => $"{r.Name} x{(r.IsProgram ? r.Replicas.Or(1).Text : "")}"),
            .. from user in parts
            let container = new ResourceContainer(model, user)
            let view = container.ViewIn(new PublishedResource(model, user, null, Publisher.None).Declare("", null, null))
            from name in container
                .Settings.SelectMany(s => s.Endpoints.Select(e => e.Host))
                .Concat(
                    container
                        .RoutesOf(view, [], reading)
                        .Take(user.Routes.Count)
                        .SelectMany(p => p.Routes)
                        .SelectMany(r => r.Backends, (_, b) => b.Address.Host)
                )
            from used in model
                .Resources.Where(r => r.Host == name)
                .Select(r => r.Server.Parent ?? r.Server)
                .Intersect(parts)
                .Except([user])
            select $"{user.Name} > {used.Name}",
        ];
    }
}
