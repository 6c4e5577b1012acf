using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Finds the releases that a step of a pipeline or script installs.</summary>
/// <remarks>
/// A command counts if it passes values files, targets an environment, or sets values in a script whose name contains "deploy".
/// </remarks>
internal sealed class HelmCommandReader(HelmCommand command, PipelineStep step, ManifestScanContext scanContext)
{
    private const int MaxValuesFiles = 20;

    private readonly ScannedFiles _files = scanContext.Files;
    private readonly StepPathResolver _paths = new(step);

    private bool IsInTestScript =>
        RepositoryPath.GetFileName(step.At.Path).Split('.', '-', '_').Any(NonProductNames.TestScriptWords.Contains);

    /// <summary>Gets the name of the chart without its registry and version; null if it is unknown.</summary>
    private string? ChartName
    {
        get
        {
            var fileName = RepositoryPath.GetFileName(command.Chart).Split(':')[0];
            var isArchive = fileName.EndsWith(".tgz", StringComparison.Ordinal);
            var name = isArchive
                ? PublishedCharts.GetChartName(
                    PipelineTokens.Replace(fileName, "0.0").Replace("*", "0.0", StringComparison.Ordinal)
                )
                : fileName;
            return PipelineTokens.IsKnown(name) ? name : null;
        }
    }

    public static IEnumerable<(DeploymentSource Deployment, SourcePosition At)> FindDeployments(ManifestScanContext scanContext)
    {
        var appliedSteps = AppliedManifests.FindStepsWithAppliedOutput(scanContext.Pipelines.Steps);
        return from step in scanContext.Pipelines.Steps
            let command = HelmCommand.Parse(step, appliedSteps.Contains(step))
            where command is not null
            group (command, step) by (
                step.At,
                step.WorkingFolder,
                step.Job.FindEnvironmentName(scanContext.Environment),
                step.Streams,
                string.Join(' ', step.Words.Concat(step.Inputs.Values))
            ) into repetitions
            let first = repetitions.First()
            from deployment in new HelmCommandReader(first.command, first.step, scanContext).CreateDeployments()
            select (deployment, first.step.At);
    }

    private IEnumerable<DeploymentSource> CreateDeployments()
    {
        if (command.ValuesFiles.Count == 0 && !TargetsEnvironment())
        {
            return [];
        }

        return from resolution in ResolveValuesFiles(ResolveChart())
            let gaps = FindGaps(resolution).ToList()
            where !IsInTestScript || !gaps.Exists(gap => gap.IsError)
            select CreateDeployment(resolution, gaps);
    }

    private bool TargetsEnvironment()
    {
        var names = string.Join(
            '/',
            [step.At.Path, step.Job.Environment, command.Release, .. command.GetValues("-n", "--namespace")]
        );
        if (EnvironmentNames.FindEnvironmentName(PipelineTokens.Replace(names, "-"), scanContext.Environment) is not null)
        {
            return true;
        }

        var jobNames = string.Join('/', RepositoryPath.GetFileName(step.At.Path), step.Job.Stage, step.Job.Name);
        return command.GetValues(HelmValues.SetOptionNames).Count > 0
            && jobNames.Contains("deploy", StringComparison.OrdinalIgnoreCase);
    }

