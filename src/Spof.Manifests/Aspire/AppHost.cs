using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using Spof.Files;
using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Aspire;

/// <summary>Represents the source files of an Aspire AppHost, which is a project or a single-file program.</summary>
internal sealed partial class AppHost
{
    private const string ProjectExtension = ".csproj";

    private readonly ScannedFiles _files;
    private readonly List<(string Path, string TypeName, bool IsLibrary)> _references;

    public AppHost(ManifestFile file, ScannedFiles files)
    {
        (File, _files) = (file, files);
        _references = [.. GetProjectReferences(file)];
        var libraries = _references.Where(r => r.IsLibrary).Select(r => r.Path).ToList();
        for (var i = 0; i < libraries.Count; i++)
        {
            libraries.AddRange([.. GetProjectReferences(files.Open(libraries[i])).Select(r => r.Path).Except(libraries)]);
        }

        var librarySourcesByUsesHostingApi = libraries
            .SelectMany(GetSourceFiles)
            .ToLookup(source => GetHostingApiRegex().IsMatch(source.Text));
        var symbols = GetElements(file, "DefineConstants")
            .Where(e => e.AncestorsAndSelf().All(a => a.Attribute("Condition") is null))
            .SelectMany(e => e.Value.Split(';'));
        Source = new(
            [.. GetSourceFiles(file.Path), .. librarySourcesByUsesHostingApi[true]],
            librarySourcesByUsesHostingApi[false],
            ["DEBUG", .. symbols.Where(symbol => symbol != "" && !GetNonIdentifierCharacterRegex().IsMatch(symbol))]
        );
    }

    public ManifestFile File { get; }

    public string Folder => File.Folder;

    public string Name =>
        IsProject(File.Path) || Folder == "" ? Path.GetFileNameWithoutExtension(File.Name) : RepositoryPath.GetFileName(Folder);

    public ProgramSyntaxIndex Source { get; }

    /// <summary>Gets the major and minor version of the Aspire SDK; null if the AppHost's own file does not state it.</summary>
    public Version? SdkVersion =>
        Version.TryParse(GetSdkVersionRegex().Match(File.Text).Groups["version"].Value, out var version) ? version : null;

    /// <summary>
    /// Returns the project file for a metadata type such as <c>Projects.Shop_Api</c>, or null if it is unknown. The file may be
    /// outside the scanned folder, where the code reader can still find it.
    /// </summary>
    public string? FindProjectByTypeName(string type)
    {
        var referenced = _references.Find(r => r.TypeName == type).Path;
        var project = referenced is ['.', '.', ..] ? referenced : FindProjectAt(referenced);
        if (project is not null)
        {
            return project;
        }

        var candidates = _files.Paths.Where(path => IsProject(path) && GetMetadataTypeName(path) == type);
        return Clouds.CloudRootModule.FindNearest(candidates, path => path, File.Path).FirstOrDefault();
    }

    /// <summary>Returns the path itself if it is a file, or the project file in that folder, or null.</summary>
    public string? FindProjectAt(string? path) => FindProjectAt(path, _files);

    /// <inheritdoc cref="FindProjectAt(string)"/>
    public static string? FindProjectAt(string? path, ScannedFiles files) =>
        path is null || files.Contains(path)
            ? path
            : files.GetPathsInFolder(path).FirstOrDefault(file => IsProject(file) && RepositoryPath.GetFolder(file) == path);

    private static bool IsProject(string path) => path.EndsWith(ProjectExtension, StringComparison.OrdinalIgnoreCase);

    private static string GetMetadataTypeName(string project) =>
        GetNonIdentifierCharacterRegex().Replace(Path.GetFileNameWithoutExtension(project), "_");

    /// <summary>
    /// Returns a project's XML elements of a given name. Returns none for invalid XML, which the code reader reports.
    /// </summary>
    private static IEnumerable<XElement> GetElements(ManifestFile? project, string name)
    {
        try
        {
            using var reader = XmlReader.Create(
                new StringReader(project?.Text ?? ""),
                InfrastructureProjectDetector.SafeXmlReaderSettings
            );
            if (project is null || !IsProject(project.Path) || !project.Text.Contains(name, StringComparison.Ordinal))
            {
                return [];
            }

            return XElement.Load(reader).Descendants().Where(e => e.Name.LocalName == name);
        }
        catch (XmlException)
        {
            return [];
        }
    }

    private static string? GetItemMetadata(XElement item, string name) =>
        (item.Attribute(name)?.Value ?? item.Element(item.Name.Namespace + name)?.Value) is { } value
            ? MSBuildEscaping.Unescape(value)
            : null;

    private IEnumerable<(string Path, string TypeName, bool IsLibrary)> GetProjectReferences(ManifestFile? project) =>
        GetElements(project, "ProjectReference").Select(item => ReadProjectReference(item, project!));

    private (string Path, string TypeName, bool IsLibrary) ReadProjectReference(XElement item, ManifestFile project)
    {
        var include = (GetItemMetadata(item, "Include") ?? "").Replace('\\', '/');
        var path = _files.Resolve(project.Folder, include);
        if (path is null)
        {
            var projectDepth = RepositoryPath.GetAncestorFolders(project.Path).Count() - 1;
            path = string.Join('/', include.Split('/').Skip(projectDepth));
        }

        var typeName = GetItemMetadata(item, "AspireProjectMetadataTypeName") ?? GetMetadataTypeName(path);
        var isLibrary = "false".Equals(GetItemMetadata(item, "IsAspireProjectResource"), StringComparison.OrdinalIgnoreCase);
        return (path, typeName, isLibrary);
    }

    [GeneratedRegex(@"\W")]
    private static partial Regex GetNonIdentifierCharacterRegex();

    [GeneratedRegex(@"Aspire\.AppHost\.Sdk\W+(Version\W+)?(?<version>\d+\.\d+)")]
    private static partial Regex GetSdkVersionRegex();

    [GeneratedRegex("IResourceBuilder|IDistributedApplicationBuilder")]
    private static partial Regex GetHostingApiRegex();

    /// <summary>
    /// Returns the C# files in a project's folder, except those of nested projects, and the files that it links.
    /// </summary>
    private IEnumerable<ManifestFile> GetSourceFiles(string project)
    {
        var folder = RepositoryPath.GetFolder(project);
        List<string> filesInFolder = IsProject(project) ? [.. _files.GetPathsInFolder(folder)] : [project];
        var excludedFolders = filesInFolder
            .Where(IsProject)
            .Select(RepositoryPath.GetFolder)
            .Except([folder])
            .Concat([RepositoryPath.Join(folder, "obj"), RepositoryPath.Join(folder, "bin")])
            .ToHashSet();
        var linked = GetElements(_files.Open(project), "Compile")
            .Select(item => _files.Resolve(folder, GetItemMetadata(item, "Include") ?? "/"))
            .OfType<string>()
            .SelectMany(path => _files.GetPathsWithPrefix(path.Split('*')[0]));
        return filesInFolder
            .Where(path => !RepositoryPath.GetAncestorFolders(path).Any(excludedFolders.Contains))
            .Union(linked)
            .Where(path => path.EndsWith(".cs", StringComparison.Ordinal))
            .Select(_files.Open)
            .OfType<ManifestFile>();
    }
}
