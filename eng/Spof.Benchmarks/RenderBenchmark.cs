using System.Globalization;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>
/// Compares rendering plus analysis with rendering by the real tools alone, and measures how the cost scales with the objects of
/// a chart.
/// </summary>
/// <param name="tool">The spof executable.</param>
/// <param name="renderers">The folder with <c>helm</c> and <c>kustomize</c>.</param>
/// <param name="repetitions">The number of runs of each command. The fastest counts.</param>
/// <param name="output">Receives the result table.</param>
internal sealed class RenderBenchmark(string tool, string renderers, int repetitions, TextWriter output)
{
    private const int Units = 30;

    private readonly string _helm = Path.Join(renderers, "helm");

    public async Task RunAsync(string folder)
    {
        await output.WriteLineAsync("| input | spof, CPU s | real tool | ratio |");
        await output.WriteLineAsync("| --- | ---: | ---: | ---: |");
        var (charts, overlays) = (Path.Join(folder, "helm"), Path.Join(folder, "kustomize"));
        string[] names = [.. Enumerable.Range(1, Units).Select(i => $"service{i}")];
        foreach (var name in names)
        {
            await ChildProcess.RunAsync(_helm, ["create", name], Directory.CreateDirectory(charts).FullName);
            Write(charts, $"{name}/values-prod.yaml", "replicaCount: 2\ningress: { enabled: true }");
            Write(overlays, $"{name}/base/all.yaml", CreateService(name));
            Write(
                overlays,
                $"{name}/base/kustomization.yaml",
                $"resources: [all.yaml]\nconfigMapGenerator: [{{ name: {name}, literals: [MODE=fast] }}]"
            );
            Write(
                overlays,
                $"{name}/prod/kustomization.yaml",
                "resources: [../base]\nnamespace: shop\nlabels: [{ pairs: { stage: prod } }]\npatches: [{ path: more.yaml }]"
            );
            Write(
                overlays,
                $"{name}/prod/more.yaml",
                $"apiVersion: apps/v1\nkind: Deployment\nmetadata: {{ name: {name} }}\nspec: {{ replicas: 2 }}"
            );
        }

        await CompareAsync(
            $"{Units} charts as `helm create` makes them",
            charts,
            _helm,
            names.Select(name => new[] { "template", name, name, "-f", $"{name}/values-prod.yaml" })
        );
        await CompareAsync(
            $"{Units} overlays",
            overlays,
            Path.Join(renderers, "kustomize"),
            names.Select(name => new[] { "build", $"{name}/prod" })
        );
        foreach (var objects in new[] { 2_500, 5_000, 10_000 })
        {
            var large = Path.Join(folder, "large");
            Write(large, "Chart.yaml", "apiVersion: v2\nname: large\nversion: 1.0.0");
            Write(
                large,
                "templates/all.yaml",
                $"{{{{ range until {objects / 2} }}}}\n---\n{CreateService("s{{ . }}")}\n{{{{ end }}}}"
            );
            await CompareAsync(
                $"one chart, {objects} objects",
                large,
                _helm,
                [
                    ["template", "large", "."],
                ]
            );
        }
    }

    private static string CreateService(string name) =>
        $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: {{name}} }
            spec:
              selector: { matchLabels: { app: {{name}} } }
              template:
                metadata: { labels: { app: {{name}} } }
                spec: { containers: [{ name: main, image: acme/{{name}}, envFrom: [{ configMapRef: { name: {{name}}, optional: true } }] }] }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: {{name}} }
            spec: { type: LoadBalancer, selector: { app: {{name}} }, ports: [{ port: 80 }] }
            """;

    private static void Write(string folder, string path, string text)
    {
        var file = new FileInfo(Path.Join(folder, path));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, text);
    }

    private async Task CompareAsync(string input, string folder, string renderer, IEnumerable<string[]> commands)
    {
        var (ours, real) = (await MeasureFastestAsync(tool, ["scan", "--no-cache", "--fail-on", "none"], folder), 0.0);
        foreach (var arguments in commands)
        {
            real += await MeasureFastestAsync(renderer, arguments, folder);
        }

        await output.WriteLineAsync(
            string.Create(CultureInfo.InvariantCulture, $"| {input} | {ours:F2} | {real:F2} | {ours / real:F2} |")
        );
    }

    private async Task<double> MeasureFastestAsync(string program, string[] arguments, string folder)
    {
        var cheapest = double.MaxValue;
        for (var i = 0; i < repetitions; i++)
        {
            var run = await ChildProcess.TryRunAsync(program, arguments, folder, TimeSpan.FromMinutes(5))
                ?? throw new InvalidOperationException($"'{program}' fails in {folder}.");
            cheapest = Math.Min(cheapest, run.CpuSeconds);
        }

        return cheapest;
    }
}
