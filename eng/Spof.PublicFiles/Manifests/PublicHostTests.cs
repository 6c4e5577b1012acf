using System.Diagnostics;
using System.Text.Json.Nodes;
using Spof.Manifests.Aspire;
using Spof.Manifests.Scanning;

namespace Spof.PublicFiles.Manifests;

/// <summary>Compares AppHosts with reference results. See eng/oracles/app-model.</summary>
public sealed class PublicHostTests(ITestOutputHelper output)
{
    private static readonly string OracleFolder = Checkout.GetPath("eng", "oracles", "app-model");

    [Fact]
    public void Public_AppHosts_match_the_model_labelled_facts()
    {
        var clones = Environment.GetEnvironmentVariable("SPOF_REPOSITORIES");
        Assert.SkipWhen(clones is null, "Set SPOF_REPOSITORIES to a folder of clones.");
        var (right, all) = (0, 0);
        foreach (var row in File.ReadLines(Path.Join(OracleFolder, "public-hosts.jsonl")).Select(line => JsonNode.Parse(line)!))
        {
            var ours = GetFacts(Path.Join(clones, Path.GetFileName($"{row["repository"]}")), $"{row["host"]}");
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
    public async Task AppHosts_match_the_model_that_Aspire_builds()
    {
        var projects = Environment.GetEnvironmentVariable("SPOF_APP_HOSTS");
        Assert.SkipWhen(projects is null, "Set SPOF_APP_HOSTS to the paths of projects.");
        foreach (var project in projects.Split(' ').Select(path => new FileInfo(path)))
        {
            using var aspire = Process.Start(
                new ProcessStartInfo(Path.Join(OracleFolder, "print-model"), [project.FullName]) { RedirectStandardOutput = true }
            )!;
            var built = (await aspire.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken)).Split(
                '\n',
                StringSplitOptions.RemoveEmptyEntries
            );
            output.WriteLine($"{project.Name}: {built.Length} facts");
            Assert.Equal(
                built.Order(),
                GetFacts(project.Directory!.Parent!.FullName, $"{project.Directory.Name}/{project.Name}").Order()
            );
        }
    }

    /// <summary>Returns "name xN" for each workload or store in publish mode, and "name > other" for each reference.</summary>
    private static HashSet<string> GetFacts(string root, string host)
    {
        var options = new ManifestReaderOptions { Root = root };
        var reading = new ManifestScanContext(
            new ScannedFiles(root, ManifestFileLister.List(options, default).Paths, options.MaxFileSize),
            options.Environment
        );
        var model = AspireFormat.CreateModel(new(reading.Files.Open(host)!, reading.Files), reading, isPublished: true);
        model.Build();
        var parts = model.Resources.FindAll(r =>
            r is { Parent: null, IsExcluded.Data: not true, Integration.IsForDevelopment: false }
            && (r.IsProgram || r.Kind == ResourceKind.Cloud)
        );
        return
        [
            .. parts.Select(r => $"{r.Name} x{(r.IsProgram ? r.Replicas.DefaultIfNull(1).Text : "")}"),
            .. from user in parts
            let container = new AspireContainerMapper(model, user)
            let view = container.CreateView(
                new PublishedResource(model, user, null, AspirePublisher.None).CreateWorkload("", null, null)
            )
            from name in container
                .Settings.SelectMany(s => s.Endpoints.Select(e => e.Host))
                .Concat(
                    container
                        .ReadProxyRoutes(view, [], reading)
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
