using System.Collections.Concurrent;
using System.Text.Json;
using Spof.Code.Projects;

namespace Spof.Code.References;

/// <summary>The result of the last restore of a project.</summary>
/// <param name="Packages">The packages whose files exist, by ID; empty if the project was not restored.</param>
/// <param name="Gap">The reason why the result cannot be read; null if it can, or if there is none.</param>
internal sealed record RestoreResult(IReadOnlyDictionary<string, RestoredPackage> Packages, Gap? Gap = null);

/// <summary>Reads the packages that the restore of each project has selected. Nothing is downloaded.</summary>
/// <remarks>
/// The machine's package folder is never searched. It holds whatever other projects have restored, so the same commit would
/// give different findings on different machines.
/// </remarks>
internal sealed class RestoredPackages(ScanRoot root)
{
    private readonly ConcurrentDictionary<string, RestoreResult> _resultsByProject = new(ScanRoot.PathComparer);

    public RestoreResult Get(ProjectFile project) => _resultsByProject.GetOrAdd(project.Path, _ => Read(project));

    private RestoreResult Read(ProjectFile project)
    {
        var none = new RestoreResult(ImmutableDictionary<string, RestoredPackage>.Empty);
        var path = Path.Join(project.IntermediateFolder, "project.assets.json");
        try
        {
            if (!File.Exists(path) || !root.Contains(path) || ProjectAssets.Read(path, project.Framework) is not { } assets)
            {
                return none;
            }

            // The file can specify a package folder inside the repository, where a symbolic link can point anywhere.
            var packagesWithoutEscapingLinks = assets.Packages.Where(p =>
                !p.Value.Assemblies.Append(p.Value.Folder).OfType<string>().Any(root.IsEscapingLink)
            );
            return new(packagesWithoutEscapingLinks.ToDictionary(StringComparer.OrdinalIgnoreCase));
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return none with
            {
                Gap = new(root.CreatePosition(path), $"File cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error),
            };
        }
    }
}
