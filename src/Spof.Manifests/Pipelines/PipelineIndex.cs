using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Pipelines;

/// <summary>
/// Lists the steps of all pipelines, with the templates, scripts and Makefiles that they call. Nothing is run, and a step whose
/// condition is unknown is listed. The files are read on first use.
/// </summary>
internal sealed class PipelineIndex(ManifestScanContext scanContext)
{
    /// <summary>A script that no pipeline calls is read only if it mentions one of these.</summary>
    private static readonly string[] DeploymentTools =
    [
        "helm",
        "kubectl",
        "kustomize",
        "oc ",
        "terraform",
        "terragrunt",
        "tofu ",
        "docker",
        "podman",
        "buildah",
        "az ",
        "aws ",
        "gcloud ",
        "sam ",
        "serverless",
        "sls ",
        "Deployment",
        "dotnet publish",
    ];

    private readonly PipelinePaths _paths = new(scanContext.Files);

    /// <summary>
    /// Gets the steps in the order in which they run. A job is listed once for each entry of its matrix, and a pipeline once
    /// for each environment that the user can choose when starting it. Commands for <see cref="TestClusters"/> are left out.
    /// </summary>
    public IReadOnlyList<PipelineStep> Steps => field ??= ReadSteps();

    /// <summary>Gets the copies that the steps make of the scanned files.</summary>
    public FileCopies Copies => field ??= new(Steps, _paths);

    /// <summary>Returns the scanned file or folder that a step means by a path; null if there is none or several.</summary>
    public string? FindPath(PipelineStep step, string path) =>
        Copies.FindInArtifact(step, path).FirstOrDefault(_paths.Exists) ?? _paths.Find(step.WorkingFolder, path);

    /// <inheritdoc cref="PipelinePaths.Find"/>
    public string? FindPath(string folder, string path) => _paths.Find(folder, path);

    private List<PipelineStep> ReadSteps()
    {
        var run = new PipelineRun(scanContext, _paths);
        var paths = scanContext.Files.Paths.Where(path => IsYaml(path) || IsScript(path)).ToList();
        paths.RemoveAll(path => NonProductFolders.GetExclusionReason(path) is not null);

        // A template that a pipeline has used is not read again on its own, so templates come last.
        var pipelines = paths.Where(IsYaml).Select(FindPipeline).OfType<Pipeline>().OrderBy(pipeline => pipeline.IsTemplate);
        foreach (var pipeline in pipelines)
        {
            run.Start(pipeline.File, () => pipeline.Read(run));
        }

        foreach (var file in paths.Where(IsScript).Select(scanContext.Files.Open).OfType<ManifestFile>())
        {
            if (DeploymentTools.Any(tool => file.Text.Contains(tool, StringComparison.Ordinal)))
            {
                run.Start(file, () => ReadManualScript(file, run));
            }
        }

        return [.. TestClusters.ExcludeCommands(run.Steps)];
    }

    private static bool IsYaml(string path) => ManifestFileExtensions.IsYaml(path);

    private static bool IsScript(string path) =>
        ShellInterpreter.IsScript(path) || MakeInterpreter.FileNames.Contains(RepositoryPath.GetFileName(path));

    private Pipeline? FindPipeline(string path)
    {
        if (
            Kubernetes.Helm.HelmChart.IsChartInternalFile(path, scanContext.Files) || scanContext.Files.Open(path) is not { } file
        )
        {
            return null;
        }

        if (file.Folder.EndsWith(".github/workflows", StringComparison.Ordinal))
        {
            return new(file, GitHubWorkflowReader.IsTemplate(file), run => new GitHubWorkflowReader(run).Read(file));
        }

        if (CircleCiReader.CanRead(path))
        {
            return new(file, IsTemplate: false, run => new CircleCiReader(run, file).Read());
        }

        if (GenericPipelineReader.CanRead(path))
        {
            return new(file, IsTemplate: false, run => new GenericPipelineReader(run).Read(file));
        }

        return AzurePipelineReader.CanRead(file)
            ? new(file, AzurePipelineReader.IsTemplate(file), run => new AzurePipelineReader(run, file).Read())
            : null;
    }

    private static void ReadManualScript(ManifestFile file, PipelineRun run)
    {
        var scope = new PipelineScope(new(file.Path) { IsManual = true }) { Folder = file.Folder };
        if (ShellInterpreter.IsScript(file.Path))
        {
            ShellInterpreter.ReadFile(run, file, scope, arguments: null);
        }
        else
        {
            MakeInterpreter.ReadAllTargets(run, file, scope);
        }
    }

    private sealed record Pipeline(ManifestFile File, bool IsTemplate, Action<PipelineRun> Read);
}
