using System.Globalization;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>Measures the cost that an AppHost adds to the scan of a solution without other manifests.</summary>
/// <param name="tool">The spof executable.</param>
/// <param name="output">Receives the results.</param>
internal sealed class AppHostBenchmark(string tool, TextWriter output)
{
    public async Task RunAsync(string folder, int projects, int files, int repetitions)
    {
        string[] trees = [Path.Join(folder, "without"), Path.Join(folder, "with")];
        foreach (var tree in trees)
        {
            File.Delete(SolutionGenerator.Write(tree, projects, files).SolutionFile);
            Directory.Delete(Path.Join(tree, "deploy"), recursive: true);
        }

        WriteAppHost(trees[1]);
        double[] least = [double.MaxValue, double.MaxValue];
        for (var run = 0; run < 2 * repetitions; run++)
        {
            least[run % 2] = Math.Min(
                least[run % 2],
                (await ChildProcess.RunAsync(tool, ["scan", "--no-cache", "--fail-on", "none"], trees[run % 2])).CpuSeconds
            );
        }

        await output.WriteLineAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"CPU s without an app host {least[0]:F2}, with one {least[1]:F2}: {least[1] / least[0]:F3} (wanted ≤ 1.05)"
            )
        );
    }

    private static void WriteAppHost(string tree)
    {
        var areas = Directory
            .GetDirectories(Path.Join(tree, "src"), "*.Api")
            .Select(path => Path.GetFileName(path).Split('.')[1])
            .Order()
            .ToList();
        var host = Directory.CreateDirectory(Path.Join(tree, "src", "Shop.AppHost")).FullName;
        File.WriteAllText(
            Path.Join(host, "Shop.AppHost.csproj"),
            $"""
            <Project Sdk="Aspire.AppHost.Sdk/13.6.5">
              <ItemGroup>{string.Concat(
                areas.Select(area => $"<ProjectReference Include='../Shop.{area}.Api/Shop.{area}.Api.csproj' />")
            )}</ItemGroup>
            </Project>
            """
        );
        File.WriteAllText(
            Path.Join(host, "AppHost.cs"),
            """
            var builder = DistributedApplication.CreateBuilder(args);
            builder.AddAzureContainerAppEnvironment("apps");
            var (postgres, redis) = (builder.AddAzurePostgresFlexibleServer("postgres").RunAsContainer(), builder.AddRedis("redis"));
            """
                + string.Concat(
                    areas.Select(area =>
                        $"""

                            builder.AddProject<Projects.Shop_{area}_Api>("{area}").WithReplicas(2).WithReference(postgres.AddDatabase("{area}-db"), "{area}").WithReference(redis, "Cache").WaitFor(postgres);
                            """
                    )
                )
        );
    }
}
