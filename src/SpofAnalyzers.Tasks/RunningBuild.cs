using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>Shares two facts about a library between the processes of a build: its hosts, and the warnings that they have logged.</summary>
/// <remarks>
/// Each fact is a file that stays open until the build ends, so a killed build cannot affect the next one. Without file locks,
/// a warning can be logged twice.
/// </remarks>
/// <param name="engine">Closes the files at the end of the build.</param>
/// <param name="folder">The <see cref="ProjectManifest.RegistryFolder"/> of the library.</param>
internal sealed class RunningBuild(IBuildEngine4 engine, string folder)
{
    private const string HostExtension = ".building";
    private const string WarningExtension = ".reported";

    public void AddHost(string projectPath) => TryAdd(projectPath, HostExtension);

    public int CountHosts() => BuildFiles.FindFiles(folder, "*" + HostExtension).Count(IsLocked);

    /// <summary>Returns false if the build has already logged a warning of this rule at this location.</summary>
    public bool TryAddWarning(BuildFinding finding) => TryAdd($"{finding.RuleId} {finding.Range}", WarningExtension);

    private static bool IsLocked(string path) =>
        !BuildFiles.Try(() => BuildFiles.OpenShared(path).Dispose()) && File.Exists(path);

    private bool TryAdd(string fact, string extension)
    {
        var path = Path.Combine(folder, BuildFiles.ComputeHash(fact) + extension);
        return BuildFiles.Try(() => Lock(path)) || !IsLocked(path);
    }

    private void Lock(string path)
    {
        Directory.CreateDirectory(folder);
        var file = new FileStream(
            path,
            FileMode.OpenOrCreate,
            FileAccess.Write,
            FileShare.None,
            bufferSize: 1,
            FileOptions.DeleteOnClose
        );
        engine.RegisterTaskObject(file, file, RegisteredTaskObjectLifetime.Build, allowEarlyCollection: false);
    }
}
