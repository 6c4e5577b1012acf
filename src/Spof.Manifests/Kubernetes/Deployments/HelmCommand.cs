using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Pipelines;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Represents the arguments of a <c>helm install</c> or <c>helm upgrade</c> command, or of a task that runs one.</summary>
internal sealed class HelmCommand
{
    private const string UnknownArgument = "${unknown}";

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
        "--output-dir",
        "-s",
        "--show-only",
        "-a",
        "--api-versions",
        "--kube-version",
        "--name-template",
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

    /// <summary>Each value with the option before it. Positional arguments have the empty option name.</summary>
    private readonly List<(string Option, string Word)> _arguments;

    private HelmCommand(string[] words) =>
        _arguments = [
            .. words
                .Prepend("")
                .Zip(words, (before, word) => (Option: OptionsWithValue.Contains(before) ? before : "", Word: word))
                .Where(argument => !argument.Word.StartsWith('-') || argument is (not "", CommandStreams.Pipe)),
        ];

    public string Release => GetValues("")[1];

    public string Chart => GetValues("")[2];

    /// <summary>Gets the values files in order. <see cref="CommandStreams.Pipe"/> stands for the standard input.</summary>
    public List<string> ValuesFiles => [.. GetValues("-f", "--values").SelectMany(list => list.Split(','))];

    /// <summary>Gets whether a variable of unknown value adds further options.</summary>
    public bool HasUnknownOptions => GetValues("").Count > 3;

    /// <summary>Returns the command that a step runs, or null if it installs no release.</summary>
    /// <param name="step">The step.</param>
    /// <param name="isOutputApplied">Whether a later command applies the output, so that <c>helm template</c> installs too.</param>
    public static HelmCommand? Parse(PipelineStep step, bool isOutputApplied)
    {
        var arguments = step.IsCommand("helm") ? step.Words.Skip(1) : GetTaskArguments(step);
        string[] words = [.. arguments.SelectMany(SplitOptionAndValue).Select(word => ResolveStandardInput(word, step))];
        if (words.Any(word => word.Split('=')[0] is "--dry-run" or "--reuse-values" or "--show-only" or "-s"))
        {
            return null;
        }

        var command = new HelmCommand(words);
        if (isOutputApplied && command.GetValues("") is ["template", .. var operands])
        {
            // The name of the release is optional.
            var verbIndex = Array.IndexOf(words, "template");
            var options = words.Where((_, index) => index != verbIndex);
            command = new(operands.Count == 1 ? ["install", UnknownArgument, .. options] : ["install", .. options]);
        }

        var isInstallation =
            command.GetValues("") is ["install" or "upgrade", _, _, .. var rest] && rest.TrueForAll(word => word.StartsWith('$'));
        return isInstallation ? command : null;
    }

    public List<string> GetValues(params string[] options) =>
        [.. _arguments.Where(a => options.Contains(a.Option)).Select(a => a.Word)];

    /// <summary>Converts the inputs of a task or action that installs or bakes a chart to the arguments of a command.</summary>
    private static string[] GetTaskArguments(PipelineStep step)
    {
        var isBake = step.IsTask("azure/k8s-bake") || (step.IsTask("KubernetesManifest") && step.FindInput("action") == "bake");
        var isHelm = step.Task?.Contains("helm", StringComparison.OrdinalIgnoreCase) == true;
        var chart = step.FindInput("chartPath", "chartName", "helmChart", "chart", "chart-path");
        if (chart is null || !(isBake || isHelm))
        {
            return [];
        }

        var overrides = GetLines("overrides").Select(line => string.Join('=', line.Split(':', 2)));
        var valuesFiles = GetLines("valueFile", "overrideFiles", "value-files", "values-file", "config-files");
        return
        [
            step.FindInput("command") ?? "upgrade",
            step.FindInput("releaseName", "release", "release-name", "name") ?? UnknownArgument,
            chart,
            .. GetLines("namespace").Select(name => "-n=" + name),
            .. valuesFiles.Select(path => "-f=" + path),
            .. GetLines("overrideValues").Select(RemoveQuotes).Concat(overrides).Select(assignments => "--set=" + assignments),
            .. CommandLineTokenizer.Split((step.FindInput("arguments") ?? "").ReplaceLineEndings(" ")),
        ];

        string[] GetLines(params string[] inputs) =>
            (step.FindInput(inputs) ?? "").Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>The HelmDeploy task parses its values as a command line, which removes double quotes that are not escaped.</summary>
    private static string RemoveQuotes(string assignments) =>
        string.Join("\\\"", assignments.Split("\\\"").Select(part => part.Replace("\"", "", StringComparison.Ordinal)));

    private static string ResolveStandardInput(string word, PipelineStep step) =>
        word is CommandStreams.Pipe or "/dev/stdin" ? step.Streams.InputFile ?? CommandStreams.Pipe : word;

    private static string[] SplitOptionAndValue(string word)
    {
        var parts = word.Split('=', 2);
        return parts is [var option, _] && OptionsWithValue.Contains(option) ? parts : [word];
    }
}
