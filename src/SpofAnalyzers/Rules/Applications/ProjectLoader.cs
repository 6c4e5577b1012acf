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

/// <summary>A listed or generated file of a project.</summary>
/// <param name="Path">The path of its syntax tree.</param>
/// <param name="Version">A text that changes with the content.</param>
/// <param name="Parse">Returns the syntax tree, or null if the file cannot be read.</param>
internal sealed record ProjectSource(string Path, string Version, Func<CancellationToken, SyntaxTree?> Parse);

/// <summary>Reads and parses the files that a manifest lists. It binds nothing, and skips files that cannot be read.</summary>
internal static class ProjectLoader
{
    /// <summary>Marks the output of a source generator, whatever its own name is.</summary>
    private const string GeneratedSuffix = ".g.cs";

    private static readonly FileCache<ProjectManifest> Manifests = new();
    private static readonly FileCache<SyntaxTree> Trees = new();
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
            using var stream = BuildFiles.OpenShared(path);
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
        var settings = Settings.Get(manifest, configs, () =>
            new([.. configs], getFullPath: path => path)
            {
                IdsWithOwnOption = ParseSwitches(manifest).CompilationOptions.SpecificDiagnosticOptions.Keys,
            }
        );
        var additionalFiles = manifest.AdditionalFiles.Select(path => new AdditionalFile(path));
        var options = new AnalyzerOptions(additionalFiles.ToImmutableArray<AdditionalText>(), settings.Options);
        return new(manifest, openCompilation ?? CreateCompilation(manifest, settings, cancellationToken), options);
    }

    /// <summary>Returns the existing C# files of a project, without reading them.</summary>
    public static List<ProjectSource> FindSources(ProjectManifest manifest) => FindSources(manifest, ParseSwitches(manifest));

    /// <summary>Returns the files besides source and assemblies that can affect a finding.</summary>
    public static IEnumerable<string> GetSettingsFiles(ProjectManifest manifest) =>
        [.. manifest.AnalyzerConfigs, .. manifest.AdditionalFiles.Where(FactContexts.IsSettingsFile)];

    public static CSharpCommandLineArguments ParseSwitches(ProjectManifest manifest)
    {
        // No rule uses nullable analysis, which would be a second pass over every bound method.
        var switches = manifest.Switches.Append("/features:run-nullable-analysis=never");
        return CSharpCommandLineParser.Default.Parse(switches, Path.GetDirectoryName(manifest.ManifestPath), sdkDirectory: null);
    }

    private static CSharpCompilation CreateCompilation(
        ProjectManifest manifest,
        AnalyzerSettings settings,
        CancellationToken cancellationToken
    )
    {
        var arguments = ParseSwitches(manifest);
        var options = arguments.CompilationOptions.WithSyntaxTreeOptionsProvider(settings.Severities);
        var trees = FindSources(manifest, arguments)
            .Select(source => source.Parse(cancellationToken))
            .OfType<SyntaxTree>()
            .ToList();
        return Compilations.Get(manifest, [options, .. trees], () =>
            CSharpCompilation.Create(manifest.AssemblyName, trees, references: null, options)
        );
    }

    private static List<ProjectSource> FindSources(ProjectManifest manifest, CSharpCommandLineArguments arguments)
    {
        // A file that two projects compile needs two trees, because a tree identifies its project.
        var options = arguments.ParseOptions;
        var variant = $"{manifest.ManifestPath} {options.LanguageVersion} {string.Join(" ", options.PreprocessorSymbolNames)}";
        var embedded = FindGeneratedInPdb(manifest, arguments)
            .Select(source => CreateSource(source.Name + GeneratedSuffix, source.Checksum, source.ReadText));
        return
        [
            .. FindOnDisk(manifest.Sources, suffix: ""),
            .. FindOnDisk(manifest.GeneratedFiles, GeneratedSuffix),
            .. embedded,
        ];

        IEnumerable<ProjectSource> FindOnDisk(IEnumerable<string> paths, string suffix) =>
            from path in paths.Distinct()
            let version = BuildFiles.GetVersion(path)
            where version is not null
            select CreateSource(path + suffix, version, () => ReadText(path));

        ProjectSource CreateSource(string path, string version, Func<SourceText> read) =>
            new(path, version, token => Trees.Get(path, version, _ => Parse(path, read(), options, token), variant));
    }

    /// <summary>Omits the ordinary files that a PDB embeds, such as those that source control does not track.</summary>
    private static IEnumerable<EmbeddedSource> FindGeneratedInPdb(ProjectManifest manifest, CSharpCommandLineArguments arguments)
    {
        var resolver = new SourceFileResolver(ImmutableArray<string>.Empty, baseDirectory: null, arguments.PathMap);
        var listed = new HashSet<string?>(
            manifest.Sources.Select(path => resolver.NormalizePath(path, baseFilePath: null)),
            StringComparer.OrdinalIgnoreCase
        );
        return EmbeddedSource.ReadAll(manifest).Where(source => !listed.Contains(source.Name));
    }

    private static SyntaxTree Parse(string path, SourceText text, CSharpParseOptions options, CancellationToken cancellationToken)
    {
        var code = GeneratedCode.IsDatabaseModelSnapshot(path, text) ? SourceText.From("") : text;
        return CSharpSyntaxTree.ParseText(code, options, path, cancellationToken);
    }

    private static SourceText ReadText(string path) => SourceText.From(File.ReadAllText(path));

    private sealed class AdditionalFile(string path) : AdditionalText
    {
        public override string Path => path;

        public override SourceText? GetText(CancellationToken cancellationToken = default) => Texts.Get(path, ReadText);
    }
}
