using System.IO.Enumeration;
using Spof.Manifests.Containers;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Releases;

/// <summary>Represents the output of <c>dotnet publish</c>, and the names under which later steps archive and upload it.</summary>
/// <param name="Project">The path of the project file.</param>
/// <param name="Step">The step that publishes it.</param>
/// <param name="Output">The output folder; empty if it is the default.</param>
internal sealed record PublishedPackage(string Project, PipelineStep Step, string Output)
{
    private const int MaxPackages = 500;

    /// <summary>Gets the names of its folders, archives and artifacts.</summary>
    public HashSet<string> Names { get; } = new(SplitPath(Output), StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets how App Service runs the package as a WebJob, which its output folder selects; null for any other package.</summary>
    public WorkloadRole? WebJobRole =>
        Output.ToUpperInvariant().Split('/') switch
        {
            [.., "APP_DATA", "JOBS", "CONTINUOUS", _] => WorkloadRole.Service,
            [.., "APP_DATA", "JOBS", "TRIGGERED", _] => WorkloadRole.ScheduledJob,
            _ => null,
        };

    public static List<PublishedPackage> FindAll(ManifestScanContext scanContext)
    {
        var packages = new List<PublishedPackage>();
        foreach (var step in scanContext.Pipelines.Steps.TakeWhile(_ => packages.Count < MaxPackages))
        {
            packages.AddRange(
                FindProjects(step, scanContext).Select(project => new PublishedPackage(project, step, FindOutput(step)))
            );
            if (FindCopy(step) is not ({ } source, { } name))
            {
                continue;
            }

            var folder = PipelinePaths.Combine(step.WorkingFolder, source.TrimEnd('*'));
            foreach (var package in packages.Where(package => package.Step.Job == step.Job && package.IsIn(folder)))
            {
                package.Names.UnionWith(SplitPath(name));
            }
        }

        return packages;
    }

    /// <summary>Returns the project files that a step publishes.</summary>
    public static IEnumerable<string> FindProjects(PipelineStep step, ManifestScanContext scanContext)
    {
        var patterns = step switch
        {
            { Words: ["dotnet", "publish", .. var rest] } =>
            [
                rest.TakeWhile(word => !word.StartsWith('-')).Concat(rest.Where(IsProjectFile)).FirstOrDefault("."),
            ],
            { Words: ["dotnet", "lambda", "package" or "deploy-function", ..] } =>
            [
                step.FindOption("-pl", "--project-location") ?? ".",
            ],
            _ when step.IsTask("DotNetCoreCLI") && step.FindInput("command") == "publish" => (
                step.FindInput("projects") ?? ""
            ).Split('\n', StringSplitOptions.TrimEntries),
            _ => [],
        };
        return patterns
            .Where(pattern => pattern.Length > 0)
            .SelectMany(pattern => FindProjectFiles(step, pattern, scanContext))
            .Where(project => NonProductFolders.GetExclusionReason(project) is null);
    }

    /// <summary>Returns the project files that a path names: the file itself, those in a folder, or the matches of a pattern.</summary>
    public static IEnumerable<string> FindProjectFiles(PipelineStep step, string path, ManifestScanContext scanContext)
    {
        if (path.Contains('*'))
        {
            var pattern = PipelinePaths.Combine(step.WorkingFolder, path).Replace("**/", "*", StringComparison.Ordinal);
            return scanContext.Files.Paths.Where(file =>
                IsProjectFile(file) && FileSystemName.MatchesSimpleExpression(pattern, file)
            );
        }

        return scanContext.Pipelines.FindPath(step.WorkingFolder, path) switch
        {
            null => [],
            var file when IsProjectFile(file) => [file],
            var folder => scanContext
                .Files.GetPathsInFolder(folder)
                .Where(file => IsProjectFile(file) && RepositoryPath.GetFolder(file) == folder),
        };
    }

    public static BuildDeclaration CreateBuild(ImmutableArray<string> projects, SourcePosition at, string verb) =>
        new("", "", null, projects, new(EvidenceLayer.Manifest, at, $"{verb} {RepositoryPath.GetFileName(projects[0])}"), null);

    public static bool IsProjectFile(string path) => path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the known folder and file names in a path, without the extension of an archive.</summary>
    public static IEnumerable<string> SplitPath(string path) =>
        PipelineTokens
            .Replace(path, "")
            .Split('/', '\\')
            .Select(name => name.Replace(".zip", "", StringComparison.OrdinalIgnoreCase))
            .Where(name => name.Any(char.IsLetter));

    private static string FindOutput(PipelineStep step)
    {
        var command = step.Task is null
            ? step
            : step with
            {
                Words = ["", .. CommandLineTokenizer.Split(step.FindInput("arguments") ?? "")],
            };
        return command.FindOption("-o", "--output", "--output-package") is { } output
            ? PipelinePaths.Combine(step.WorkingFolder, output)
            : "";
    }

    /// <summary>Returns the source and the new name if a step archives or uploads a folder.</summary>
    private static (string? Source, string? Name) FindCopy(PipelineStep step) =>
        step.Words switch
        {
            ["zip", ..] when step.Words.Where(word => !word.StartsWith('-')).ToList() is [_, var archive, var folder, ..] => (
                folder,
                archive
            ),
            ["Compress-Archive", ..] => (step.FindOption("-Path"), step.FindOption("-DestinationPath")),
            [] when step.Task!.Contains("download", StringComparison.OrdinalIgnoreCase) => default,
            _ => (
                step.FindInput("path", "PathtoPublish", "targetPath", "rootFolderOrFile"),
                step.FindInput("name", "ArtifactName", "artifact", "archiveFile")
            ),
        };

    /// <summary>Returns whether a path is a folder that contains the package, or an archive that was made of it.</summary>
    private bool IsIn(string path) =>
        path.EndsWith(".zip", StringComparison.OrdinalIgnoreCase)
            ? SplitPath(path).TakeLast(1).Any(Names.Contains)
            : Output.Length > 0 && $"{Output}/".StartsWith(path + "/", StringComparison.OrdinalIgnoreCase);
}
