using Spof.Manifests.Clouds;
using Spof.Manifests.Compose;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Releases;

/// <summary>Finds the scanned files and folders that a step applies, in any format.</summary>
internal sealed class AppliedFileFinder(ManifestScanContext scanContext)
{
    private readonly AppliedManifests _manifests = new(scanContext);
    private readonly HashSet<PipelineStep> _appliedRenderings = AppliedManifests.FindStepsWithAppliedOutput(
        scanContext.Pipelines.Steps
    );
    private readonly ILookup<(SourcePosition, PipelineJob), string> _composeFiles = DeployedComposeFiles
        .Find(scanContext)
        .SelectMany(commands => commands, (commands, command) => (Step: (command.At, command.Job), File: commands.Key))
        .ToLookup(start => start.Step, start => start.File);

    public IEnumerable<string> FindApplied(PipelineStep step)
    {
        var isRenderingApplied = _appliedRenderings.Contains(step);
        List<string> arguments = [];
        if (HelmCommand.Parse(step, isRenderingApplied) is { } helm)
        {
            arguments.AddRange([helm.Chart, .. helm.ValuesFiles]);
        }

        if (KustomizeCommandReader.MayApplyOverlay(step, isRenderingApplied))
        {
            arguments.AddRange(KustomizeCommandReader.GetOverlayArguments(step));
        }

        if (DeployCommand.Parse(step) is { IsPreview: false, Template: { } template } cloud)
        {
            arguments.AddRange([template, .. cloud.Arguments.Where(argument => !argument.Contains('='))]);
        }

        if (isRenderingApplied && step.IsCommand("oc"))
        {
            arguments.AddRange(step.GetOptionValues("-f", "--filename", "--file"));
        }

        return Resolve(step, arguments).Concat(_manifests.FindFiles(step)).Concat(_composeFiles[(step.At, step.Job)]);
    }

    /// <summary>
    /// Returns what a step names in any way. A production job often hands a chart or a rendered overlay to a tool that is not
    /// known. Compose files are left out, because such jobs also build images with them.
    /// </summary>
    public IEnumerable<string> FindNamed(PipelineStep step) =>
        Resolve(
                step,
                [".", .. step.Words.Skip(1).Concat(step.Inputs.Values).Where(word => word.Contains('/') || word.Contains('.'))]
            )
            .Where(path => path.Length > 0 && !path.Contains("compose", StringComparison.OrdinalIgnoreCase));

    private IEnumerable<string> Resolve(PipelineStep step, IEnumerable<string> arguments) =>
        arguments.Select(argument => scanContext.Pipelines.FindPath(step, argument.TrimStart('@'))).OfType<string>();
}
