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

    /// <summary>Creates the context that treats a host and the projects that it references as one program.</summary>
    /// <param name="projects">The linked projects. The last one is the host.</param>
    /// <param name="reported">The projects whose options and configuration files apply. The last one is the host.</param>
    public static FactContext CreateForApplication(IReadOnlyList<LoadedProject> projects, IReadOnlyList<LoadedProject> reported)
    {
        var host = projects[projects.Count - 1];
        var files = reported
            .Reverse()
            .SelectMany(p => ReadAdditionalFiles(p.Options))
            .GroupBy(f => f.Path, (_, same) => same.First())
            .ToList();
        var settings = FactOptions.Default with
        {
            Hosts = new HostClassifierOptions(
                InferInternalDomains(host.Compilation, CreateReader(host.Compilation, host.Options)),
                [],
                []
            ),
        };
        foreach (var project in reported)
        {
            var catalogs = project == host ? ParsedCatalog.ReadInPrecedenceOrder(files) : [];
            settings = FactOptionsReader.Read(CreateReader(project.Compilation, project.Options), catalogs, settings);
        }

        return new FactContext(
            host.Compilation,
            ConfigurationView.FromFiles(files, settings.IgnoredEnvironments),
            settings with
            {
                ApplicationKind = ApplicationKind.Server,
                IsServerLibrary = !IsServer(host),
            },
            libraries: [.. projects.Where(p => p != host).Select(p => p.Compilation)]
        );
    }

    /// <summary>Returns false if the references or the options of a host show that it is a test, a tool or a client.</summary>
    public static bool IsServer(LoadedProject host) =>
        GetOrCreate(host.Compilation, host.Options) is { Options.ApplicationKind: ApplicationKind.Server };

    /// <summary>Returns true for the additional files that rules read. Others can be large.</summary>
    public static bool IsSettingsFile(string path) =>
        ConfigurationFileName.Parse(path) is not null || ParsedCatalog.IsCatalogPath(path);

    public static OptionReader CreateReader(Compilation compilation, AnalyzerOptions options) =>
        new(options.AnalyzerConfigOptionsProvider, compilation.SyntaxTrees.FirstOrDefault());

    private static IReadOnlyList<string> InferInternalDomains(Compilation compilation, OptionReader reader) =>
        reader.GetList(OptionKeys.InternalDomains) is null ? OwnedDomainInference.Infer(compilation, reader) : [];

    private static FactContext? Create(Compilation compilation, AnalyzerOptions options)
    {
        var reader = CreateReader(compilation, options);
        if (ProjectKindDetector.IsTestProject(compilation, reader))
        {
            return null;
        }

        var kind = ProjectKindDetector.GetApplicationKind(compilation, reader);
        var catalogs = ParsedCatalog.ReadInPrecedenceOrder(ReadAdditionalFiles(options));
        var models = LibraryModels.BuiltIn.WithAdditionalLibraries(catalogs.SelectMany(c => c.Libraries));
        var isServerLibrary =
            kind == ApplicationKind.Library && ProjectKindDetector.IsServerLayerLibrary(compilation, reader, models);
        var defaults = FactOptions.Default with
        {
            ApplicationKind = isServerLibrary ? ApplicationKind.Server : kind,
            IsServerLibrary = isServerLibrary,
            Models = models,
            Hosts = new HostClassifierOptions(InferInternalDomains(compilation, reader), [], []),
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
            if (IsSettingsFile(file.Path) && file.GetText() is { } text)
            {
                yield return (file.Path, text);
            }
        }
    }
}
