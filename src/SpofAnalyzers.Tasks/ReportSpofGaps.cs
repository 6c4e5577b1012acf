using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>Names the libraries that a host cannot analyze, so that a build without findings is not mistaken for a complete check.</summary>
public sealed class ReportSpofGaps : SpofTask
{
    private const string MissingPackageCode = "SPOFBUILD001";

    /// <summary>The manifest of the host.</summary>
    [Required]
    public string ManifestPath { get; set; } = "";

    protected override void Run()
    {
        if (ProjectManifest.Read(ManifestPath) is { } host)
        {
            var projects = host.ReadAnalyzedProjects(ProjectManifest.Read);
            LogProjectsWithoutPackage(host, projects);
            LogMissingFiles(host, projects);
        }
    }

    private void LogProjectsWithoutPackage(ProjectManifest host, List<ProjectManifest> projects)
    {
        var references = projects.SelectMany(project => project.References).ToList();
        var withPackage = references
            .Where(reference => reference.ManifestPath.Length > 0)
            .Select(reference => reference.ProjectPath);
        var names = references
            .Select(reference => reference.ProjectPath)
            .Where(path => path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase))
            .Except(withPackage, StringComparer.OrdinalIgnoreCase)
            .Select(Path.GetFileNameWithoutExtension)
            .OrderBy(name => name, StringComparer.Ordinal)
            .ToList();
        if (names.Count == 0 || host.IsInNoWarn(MissingPackageCode))
        {
            return;
        }

        Log.LogWarning(
            subcategory: null,
            MissingPackageCode,
            helpKeyword: null,
            host.ProjectPath,
            0,
            0,
            0,
            0,
            "SpofAnalyzers does not check '{0}', which '{1}' references, so warnings can be missing. "
                + "Move the PackageReference from the project file to a Directory.Build.props file above all projects.",
            string.Join("', '", names),
            host.AssemblyName
        );
    }

    /// <summary>A missing file is no warning, because it must not fail the build.</summary>
    private void LogMissingFiles(ProjectManifest host, List<ProjectManifest> projects)
    {
        var unreadable =
            from reference in host.References
            where reference.ManifestPath.Length > 0 && !projects.Exists(project => project.ManifestPath == reference.ManifestPath)
            select reference.ManifestPath;
        var missing = projects.SelectMany(project => project.Sources.Where(path => !File.Exists(path)).Take(1));
        foreach (var path in unreadable.Concat(missing))
        {
            Log.LogMessage(
                MessageImportance.High,
                "SpofAnalyzers cannot check all libraries of '{0}', because '{1}' is missing or damaged. Rebuild the solution.",
                host.AssemblyName,
                path
            );
        }
    }
}
