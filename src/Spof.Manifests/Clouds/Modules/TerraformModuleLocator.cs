using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Clouds.Modules;

/// <summary>Finds the copies of remote Terraform modules that are below the scanned root.</summary>
/// <param name="moduleFolders">The scanned folders that contain Terraform files.</param>
/// <param name="scanContext">The current scan.</param>
internal sealed class TerraformModuleLocator(IReadOnlyCollection<string> moduleFolders, ManifestScanContext scanContext)
{
    private const string InstallFolder = ".terraform/modules";

    private readonly Dictionary<string, string?> _clonesBySource = [];
    private readonly HashSet<string> _listedRoots = [];

    /// <summary>
    /// Returns the folder into which Terraform has installed a module, or null if it has not installed this version.
    /// </summary>
    /// <param name="source">The address of the module.</param>
    /// <param name="key">The names of the enclosing module calls and of this one, separated by dots.</param>
    /// <param name="deployment">The deployment of the root module.</param>
    public string? FindInstalled(ModuleSource source, string key, CloudDeployment deployment)
    {
        var (root, files) = (deployment.Root.Name, scanContext.Files);
        var folder = RepositoryPath.Join(root, InstallFolder);
        if (_listedRoots.Add(root))
        {
            files.IncludeToolFolder(folder);
        }

        var index = files.Open(folder + "/modules.json")?.Yaml.Documents.FirstOrDefault();
        var entry = index?["Modules"]?.Items.FirstOrDefault(module => module["Key"]?.Text == key);
        return entry?["Dir"]?.Text is { } path && source.IsSameModule(new(entry["Source"]?.Text ?? ""))
            ? RepositoryPath.Resolve(root, path)
            : null;
    }

    /// <summary>
    /// Records the call of an installed module, at which the findings about the module and its own modules are reported.
    /// </summary>
    public void RecordCall(string key, SourcePosition call, CloudDeployment deployment)
    {
        var folder = RepositoryPath.Join(deployment.Root.Name, InstallFolder);
        var modules = scanContext.InstalledModules;
        var origin = modules.FirstOrDefault(outer => outer.Contains(call))?.Origin
            ?? new(EvidenceLayer.Manifest, call, $"module {key}");
        modules.Add(new($"{folder}/{key}/", origin));
    }

    /// <summary>
    /// Returns the module's folder in a clone of its repository, or null. The scanned repository itself can be that clone.
    /// </summary>
    public string? FindInClone(ModuleSource source) => _clonesBySource.GetOrAdd(source.Text, _ =>
        {
            if (source.Text is "" or ['.', ..])
            {
                return null;
            }

            // A short name, such as "network", is more likely a local module that wraps the remote one.
            var isDistinctive = source.Folder != "" || source.PackageName.StartsWith("terraform-", StringComparison.Ordinal);
            var suffix = $"/{source.PackageName}/{source.Folder}".TrimEnd('/');
            var clones = moduleFolders.Where(folder =>
                $"/{scanContext.SystemName}/{folder}".EndsWith(suffix, StringComparison.OrdinalIgnoreCase)
                && (isDistinctive || FetchCommands.IsVendored(folder))
            );
            return clones.ToList() is [var only] ? only : null;
        });
}
