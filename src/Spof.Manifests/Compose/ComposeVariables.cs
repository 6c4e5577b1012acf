using Spof.Manifests.EnvFiles;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>
/// Resolves the interpolation variables of a Compose project. They come from the <c>.env</c> file next to the first file and,
/// for an included file, from its own <c>.env</c> file. Variables set by the shell are unknown.
/// </summary>
internal sealed class ComposeVariables(ManifestScanContext scanContext)
{
    private const string DefaultEnvFileName = ".env";

    private readonly Dictionary<string, IReadOnlyDictionary<string, EnvVariable>> _byFolder = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<string>> _envFiles = new(StringComparer.Ordinal);
    private IReadOnlyDictionary<string, EnvVariable>? _projectVariables;
    private List<PipelineStep>? _startCommands;

    /// <summary>Reads the variables of the project's own folder.</summary>
    public void LoadProjectVariables(string folder) => _projectVariables = GetFolderVariables(folder);

    /// <summary>Sets the env files to read for an included folder instead of its <c>.env</c> file.</summary>
    public void SetEnvFiles(string folder, List<string> paths) => _envFiles[folder] = paths;

    /// <summary>Returns the variable as seen by a file in the given folder, or null if it is not set.</summary>
    public EnvVariable? Find(string name, string folder) =>
        FindPipelineSecret(name)
        ?? _projectVariables?.GetValueOrDefault(name)
        ?? GetFolderVariables(folder).GetValueOrDefault(name);

    /// <summary>Returns a variable that a pipeline sets from a secret. It overrides the env files and any default.</summary>
    private EnvVariable? FindPipelineSecret(string name)
    {
        _startCommands ??=
        [
            .. scanContext.Pipelines.Steps.Where(step =>
                DeployedComposeFiles.IsStartCommand(step) && step.Job.MayDeployTo(scanContext.Environment)
            ),
        ];
        return _startCommands.Find(step => PipelineTokens.IsSecret(step.Variables.GetValueOrDefault(name, ""))) is { } setter
            ? new(name, $"${{{name}}}", $"a secret of the pipeline sets '{name}'", ComposeContext.CreateEvidence(setter.At, name))
            : null;
    }

    private IReadOnlyDictionary<string, EnvVariable> GetFolderVariables(string folder)
    {
        if (_byFolder.TryGetValue(folder, out var cachedVariables))
        {
            return cachedVariables;
        }

        var variables = new Dictionary<string, EnvVariable>(StringComparer.Ordinal);
        _byFolder[folder] = variables;
        var paths = _envFiles.GetValueOrDefault(folder)
            ?? [folder.Length == 0 ? DefaultEnvFileName : folder + "/" + DefaultEnvFileName];
        foreach (var path in paths)
        {
            if (scanContext.Files.Open(path) is not { } file)
            {
                continue;
            }

            scanContext.AddInput(path, "env");
            var envFile = EnvFileReader.Read(path, file.Text, name => _projectVariables?.GetValueOrDefault(name));
            scanContext.AddGaps(envFile.Gaps);
            foreach (var variable in envFile.Variables)
            {
                variables[variable.Name] = variable;
            }
        }

        return variables;
    }
}
