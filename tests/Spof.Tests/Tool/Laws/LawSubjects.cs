using System.IO.Compression;
using System.Text;
using Spof.Analysis;
using Spof.Analysis.Tests.Oracle;
using Spof.Model;
using Spof.Model.Json;
using Spof.Tool.Tests.Joins;
using Spof.Tool.Tests.Samples;

namespace Spof.Tool.Tests.Laws;

/// <summary>The systems on which the laws must hold: the samples, the results of an ecosystem check, random graphs and random programs.</summary>
internal static class LawSubjects
{
    private static readonly int GraphsPerSubject = RandomCases.GetCount(10);

    private static readonly string[] Samples = ["FragileShop", "ResilientShop", "FragileShopChart", "LendingCloud"];
    private static readonly string[] Backends = ["stock", "prices", "ratings"];
    private static readonly Dictionary<int, Lazy<Task<Assessment>>> Programs = [];

    public static TheoryData<string, string> All
    {
        get
        {
            var results = Environment.GetEnvironmentVariable("SPOF_ECOSYSTEM_RESULTS") is { } folder
                ? Directory.GetFiles(folder, "*.spof.json.gz")
                : [];
            return
            [
                .. Samples.Select(name => ("sample", name)),
                .. results.Order(StringComparer.Ordinal).Select(path => ("ecosystem", path)),
                .. Enumerable.Range(0, 6).Select(seed => ("graphs", $"{seed}")),
                .. Enumerable.Range(0, 6).Select(seed => ("programs", $"{seed}")),
            ];
        }
    }

    public static async Task<Assessment[]> LoadAsync(string kind, string name) =>
        kind switch
        {
            "sample" => [await Scanned.ScanSampleAsync(name)],
            "ecosystem" => [ReadResult(name)],
            "programs" => [await ScanProgramsAsync(int.Parse(name))],
            _ => [.. Enumerable.Range(int.Parse(name) * GraphsPerSubject, GraphsPerSubject).Select(CreateGraph)],
        };

    /// <summary>Analyzes a system in which one target is replaced by a changed one.</summary>
    public static Assessment Analyze(SystemModel system, DeploymentTarget target, bool withAvailability = false) =>
        SystemAnalyzer.Analyze(
            system with
            {
                Targets = [target],
                CodeFindings = [],
            },
            new() { ShouldRecommendFixes = false, ShouldEstimateAvailability = withAvailability },
            CancellationToken.None
        );

    private static Assessment CreateGraph(int seed)
    {
        var system = new SystemModel
        {
            Name = $"graph-{seed}",
            Environment = "Production",
            Targets = [RandomSystems.Create(seed)],
        };
        return SystemAnalyzer.Analyze(system, AnalysisOptions.Default, CancellationToken.None);
    }

    private static Assessment ReadResult(string path)
    {
        using var json = new GZipStream(File.OpenRead(path), CompressionMode.Decompress);
        return SpofJson.Read(json);
    }

    private static Task<Assessment> ScanProgramsAsync(int seed)
    {
        lock (Programs)
        {
            Programs.TryAdd(seed, new(() => CreatePrograms(new Random(seed)).ScanAsync()));
            return Programs[seed].Value;
        }
    }

    /// <summary>
    /// A frontend and three backends. Each route calls some of the later backends, or an address that nothing sets.
    /// </summary>
    private static SmallSystem CreatePrograms(Random random)
    {
        var system = new SmallSystem();
        foreach (var (position, name) in Backends.Prepend("desk").Index())
        {
            var callees = Backends[position..];
            var setup = new StringBuilder(
                "builder.Services.AddHttpClient(\"open\", c => c.BaseAddress = new Uri(builder.Configuration[\"Open\"]!));\n"
            );
            foreach (var callee in callees)
            {
                setup.Append(
                    $"builder.Services.AddHttpClient(\"{callee}\", c => c.BaseAddress = new Uri(\"http://{callee}\"));\n"
                );
            }

            var routes = Enumerable.Range(0, 4).Select(route => CreateRoute(route, [.. callees, "open"], random));
            system.AddProgram(name, setup.ToString(), string.Join('\n', routes)).Deploy(name, random.Next(1, 3));
        }

        return system;
    }

    private static string CreateRoute(int route, string[] clients, Random random)
    {
        var calls =
            from client in clients
            where random.Next(3) == 0
            let call = $"await f.CreateClient(\"{client}\").GetStringAsync(\"/r{random.Next(4)}\");"
            select random.Next(4) == 0 ? $"try {{ {call} }} catch (HttpRequestException) {{ return \"cached\"; }}" : call;
        return $"app.MapGet(\"/r{route}\", async (IHttpClientFactory f) => {{ {string.Join(' ', calls)} return \"ok\"; }});";
    }
}
