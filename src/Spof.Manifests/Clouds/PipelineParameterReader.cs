using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Clouds;

/// <summary>Finds the root modules that pipelines and scripts deploy, with the environment and parameters of each deployment.</summary>
internal sealed partial class PipelineParameterReader(IReadOnlyList<CloudRootModule> roots, ManifestScanContext scanContext)
{
    private readonly Dictionary<PipelineJob, string> _selectedWorkspaces = [];
    private readonly Dictionary<CloudRootModule, HashSet<string>> _declaredNames = [];
    private readonly List<(PipelineJob Job, string Name)> _generatedFiles = [];
    private bool _isUnknownTextPiped;

    /// <summary>Returns one set for each deploy command, in the order in which the commands run.</summary>
    public ILookup<CloudRootModule, ParameterSet> ReadParameterSets() =>
        (roots.Count == 0 ? [] : scanContext.Pipelines.Steps)
            .SelectMany(ReadStep)
            .ToLookup(found => found.Root, found => found.Set);

    private IEnumerable<(CloudRootModule Root, ParameterSet Set)> ReadStep(PipelineStep step)
    {
        if (
            step.Words is ["terraform" or "tofu", .., var workspace]
            && step.Words.Contains("workspace")
            && step.Words.Contains("select")
        )
        {
            _selectedWorkspaces[step.Job] = workspace;
        }

        RecordGeneratedFile(step);
        if (DeployCommand.Parse(step) is not { } command)
        {
            return [];
        }

        var set = CreateParameterSet(step, command);
        return FindRoot(step, command, set) is { } root ? [(root, set)] : [];
    }

    /// <summary>Records the file to which a command writes a secret or the output of a program, directly or through a pipe.</summary>
    private void RecordGeneratedFile(PipelineStep step)
    {
        var writesUnknownText =
            _isUnknownTextPiped
            || step.Words switch
            {
                ["echo" or "printf", .., var text] => PipelineTokens.IsSecret(text),
                _ => step.Streams.InputText is null && step.Streams.Output?.Contains(".tfvars", StringComparison.Ordinal) == true,
            };
        _isUnknownTextPiped = writesUnknownText && step.Streams.Output == CommandStreams.Pipe;
        if (writesUnknownText && step.Streams.Output is { } path and not CommandStreams.Pipe)
        {
            _generatedFiles.Add((step.Job, RepositoryPath.GetFileName(path)));
        }
    }

    private ParameterSet CreateParameterSet(PipelineStep step, DeployCommand command)
    {
        var arguments = command.Arguments.ToLookup(argument => argument.Contains('='));
        var (assignments, files) = (arguments[true], arguments[false]);
        var workspace = command.Workspace ?? _selectedWorkspaces.GetValueOrDefault(step.Job);
        string?[] namesByPrecedence =
        [
            workspace,
            .. files.Reverse(),
            .. assignments
                .Select(text => text.Split('=', 2))
                .Where(parts => DeploymentInputs.IsEnvironmentName(parts[0]))
                .Select(parts => parts[1]),
            step.Job.FindEnvironmentName(scanContext.Environment),
            step.At.Path,
            .. command.Names,
        ];
        var environment = namesByPrecedence
            .Select(name =>
                EnvironmentNames.FindEnvironmentName(PipelineTokens.Replace(name ?? "", "-"), scanContext.Environment)
            )
            .FirstOrDefault(name => name is not null);
        var paths = files.Select(file => FindPath(step, file)).OfType<string>().Where(scanContext.Files.Contains);
        return new(environment, [.. paths])
        {
            Assignments = [.. assignments.Select(text => new Value(text, step.At))],
            Workspace = workspace is not null && PipelineTokens.IsKnown(workspace) ? workspace : null,
            HasGeneratedFile = !paths.Any() && (files.Any(PipelineTokens.IsSecret) || _generatedFiles.Exists(IsPassed)),
            Steps = [step],
            Pipelines = command.IsPreview ? [] : [step.Job.IsManual ? $"{step.Job.Pipeline} {step.Job.Name}" : step.Job.Pipeline],
        };

        bool IsPassed((PipelineJob Job, string Name) generated) =>
            generated.Job == step.Job
            && (
                files.Any(file => RepositoryPath.GetFileName(file.TrimStart('@')) == generated.Name)
                || generated.Name.Contains(".tfvars", StringComparison.Ordinal)
            );
    }

    private string? FindPath(PipelineStep step, string path) =>
        scanContext.Pipelines.FindPath(step, path.TrimStart('@').Replace("file://", "", StringComparison.Ordinal));

    /// <summary>Returns the root that a command names, or else the only one that its parameter files or parameters fit.</summary>
    private CloudRootModule? FindRoot(PipelineStep step, DeployCommand command, ParameterSet passed)
    {
        var candidates = roots.Where(root => root.Kind == (command.Kind ?? root.Kind)).ToList();
        var template = command.Template is null ? null : FindPath(step, command.Template);
        var named = candidates.Find(root => template == (command.Kind == TargetKind.Terraform ? root.Name : root.Path));
        if (named is not null)
        {
            return named;
        }

        // A command that names another scanned template, or a template by URL, deploys none of the roots.
        var namesOtherTemplate =
            (template is not null && scanContext.Files.Contains(template))
            || step.Words.Any(word => word is "--template-uri" or "-u");
        var owners = candidates.FindAll(root => root.DiscoveredParameterSets.Any(set => set.Paths.Intersect(passed.Paths).Any()));
        var remaining =
            owners.Count > 0 || command.Kind is null || namesOtherTemplate ? owners : FindBestFitting(candidates, passed);
        return remaining is [var only] && !namesOtherTemplate ? only : null;
    }

    /// <summary>Returns the roots that declare the most of the passed parameters. A deployment job often runs in a copy of the root.</summary>
    private List<CloudRootModule> FindBestFitting(List<CloudRootModule> candidates, ParameterSet passed)
    {
        var names = passed
            .Assignments.Select(a => a.AsString.Split('=')[0].Replace("TF_VAR_", "", StringComparison.Ordinal))
            .ToHashSet();
        return
        [
            .. candidates.GroupBy(root => names.Count(GetDeclaredNames(root).Contains)).MaxBy(group => group.Key)
                ?? Enumerable.Empty<CloudRootModule>(),
        ];
    }

    private HashSet<string> GetDeclaredNames(CloudRootModule root) =>
        _declaredNames.GetOrAdd(root, _ =>
            [
                .. root
                    .SourcePaths.SelectMany(path => GetDeclarationRegex().Matches(scanContext.Files.Open(path)?.Text ?? ""))
                    .Select(match => match.Groups[1].Value),
            ]
        );

    [GeneratedRegex("""^(?:variable|param) +"?([\w-]+)""", RegexOptions.Multiline)]
    private static partial Regex GetDeclarationRegex();
}
