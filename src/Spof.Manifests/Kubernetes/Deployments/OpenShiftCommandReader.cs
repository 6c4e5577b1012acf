using Spof.Manifests.EnvFiles;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Finds the OpenShift templates that pipelines and scripts apply, with their parameters.</summary>
internal sealed class OpenShiftCommandReader(ManifestScanContext scanContext)
{
    private const string Format = "OpenShift template";

    /// <summary>
    /// Returns a deployment for each step that applies a template. Other templates stay unread, because their defaults are
    /// usually those of a development namespace.
    /// </summary>
    public IEnumerable<(DeploymentSource Deployment, SourcePosition At)> FindDeployments(IEnumerable<ManifestFile> files)
    {
        var templates = files.Where(file => file.Yaml.Documents.Any(OpenShiftTemplate.IsTemplate)).ToList();
        var steps = templates.Count == 0 ? [] : scanContext.Pipelines.Steps;
        var applied = AppliedManifests.FindStepsWithAppliedOutput(steps);
        var stepsByPath = steps
            .Where(step =>
                step.IsCommand("oc")
                && (step.Words.Contains("new-app") || (step.Words.Contains("process") && applied.Contains(step)))
            )
            .ToLookup(step =>
                step.FindOption("-f", "--filename", "--file") is { } path ? scanContext.Pipelines.FindPath(step, path) : null
            );
        return from file in templates from step in stepsByPath[file.Path] select (CreateDeployment(file, step), step.At);
    }

    private DeploymentSource CreateDeployment(ManifestFile file, PipelineStep step)
    {
        return new(Format, file.Folder, Render)
        {
            EnvironmentHints =
            [
                step.FindOption("--param-file"),
                step.Job.FindEnvironmentName(scanContext.Environment),
                file.Path,
            ],
        };

        IEnumerable<Value> Render(RenderContext rendering)
        {
            rendering.RecordInput(file.Path);
            var arguments = Value.CreateMap(ReadArguments(step, rendering)).Entries;
            return from document in rendering.ReadDocuments(file)
                from item in document.ObjectKind == "Template"
                    ? new OpenShiftTemplate(document, arguments, rendering.Budget).Process().Items
                    : [document]
                from expanded in rendering.ExtractObjectsAndChargeBudget(item)
                select expanded;
        }
    }

    /// <summary>Returns the parameters of a step. Those on the command line come last, because they replace those of a file.</summary>
    private IEnumerable<(string, Value)> ReadArguments(PipelineStep step, RenderContext rendering)
    {
        foreach (var path in step.GetOptionValues("--param-file"))
        {
            if (rendering.Open(scanContext.Pipelines.FindPath(step, path)) is not { } file)
            {
                rendering.Gaps.Add(
                    new(step.At, $"{Format}: the parameter file is not in the scanned files, so the defaults are used.")
                );
                continue;
            }

            foreach (var variable in EnvFileReader.Read(file.Path, file.Text).Variables)
            {
                yield return (variable.Name, variable.IsKnown ? new(variable.Text, variable.At.At) : Value.Null);
            }
        }

        var assignments = step.GetOptionValues("-p", "--param").Concat(step.Words.Where(word => !word.StartsWith('-')));
        foreach (var parts in assignments.Select(assignment => assignment.Split('=', 2)).Where(parts => parts.Length == 2))
        {
            var text = PipelineTokens.HideSecret(parts[0], parts[1]);
            yield return (parts[0], PipelineTokens.IsKnown(text) ? new(text, step.At) : Value.Null);
        }
    }
}
