using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Finds the <c>helm install</c> and <c>helm upgrade</c> commands in scripts and pipelines.</summary>
/// <remarks>
/// A command counts if it installs a scanned chart and passes values files, targets an environment, or sets values in a script
/// whose name contains "deploy".
/// </remarks>
internal static class HelmCommands
{
    private const int MaxFiles = 20;

    /// <summary>Words in the names of scripts that install a chart only to test it.</summary>
    private static readonly string[] Trials = ["e2e", "lint", "smoke", "kind", "minikube"];

    private static readonly string[] WithValue =
    [
        .. HelmValues.Options,
        "-f",
        "--values",
        "-n",
        "--namespace",
        "--version",
        "--timeout",
        "--history-max",
        "--description",
        "-l",
        "--labels",
        "-o",
        "--output",
        "--repo",
        "--username",
        "--password",
        "--ca-file",
        "--cert-file",
        "--key-file",
        "--keyring",
        "--kubeconfig",
        "--kube-context",
        "--kube-apiserver",
        "--kube-token",
        "--kube-ca-file",
        "--kube-as-user",
        "--kube-as-group",
    ];

    public static IEnumerable<(Deployment Deployment, SourcePosition At)> DeploymentsOf(FileSet files) =>
        from script in Script.With(files, "helm")
        from command in script
            .Commands.Where(c => c.Words is ["helm", ..])
            .Select(c => (Words: c.Words.Skip(1), c.At))
            .Concat(TasksIn(script.File))
        from deployment in OfArguments(command.Words, command.At, script, files)
        select (deployment, command.At);

    /// <summary>Converts each Azure Pipelines <c>HelmDeploy</c> task to the arguments of the command that it runs.</summary>
    private static List<(IEnumerable<string> Words, SourcePosition At)> TasksIn(ManifestFile file)
    {
        var tasks = new List<(IEnumerable<string>, SourcePosition)>();
        foreach (
            var document in ScriptCommands.IsPipeline(file.Path) && file.Text.Contains("HelmDeploy@", StringComparison.Ordinal)
                ? file.Yaml.Documents
                : []
        )
        {
            Fields.VisitMaps(YamlConversion.Plain.ToValue(document), (_, step) =>
            {
                if (
                    step["task"].Text?.StartsWith("HelmDeploy@", StringComparison.Ordinal) == true
                    && step["enabled"].Data is not false
                )
                {
                    tasks.Add((ArgumentsOf(step["inputs"].Copy(input => Script.WithPlainVariables(input.Text ?? ""))), step.At!));
                }
            });
        }

        return tasks;
    }

    private static string[] ArgumentsOf(Value inputs)
    {
        return
        [
            inputs["command"].Text ?? "",
            inputs["releaseName"].Text ?? "$",
            inputs["chartPath"].Or(inputs["chartName"]).Text ?? "$",
            .. Option("-n", "namespace"),
            .. Option("-f", "valueFile"),
            .. Option("--set", "overrideValues"),
            .. CommandWords.Split((inputs["arguments"].Text ?? "").ReplaceLineEndings(" ")),
        ];

        IEnumerable<string> Option(string option, string input) =>
            (inputs[input].Text ?? "")
                .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .SelectMany(line => new[] { option, line });
    }

