using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Runs the analysis of a build in the compiler server, where Roslyn and the referenced assemblies are already loaded. The package's
/// targets compile an empty program with a manifest as its additional file, and read the output. No project has such a file,
/// so the generator adds nothing to a project.
/// </summary>
[Generator(LanguageNames.CSharp)]
public sealed class BuildAnalysisGenerator : IIncrementalGenerator
{
    public void Initialize(IncrementalGeneratorInitializationContext context)
    {
        var manifests = context.AdditionalTextsProvider.Where(file => Path.GetFileName(file.Path) == ProjectManifest.FileName);
        context.RegisterImplementationSourceOutput(manifests.Combine(context.CompilationProvider), (output, input) =>
            Analyze(input.Left.Path, input.Right, output)
        );
    }

    private static void Analyze(string manifestPath, Compilation compilation, SourceProductionContext output)
    {
        if (ProjectLoader.ReadManifest(manifestPath) is { } project)
        {
            var analysis = new BuildAnalysis(project, output.CancellationToken);
            var record = analysis.TryReuse() ?? analysis.Analyze(compilation);
            output.AddSource(project.Key, record.Format());
        }
    }
}
