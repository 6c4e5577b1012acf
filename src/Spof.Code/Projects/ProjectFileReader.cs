using System.Xml.Linq;
using Microsoft.CodeAnalysis.CSharp;
using NuGet.Frameworks;

namespace Spof.Code.Projects;

/// <summary>Reads a project file as data: nothing is built, restored or run.</summary>
internal sealed class ProjectFileReader(ScanRoot root, Func<string, bool> isExcluded)
{
    private const string AspNetCore = "Microsoft.AspNetCore.App";

    /// <summary>Reads and evaluates a project for its preferred target framework.</summary>
    /// <param name="path">The full path of the project file or file-based app.</param>
    /// <param name="solution">The full path of the solution that lists the project, or null.</param>
    /// <exception cref="System.Xml.XmlException">The file is not well-formed, too large, or declares a document type.</exception>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    /// <exception cref="InvalidDataException">The file is not an MSBuild project.</exception>
    public ProjectFile Read(string path, string? solution)
    {
        var gaps = new List<Gap>();
        var document = FileBasedApp.IsSourcePath(path) ? FileBasedApp.CreateProject(root, path, gaps) : SafeXml.Load(path);
        var evaluation = ProjectEvaluation.Run(root, path, document, solution, targetFramework: null);
        var framework = FrameworkOf(evaluation.Properties, out var chosen, out var others);
        if (chosen is not null)
        {
            evaluation = ProjectEvaluation.Run(root, path, document, solution, chosen);
        }

        var properties = evaluation.Properties;
        var earlier = EarlierBuild.ReadOutput(root, evaluation, isExcluded, gaps);
        var items = ProjectItems.Evaluate(
            root,
            evaluation,
            SdkUsings.ImplicitUsings(evaluation.Sdks, properties, framework),
            earlier,
            isExcluded
        );
        var name = Path.GetFileNameWithoutExtension(path);
        var assembly = GetValueOrFallback(properties["AssemblyName"].Text, name);
        var packages = items.Packages;
        var frameworkReferences = items.FrameworkReferences;
        var kind = ProjectKinds.KindOfProject(evaluation.Sdks, properties, framework, packages, frameworkReferences);
        return new ProjectFile
        {
            Path = path,
            AssemblyName = assembly,
            PackageId = GetValueOrFallback(properties["PackageId"].Text.Trim(), assembly),
            RootNamespace = properties["RootNamespace"].Text is { Length: > 0 } space ? space : name.Replace(' ', '_'),
            Kind = kind,
            Framework = framework,
            ChosenFramework = chosen,
            OtherFrameworks = [.. others.Select(o => Other(path, document, solution, o))],
            OutputKind = OutputKindOf(evaluation.Sdks, properties["OutputType"].Text.Trim()),
            LanguageVersion = LanguageVersionOf(properties["LangVersion"].Text),
            IsNullable = properties["Nullable"].Text.Trim().ToUpperInvariant() is "ENABLE" or "ANNOTATIONS",
            AllowsUnsafe = properties.IsTrue("AllowUnsafeBlocks"),
            NoWarn =
            [
                .. properties["NoWarn"]
                    .Text.Split([';', ',', ' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
                    .Distinct(StringComparer.Ordinal),
            ],
            PreprocessorSymbols = SymbolsOf(properties["DefineConstants"].Text, framework),
            Sources = items.Sources,
            Pages = items.Pages,
            IntermediateFolder = earlier.Folder,
            GeneratedBefore = [.. earlier.Sources.Except(items.Sources, ScanRoot.PathComparer)],
            Usings = [.. items.Usings],
            Friends = items.Friends,
            ProjectReferences = [.. items.ProjectReferences.Where(p => !ScanRoot.PathComparer.Equals(p, path))],
            Packages = packages,
            AssemblyReferences = items.Assemblies,
            UsesAspNetCore =
                frameworkReferences.Contains(AspNetCore)
                || evaluation.Sdks.Contains("Microsoft.NET.Sdk.Web", StringComparer.OrdinalIgnoreCase)
                || packages.Any(p => p.Id.Equals(AspNetCore, StringComparison.OrdinalIgnoreCase)),
            Gaps = [.. evaluation.Gaps, .. gaps, .. items.Gaps],
        };
    }

    private static string GetValueOrFallback(string value, string fallback) => value is { Length: > 0 } ? value : fallback;

    /// <summary>
    /// Evaluates the sources and symbols for a framework that is not analyzed. Gaps are reported only for the selected one.
    /// </summary>
    private OtherFramework Other(string path, XDocument document, string? solution, string moniker)
    {
        var evaluation = ProjectEvaluation.Run(root, path, document, solution, moniker);
        var framework = TargetFrameworks.Parse(moniker)!;
        var items = ProjectItems.Evaluate(
            root,
            evaluation,
            [],
            EarlierBuild.ReadOutput(root, evaluation, isExcluded, []),
            isExcluded
        );
        return new OtherFramework(moniker, SymbolsOf(evaluation.Properties["DefineConstants"].Text, framework), items.Sources);
    }

    /// <summary>
    /// Returns the framework to analyze. For a multi-targeted project, <paramref name="chosen"/> receives its moniker and
    /// <paramref name="others"/> receives the remaining monikers.
    /// </summary>
    private static NuGetFramework FrameworkOf(PropertyTable properties, out string? chosen, out IEnumerable<string> others)
    {
        chosen = null;
        others = [];
        if (TargetFrameworks.Parse(properties["TargetFramework"].Text) is { } single)
        {
            return single;
        }

        var several = properties["TargetFrameworks"]
            .Text.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(m => (Moniker: m, Framework: TargetFrameworks.Parse(m)))
            .Where(m => m.Framework is not null)
            .ToArray();
        if (TargetFrameworks.MostCapable(several.Select(m => m.Framework!)) is { } best)
        {
            var moniker = chosen = several.First(m => m.Framework == best).Moniker;
            others = several.Select(m => m.Moniker).Where(m => m != moniker).Distinct(StringComparer.OrdinalIgnoreCase);
            return best;
        }

        return Version.TryParse(properties["TargetFrameworkVersion"].Text.TrimStart('v'), out var old)
            ? new NuGetFramework(FrameworkConstants.FrameworkIdentifiers.Net, old)
            : new NuGetFramework(FrameworkConstants.FrameworkIdentifiers.NetCoreApp, new Version(Environment.Version.Major, 0));
    }

    private static OutputKind OutputKindOf(IReadOnlyList<string> sdks, string outputType) =>
        outputType.ToUpperInvariant() switch
        {
            "EXE" => OutputKind.ConsoleApplication,
            "WINEXE" => OutputKind.WindowsApplication,
            ""
                when sdks.Any(s =>
                    s.EndsWith(".Web", StringComparison.OrdinalIgnoreCase)
                    || s.EndsWith(".Worker", StringComparison.OrdinalIgnoreCase)
                ) => OutputKind.ConsoleApplication,
            _ => OutputKind.DynamicallyLinkedLibrary,
        };

    /// <summary>Parses <c>LangVersion</c>. Unknown values map to the latest version, which accepts all older syntax.</summary>
    private static LanguageVersion LanguageVersionOf(string text) =>
        LanguageVersionFacts.TryParse(text.Trim(), out var version) && version != LanguageVersion.Default
            ? version
            : LanguageVersion.Latest;

    private static ImmutableArray<string> SymbolsOf(string defined, NuGetFramework framework) =>
        [
            .. defined
                .Split([';', ',', ' '], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Concat(["TRACE", "RELEASE"])
                .Concat(framework.PreprocessorSymbols())
                .Where(SyntaxFacts.IsValidIdentifier)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
}