    private DeploymentSource CreateDeployment(StepPathResolution resolution, List<Gap> gaps)
    {
        var folder = resolution.PathsByArgument.GetValueOrDefault(command.Chart);
        var release = StepPathResolver.ExpandTokens(command.Release, resolution);
        var valuesFiles = command
            .ValuesFiles.Select(word => resolution.PathsByArgument.GetValueOrDefault(word))
            .OfType<string>()
            .ToList();
        var ns = command
            .GetValues("-n", "--namespace")
            .Select(word => StepPathResolver.ExpandTokens(word, resolution))
            .LastOrDefault();
        var deployment = DeploymentSource.FromChart(folder, new(ChartName, step.At), ReadRelease);
        string?[] names = [step.Job.Environment, release, ns];
        return deployment with
        {
            Render = folder is null ? RenderMissingChart : deployment.Render,
            EnvironmentHints =
            [
                .. Enumerable.Reverse(valuesFiles),
                .. names.OfType<string>().Select(name => PipelineTokens.Replace(name, "-").Replace(' ', '-')),
                step.Job.FindEnvironmentName(scanContext.Environment),
            ],
        };

        HelmRelease ReadRelease(RenderContext rendering)
        {
            rendering.Gaps.AddRange(gaps);
            var name = PipelineTokens.IsKnown(release) ? release : GetDefaultName(rendering);
            var values = ApplySetOptions(
                HelmValues.Merge(command.ValuesFiles.Select(word => ReadValues(word, resolution, rendering)))
            );
            return new(name, ns is not null && PipelineTokens.IsKnown(ns) ? ns : null, values)
            {
                HasMissingValuesFile = FindMissingFiles(resolution)
                    .Any(file => PipelineTokens.IsKnown(file) && !SecretFiles.HasConventionalName(file)),
            };
        }

        string GetDefaultName(RenderContext rendering) =>
            (folder is null ? ChartName! : new HelmChart(folder, rendering).Name).ToLowerInvariant();

        // Scripts also install the add-ons of a cluster. A chart whose values show no workload is not reported as missing.
        List<Value> RenderMissingChart(RenderContext rendering)
        {
            List<Value> objects = [.. deployment.Render(rendering)];
            rendering.Gaps.RemoveAll(_ => objects.Count == 0);
            return objects;
        }
    }

    private bool IsHereDocument(string valuesFile) => valuesFile == CommandStreams.Pipe && step.Streams.InputText is not null;

    private Value ReadValues(string valuesFile, StepPathResolution resolution, RenderContext rendering)
    {
        if (IsHereDocument(valuesFile))
        {
            var text = new Value(ReplacementTokens.ToParentheses(step.Streams.InputText!), step.At) { IsBlock = true };
            return ReplacementTokens.MarkUnknown(
                HelmValues.Merge(YamlValueConverter.Parse(text, rendering.Budget, isHelm: true))
            );
        }

        return resolution.PathsByArgument.TryGetValue(valuesFile, out var path)
            ? rendering.ReadValuesFiles(folder: "", path)
            : Value.Null;
    }

    private IEnumerable<string> FindMissingFiles(StepPathResolution resolution) =>
        command.ValuesFiles.Where(word => !resolution.PathsByArgument.ContainsKey(word) && !IsHereDocument(word));

    private IEnumerable<Gap> FindGaps(StepPathResolution resolution)
    {
        var missingFilesByIsSecret = FindMissingFiles(resolution).ToLookup(SecretFiles.HasConventionalName);
        if (DescribeUnresolvedInput(missingFilesByIsSecret.Contains(false)) is { } reason)
        {
            yield return new Gap(
                step.At,
                $"Helm: {reason}; specify the release under 'inputs.manifests.helm' in spof.yml.",
                GapKind.Error
            );
        }

        if (missingFilesByIsSecret.Contains(true))
        {
            yield return HelmValues.CreateMissingSecretsGap(step.At);
        }

        if (command.HasUnknownOptions)
        {
            yield return new Gap(step.At, "Helm: the options that a variable adds here are not read.");
        }
    }

    private string? DescribeUnresolvedInput(bool isValuesFileMissing)
    {
        if (isValuesFileMissing)
        {
            return "a referenced values file is not in the scanned files";
        }

        if (command.GetValues(HelmValues.SetOptionNames).Exists(word => word.StartsWith('$')))
        {
            return "the values set here depend on a variable";
        }

        return command.ValuesFiles.Count == 0 && StepPathResolver.HasOnlyTokens(command.Chart)
            ? "the chart installed here depends on a variable"
            : null;
    }

    private Value ApplySetOptions(Value values)
    {
        foreach (var option in HelmValues.SetOptionNames)
        {
            foreach (var word in command.GetValues(option).Where(word => !word.StartsWith('$')))
            {
                var assignments = ReplacementTokens.ToParentheses(word).Replace("\\\"", "\"", StringComparison.Ordinal);
                values = HelmValues.ApplySetOption(values, option, assignments, _ => UnknownValueInfo.PlaceholderText);
            }
        }

        return values.Copy(AttributeToCommand);
    }

