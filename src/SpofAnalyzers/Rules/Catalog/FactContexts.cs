using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Creates the <see cref="FactContext"/> of a compilation from the options that the compiler passes to an analyzer.
/// </summary>
internal static class FactContexts
{
    /// <summary>
    /// The contexts that all rules share. The key omits the options, because they never change for a compilation.
    /// </summary>
    private static readonly ConditionalWeakTable<Compilation, StrongBox<FactContext?>> ContextsByCompilation = new();

    /// <summary>Returns the shared context, or null for test and benchmark projects, which are not analyzed.</summary>
    public static FactContext? GetOrCreate(Compilation compilation, AnalyzerOptions options) =>
        ContextsByCompilation.GetValue(compilation, c => new StrongBox<FactContext?>(Create(c, options))).Value;

    private static FactContext? Create(Compilation compilation, AnalyzerOptions options)
    {
        var reader = new OptionReader(options.AnalyzerConfigOptionsProvider, compilation.SyntaxTrees.FirstOrDefault());
        if (ProjectKindDetector.IsTestProject(compilation, reader))
        {
            return null;
        }

        var kind = ProjectKindDetector.GetApplicationKind(compilation, reader);
        var catalogs = ParsedCatalog.ReadInPrecedenceOrder(ReadAdditionalFiles(options));
        var models = LibraryModels.BuiltIn.WithAdditionalLibraries(catalogs.SelectMany(c => c.Libraries));
        var isServerLibrary =
            kind == ApplicationKind.Library && ProjectKindDetector.IsServerLayerLibrary(compilation, reader, models);
        var inferredInternalDomains = reader.GetList(OptionKeys.InternalDomains) is null
            ? OwnedDomainInference.Infer(compilation, reader)
            : [];
        var defaults = FactOptions.Default with
        {
            ApplicationKind = isServerLibrary ? ApplicationKind.Server : kind,
            IsServerLibrary = isServerLibrary,
            Models = models,
            Hosts = new HostClassifierOptions(inferredInternalDomains, [], []),
        };
        var settings = FactOptionsReader.Read(reader, catalogs, defaults);
        return new FactContext(
            compilation,
            ConfigurationView.FromFiles(ReadAdditionalFiles(options), settings.IgnoredEnvironments),
            settings
        );
    }

    private static IEnumerable<(string Path, SourceText Text)> ReadAdditionalFiles(AnalyzerOptions options)
    {
        foreach (var file in options.AdditionalFiles)
        {
            // Other JSON files can be large and are irrelevant, so their text is not read.
            if (
                (ConfigurationFileName.Parse(file.Path) is not null || ParsedCatalog.IsCatalogPath(file.Path))
                && file.GetText() is { } text
            )
            {
                yield return (file.Path, text);
            }
        }
    }
}
