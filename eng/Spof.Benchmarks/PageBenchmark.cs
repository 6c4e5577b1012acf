using System.Globalization;
using System.Text.Json;
using PuppeteerSharp;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>
/// Measures the cost of writing, opening and clicking the HTML report of a large system, compared with Cytoscape on the same
/// graph in the same browser.
/// </summary>
/// <param name="tool">The spof executable.</param>
/// <param name="browserPath">The Chromium executable.</param>
/// <param name="cytoscape">The path of <c>cytoscape.min.js</c>.</param>
/// <param name="output">Receives the result table.</param>
internal sealed class PageBenchmark(string tool, string browserPath, string cytoscape, TextWriter output)
{
    private const string Graph = """
        async () => {
          const bytes = Uint8Array.from(atob(document.getElementById('data').textContent), c => c.charCodeAt(0));
          const { targets: [{ parts, edges }] } = await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('deflate'))).json();
          return JSON.stringify([...parts.map(p => ({ data: { id: p.id, label: p.name } })),
            ...Array.from({ length: edges.length / 3 }, (_, i) => ({ data: { source: parts[edges[3 * i]].id, target: parts[edges[3 * i + 1]].id } }))]);
        }
        """;

    /// <summary>
    /// Each script returns its number of frames. A frame of the report simulates, draws and lays out the failure of a different
    /// component.
    /// </summary>
    private const string OurFrames = """
        async graph => {
          const parts = JSON.parse(graph).filter((element, i) => element.data.id && i % 100 === 0);
          window.scriptTime = 0;
          for (const { data } of parts) {
            const start = performance.now();
            history.replaceState(null, '', `#${new URLSearchParams({ part: data.id, gone: data.id })}`);
            dispatchEvent(new PopStateEvent('popstate'));
            scriptTime += (performance.now() - start) / parts.length;
            await new Promise(requestAnimationFrame);
          }
          return parts.length;
        }
        """;

    private const string TheirFrames = """
        async () => {
          for (const node of cy.nodes().slice(0, 5).toArray()) {
            node.select();
            await cy.pon('render');
          }
          return 5;
        }
        """;

    public async Task RunAsync(string folder, int components, int repetitions)
    {
        var (cluster, ours, theirs) = (
            Path.Join(folder, "cluster"),
            Path.Join(folder, "page.html"),
            Path.Join(folder, "cytoscape.html")
        );
        LayeredCluster.Write(cluster, components);
        var (without, with) = (double.MaxValue, double.MaxValue);
        for (var i = 0; i < repetitions; i++)
        {
            without = Math.Min(
                without,
                (await ChildProcess.RunAsync(tool, ["scan", cluster, "--no-cache", "--fail-on", "none"], folder)).CpuSeconds
            );
            with = Math.Min(
                with,
                (
                    await ChildProcess.RunAsync(tool, ["scan", cluster, "--no-cache", "--fail-on", "none", "-o", ours], folder)
                ).CpuSeconds
            );
        }

        await using var browser = await Puppeteer.LaunchAsync(
            new()
            {
                ExecutablePath = browserPath,
                Args = Environment.IsPrivilegedProcess ? ["--no-sandbox"] : [],
                DefaultViewport = new() { Width = 1440, Height = 900 },
            }
        );
        var (page, paint) = await OpenAsync(browser, ours, repetitions);
        var graph = await page.EvaluateFunctionAsync<string>(Graph);
        var frame = await MeasureFrameAsync(page, OurFrames, graph);
        var script = await page.EvaluateExpressionAsync<double>("scriptTime");

        // Use the cheapest Cytoscape layout, which does not show the graph's structure.
        await File.WriteAllTextAsync(
            theirs,
            $$"""
            <!doctype html><body><div id="map" style="height:880px"></div><script>{{await File.ReadAllTextAsync(
                cytoscape
            )}}</script><script>
            cy = cytoscape({ container: map, elements: {{graph}}, layout: { name: 'grid' }, style: [{ selector: 'node', style: { label: 'data(label)' } }] });
            cy.one('render', () => { console.timeStamp('first view'); document.body.dataset.ready = true; });
            </script>
            """
        );
        var (theirPage, theirPaint) = await OpenAsync(browser, theirs, repetitions);
        var theirFrame = await MeasureFrameAsync(theirPage, TheirFrames, "");
        await output.WriteLineAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                {components} components, {graph.Split("\"source\"").Length - 1} links; the file has {new FileInfo(ours).Length
                    / 1000} kB; a scan with it takes {with:F2} CPU s, {with / without:F2} of one without.

                | CPU ms of the main thread | the page | Cytoscape | ahead by |
                | --- | ---: | ---: | ---: |
                | until the first view is drawn | {paint:F0} | {theirPaint:F0} | {theirPaint / paint:F0} |
                | from a choice to its picture | {frame:F1} | {theirFrame:F0} | {theirFrame / frame:F0} |
                | of that in the script, by the clock | {script:F1} | | |
                """
            )
        );
    }

    private static double GetThreadTime(JsonElement answer) =>
        1000
        * answer
            .GetProperty("metrics")
            .EnumerateArray()
            .Single(metric => metric.GetProperty("name").GetString() == "ThreadTime")
            .GetProperty("value")
            .GetDouble();

    private static async Task<double> GetThreadTimeAsync(IPage page) =>
        GetThreadTime((await page.Client.SendAsync("Performance.getMetrics"))!.Value);

    private static async Task<double> MeasureFrameAsync(IPage page, string frames, string graph)
    {
        var start = await GetThreadTimeAsync(page);
        var count = await page.EvaluateFunctionAsync<int>(frames, graph);
        return (await GetThreadTimeAsync(page) - start) / count;
    }

    private static async Task<(IPage Page, double FirstView)> OpenAsync(IBrowser browser, string file, int repetitions)
    {
        var (page, start, best) = (await browser.NewPageAsync(), 0.0, double.MaxValue);

        // The browser reports its metrics at each time stamp. A blank page is loaded first to start the renderer process for
        // files.
        page.Client.MessageReceived += (_, message) =>
            best = message.MessageID == "Performance.metrics" ? Math.Min(best, GetThreadTime(message.MessageData) - start) : best;
        await File.WriteAllTextAsync(file + ".before.html", "<p>before");
        for (var i = 0; i < repetitions; i++)
        {
            await page.GoToAsync(new Uri(file + ".before.html").AbsoluteUri);
            start = await GetThreadTimeAsync(page);
            await page.GoToAsync(new Uri(file).AbsoluteUri, timeout: 120_000);
            await page.WaitForSelectorAsync("body[data-ready]", new() { Timeout = 120_000 });
        }

        return (page, best);
    }
}
