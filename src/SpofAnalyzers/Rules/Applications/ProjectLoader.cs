using System.Reflection.PortableExecutable;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>A project of an application.</summary>
/// <param name="Manifest">The inputs of its last build.</param>
/// <param name="Compilation">Its files and compiler options.</param>
/// <param name="Options">Its additional files and analyzer settings.</param>
internal sealed record LoadedProject(ProjectManifest Manifest, Compilation Compilation, AnalyzerOptions Options);

/// <summary>Reads and parses the files that a manifest lists. It binds nothing, and skips files that cannot be read.</summary>
internal static class ProjectLoader
{
    private static readonly FileCache<ProjectManifest> Manifests = new();
    private static readonly FileCache<SyntaxTree[]> Trees = new();
    private static readonly FileCache<SourceText> Texts = new();
    private static readonly FileCache<AnalyzerConfig> Configs = new();
    private static readonly FileCache<PortableExecutableReference> Assemblies = new();
    private static readonly LastValueCache<ProjectManifest, AnalyzerSettings> Settings = new();
    private static readonly LastValueCache<ProjectManifest, CSharpCompilation> Compilations = new();

    /// <inheritdoc cref="ProjectManifest.Read"/>
    public static ProjectManifest? ReadManifest(string path) => Manifests.Get(path, ProjectManifest.Read);

    /// <summary>Returns a reference to an assembly, or null if it cannot be read. The file does not stay open.</summary>
    public static PortableExecutableReference? ReadAssembly(string path) => Assemblies.Get(path, _ =>
        {
            using var stream = File.OpenRead(path);
            return AssemblyMetadata.CreateFromStream(stream, PEStreamOptions.PrefetchMetadata).GetReference(filePath: path);
        });

    /// <summary>Loads a project without its references.</summary>
    /// <param name="manifest">The manifest of the project.</param>
    /// <param name="openCompilation">The editor's compilation of the project, which has unsaved edits; or null.</param>
    /// <param name="cancellationToken">Cancels the parsing.</param>
    public static LoadedProject Load(ProjectManifest manifest, Compilation? openCompilation, CancellationToken cancellationToken)
    {
        var configs = manifest
            .AnalyzerConfigs.Select(path => Configs.Get(path, _ => AnalyzerConfig.Parse(ReadText(path), path)))
            .OfType<AnalyzerConfig>()
            .ToList();
        var settings = Settings.Get(manifest, configs, () => new([.. configs], getFullPath: path => path));
        var additionalFiles = manifest.AdditionalFiles.Select(path => new AdditionalFile(path));
        var options = new AnalyzerOptions(additionalFiles.ToImmutableArray<AdditionalText>(), settings.Options);
        return new(manifest, openCompilation ?? CreateCompilation(manifest, settings, cancellationToken), options);
    }

    private static CSharpCompilation CreateCompilation(
        ProjectManifest manifest,
        AnalyzerSettings settings,
        CancellationToken cancellationToken
    )
    {
        // No rule uses nullable analysis, which would be a second pass over every bound method.
        var switches = manifest.Switches.Append("/features:run-nullable-analysis=never");
        var arguments = CSharpCommandLineParser.Default.Parse(
            switches,
            Path.GetDirectoryName(manifest.ManifestPath),
            sdkDirectory: null
        );
        var options = arguments.CompilationOptions.WithSyntaxTreeOptionsProvider(settings.Severities);
        var trees = ParseSources(manifest, arguments.ParseOptions, cancellationToken);
        return Compilations.Get(manifest, [options, .. trees], () =>
            CSharpCompilation.Create(manifest.AssemblyName, trees, references: null, options)
        );
    }

    private static List<SyntaxTree> ParseSources(
        ProjectManifest manifest,
        CSharpParseOptions options,
        CancellationToken cancellationToken
    )
    {
        // A file that two projects compile needs two trees, because a tree identifies its project.
        var variant = $"{manifest.ManifestPath} {options.LanguageVersion} {string.Join(" ", options.PreprocessorSymbolNames)}";
        var listed = manifest.Sources.Distinct().SelectMany(path => Trees.Get(path, Parse, variant) ?? []);
        var generated = Trees.Get(
            GeneratedSources.GetPath(manifest),
            path => GeneratedSources.Parse(path, options, cancellationToken),
            variant
        );
        return [.. listed, .. generated ?? []];

        SyntaxTree[] Parse(string path)
        {
            var text = ReadText(path);
            return GeneratedCode.IsDatabaseModelSnapshot(path, text)
                ? []
                : [CSharpSyntaxTree.ParseText(text, options, path, cancellationToken)];
        }
    }

    private static SourceText ReadText(string path) => SourceText.From(File.ReadAllText(path));

    private sealed class AdditionalFile(string path) : AdditionalText
    {
        public override string Path => path;

        public override SourceText? GetText(CancellationToken cancellationToken = default) => Texts.Get(path, ReadText);
    }
}
