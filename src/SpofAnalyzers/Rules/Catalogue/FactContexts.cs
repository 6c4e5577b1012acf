using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Rules;

/// <summary>Creates the <see cref="FactContext"/> of a compilation from the options that the compiler passes to an analyzer.</summary>
internal static class FactContexts
{
    /// <summary>The contexts that all rules share. The key omits the options, because they never change for a compilation.</summary>
    private static readonly ConditionalWeakTable<Compilation, StrongBox<FactContext?>> Shared = new();

    /// <summary>Returns the shared context, or null for test and benchmark projects, which are not analyzed.</summary>
    public static FactContext? ContextOfCompilation(Compilation compilation, AnalyzerOptions options) =>
        Shared.GetValue(compilation, c => new StrongBox<FactContext?>(Create(c, options))).Value;

    private static FactContext? Create(Compilation compilation, AnalyzerOptions options)
    {
        var reader = new OptionReader(options.AnalyzerConfigOptionsProvider, compilation.SyntaxTrees.FirstOrDefault());
        if (ProjectShape.IsTest(compilation, reader))
        {
            return null;
        }

        var kind = ProjectShape.Kind(compilation, reader);
        var catalogues = Catalogue.In(Files(options));
        var models = LibraryModels.BuiltIn.With(catalogues.SelectMany(c => c.Libraries));
        var isLayer = kind == ApplicationKind.Library && ProjectShape.IsLayer(compilation, reader, models);
        var own = reader.List(OptionKeys.InternalDomains) is null ? OwnDomains.Infer(compilation, reader) : [];
        var defaults = FactOptions.Default with
        {
            ApplicationKind = isLayer ? ApplicationKind.Server : kind,
            IsLayer = isLayer,
            Models = models,
            Hosts = new HostContext(own, [], []),
        };
        var settings = FactOptionsReader.Read(reader, catalogues, defaults);
        return new FactContext(compilation, ConfigurationView.FromFiles(Files(options), settings.IgnoredEnvironments), settings);
    }

    private static IEnumerable<(string Path, SourceText Text)> Files(AnalyzerOptions options)
    {
        foreach (var file in options.AdditionalFiles)
        {
            // Other JSON files can be large and are irrelevant, so their text is not read.
            if (
                (ConfigurationFileName.Parse(file.Path) is not null || Catalogue.IsCatalogue(file.Path))
                && file.GetText() is { } text
            )
            {
                yield return (file.Path, text);
            }
        }
    }
}
