using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace Spof.Benchmarks.Compilers;

/// <summary>
/// Represents a compiler call as an IDE loads it: the compilation, and the analyzers of one package with their options.
/// </summary>
internal sealed class LoadedCompilerCall
{
    private static readonly ConcurrentDictionary<string, MetadataReference> Assemblies = new();

    private readonly CompilationWithAnalyzersOptions _options;

    private LoadedCompilerCall(
        CSharpCompilation compilation,
        ImmutableArray<DiagnosticAnalyzer> analyzers,
        AnalyzerOptions options
    )
    {
        (Compilation, Analyzers) = (compilation, analyzers);
        _options = new(
            options,
            onAnalyzerException: (exception, _, _) => Console.Error.WriteLine(exception),
            concurrentAnalysis: true,
            logAnalyzerExecutionTime: false,
            reportSuppressedDiagnostics: false
        );
    }

    public CSharpCompilation Compilation { get; }

    public ImmutableArray<DiagnosticAnalyzer> Analyzers { get; }

    /// <param name="call">A compiler call with the analyzers to measure.</param>
    /// <param name="openProjects">The projects that are referenced as source.</param>
    public static LoadedCompilerCall Load(CompilerCall call, List<LoadedCompilerCall> openProjects)
    {
        var arguments = CSharpCommandLineParser.Default.Parse(call.Arguments, call.Folder, sdkDirectory: null);
        var trees = arguments
            .SourceFiles.Select(f =>
                CSharpSyntaxTree.ParseText(SourceText.From(File.ReadAllText(f.Path)), arguments.ParseOptions, f.Path)
            )
            .ToList();
        var references = arguments.MetadataReferences.Select(r =>
            openProjects
                .Find(project => project.Compilation.AssemblyName == Path.GetFileNameWithoutExtension(r.Reference))
                ?.Compilation.ToMetadataReference()
            ?? Assemblies.GetOrAdd(Path.Combine(call.Folder, r.Reference), path => MetadataReference.CreateFromFile(path))
        );
        var configurations = AnalyzerConfigSet.Create(
            arguments.AnalyzerConfigPaths.Select(p => AnalyzerConfig.Parse(File.ReadAllText(p), p)).ToList()
        );
        var compilation = CSharpCompilation.Create(arguments.CompilationName, trees, references, arguments.CompilationOptions);
        var files = arguments.AdditionalFiles.Select(AdditionalText (f) => new FileText(GetPathInEditor(f.Path, call)));
        var options = new AnalyzerOptions([.. files], new ConfigOptionsProvider(configurations));
        var packages = arguments
            .AnalyzerReferences.Select(r => new AnalyzerFileReference(
                Path.Combine(call.Folder, r.FilePath),
                new AnalyzerLoader()
            ))
            .ToList();
        var generators = packages.SelectMany(package => package.GetGenerators(LanguageNames.CSharp));
        CSharpGeneratorDriver
            .Create(generators, options.AdditionalFiles, arguments.ParseOptions, options.AnalyzerConfigOptionsProvider)
            .RunGeneratorsAndUpdateCompilation(compilation, out var generated, out _);
        var analyzers = packages.First(package => package.Display == AnalyzerBenchmark.Ours).GetAnalyzers(LanguageNames.CSharp);
        return new LoadedCompilerCall((CSharpCompilation)generated, analyzers, options);
    }

    public CompilationWithAnalyzers AttachAnalyzers(Compilation compilation, ImmutableArray<DiagnosticAnalyzer> analyzers) =>
        new(compilation, analyzers, _options);

    /// <summary>A design-time build passes the stamp of a project instead of its stage (or manifest, in older packages).</summary>
    private static string GetPathInEditor(string path, CompilerCall call) =>
        Path.GetFileName(path) is "spof.stage" or "spof.manifest" ? Path.Join(call.Folder, "obj", "spof", "spof.stamp") : path;

    /// <summary>Loads each folder into its own context. The default context has the analyzers that this program references.</summary>
    private sealed class AnalyzerLoader : IAnalyzerAssemblyLoader
    {
        private static readonly ConcurrentDictionary<string, AssemblyLoadContext> ContextsByFolder = new();

        public void AddDependencyLocation(string fullPath) { }

        public Assembly LoadFromPath(string fullPath) =>
            ContextsByFolder.GetOrAdd(Path.GetDirectoryName(fullPath)!, CreateContext).LoadFromAssemblyPath(fullPath);

        private static AssemblyLoadContext CreateContext(string folder)
        {
            var context = new AssemblyLoadContext(folder);
            context.Resolving += (_, name) =>
            {
                var path = Path.Combine(folder, name.Name + ".dll");
                return File.Exists(path) ? context.LoadFromAssemblyPath(path) : null;
            };
            return context;
        }
    }

    private sealed class FileText(string path) : AdditionalText
    {
        private readonly SourceText _text = SourceText.From(File.Exists(path) ? File.ReadAllText(path) : "");

        public override string Path => path;

        public override SourceText GetText(CancellationToken cancellationToken = default) => _text;
    }

    private sealed class ConfigOptionsProvider(AnalyzerConfigSet set) : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } =
            new DictionaryConfigOptions(set.GlobalConfigOptions.AnalyzerOptions);

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) =>
            new DictionaryConfigOptions(set.GetOptionsForSourcePath(tree.FilePath).AnalyzerOptions);

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) =>
            new DictionaryConfigOptions(set.GetOptionsForSourcePath(textFile.Path).AnalyzerOptions);
    }

    private sealed class DictionaryConfigOptions(ImmutableDictionary<string, string> values) : AnalyzerConfigOptions
    {
        public override bool TryGetValue(string key, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out string? value) =>
            values.TryGetValue(key, out value);
    }
}
