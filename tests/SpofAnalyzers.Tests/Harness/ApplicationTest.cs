using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Rules;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>Writes projects and their manifests to a temporary folder, as a build does, and runs all analyzers on one of them.</summary>
internal sealed class ApplicationTest : IDisposable
{
    public static readonly ImmutableArray<DiagnosticAnalyzer> Analyzers =
    [
        new DefaultRulesAnalyzer(),
        new FactRulesAnalyzer(),
        new OptInRulesAnalyzer(),
        new ApplicationAnalyzer(),
        new AcceptSpofSuppressor(),
    ];

    private readonly Dictionary<string, ProjectManifest> _projects = [];

    public string Root { get; } = Directory.CreateTempSubdirectory("spof-application-").FullName;

    public IEnumerable<ProjectManifest> Projects => _projects.Values;

    public ProjectManifest this[string project] => _projects[project];

    /// <summary>Adds a project with the file <c>Code.cs</c>. It references all libraries that were added before it.</summary>
    /// <param name="name">The name of the project and its folder.</param>
    /// <param name="role">The role. All but a library are executables.</param>
    /// <param name="code">The source code.</param>
    /// <param name="files">Further source, JSON and <c>.editorconfig</c> files.</param>
    public void Add(string name, ProjectRole role, string code, params IEnumerable<(string Name, string Text)> files)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Root, name)).FullName;
        foreach (var file in files.Concat([("Code.cs", code), ("Usings.g.cs", RuleTest.Usings), (name + ".csproj", "")]))
        {
            File.WriteAllText(Path.Combine(folder, file.Item1), file.Item2);
        }

        var libraries = _projects.Values.Where(project => project.Role == ProjectRole.Library);
        _projects[name] = new()
        {
            ManifestPath = Path.Combine(folder, ProjectManifest.FileName),
            ProjectPath = Path.Combine(folder, name + ".csproj"),
            AssemblyName = name,
            Role = role,
            RegistryFolder = folder,
            OutputPath = Path.Combine(folder, name + ".dll"),
            PdbPath = Path.Combine(folder, name + ".pdb"),
            Switches = [role == ProjectRole.Library ? "/target:library" : "/target:exe"],
            Sources = [.. BuildFiles.FindFiles(folder, "*.cs")],
            AnalyzerConfigs = Directory.GetFiles(folder, ".editorconfig"),
            AdditionalFiles = Directory.GetFiles(folder, "*.json"),
            References =
            [
                .. ReferenceBag.All.Select(assembly => new ManifestReference(assembly.Display!)),
                .. libraries.Select(library => new ManifestReference(
                    library.AssemblyName + ".dll",
                    "",
                    library.ProjectPath,
                    library.ManifestPath
                )),
            ],
        };
        File.WriteAllText(_projects[name].ManifestPath, _projects[name].Format());
    }

    /// <summary>Returns the compiler errors of all projects.</summary>
    public List<Diagnostic> GetErrors()
    {
        var projects = new ProjectLinker().Link([.. _projects.Keys.Select(Load)], ReferenceBag.EmptyCompilation);
        return [.. projects.SelectMany(p => p.Compilation.GetDiagnostics()).Where(d => d.Severity == DiagnosticSeverity.Error)];
    }

    /// <summary>Returns the diagnostics that a build of one project reports.</summary>
    public async Task<Diagnostic[]> BuildAsync(string name)
    {
        var manifest = _projects[name];
        var projects = manifest.ReadAnalyzedProjects(ProjectManifest.Read);
        if (manifest.Role == ProjectRole.Host)
        {
            projects.ForEach(project =>
                File.WriteAllText(Path.Combine(project.RegistryFolder, name + HostRegistry.LinkExtension), manifest.ManifestPath)
            );
        }

        var isAlone = manifest.Role != ProjectRole.Library && !manifest.References.Any(reference => reference.IsProject);
        var stage = isAlone ? AnalysisStage.InCompiler : AnalysisStage.AfterCompiler;
        var inCompiler = await RunAnalyzersAsync(Load(name, new TextFile(AnalysisStages.FileName, $"{stage}")));
        return isAlone ? inCompiler : [.. inCompiler, .. Analyze(name).Select(ToDiagnostic)];
    }

    /// <summary>Runs the analysis that follows the compiler, without an earlier record, and stores its record.</summary>
    public BuildFinding[] Analyze(string name)
    {
        var record = new BuildAnalysis(_projects[name], CancellationToken.None).Analyze(ReferenceBag.EmptyCompilation);
        File.WriteAllText(_projects[name].RecordPath, record.Format());
        Assert.DoesNotContain(record.Findings, found => found.Finding.RuleId == "AD0001");
        return [.. record.Findings.Select(found => found.Finding)];
    }

    /// <summary>Returns the findings that a build reports from the stored record, or null if it has to run the rules.</summary>
    public BuildFinding[]? TryReuse(string name) =>
        new BuildAnalysis(_projects[name], CancellationToken.None).TryReuse()?.Findings.Select(found => found.Finding).ToArray();

    /// <summary>Replaces a file. Its timestamp changes even within one tick of the file system's clock.</summary>
    public static void Write(string path, string text)
    {
        var time = File.GetLastWriteTimeUtc(path);
        File.WriteAllText(path, text);
        File.SetLastWriteTimeUtc(path, time.AddSeconds(2));
    }

    /// <summary>Returns the diagnostics of all analyzers that are not suppressed.</summary>
    public static async Task<Diagnostic[]> RunAnalyzersAsync(LoadedProject project)
    {
        var diagnostics = await project.Compilation.WithAnalyzers(Analyzers, project.Options).GetAnalyzerDiagnosticsAsync();
        Assert.DoesNotContain(diagnostics, diagnostic => diagnostic.Id == "AD0001");
        return [.. diagnostics.Where(diagnostic => !diagnostic.IsSuppressed)];
    }

    /// <summary>Loads a project as an editor does. Its host must have been built.</summary>
    public LoadedProject Open(string name) =>
        Load(name, new TextFile(Path.Combine(_projects[name].RegistryFolder, HostRegistry.StampFileName), ""));

    public void Dispose() => Directory.Delete(Root, recursive: true);

    private LoadedProject Load(string name) => ProjectLoader.Load(_projects[name], openCompilation: null, CancellationToken.None);

    private LoadedProject Load(string name, AdditionalText fileOfTargets)
    {
        var (manifest, compilation, options) = Load(name);
        return new(
            manifest,
            compilation.WithReferences(ReferenceBag.All),
            options.WithAdditionalFiles(options.AdditionalFiles.Add(fileOfTargets))
        );
    }

    private static Diagnostic ToDiagnostic(BuildFinding finding)
    {
        var (path, line, column, endLine, endColumn) = finding.Range;
        var range = new LinePositionSpan(new(line - 1, column - 1), new(endLine - 1, endColumn - 1));
        var location = Location.Create(path, SourceText.From(File.ReadAllText(path)).Lines.GetTextSpan(range), range);
        var severity =
            finding.Severity == BuildSeverity.Note
                ? DiagnosticSeverity.Info
                : Enum.Parse<DiagnosticSeverity>($"{finding.Severity}");
        return Diagnostic.Create(
            new(finding.RuleId, "", "{0}", "", severity, isEnabledByDefault: true),
            location,
            finding.Message
        );
    }

    private sealed class TextFile(string path, string text) : AdditionalText
    {
        private readonly SourceText _text = SourceText.From(text);

        public override string Path => path;

        public override SourceText? GetText(CancellationToken cancellationToken = default) => _text;
    }
}
