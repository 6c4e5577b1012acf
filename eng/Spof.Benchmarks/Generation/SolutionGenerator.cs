using System.Text;

namespace Spof.Benchmarks.Generation;

/// <summary>
/// Writes an online shop of any size. It has a service defaults library and a contracts library. Each business area has a domain
/// project, an infrastructure project (EF Core on PostgreSQL, Redis, an HTTP client for the next area) and a web service with its
/// Dockerfile, settings and Kubernetes objects. The same sizes always give the same bytes.
/// </summary>
internal sealed class SolutionGenerator
{
    private const int ProjectsPerArea = 3;
    private readonly string _folder;
    private readonly int _projects;
    private readonly int _files;
    private readonly int _migrations;
    private readonly IReadOnlyList<(string Id, string Version)> _analyzers;
    private readonly List<string> _projectFiles = [];
    private int _writtenFiles;
    private int _writtenLines;

    private SolutionGenerator(
        string folder,
        int projects,
        int files,
        int migrations,
        IReadOnlyList<(string Id, string Version)> analyzers
    )
    {
        _folder = folder;
        _analyzers = analyzers;
        _projects = projects;
        _files = files;
        _migrations = migrations;
    }

    /// <param name="folder">An empty or missing folder.</param>
    /// <param name="projects">The number of projects, at least 5.</param>
    /// <param name="files">The total number of C# files.</param>
    /// <param name="migrations">The total number of additional database migrations.</param>
    /// <param name="analyzers">The ID and version of the analyzer packages that every project references.</param>
    public static GeneratedSolution Write(
        string folder,
        int projects,
        int files,
        int migrations = 0,
        params IReadOnlyList<(string Id, string Version)> analyzers
    )
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(projects, 2 + ProjectsPerArea);
        var generator = new SolutionGenerator(folder, projects, files, migrations, analyzers);
        generator.WriteAll();
        return new GeneratedSolution(folder, generator._projectFiles.Count, generator._writtenFiles, generator._writtenLines);
    }

    private void WriteAll()
    {
        WriteText("Directory.Build.props", BuildTemplates.Properties);
        WriteText("Directory.Build.targets", BuildTemplates.NoTargets);
        WriteText("Directory.Packages.props", BuildTemplates.CreatePackageProps(_analyzers));
        WriteProject("Shop.ServiceDefaults", BuildTemplates.SharedWebLibrary);
        WriteSource("Shop.ServiceDefaults", "ServiceDefaults", ServiceTemplates.ServiceDefaults);
        var areas = Enumerable.Range(0, (_projects - 2) / ProjectsPerArea).Select(GetAreaName).ToArray();
        for (var a = 0; a < areas.Length; a++)
        {
            WriteArea(areas[a], areas[(a + 1) % areas.Length]);
        }

        for (var i = 0; i < _migrations; i++)
        {
            var area = areas[i % areas.Length];
            Write($"src/Shop.{area}.Infrastructure/Migrations/Change{i}.cs", MigrationTemplates.CreateMigration(area, i));
        }

        // The remaining projects are too few for an area, so they become additional libraries.
        for (var rest = _projectFiles.Count; rest < _projects - 1; rest++)
        {
            WriteLibrary($"Shop.Tools{rest}");
        }

        WriteContracts();
        WriteText("deploy/stores.yaml", ServiceTemplates.Stores);
        WriteText("Shop.slnx", BuildTemplates.CreateSolution(_projectFiles));
    }

    private int FilesPerProject => _files / _projects;

    private static string GetAreaName(int number)
    {
        string[] names =
        [
            "Orders",
            "Catalogue",
            "Inventory",
            "Payments",
            "Shipping",
            "Customers",
            "Pricing",
            "Reviews",
            "Search",
            "Basket",
        ];
        return names[number % names.Length] + (number < names.Length ? "" : (number / names.Length).ToString());
    }

    /// <summary>Writes the contracts library with enough files to reach the requested total.</summary>
    private void WriteContracts()
    {
        WriteProject("Shop.Contracts", BuildTemplates.CreateLibraryProject([]));
        for (var i = 0; _writtenFiles < _files; i++)
        {
            WriteSource("Shop.Contracts", $"Message{i}", DomainTemplates.CreateMessage(i));
        }
    }

    private void WriteLibrary(string name)
    {
        WriteProject(name, BuildTemplates.CreateLibraryProject(["Shop.Contracts"]));
        for (var i = 0; i < FilesPerProject; i++)
        {
            WriteSource(name, $"Entity{i}", DomainTemplates.CreateEntity(name, i));
        }
    }

    private void WriteArea(string area, string next)
    {
        var (domain, infrastructure, api) = ($"Shop.{area}.Domain", $"Shop.{area}.Infrastructure", $"Shop.{area}.Api");
        WriteProject(domain, BuildTemplates.CreateLibraryProject(["Shop.Contracts"]));
        for (var i = 0; i < FilesPerProject; i++)
        {
            WriteSource(domain, $"Entity{i}", DomainTemplates.CreateEntity(domain, i));
        }

        WriteProject(infrastructure, BuildTemplates.CreateInfrastructureProject([domain, "Shop.Contracts"]));
        WriteSource(infrastructure, $"{area}Context", ServiceTemplates.CreateDbContext(area, FilesPerProject));
        WriteSource(infrastructure, $"{next}Client", ServiceTemplates.CreateClient(area, next));
        for (var i = 2; i < FilesPerProject; i++)
        {
            WriteSource(infrastructure, $"Entity{i}Store", ServiceTemplates.CreateStore(area, i));
        }

        WriteProject(api, BuildTemplates.CreateWebServiceProject([infrastructure, domain, "Shop.ServiceDefaults"]));
        WriteSource(api, "Program", ServiceTemplates.CreateProgram(area, next, FilesPerProject));
        for (var i = 2; i < FilesPerProject; i++)
        {
            WriteSource(api, $"Entity{i}Endpoints", ServiceTemplates.CreateEndpoints(area, i));
        }

        WriteText($"src/{api}/appsettings.json", ServiceTemplates.CreateSettings(area, next));
        WriteText($"src/{api}/Dockerfile", ServiceTemplates.CreateDockerfile(api));
        WriteText($"deploy/{area.ToLowerInvariant()}.yaml", ServiceTemplates.CreateManifest(area, next));
    }

    private void WriteProject(string name, string content)
    {
        var path = $"src/{name}/{name}.csproj";
        WriteText(path, content);
        _projectFiles.Add(path);
    }

    private void WriteSource(string project, string type, string content)
    {
        Write($"src/{project}/{type}.cs", content);
        _writtenFiles++;
    }

    private void Write(string path, string content)
    {
        WriteText(path, content);
        _writtenLines += content.AsSpan().Count('\n') + 1;
    }

    private void WriteText(string path, string content)
    {
        var full = Path.Join(_folder, path);
        Directory.CreateDirectory(Path.GetDirectoryName(full)!);
        File.WriteAllText(full, content, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false));
    }
}
