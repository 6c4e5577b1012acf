using System.Text.Json.Nodes;
using System.Xml.Linq;
using NuGet.Frameworks;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Files;

namespace Spof.Code.Tests.Harness;

/// <summary>Writes the assets files that <c>dotnet restore</c> would, in a fraction of its time. It omits missing packages.</summary>
internal static class FakeRestore
{
    private const string Marker = "writtenByFakeRestore";

    /// <summary>Restores each project below a folder, unless it has an assets file from somewhere else.</summary>
    public static void Run(string root, string packageFolder)
    {
        var reader = new ProjectFileReader(new ScanRoot(root), _ => false);
        var projects = Directory
            .EnumerateFiles(root, "*.csproj", SearchOption.AllDirectories)
            .ToDictionary(path => path, path => reader.Read(path, solution: null));
        foreach (var project in projects.Values)
        {
            var path = Path.Join(project.IntermediateFolder, "project.assets.json");
            if (!File.Exists(path) || File.ReadAllText(path).Contains(Marker, StringComparison.Ordinal))
            {
                Directory.CreateDirectory(project.IntermediateFolder);
                File.WriteAllText(path, $"{CreateAssets(GetReferences(project, isOwn: true), project.Framework, packageFolder)}");
            }
        }

        IEnumerable<(string, string?)> GetReferences(ProjectFile project, bool isOwn) =>
            project
                .Packages.Where(package => isOwn || !package.IsPrivate)
                .Select(package => (package.Id, package.Version))
                .Concat(
                    project
                        .ProjectReferences.Where(projects.ContainsKey)
                        .SelectMany(library => GetReferences(projects[library], isOwn: false))
                );
    }

    private static JsonObject CreateAssets(IEnumerable<(string, string?)> references, NuGetFramework framework, string folder)
    {
        var (target, libraries) = (new JsonObject(), new JsonObject());
        var seen = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var pending = new Queue<(string Id, string? Range)>(references);
        while (pending.TryDequeue(out var request))
        {
            var version = PackageVersions.ParseRange(request.Range).MinVersion?.ToNormalizedString();
            var path = $"{request.Id}/{version}".ToLowerInvariant();
            var package = Path.Join(folder, path);
            var nuspec = Path.Join(package, request.Id.ToLowerInvariant() + ".nuspec");
            if (!seen.Add(request.Id) || !Directory.Exists(package))
            {
                continue;
            }

            var manifest = File.Exists(nuspec) ? XDocument.Load(nuspec) : new();
            var dependencies = GetGroup(manifest, "dependencies", framework)
                .Select(item => (Id: item.Attribute("id")!.Value, Range: item.Attribute("version")?.Value))
                .ToList();
            var frameworks = GetGroup(manifest, "frameworkReferences", framework).Select(item => item.Attribute("name")!.Value);
            var assemblies = GetAssemblies(package, "ref", framework) ?? GetAssemblies(package, "lib", framework) ?? [];
            dependencies.ForEach(pending.Enqueue);
            libraries[$"{request.Id}/{version}"] = new JsonObject { ["type"] = "package", ["path"] = path };
            target[$"{request.Id}/{version}"] = new JsonObject
            {
                ["type"] = "package",
                ["dependencies"] = CreateObject(dependencies),
                ["frameworkReferences"] = new JsonArray([.. frameworks.Select(name => (JsonNode)name)]),
                ["compile"] = CreateObject(assemblies.Select(file => (Path.GetRelativePath(package, file), (string?)null))),
            };
        }

        return new()
        {
            [Marker] = true,
            ["targets"] = new JsonObject { [framework.GetShortFolderName()] = target },
            ["libraries"] = libraries,
            ["packageFolders"] = new JsonObject { [folder] = new JsonObject() },
        };
    }

    private static JsonObject CreateObject(IEnumerable<(string Name, string? Value)> members) =>
        new(members.Select(member => KeyValuePair.Create(member.Name, (JsonNode?)member.Value)));

    private static string[]? GetAssemblies(string package, string kind, NuGetFramework framework)
    {
        var parent = Path.Join(package, kind);
        var folders = Directory.Exists(parent) ? Directory.GetDirectories(parent) : [];
        var nearest = NuGetFrameworkUtility.GetNearest(folders, framework, path => NuGetFramework.Parse(Path.GetFileName(path)));
        return nearest is null ? null : Directory.GetFiles(nearest, "*.dll");
    }

    private static IEnumerable<XElement> GetGroup(XDocument manifest, string name, NuGetFramework framework)
    {
        var items = manifest.Descendants().Where(element => element.Name.LocalName == name).Elements().ToList();
        var groups = items.FindAll(item => item.Name.LocalName == "group");
        return groups.Count == 0 ? items : NuGetFrameworkUtility.GetNearest(groups, framework, GetFramework)?.Elements() ?? [];

        static NuGetFramework GetFramework(XElement group) =>
            NuGetFramework.Parse(group.Attribute("targetFramework")?.Value ?? "any");
    }
}
