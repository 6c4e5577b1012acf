using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>Tracks the files read, the remaining work budget and the gaps while one chart or overlay is rendered.</summary>
/// <param name="scanContext">The state of the current scan.</param>
/// <param name="format">The display name of the format, such as "Helm".</param>
/// <param name="start">The file that defines or selects the chart or overlay.</param>
internal sealed class RenderContext(ManifestScanContext scanContext, string format, SourcePosition start)
{
    private const int BudgetStepsPerObject = 300;

    public ScannedFiles Files => scanContext.Files;

    /// <summary>Gets the Kubernetes operators whose custom resources can be read.</summary>
    public OperatorCatalog Operators => scanContext.Models.Operators;

    public EvaluationBudget Budget { get; } = scanContext.Files.Budget.CreateUnitBudget(start, format);

    public List<Gap> Gaps { get; } = [];

    /// <summary>Gets the paths of the files that were opened.</summary>
    public HashSet<string> OpenedPaths { get; } = [];

    /// <summary>Gets the paths of the Helm values files in the order in which they were read.</summary>
    public List<string> ValuesFiles { get; } = [];

    /// <summary>Gets or sets the name of the Helm release; null if no chart was rendered.</summary>
    public string? ReleaseName { get; set; }

    /// <summary>Opens a scanned file and records it as an input. Returns null if the file does not exist.</summary>
    public ManifestFile? Open(string? path)
    {
        if (path is null || Files.Open(path) is not { } file)
        {
            return null;
        }

        RecordInput(path);
        return file;
    }

    public void RecordInput(string path)
    {
        OpenedPaths.Add(path);
        scanContext.AddInput(path, format.ToLowerInvariant());
    }

    /// <summary>Opens a file that a manifest references by a path relative to a folder, and records it as an input.</summary>
    /// <exception cref="EvaluationException">The file is not among the scanned files.</exception>
    public ManifestFile Open(string folder, Value relative) =>
        Open(Files.Resolve(folder, relative.Text ?? "", relative.At))
        ?? throw new EvaluationException(
            $"{DescribeFileReference(folder, relative.Text ?? "")} is not in the scanned files",
            relative.At
        )
        {
            IsSecretsFileMissing = SecretFiles.HasConventionalName(relative.Text ?? ""),
        };

    /// <summary>Returns the YAML documents of a file and records a gap for each document that cannot be parsed.</summary>
    /// <exception cref="EvaluationException">
    /// A Helm values file cannot be parsed. Rendering without it would analyze a different system.
    /// </exception>
    public List<Value> ReadDocuments(ManifestFile file, bool isHelm = false)
    {
        var errorGaps = file.Yaml.Errors.Where(error => error.IsFatal).Select(error => error.ToGap());
        foreach (var gap in errorGaps)
        {
            if (isHelm)
            {
                throw new EvaluationException(gap.Reason, gap.At);
            }

            Gaps.Add(gap);
        }
        return
        [
            .. file.Yaml.Documents.Select(document =>
                Budget.SpendOnTraversal(new YamlValueConverter(isHelm, budget: Budget).ToValue(document))
            ),
        ];
    }

    /// <summary>Returns the Kubernetes objects in a document and charges the budget for analyzing each of them later.</summary>
    /// <exception cref="EvaluationException">The budget is used up.</exception>
    public List<Value> ExtractObjectsAndChargeBudget(Value document)
    {
        var objects = KubernetesValueExtensions.EnumerateObjects(document).ToList();
        Budget.Spend((long)BudgetStepsPerObject * objects.Count);
        return objects;
    }

    /// <summary>Runs one rendering step. A failure is recorded as a gap so that the remaining steps can continue.</summary>
    public void RunStep(SourcePosition at, Action step)
    {
        try
        {
            step();
        }
        catch (EvaluationException failure)
        {
            var kind = failure.IsSecretsFileMissing ? GapKind.Unread : GapKind.Error;
            var gap = new Gap(failure.Position ?? at, $"{format}: {failure.Message.TrimEnd('.')}.", kind);
            Gaps.Add(Budget.MarkIfStopped(gap, failure));
        }
        catch (RegexMatchTimeoutException)
        {
            Budget.Stop(ResourceMonitor.CpuTimeLimitName);
        }
        catch (Exception exception) when (!InternalErrors.IsCancellation(exception))
        {
            scanContext.AddGap(InternalErrors.ToGap(exception, at, $"rendering {format}"));
        }
    }

    /// <summary>Reads and merges Helm values files. Later files override earlier ones.</summary>
    /// <exception cref="EvaluationException">A file is not among the scanned files.</exception>
    public Value ReadValuesFiles(string folder, params IEnumerable<Value> paths)
    {
        var isMissingSecret = paths.ToLookup(path =>
            path is { At: not null, Text: { } text }
            && SecretFiles.HasConventionalName(text)
            && !Files.Contains(Files.Resolve(folder, text) ?? "")
        );
        Gaps.AddRange(isMissingSecret[true].Select(path => Helm.HelmValues.CreateMissingSecretsGap(path.At!)));
        var files = isMissingSecret[false].Select(path => Open(folder, path)).ToList();
        ValuesFiles.AddRange(files.Select(file => file.Path));
        return ReplacementTokens.MarkUnknown(Helm.HelmValues.Merge(files.SelectMany(file => ReadDocuments(file, isHelm: true))));
    }

    /// <summary>Applies the values files and <c>--set</c> options from the command line to the values of a release.</summary>
    public Value ApplyCommandLineValues(Value values, string chart)
    {
        var commandLine = scanContext.ConfiguredDeployments;
        var valuesFiles = Helm.HelmChart.ExcludeFilesOfOtherCharts(chart, commandLine.ValuesFiles, Files);
        var fileValues = ReadValuesFiles(folder: "", valuesFiles.Select(path => (Value)path));
        var merged = Helm.HelmValues.Merge(values, fileValues);
        var argumentsByOption = Helm.HelmValues.SetOptionNames.Zip([
            commandLine.SetJsonArguments,
            commandLine.SetArguments,
            commandLine.SetStringArguments,
            commandLine.SetFileArguments,
            commandLine.SetLiteralArguments,
        ]);
        foreach (var (option, arguments) in argumentsByOption)
        {
            foreach (var argument in arguments)
            {
                merged = Helm.HelmValues.ApplySetOption(merged, option, argument, path => ReadContent(Open(folder: "", path)));
            }
        }

        return merged;

        static Value ReadContent(ManifestFile file) => new(file.Text, file.Start);
    }

    /// <summary>
    /// Describes a referenced file for a message. The reference may be a URL with a token, so URLs are not shown.
    /// </summary>
    private static string DescribeFileReference(string folder, string path)
    {
        if (!ManifestFileExtensions.IsYaml(path))
        {
            return "the referenced file";
        }

        var resolvedPath = path.Contains(':') ? null : RepositoryPath.Resolve(folder, path);
        return $"'{resolvedPath ?? RepositoryPath.GetFileName(path)}'";
    }
}