    private static IEnumerable<Deployment> OfArguments(
        IEnumerable<string> arguments,
        SourcePosition at,
        Script script,
        FileSet files
    )
    {
        string[] words =
        [
            .. arguments.SelectMany(word =>
                word.Split('=', 2) is [var option, _] pair && WithValue.Contains(option) ? pair : [word]
            ),
        ];
        var given = words
            .Prepend("")
            .Zip(words, (before, word) => (Option: WithValue.Contains(before) ? before : "", Word: word))
            .Where(w => !w.Word.StartsWith('-'))
            .ToList();
        var named = Given("-f", "--values").SelectMany(list => list.Split(',')).ToList();
        if (
            Given("") is not ["install" or "upgrade", var name, var chart, .. var more]
            || !more.TrueForAll(word => word.StartsWith('$'))
            || (named.Count == 0 && !IsForAnEnvironment(name))
            || words.Any(w => w.Split('=')[0] is "--dry-run" or "--reuse-values")
        )
        {
            return [];
        }

        var isTrial = RootedPath.FileName(at.Path).Split('.', '-', '_').Any(Trials.Contains);
        return from reading in ReadingsOf(chart, named, script, files)
            let gaps = GapsOf(reading).ToList()
            where !isTrial || !gaps.Exists(gap => gap.IsError)
            select OfReading(reading, gaps);

        Deployment OfReading(PathReading reading, List<Gap> gaps)
        {
            var (folder, release) = (reading.Places[chart], Script.Fill(name, reading));
            var values = named.Select(word => reading.Places.GetValueOrDefault(word)).OfType<string>().ToList();
            var ns = Given("-n", "--namespace")
                .Select(word => Script.Fill(word, reading))
                .LastOrDefault(word => !word.Contains('$'));
            return Deployment.OfChart(folder, new(chart, at), rendering =>
            {
                rendering.Gaps.AddRange(gaps);
                return new(
                    release.Contains('$') ? new Chart(folder, rendering).Name.ToLowerInvariant() : release,
                    ns,
                    WithAssigned(rendering.ValuesIn("", values.Select(v => (Value)v)))
                );
            }) with { Hints = [.. Enumerable.Reverse(values), Script.WithNamelessVariables(release), ns] };
        }

        IEnumerable<Gap> GapsOf(PathReading reading)
        {
            // Pipelines often generate their secrets file, so a missing one is not an error.
            var missingFilesByIsSecret = named
                .Where(word => !reading.Places.ContainsKey(word))
                .ToLookup(word => word.Contains("secret", StringComparison.OrdinalIgnoreCase));
            var foundGaps = new List<Gap>();
            if (DescribeUnresolvedInput(missingFilesByIsSecret.Contains(false)) is { } reason)
            {
                foundGaps.Add(
                    new Gap(at, $"Helm: {reason}; specify the release under 'inputs.manifests.helm' in spof.yml.", GapKind.Error)
                );
            }

            if (missingFilesByIsSecret.Contains(true))
            {
                foundGaps.Add(new Gap(at, "Helm: the referenced secrets file is not in the scanned files."));
            }

            if (more.Count > 0)
            {
                foundGaps.Add(new Gap(at, "Helm: the options that a variable adds here are not read."));
            }

            return foundGaps;
        }

        string? DescribeUnresolvedInput(bool isValuesFileMissing)
        {
            if (isValuesFileMissing)
            {
                return "a referenced values file is not in the scanned files";
            }

            if (Given(HelmValues.Options).Exists(word => word.StartsWith('$')))
            {
                return "the values set here depend on a variable";
            }

            return named.Count == 0 && script.IsOpen(chart, PathReading.None)
                ? "the chart installed here depends on a variable"
                : null;
        }

        List<string> Given(params string[] options) => [.. given.Where(g => options.Contains(g.Option)).Select(g => g.Word)];

        bool IsForAnEnvironment(string release) =>
            EnvironmentNames.NameIn(
                Script.WithNamelessVariables(string.Join('/', [at.Path, release, .. Given("-n", "--namespace")])),
                "Production"
            )
                is not null
            || (
                Given(HelmValues.Options).Count > 0
                && RootedPath.FileName(at.Path).Contains("deploy", StringComparison.OrdinalIgnoreCase)
            );

        Value WithAssigned(Value all) =>
            HelmValues
                .Options.SelectMany(
                    option => Given(option).Where(word => !word.StartsWith('$')),
                    (option, word) => (option, word)
                )
                .Aggregate(all, (sum, next) =>
                    HelmValues.Assign(
                        sum,
                        next.option,
                        Script.WithNamelessVariables(next.word).Replace("\\\"", "\"", StringComparison.Ordinal),
                        _ => Doubt.StandIn
                    )
                )
                .Copy(AttributeToCommand);

        // A value without a source position was set by this command.
        Value AttributeToCommand(Value value)
        {
            if (value.At is not null)
            {
                return value;
            }

            return value.Text?.Contains('$') == true
                ? new(Doubt.StandIn, at) { Unknown = new("a script sets it") }
                : value with
                {
                    At = at,
                };
        }
    }

    /// <summary>Returns each possible resolution of the chart path and of the values files that can be found.</summary>
    /// <remarks>If the chart path is entirely unknown, the charts that match the values files are used.</remarks>
    private static List<PathReading> ReadingsOf(string chart, List<string> values, Script script, FileSet files)
    {
        var charts = Chart.AllIn(files);
        var readings = script.Read(chart, PathReading.None, folder => Chart.IsAt(folder, files), charts);
        if (readings.Count == 0 && script.IsOpen(chart, PathReading.None))
        {
            readings = [.. WithValues([PathReading.None]).SelectMany(InferChart).Take(Script.MaxReadings)];
        }

        return WithValues(readings);

        IEnumerable<PathReading> InferChart(PathReading resolution)
        {
            if (script.Read(chart, resolution, charts.Contains, []) is [_, ..] resolvedByVariables)
            {
                return resolvedByVariables;
            }

            var valuesFile = values
                .Select(word => resolution.Places.GetValueOrDefault(word))
                .FirstOrDefault(path => path is not null);
            var folders = valuesFile is null ? charts : ValuesFiles.ChartsFor(valuesFile, charts, files);
            return folders.Select(folder => resolution with { Places = resolution.Places.SetItem(chart, folder) });
        }

        List<PathReading> WithValues(List<PathReading> start) =>
            values
                .Take(MaxFiles)
                .Aggregate(start, (all, word) =>
                    [
                        .. all.SelectMany(known =>
                                known.Places.ContainsKey(word)
                                    ? [known]
                                    : script.Read(word, known, files.Contains, Candidates(known)).DefaultIfEmpty(known)
                            )
                            .Take(Script.MaxReadings),
                    ]
                );

        // A chart's own values.yaml is excluded: "$TEMP/values.yaml" does not refer to the defaults.
        IEnumerable<string> Candidates(PathReading known)
        {
            var paths = files.Paths.Where(path =>
                (FileNames.IsYaml(path) || FileNames.IsJson(path))
                && !Chart.IsPart(path, files)
                && !(
                    RootedPath.FileName(path) is "values.yaml" or "values.schema.json" or Chart.FileName
                    && Chart.IsAt(RootedPath.Folder(path), files)
                )
            );
            return known.Places.TryGetValue(chart, out var folder) ? Chart.FilesFor(folder, paths, files) : paths;
        }
    }
}
