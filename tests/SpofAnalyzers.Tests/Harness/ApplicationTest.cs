using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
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
            Switches = [role == ProjectRole.Library ? "/target:library" : "/target:exe"],
            Sources = [.. BuildFiles.FindFiles(folder, "*.cs")],
            AnalyzerConfigs = Directory.GetFiles(folder, ".editorconfig"),
            AdditionalFiles = [.. Directory.GetFiles(folder, "*.json"), Path.Combine(folder, ProjectManifest.FileName)],
            References =
            [
                .. libraries.Select(library => new ManifestReference(
                    library.AssemblyName + ".dll",
                    "",
                    IsProject: true,
                    library.ManifestPath
                )),
            ],
        };
        _projects[name].Write();
    }

    /// <summary>Returns the compiler errors of all projects.</summary>
    public List<Diagnostic> GetErrors()
    {
        var projects = new ProjectLinker().Link([.. _projects.Keys.Select(Load)], ReferenceBag.EmptyCompilation);
        return [.. projects.SelectMany(p => p.Compilation.GetDiagnostics()).Where(d => d.Severity == DiagnosticSeverity.Error)];
    }

    /// <summary>Returns the diagnostics that a build of one project reports.</summary>
    /// <param name="name">The name of the project.</param>
    /// <param name="generatedCode">The output of the project's source generators.</param>
    public async Task<Diagnostic[]> BuildAsync(string name, params string[] generatedCode)
    {
        var project = Load(name);
        var options = (CSharpParseOptions)project.Compilation.SyntaxTrees.First().Options;
        var generated = generatedCode.Select(code => CSharpSyntaxTree.ParseText(code, options, "Generated.g.cs"));
        var compilation = project.Compilation.WithReferences(ReferenceBag.All).AddSyntaxTrees(generated);
        var diagnostics = await compilation.WithAnalyzers(Analyzers, project.Options).GetAnalyzerDiagnosticsAsync();
        Assert.DoesNotContain(diagnostics, diagnostic => diagnostic.Id == "AD0001");
        return [.. diagnostics.Where(diagnostic => !diagnostic.IsSuppressed)];
    }

    /// <summary>Loads a project as an editor does. Its host must have been built.</summary>
    public LoadedProject Open(string name)
    {
        var project = Load(name);
        var stamp = new EmptyFile(Path.Combine(project.Manifest.RegistryFolder, HostRegistry.StampFileName));
        return new(
            project.Manifest,
            project.Compilation.WithReferences(ReferenceBag.All),
            project.Options.WithAdditionalFiles([stamp])
        );
    }

    public void Dispose() => Directory.Delete(Root, recursive: true);

    private LoadedProject Load(string name) => ProjectLoader.Load(_projects[name], openCompilation: null, CancellationToken.None);

    private sealed class EmptyFile(string path) : AdditionalText
    {
        public override string Path => path;

        public override SourceText? GetText(CancellationToken cancellationToken = default) => null;
    }
}