    /// <summary>Gives the position of the command to a value that has none, because the command set it.</summary>
    private Value AttributeToCommand(Value value)
    {
        if (value.At is not null)
        {
            return value;
        }

        var isUnknown = value.Text?.Contains("$(", StringComparison.Ordinal) == true;
        var reason = ReplacementTokens.DescribeUnknown(value.Text) ?? "a script sets it";
        return value with { At = step.At, Unknown = isUnknown ? new(reason) : null };
    }

    /// <summary>Returns each possible resolution of the chart. A resolution has no path for a chart that was not scanned.</summary>
    /// <remarks>If the chart path is entirely unknown, the charts that match the values files are used.</remarks>
    private List<StepPathResolution> ResolveChart()
    {
        var charts = HelmChart.FindRootChartFolders(_files);
        if (
            _paths.Resolve(command.Chart, StepPathResolution.Empty, path => HelmChart.IsChart(path, _files), charts)
            is [_, ..] resolutions
        )
        {
            return resolutions;
        }

        if (StepPathResolver.HasOnlyTokens(command.Chart))
        {
            return
            [
                .. ResolveValuesFiles([StepPathResolution.Empty])
                    .SelectMany(r => InferChart(r, charts))
                    .Take(StepPathResolver.MaxResolutions),
            ];
        }

        // A plain name is a folder that no longer exists. Any other reference may be to a registry or a build artifact.
        var isPublished =
            command.Chart.Contains('/')
            || command.Chart.EndsWith(".tgz", StringComparison.Ordinal)
            || command.GetValues("--repo").Count > 0;
        if (!isPublished || ChartName is null || IsInTestScript)
        {
            return [];
        }

        var scanned = PublishedCharts.Find(ChartName, _files) ?? FindChartOfArtifact();
        return [scanned is null ? StepPathResolution.Empty : StepPathResolution.Empty.SetPath(command.Chart, scanned)];
    }

    /// <summary>Returns the chart that is named like the release, if the command installs a copy from a folder of the pipeline.</summary>
    private string? FindChartOfArtifact() =>
        command.Chart.StartsWith('$') && PipelineTokens.IsKnown(command.Release)
            ? PublishedCharts.Find(command.Release, _files)
            : null;

    private IEnumerable<StepPathResolution> InferChart(StepPathResolution resolution, string[] charts)
    {
        if (_paths.Resolve(command.Chart, resolution, charts.Contains, []) is [_, ..] resolvedByTokens)
        {
            return resolvedByTokens;
        }

        var valuesFile = command
            .ValuesFiles.Select(word => resolution.PathsByArgument.GetValueOrDefault(word))
            .FirstOrDefault(path => path is not null);
        var folders = valuesFile is null ? charts : ValuesFileMatcher.FindChartsForFile(valuesFile, charts, _files);
        return folders.Select(folder => resolution.SetPath(command.Chart, folder));
    }

    private List<StepPathResolution> ResolveValuesFiles(List<StepPathResolution> resolutions)
    {
        foreach (var word in command.ValuesFiles.Take(MaxValuesFiles))
        {
            resolutions =
            [
                .. resolutions
                    .SelectMany(resolution => ResolveValuesFile(word, resolution))
                    .Take(StepPathResolver.MaxResolutions),
            ];
        }

        return resolutions;
    }

    private IEnumerable<StepPathResolution> ResolveValuesFile(string word, StepPathResolution resolution)
    {
        if (resolution.PathsByArgument.ContainsKey(word))
        {
            return [resolution];
        }

        var candidates = _files.Paths.Where(path => IsCandidateValuesFile(path, _files));
        if (!resolution.PathsByArgument.TryGetValue(command.Chart, out var folder))
        {
            return _paths.Resolve(word, resolution, _files.Contains, candidates).DefaultIfEmpty(resolution);
        }

        // Files of the same name in several folders belong to several charts, unless the command lists the folders.
        var matches = _paths.Resolve(
            word,
            resolution,
            _files.Contains,
            HelmChart.ExcludeFilesOfOtherCharts(folder, candidates, _files)
        );
        var nearest = matches
            .GroupBy(match => folder.Split('/').AsSpan().CommonPrefixLength(match.PathsByArgument[word].Split('/')))
            .MaxBy(group => group.Key);
        return nearest?.ToList() ?? [resolution];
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
