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
internal static class HelmCommandReader
{
    private const int MaxValuesFiles = 20;

    /// <summary>Words in the names of scripts that install a chart only to test it.</summary>
    private static readonly string[] TestScriptWords = ["e2e", "lint", "smoke", "kind", "minikube"];

    private static readonly string[] OptionsWithValue =
    [
        .. HelmValues.SetOptionNames,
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

    public static IEnumerable<(DeploymentSource Deployment, SourcePosition At)> FindDeployments(ScannedFiles files) =>
        from script in DeploymentScript.FindContaining(files, "helm")
        from command in FindHelmCommands(script)
        from deployment in CreateDeployments(command.Words, command.At, script, files)
        select (deployment, command.At);

    private static IEnumerable<(IEnumerable<string> Words, SourcePosition At)> FindHelmCommands(DeploymentScript script)
    {
        var commands = script
            .Commands.Where(command => command.Words is ["helm", ..])
            .Select(command => (Words: command.Words.Skip(1), command.At));
        return commands.Concat(FindHelmDeployTasks(script.File));
    }

    /// <summary>Converts each Azure Pipelines <c>HelmDeploy</c> task to the arguments of the command that it runs.</summary>
    private static List<(IEnumerable<string> Words, SourcePosition At)> FindHelmDeployTasks(ManifestFile file)
    {
        var tasks = new List<(IEnumerable<string>, SourcePosition)>();
        if (!ScriptCommandParser.IsPipeline(file.Path) || !file.Text.Contains("HelmDeploy@", StringComparison.Ordinal))
        {
            return tasks;
        }

        foreach (var document in file.Yaml.Documents)
        {
            FieldPaths.VisitMaps(YamlValueConverter.Default.ToValue(document), (_, step) =>
            {
                if (
                    step["task"].Text?.StartsWith("HelmDeploy@", StringComparison.Ordinal) == true
                    && step["enabled"].Data is not false
                )
                {
                    var inputs = step["inputs"].Copy(input => DeploymentScript.NormalizeVariables(input.Text ?? ""));
                    tasks.Add((GetTaskArguments(inputs), step.At!));
                }
            });
        }

        return tasks;
    }

    private static string[] GetTaskArguments(Value inputs)
    {
        // "$" stands for a missing input, which is then handled like a variable whose value is unknown.
        return
        [
            inputs["command"].Text ?? "",
            inputs["releaseName"].Text ?? "$",
            inputs["chartPath"].DefaultIfNull(inputs["chartName"]).Text ?? "$",
            .. GetOptionArguments("-n", "namespace"),
            .. GetOptionArguments("-f", "valueFile"),
            .. GetOptionArguments("--set", "overrideValues"),
            .. CommandLineTokenizer.Split((inputs["arguments"].Text ?? "").ReplaceLineEndings(" ")),
        ];

        IEnumerable<string> GetOptionArguments(string option, string input) =>
            (inputs[input].Text ?? "")
                .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .SelectMany(line => new[] { option, line });
    }

    private static IEnumerable<DeploymentSource> CreateDeployments(
        IEnumerable<string> arguments,
        SourcePosition at,
        DeploymentScript script,
        ScannedFiles files
    )
    {
        string[] words = [.. arguments.SelectMany(SplitOptionAndValue)];

        // Pair each value with the option before it. Positional arguments get the empty option name.
        var parsedArguments = words
            .Prepend("")
            .Zip(words, (before, word) => (Option: OptionsWithValue.Contains(before) ? before : "", Word: word))
            .Where(w => !w.Word.StartsWith('-'))
            .ToList();
        var valuesFiles = GetOptionValues("-f", "--values").SelectMany(list => list.Split(',')).ToList();
        if (GetOptionValues("") is not ["install" or "upgrade", var name, var chart, .. var extraArguments])
        {
            return [];
        }

        if (!extraArguments.TrueForAll(word => word.StartsWith('$')))
        {
            return [];
        }

        if (valuesFiles.Count == 0 && !TargetsEnvironment(name))
        {
            return [];
        }

        if (words.Any(word => word.Split('=')[0] is "--dry-run" or "--reuse-values"))
        {
            return [];
        }

        var isTestScript = RepositoryPath.GetFileName(at.Path).Split('.', '-', '_').Any(TestScriptWords.Contains);
        return from resolution in ResolveCommandPaths(chart, valuesFiles, script, files)
            let gaps = FindGaps(resolution).ToList()
            where !isTestScript || !gaps.Exists(gap => gap.IsError)
            select CreateDeployment(resolution, gaps);

        DeploymentSource CreateDeployment(ScriptPathResolution resolution, List<Gap> gaps)
        {
            var folder = resolution.PathsByArgument[chart];
            var release = DeploymentScript.ExpandVariables(name, resolution);
            var values = valuesFiles.Select(word => resolution.PathsByArgument.GetValueOrDefault(word)).OfType<string>().ToList();
            var ns = GetOptionValues("-n", "--namespace")
                .Select(word => DeploymentScript.ExpandVariables(word, resolution))
                .LastOrDefault(word => !word.Contains('$'));
            var deployment = DeploymentSource.FromChart(folder, new(chart, at), rendering =>
            {
                rendering.Gaps.AddRange(gaps);
                var releaseName = release.Contains('$') ? new HelmChart(folder, rendering).Name.ToLowerInvariant() : release;
                var fileValues = rendering.ReadValuesFiles(folder: "", values.Select(path => (Value)path));
                return new(releaseName, ns, ApplySetOptions(fileValues));
            });
            return deployment with
            {
                EnvironmentHints = [.. Enumerable.Reverse(values), DeploymentScript.MaskVariables(release), ns],
            };
        }

        IEnumerable<Gap> FindGaps(ScriptPathResolution resolution)
        {
            // Pipelines often generate their secrets file, so a missing one is not an error.
            var missingFilesByIsSecret = valuesFiles
                .Where(word => !resolution.PathsByArgument.ContainsKey(word))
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

            if (extraArguments.Count > 0)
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

            if (GetOptionValues(HelmValues.SetOptionNames).Exists(word => word.StartsWith('$')))
            {
                return "the values set here depend on a variable";
            }

            return valuesFiles.Count == 0 && script.IsUnresolved(chart, ScriptPathResolution.Empty)
                ? "the chart installed here depends on a variable"
                : null;
        }

        List<string> GetOptionValues(params string[] options) =>
            [.. parsedArguments.Where(g => options.Contains(g.Option)).Select(g => g.Word)];

        bool TargetsEnvironment(string release)
        {
            var names = string.Join('/', [at.Path, release, .. GetOptionValues("-n", "--namespace")]);
            if (EnvironmentNames.FindEnvironmentName(DeploymentScript.MaskVariables(names), "Production") is not null)
            {
                return true;
            }

            return GetOptionValues(HelmValues.SetOptionNames).Count > 0
                && RepositoryPath.GetFileName(at.Path).Contains("deploy", StringComparison.OrdinalIgnoreCase);
        }

        Value ApplySetOptions(Value values)
        {
            foreach (var option in HelmValues.SetOptionNames)
            {
                foreach (var word in GetOptionValues(option).Where(word => !word.StartsWith('$')))
                {
                    var assignments = DeploymentScript.MaskVariables(word).Replace("\\\"", "\"", StringComparison.Ordinal);
                    values = HelmValues.ApplySetOption(values, option, assignments, _ => UnknownValueInfo.PlaceholderText);
                }
            }

            return values.Copy(AttributeToCommand);
        }

        // A value without a source position was set by this command.
        Value AttributeToCommand(Value value)
        {
            if (value.At is not null)
            {
                return value;
            }

            if (value.Text?.Contains('$') == true)
            {
                return new(UnknownValueInfo.PlaceholderText, at) { Unknown = new("a script sets it") };
            }

            return value with
            {
                At = at,
            };
        }
    }

    private static string[] SplitOptionAndValue(string word)
    {
        var parts = word.Split('=', 2);
        return parts is [var option, _] && OptionsWithValue.Contains(option) ? parts : [word];
    }

    /// <summary>Returns each possible resolution of the chart path and of the values files that can be found.</summary>
    /// <remarks>If the chart path is entirely unknown, the charts that match the values files are used.</remarks>
    private static List<ScriptPathResolution> ResolveCommandPaths(
        string chart,
        List<string> values,
        DeploymentScript script,
        ScannedFiles files
    )
    {
        var charts = HelmChart.FindRootChartFolders(files);
        var resolutions = script.ResolvePath(
            chart,
            ScriptPathResolution.Empty,
            folder => HelmChart.IsChartFolder(folder, files),
            charts
        );
        if (resolutions.Count == 0 && script.IsUnresolved(chart, ScriptPathResolution.Empty))
        {
            resolutions =
            [
                .. ResolveValuesFiles([ScriptPathResolution.Empty]).SelectMany(InferChart).Take(DeploymentScript.MaxResolutions),
            ];
        }

        return ResolveValuesFiles(resolutions);

        IEnumerable<ScriptPathResolution> InferChart(ScriptPathResolution resolution)
        {
            if (script.ResolvePath(chart, resolution, charts.Contains, []) is [_, ..] resolvedByVariables)
            {
                return resolvedByVariables;
            }

            var valuesFile = values
                .Select(word => resolution.PathsByArgument.GetValueOrDefault(word))
                .FirstOrDefault(path => path is not null);
            var folders = valuesFile is null ? charts : ValuesFileMatcher.FindChartsForFile(valuesFile, charts, files);
            return folders.Select(folder =>
                resolution with
                {
                    PathsByArgument = resolution.PathsByArgument.SetItem(chart, folder),
                }
            );
        }

        List<ScriptPathResolution> ResolveValuesFiles(List<ScriptPathResolution> current)
        {
            foreach (var word in values.Take(MaxValuesFiles))
            {
                current =
                [
                    .. current
                        .SelectMany(resolution => ResolveValuesFile(word, resolution))
                        .Take(DeploymentScript.MaxResolutions),
                ];
            }

            return current;
        }

        IEnumerable<ScriptPathResolution> ResolveValuesFile(string word, ScriptPathResolution resolution)
        {
            if (resolution.PathsByArgument.ContainsKey(word))
            {
                return [resolution];
            }

            return script
                .ResolvePath(word, resolution, files.Contains, GetCandidateValuesFiles(resolution))
                .DefaultIfEmpty(resolution);
        }

        IEnumerable<string> GetCandidateValuesFiles(ScriptPathResolution resolution)
        {
            var paths = files.Paths.Where(path => IsCandidateValuesFile(path, files));
            return resolution.PathsByArgument.TryGetValue(chart, out var folder)
                ? HelmChart.ExcludeFilesOfOtherCharts(folder, paths, files)
                : paths;
        }
    }

    private static bool IsCandidateValuesFile(string path, ScannedFiles files)
    {
        var isYamlOrJson = ManifestFileExtensions.IsYaml(path) || ManifestFileExtensions.IsJson(path);
        if (!isYamlOrJson || HelmChart.IsChartInternalFile(path, files))
        {
            return false;
        }

        // A chart's own values.yaml is excluded: "$TEMP/values.yaml" does not refer to the defaults.
        var isChartDefinitionFile =
            RepositoryPath.GetFileName(path) is "values.yaml" or "values.schema.json" or HelmChart.FileName
            && HelmChart.IsChartFolder(RepositoryPath.GetFolder(path), files);
        return !isChartDefinitionFile;
    }
}
