using System.IO.Enumeration;
using Spof.Manifests.Containers;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Tells which plain manifests the pipelines and scripts apply, and which folders they mention at all.</summary>
internal sealed class AppliedManifests(ManifestScanContext scanContext)
{
    private ILookup<string, PipelineJob> JobsByPath =>
        field ??= (from step in scanContext.Pipelines.Steps from path in FindFiles(step) select (path, step.Job)).ToLookup(
            applied => applied.path,
            applied => applied.Job
        );

    private HashSet<string> Arguments =>
        field ??= [
            .. scanContext
                .Pipelines.Steps.SelectMany(step =>
                    step.Words.Concat(step.Inputs.Values).Select(word => $"{step.WorkingFolder}/{word}")
                )
                .Select(word => word.Replace('\\', '/').Replace("/./", "/", StringComparison.Ordinal)),
        ];

    public static bool IsApplyCommand(PipelineStep step) =>
        step.Words is ["kubectl" or "oc", ..]
        && step.Words.Any(word => word is "apply" or "create" or "replace")
        && !step.Words.Any(word => word.StartsWith("--dry-run", StringComparison.Ordinal));

    public static bool AppliesManifests(PipelineStep step) => IsApplyCommand(step) || GetManifestArguments(step).Any();

    /// <summary>Returns the commands whose output reaches an apply command of their job, through a pipe or a file.</summary>
    public static HashSet<PipelineStep> FindStepsWithAppliedOutput(IEnumerable<PipelineStep> steps)
    {
        var found = new HashSet<PipelineStep>(ReferenceEqualityComparer.Instance);
        var appliedFiles = new HashSet<(PipelineJob, string?)>();
        var isPipeApplied = false;
        foreach (var step in steps.Reverse())
        {
            var output = step.FindOption("--output-dir", "-o", "--output") ?? step.Streams.Output;
            var isApplied =
                step.Streams.Output == CommandStreams.Pipe ? isPipeApplied : appliedFiles.Contains((step.Job, Normalize(output)));
            if (isApplied)
            {
                found.Add(step);
            }

            appliedFiles.UnionWith(GetManifestArguments(step).Select(path => (step.Job, Normalize(path))));
            isPipeApplied = isApplied || IsApplyCommand(step);
        }

        return found;

        static string? Normalize(string? path) => path is null ? null : PipelinePaths.Combine("", path);
    }

    /// <summary>Returns the plain manifests that a step applies.</summary>
    public IEnumerable<string> FindFiles(PipelineStep step)
    {
        var folder = step.Task is null ? null : step.FindInput("cwd", "workingDirectory");
        var moved = folder is null ? step : step with { WorkingFolder = PipelinePaths.Combine(step.WorkingFolder, folder) };
        return from argument in GetManifestArguments(step)
            let word = argument == CommandStreams.Pipe ? step.Streams.InputFile : argument
            where word is not null
            from source in scanContext
                .Pipelines.Copies.FindSources(moved, word)
                .Select(path => $"{PipelineTokens.Root}/{path}")
                .DefaultIfEmpty(word)
            from path in FindFiles(moved, source)
            select path;
    }

    /// <summary>Returns whether jobs apply a file, and all of them are for pull requests.</summary>
    public bool IsAppliedOnlyForPullRequests(string path) =>
        FindOtherEnvironment(path) is not null && JobsByPath[path].All(job => job.IsForPullRequests);

    /// <summary>Returns whether a pipeline applies a file in a job that names the analyzed environment.</summary>
    public bool IsAppliedByEnvironmentJob(string path) =>
        JobsByPath[path]
            .Any(job =>
                !job.IsManual
                && job.FindEnvironmentName(scanContext.Environment) is not null
                && job.MayDeployTo(scanContext.Environment)
            );

    /// <summary>Returns whether a job applies a file to the analyzed environment, or to one that it does not name.</summary>
    public bool IsApplied(string path) => JobsByPath.Contains(path) && FindOtherEnvironment(path) is null;

    /// <summary>Returns an environment to which a file is applied if all its jobs name other environments; otherwise null.</summary>
    public string? FindOtherEnvironment(string path) =>
        JobsByPath[path].Any(job => job.MayDeployTo(scanContext.Environment))
            ? null
            : JobsByPath[path].FirstOrDefault()?.FindEnvironmentName(scanContext.Environment);

    /// <summary>Returns whether any argument of any step contains the end of a folder's path.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="segmentCount">The number of trailing segments that the argument must contain.</param>
    public bool IsMentioned(string folder, int segmentCount = 2)
    {
        var end = string.Join('/', folder.Split('/').TakeLast(segmentCount));
        return Arguments.Any(argument => argument.Contains(end, StringComparison.Ordinal));
    }

    private static IEnumerable<string> GetManifestArguments(PipelineStep step)
    {
        if (IsApplyCommand(step))
        {
            return step.GetOptionValues("-f", "--filename").SelectMany(list => list.Split(','));
        }

        if (step.IsTask("Kubernetes") && step.FindInput("command") == "apply" && step.FindInput("arguments") is { } arguments)
        {
            return GetManifestArguments(step with { Words = ["kubectl", "apply", .. CommandLineTokenizer.Split(arguments)] });
        }

        var isDeployTask = step.IsTask("azure/k8s-deploy") || step.IsTask("KubernetesManifest") || step.IsTask("Kubernetes");
        var list = isDeployTask ? step.FindInput("manifests", "configuration") : null;
        return (list ?? "").Split(['\n', ','], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Returns the files that an argument names: a file, the files in a folder, or those that match a pattern.</summary>
    private IEnumerable<string> FindFiles(PipelineStep step, string word)
    {
        var name = RepositoryPath.GetFileName(word);
        var isPattern = name.Contains('*');
        if (scanContext.Pipelines.FindPath(step, isPattern ? RepositoryPath.GetFolder(word) : word) is not { } path)
        {
            return [];
        }

        var isRecursive = step.Words.Any(option => option is "-R" or "--recursive");
        var contained = scanContext
            .Files.GetPathsInFolder(path)
            .Where(file => isRecursive || RepositoryPath.GetFolder(file) == path);
        return contained
            .Where(file => !isPattern || FileSystemName.MatchesSimpleExpression(name, RepositoryPath.GetFileName(file)))
            .DefaultIfEmpty(path);
    }
}
