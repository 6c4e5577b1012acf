using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Aspire;

/// <summary>Represents the source files of an Aspire AppHost, which is a project or a single-file program.</summary>
internal sealed partial class AppHost
{
    private const string ProjectEnding = ".csproj";

    private readonly FileSet _files;
    private readonly List<(string Path, string TypeName, bool IsLibrary)> _references;

    public AppHost(ManifestFile file, FileSet files)
    {
        (File, _files) = (file, files);
        _references = [.. ReferencesOf(file)];
        var libraries = _references.Where(r => r.IsLibrary).Select(r => r.Path).ToList();
        for (var i = 0; i < libraries.Count; i++)
        {
            libraries.AddRange([.. ReferencesOf(files.Open(libraries[i])).Select(r => r.Path).Except(libraries)]);
        }

        var others = libraries.SelectMany(SourcesOf).ToLookup(source => Hosting().IsMatch(source.Text));
        var symbols = Elements(file, "DefineConstants")
            .Where(e => e.AncestorsAndSelf().All(a => a.Attribute("Condition") is null))
            .SelectMany(e => e.Value.Split(';'));
        Source = new(
            [.. SourcesOf(file.Path), .. others[true]],
            others[false],
            ["DEBUG", .. symbols.Where(symbol => symbol != "" && !NoIdentifier().IsMatch(symbol))]
        );
    }

    public ManifestFile File { get; }

    public string Folder => File.Folder;

    public string Name =>
        IsProject(File.Path) || Folder == "" ? Path.GetFileNameWithoutExtension(File.Name) : RootedPath.FileName(Folder);

    public ProgramSource Source { get; }

    /// <summary>
    /// Returns the project file for a metadata type such as <c>Projects.Shop_Api</c>, or null if it is unknown. The file may be
    /// outside the scanned folder, where the code reader can still find it.
    /// </summary>
    public string? ProjectNamed(string type)
    {
        var referenced = _references.Find(r => r.TypeName == type).Path;
        var project = referenced is ['.', '.', ..] ? referenced : ProjectAt(referenced);
        if (project is not null)
        {
            return project;
        }

        var candidates = _files.Paths.Where(path => IsProject(path) && TypeNameOf(path) == type);
        return Clouds.CloudRoot.Nearest(candidates, path => path, File.Path).FirstOrDefault();
    }

    /// <summary>Returns the path itself if it is a file, or the project file in that folder, or null.</summary>
    public string? ProjectAt(string? path) => ProjectAt(path, _files);

    /// <inheritdoc cref="ProjectAt(string)"/>
    public static string? ProjectAt(string? path, FileSet files) =>
        path is null || files.Contains(path)
            ? path
            : files.In(path).FirstOrDefault(file => IsProject(file) && RootedPath.Folder(file) == path);

    private static bool IsProject(string path) => path.EndsWith(ProjectEnding, StringComparison.OrdinalIgnoreCase);

    private static string TypeNameOf(string project) => NoIdentifier().Replace(Path.GetFileNameWithoutExtension(project), "_");

    /// <summary>
    /// Returns a project's XML elements of a given name. Returns none for invalid XML, which the code reader reports.
    /// </summary>
    private static IEnumerable<XElement> Elements(ManifestFile? project, string name)
    {
        try
        {
            using var reader = XmlReader.Create(new StringReader(project?.Text ?? ""), ProjectPrograms.Safe);
            return project is not null && IsProject(project.Path) && project.Text.Contains(name, StringComparison.Ordinal)
                ? XElement.Load(reader).Descendants().Where(e => e.Name.LocalName == name)
                : [];
        }
        catch (XmlException)
        {
            return [];
        }
    }

    private static string? Metadata(XElement item, string name) =>
        item.Attribute(name)?.Value ?? item.Element(item.Name.Namespace + name)?.Value;

    private static IEnumerable<(string Path, string TypeName, bool IsLibrary)> ReferencesOf(ManifestFile? project) =>
        from item in Elements(project, "ProjectReference")
        let written = (Metadata(item, "Include") ?? "").Replace('\\', '/')
        let path = RootedPath.Resolve(project!.Folder, written)
            ?? string.Join('/', written.Split('/').Skip(RootedPath.FoldersAround(project.Path).Count() - 1))
        select (
            path,
            Metadata(item, "AspireProjectMetadataTypeName") ?? TypeNameOf(path),
            "false".Equals(Metadata(item, "IsAspireProjectResource"), StringComparison.OrdinalIgnoreCase)
        );

    [GeneratedRegex(@"\W")]
    private static partial Regex NoIdentifier();

    [GeneratedRegex("IResourceBuilder|IDistributedApplicationBuilder")]
    private static partial Regex Hosting();

    /// <summary>
    /// Returns the C# files in a project's folder, except those of nested projects, and the files that it links.
    /// </summary>
    private IEnumerable<ManifestFile> SourcesOf(string project)
    {
        var folder = RootedPath.Folder(project);
        List<string> below = IsProject(project) ? [.. _files.In(folder)] : [project];
        var foreign = below
            .Where(IsProject)
            .Select(RootedPath.Folder)
            .Except([folder])
            .Concat([RootedPath.Join(folder, "obj"), RootedPath.Join(folder, "bin")])
            .ToHashSet();
        var linked = Elements(_files.Open(project), "Compile")
            .Select(item => RootedPath.Resolve(folder, Metadata(item, "Include") ?? "/"))
            .OfType<string>()
            .SelectMany(path => _files.Below(path.Split('*')[0]));
        return below
            .Where(path => !RootedPath.FoldersAround(path).Any(foreign.Contains))
            .Union(linked)
            .Where(path => path.EndsWith(".cs", StringComparison.Ordinal))
            .Select(_files.Open)
            .OfType<ManifestFile>();
    }
}
