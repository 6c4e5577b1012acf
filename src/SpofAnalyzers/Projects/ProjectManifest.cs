namespace SpofAnalyzers.Projects;

/// <summary>Specifies who reports the findings in a project's files.</summary>
internal enum ProjectRole
{
    /// <summary>The project reports its own findings, if any. Tests, tools and client applications have this role.</summary>
    Standalone,

    /// <summary>The hosts of the library report its findings. Without a host, the library does.</summary>
    Library,

    /// <summary>A web application or worker, which reports its own findings and those of its libraries.</summary>
    Host,
}

/// <summary>An assembly that a project is compiled against.</summary>
/// <param name="Path">The full path of the assembly.</param>
/// <param name="Aliases">The extern aliases, separated by commas; empty if there are none.</param>
/// <param name="ProjectPath">The project of the build that produces the assembly; empty if there is none.</param>
/// <param name="ManifestPath">The manifest of that project; empty if it does not use the analyzer package.</param>
internal sealed record ManifestReference(string Path, string Aliases = "", string ProjectPath = "", string ManifestPath = "")
{
    public bool IsProject => ProjectPath.Length > 0;
}

/// <summary>
/// Lists the compiler inputs of one project and target framework. It has full paths and compiler switches, but no file content.
/// </summary>
/// <remarks>Each line of the file has a key and its values, separated by tabs.</remarks>
internal sealed record ProjectManifest
{
    public const string FileName = "spof.manifest";

    /// <summary>The last line. A truncated file, or a file in another format, does not have it.</summary>
    private const string Trailer = "format\t3";

    public required string ManifestPath { get; init; }

    public required string ProjectPath { get; init; }

    public required string AssemblyName { get; init; }

    public required ProjectRole Role { get; init; }

    /// <summary>The folder of the project's <see cref="HostRegistry"/>.</summary>
    public required string RegistryFolder { get; init; }

    /// <summary>The compiled assembly. Its timestamp changes whenever the project is compiled.</summary>
    public string OutputPath { get; init; } = "";

    /// <summary>The portable PDB file; empty if it is embedded in the assembly, or if there is none.</summary>
    public string PdbPath { get; init; } = "";

    /// <summary>A short file name that identifies the project.</summary>
    public string Key => BuildFiles.ComputeHash(ProjectPath);

    /// <summary>The file with the findings of the last analysis that had this project as its root.</summary>
    public string RecordPath => Path.ChangeExtension(ManifestPath, ".record");

    /// <summary>The compiler switches that affect binding or severities, such as <c>/nowarn:SPOF1001</c>.</summary>
    public IReadOnlyList<string> Switches { get; init; } = [];

    /// <summary>The severity of a failed analysis: an error if warnings are errors, and no switch exempts its ID.</summary>
    public BuildSeverity FailureSeverity =>
        Switches.Contains("/warnaserror") && !Switches.Any(value => value.Contains(BuildFinding.FailureId))
            ? BuildSeverity.Error
            : BuildSeverity.Warning;

    public IReadOnlyList<string> Sources { get; init; } = [];

    /// <summary>The output of source generators, if the project has no portable PDB that embeds it.</summary>
    public IReadOnlyList<string> GeneratedFiles { get; init; } = [];

    public IReadOnlyList<string> AnalyzerConfigs { get; init; } = [];

    public IReadOnlyList<string> AdditionalFiles { get; init; } = [];

    public IReadOnlyList<ManifestReference> References { get; init; } = [];

    /// <summary>Returns the manifest in a file, or null if the file is missing or damaged.</summary>
    public static ProjectManifest? Read(string path)
    {
        if (BuildFiles.ReadText(path) is not { } text || !text.EndsWith(Trailer, StringComparison.Ordinal))
        {
            return null;
        }

        var lines = text.Split('\n').Select(line => line.Split('\t')).ToLookup(fields => fields[0]);
        if (
            lines["project"].FirstOrDefault() is not [_, var project, var name, var roleName, var registry, var output, var pdb]
            || !Enum.TryParse<ProjectRole>(roleName, out var role)
        )
        {
            return null;
        }

        return new()
        {
            ManifestPath = path,
            ProjectPath = project,
            AssemblyName = name,
            Role = role,
            RegistryFolder = registry,
            OutputPath = output,
            PdbPath = pdb,
            Switches = GetValues("switch"),
            Sources = GetValues("source"),
            GeneratedFiles = GetValues("generated"),
            AnalyzerConfigs = GetValues("config"),
            AdditionalFiles = GetValues("additional"),
            References = [.. lines["reference"].Select(ParseReference).OfType<ManifestReference>()],
        };

        string[] GetValues(string key) => [.. lines[key].SelectMany(fields => fields.Skip(1))];
    }

    /// <summary>Returns true if the project's <c>NoWarn</c> has a code. MSBuild itself misses a value from <c>Directory.Build.targets</c>.</summary>
    public bool IsInNoWarn(string code) =>
        Switches.Any(value => value.Split(':', ',') is ["/nowarn", ..] codes && codes.Contains(code));

    /// <summary>Returns the text of the file.</summary>
    public string Format()
    {
        string[] lines =
        [
            $"project\t{ProjectPath}\t{AssemblyName}\t{Role}\t{RegistryFolder}\t{OutputPath}\t{PdbPath}",
            .. Switches.Select(value => $"switch\t{value}"),
            .. Sources.Select(path => $"source\t{path}"),
            .. GeneratedFiles.Select(path => $"generated\t{path}"),
            .. AnalyzerConfigs.Select(path => $"config\t{path}"),
            .. AdditionalFiles.Select(path => $"additional\t{path}"),
            .. References.Select(r => $"reference\t{r.Path}\t{r.Aliases}\t{r.ProjectPath}\t{r.ManifestPath}"),
            Trailer,
        ];
        return string.Join("\n", lines);
    }

    /// <summary>Returns the projects whose source an analysis of this project reads. This project is the last one.</summary>
    /// <param name="read">Returns the manifest at a path, or null.</param>
    public List<ProjectManifest> ReadAnalyzedProjects(Func<string, ProjectManifest?> read) =>
        Role == ProjectRole.Host ? [.. ReadReferencedProjects(read), this] : [this];

    /// <summary>Returns the direct and indirect project references that have a manifest. Each follows its own references.</summary>
    /// <param name="read">Returns the manifest at a path, or null.</param>
    public List<ProjectManifest> ReadReferencedProjects(Func<string, ProjectManifest?> read)
    {
        // The first manifest of a project is used, so that the direct reference selects one of several target frameworks.
        var byFileName = new Dictionary<string, ProjectManifest?>(StringComparer.OrdinalIgnoreCase);
        var visited = new HashSet<string> { ProjectPath };
        var sorted = new List<ProjectManifest>();
        VisitReferences(this);
        return sorted;

        void VisitReferences(ProjectManifest project)
        {
            var references = project
                .References.Where(reference => reference.ManifestPath.Length > 0)
                .Select(reference => byFileName.GetOrAdd(Path.GetFileName(reference.Path), _ => read(reference.ManifestPath)))
                .OfType<ProjectManifest>()
                .ToList();
            foreach (var referenced in references)
            {
                if (visited.Add(referenced.ProjectPath))
                {
                    VisitReferences(referenced);
                    sorted.Add(referenced);
                }
            }
        }
    }

    private static ManifestReference? ParseReference(string[] fields) =>
        fields is [_, var path, var aliases, var project, var manifest] ? new(path, aliases, project, manifest) : null;
}
