using Spof.Manifests.EnvFiles;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>
/// Resolves the interpolation variables of a Compose project. They come from the <c>.env</c> file next to the first file and,
/// for an included file, from its own <c>.env</c> file. Variables set by the shell are unknown.
/// </summary>
internal sealed class ComposeVariables(ManifestReading reading)
{
    private const string FileName = ".env";

    private readonly Dictionary<string, IReadOnlyDictionary<string, Variable>> _byFolder = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<string>> _envFiles = new(StringComparer.Ordinal);
    private IReadOnlyDictionary<string, Variable>? _project;

    /// <summary>Reads the variables of the project's own folder.</summary>
    public void SetProject(string folder) => _project = VariablesInFolder(folder);

    /// <summary>Sets the env files to read for an included folder instead of its <c>.env</c> file.</summary>
    public void SetEnvFiles(string folder, List<string> paths) => _envFiles[folder] = paths;

    /// <summary>Returns the variable as seen by a file in the given folder, or null if it is not set.</summary>
    public Variable? Find(string name, string folder) =>
        _project?.GetValueOrDefault(name) ?? VariablesInFolder(folder).GetValueOrDefault(name);

    private IReadOnlyDictionary<string, Variable> VariablesInFolder(string folder)
    {
        if (_byFolder.TryGetValue(folder, out var known))
        {
            return known;
        }

        var variables = new Dictionary<string, Variable>(StringComparer.Ordinal);
        _byFolder[folder] = variables;
        var paths = _envFiles.GetValueOrDefault(folder) ?? [folder.Length == 0 ? FileName : folder + "/" + FileName];
        foreach (var path in paths)
        {
            if (reading.Files.Open(path) is not { } file)
            {
                continue;
            }

            reading.AddInput(path, "env");
            var read = EnvFileReader.Read(path, file.Text, name => _project?.GetValueOrDefault(name));
            reading.AddGaps(read.Gaps);
            foreach (var variable in read.Variables)
            {
                variables[variable.Name] = variable;
            }
        }

        return variables;
    }
}
