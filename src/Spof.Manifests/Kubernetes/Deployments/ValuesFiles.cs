using System.Text.RegularExpressions;
using Spof.Manifests.Compose;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Matches unreferenced Helm values files to charts by their file names and top-level keys.</summary>
internal static partial class ValuesFiles
{
    /// <summary>Returns a file name without its extension and the word "values": "values-prod.yaml" gives "prod".</summary>
    public static string VariantIn(string name) =>
        string.Concat((FileNames.IsYaml(name) || FileNames.IsJson(name) ? name[..name.LastIndexOf('.')] : name).Split("values"))
            .Trim('.', '-', '_', '/');

    /// <summary>
    /// Finds the files in a chart that are named as values files, and the files anywhere that are named after the analyzed
    /// environment. Secrets files and the test values in a chart's <c>ci</c> folder are excluded.
    /// </summary>
    /// <param name="charts">The folders of the charts.</param>
    /// <param name="used">The paths that a deployment already uses.</param>
    /// <param name="reading">The current scan, which receives a gap for each file that matches several charts.</param>
    public static IEnumerable<(string Chart, string Path, string Variant)> Find(
        string[] charts,
        HashSet<string> used,
        ManifestReading reading
    )
    {
        var files = reading.Files;
        var known = charts.ToDictionary(chart => chart, chart => new Lazy<HashSet<string>>(() => KeysOfChart(chart, files)));
        foreach (
            var path in files.Paths.Where(p =>
                charts.Length > 0
                && MayHoldValues(p)
                && !RootedPath.FileName(p).Contains("secret", StringComparison.Ordinal)
                && !Chart.IsPart(p, files)
            )
        )
        {
            var around = RootedPath.FoldersAround(path).LastOrDefault(folder => Chart.IsAt(folder, files));
            var name = path[RootedPath.Join(around ?? "", "").Length..path.LastIndexOf('.')];
            if (
                around is not null
                && name.Split("values") is ["", [_, _, ..]] or [[.., '.' or '-' or '_'], ""]
                && name.Split('/') is [_] or ["values", _]
            )
            {
                yield return (around, path, VariantIn(name));
            }
            else if (
                !used.Contains(path)
                && (around is null || !name.StartsWith("ci/", StringComparison.Ordinal))
                && EnvironmentNames.NameIn(name, reading.Environment) is { } environment
                && EnvironmentNames.AreSame(environment, reading.Environment)
            )
            {
                var fitting = Fitting(
                    path,
                    around is null ? charts : [around],
                    chart => known.GetValueOrDefault(chart)?.Value ?? [],
                    files
                );
                reading.AddGaps(
                    fitting.Length > 1
                        ?
                        [
                            new Gap(
                                new(path, 1),
                                "Helm: this values file matches several charts and is not used; assign it under 'inputs.manifests.helm' in spof.yml."
                            ),
                        ]
                        : []
                );
                if (fitting is [var chart])
                {
                    yield return (
                        chart,
                        path,
                        name.Split('/')
                            .Select(VariantIn)
                            .Last(step => EnvironmentNames.NameIn(step, reading.Environment) is not null)
                    );
                }
            }
        }
    }

    /// <summary>Returns the chart that contains a values file or, if there is none, the charts that match its keys.</summary>
    public static string[] ChartsFor(string path, string[] charts, FileSet files) =>
        RootedPath.FoldersAround(path).LastOrDefault(charts.Contains) is { Length: > 0 } around
            ? [around]
            : Fitting(path, charts, chart => KeysOfChart(chart, files), files);

    /// <summary>
    /// Returns whether a file can be a values file. Most JSON files named after an environment are app settings.
    /// </summary>
    private static bool MayHoldValues(string path) =>
        FileNames.IsYaml(path)
        || (
            FileNames.IsJson(path)
            && path.Contains("values", StringComparison.Ordinal)
            && !path.EndsWith(".schema.json", StringComparison.Ordinal)
        );

    /// <summary>
    /// Returns the charts that use at least half of a file's keys. Charts that are named in the path are preferred, and then the
    /// nearest ones.
    /// </summary>
    private static string[] Fitting(string path, string[] charts, Func<string, HashSet<string>> keysOf, FileSet files)
    {
        var keys = KeysIn(path, files);
        if (
            keys.Length == 0
            || keys.Contains("apiVersion")
            || ComposeFileName.Parse(RootedPath.FileName(path)) is not null
            || ScriptCommands.IsPipeline(path)
        )
        {
            return [];
        }

        return
        [
            .. charts
                .Where(chart =>
                    SideFolders.PurposeOf(path) <= SideFolders.PurposeOf(chart + "/")
                    && keys.Count(keysOf(chart).Contains) * 2 >= keys.Length
                )
                .GroupBy(chart =>
                    (
                        RootedPath.FileName(chart) is var own && path.Contains(own, StringComparison.Ordinal) ? own.Length : 0,
                        chart.Split('/').AsSpan().CommonPrefixLength(path.Split('/'))
                    )
                )
                .MaxBy(group => group.Key)
                ?.AsEnumerable()
                ?? [],
        ];
    }

    /// <summary>Returns the keys that have a default, the keys that templates use, and the names of the subcharts.</summary>
    private static HashSet<string> KeysOfChart(string chart, FileSet files) =>
        [
            .. KeysIn(RootedPath.Join(chart, "values.yaml"), files),
            .. files
                .In(RootedPath.Join(chart, "templates"))
                .SelectMany(path => KeyOfValues().Matches(files.Open(path)?.Text ?? ""))
                .Select(match => match.Groups[1].Value),
            .. (files.Open(RootedPath.Join(chart, Chart.FileName))?.Yaml.Documents.FirstOrDefault()?["dependencies"]?.Items ?? [])
                .Select(d => (d["alias"] ?? d["name"])?.Text)
                .OfType<string>(),
            .. files
                .In(RootedPath.Join(chart, "charts"))
                .Where(path => RootedPath.FileName(path) == Chart.FileName)
                .Select(path => RootedPath.FileName(RootedPath.Folder(path))),
        ];

    private static string[] KeysIn(string path, FileSet files) =>
        [.. (files.Open(path)?.Yaml.Documents.FirstOrDefault()?.Entries ?? []).Select(e => e.Key)];

    [GeneratedRegex(@"\.Values\.(\w+)")]
    private static partial Regex KeyOfValues();
}
