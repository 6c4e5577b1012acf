using System.Xml.Linq;
using Microsoft.CodeAnalysis.CSharp;
using NuGet.Frameworks;

namespace Spof.Code.Projects;

/// <summary>Reads a project file as data: nothing is built, restored or run.</summary>
internal sealed class ProjectFileReader(ScanRoot root, Func<string, bool> isExcluded)
{
    private const string AspNetCoreFrameworkName = "Microsoft.AspNetCore.App";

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
        var evaluation = ProjectEvaluation.Evaluate(root, path, document, solution, targetFramework: null);
        var framework = SelectTargetFramework(evaluation.Properties, out var chosenMoniker, out var otherMonikers);
        if (chosenMoniker is not null)
        {
            evaluation = ProjectEvaluation.Evaluate(root, path, document, solution, chosenMoniker);
        }

        var properties = evaluation.Properties;
        var buildOutput = ExistingBuildOutput.ReadOutput(root, evaluation, isExcluded, gaps);
        var items = ProjectItems.Evaluate(
            root,
            evaluation,
            SdkUsings.GetImplicitUsings(evaluation.Sdks, properties, framework),
            buildOutput,
            isExcluded
        );
        var name = Path.GetFileNameWithoutExtension(path);
        var assembly = GetValueOrFallback(properties["AssemblyName"].Text, name);
        var packages = items.Packages;
        var frameworkReferences = items.FrameworkReferences;
        var kind = ProjectClassifier.Classify(evaluation.Sdks, properties, framework, packages, frameworkReferences);
        return new ProjectFile
        {
            Path = path,
            AssemblyName = assembly,
            PackageId = GetValueOrFallback(properties["PackageId"].Text.Trim(), assembly),
            RootNamespace = properties["RootNamespace"].Text is { Length: > 0 } rootNamespace
                ? rootNamespace
                : name.Replace(' ', '_'),
            Kind = kind,
            Framework = framework,
            ChosenFramework = chosenMoniker,
            UnselectedFrameworks = [.. otherMonikers.Select(o => EvaluateUnselectedFramework(path, document, solution, o))],
            OutputKind = GetOutputKind(evaluation.Sdks, properties["OutputType"].Text.Trim()),
            LanguageVersion = ParseLanguageVersion(properties["LangVersion"].Text),
            IsNullable = properties["Nullable"].Text.Trim().ToUpperInvariant() is "ENABLE" or "ANNOTATIONS",
            AllowsUnsafe = properties.IsTrue("AllowUnsafeBlocks"),
            NoWarn =
            [
                .. properties["NoWarn"]
                    .Text.Split([';', ',', ' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
                    .Distinct(StringComparer.Ordinal),
            ],
            PreprocessorSymbols = GetPreprocessorSymbols(properties["DefineConstants"].Text, framework),
            Sources = items.Sources,
            RazorFilePaths = items.RazorFilePaths,
            IntermediateFolder = buildOutput.Folder,
            PreviouslyGeneratedSources = [.. buildOutput.Sources.Except(items.Sources, ScanRoot.PathComparer)],
            Usings = [.. items.Usings],
            FriendAssemblyNames = items.FriendAssemblyNames,
            ProjectReferences = [.. items.ProjectReferences.Where(p => !ScanRoot.PathComparer.Equals(p, path))],
            Packages = packages,
            AssemblyReferences = items.Assemblies,
            UsesAspNetCore =
                frameworkReferences.Contains(AspNetCoreFrameworkName)
                || evaluation.Sdks.Contains("Microsoft.NET.Sdk.Web", StringComparer.OrdinalIgnoreCase)
                || packages.Any(p => p.Id.Equals(AspNetCoreFrameworkName, StringComparison.OrdinalIgnoreCase)),
            Gaps = [.. evaluation.Gaps, .. gaps, .. items.Gaps],
        };
    }

    private static string GetValueOrFallback(string value, string fallback) => value is { Length: > 0 } ? value : fallback;

    /// <summary>
    /// Evaluates the sources and symbols for a framework that is not analyzed. Gaps are reported only for the selected one.
    /// </summary>
    private UnselectedTargetFramework EvaluateUnselectedFramework(
        string path,
        XDocument document,
        string? solution,
        string moniker
    )
    {
        var evaluation = ProjectEvaluation.Evaluate(root, path, document, solution, moniker);
        var framework = TargetFrameworks.Parse(moniker)!;
        var buildOutput = ExistingBuildOutput.ReadOutput(root, evaluation, isExcluded, gaps: []);
        var items = ProjectItems.Evaluate(root, evaluation, usings: [], buildOutput, isExcluded);
        return new UnselectedTargetFramework(
            moniker,
            GetPreprocessorSymbols(evaluation.Properties["DefineConstants"].Text, framework),
            items.Sources
        );
    }

    /// <summary>
    /// Returns the framework to analyze. For a multi-targeted project, <paramref name="chosenMoniker"/> receives its moniker and
    /// <paramref name="otherMonikers"/> receives the remaining monikers.
    /// </summary>
    private static NuGetFramework SelectTargetFramework(
        MSBuildPropertyTable properties,
        out string? chosenMoniker,
        out IEnumerable<string> otherMonikers
    )
    {
        chosenMoniker = null;
        otherMonikers = [];
        if (TargetFrameworks.Parse(properties["TargetFramework"].Text) is { } single)
        {
            return single;
        }

        var candidates = properties["TargetFrameworks"]
            .Text.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(m => (Moniker: m, Framework: TargetFrameworks.Parse(m)))
            .Where(m => m.Framework is not null)
            .ToArray();
        if (TargetFrameworks.SelectPreferredFramework(candidates.Select(m => m.Framework!)) is { } best)
        {
            var moniker = candidates.First(m => m.Framework == best).Moniker;
            chosenMoniker = moniker;
            otherMonikers = candidates.Select(m => m.Moniker).Where(m => m != moniker).Distinct(StringComparer.OrdinalIgnoreCase);
            return best;
        }

        if (Version.TryParse(properties["TargetFrameworkVersion"].Text.TrimStart('v'), out var legacyVersion))
        {
            return new NuGetFramework(FrameworkConstants.FrameworkIdentifiers.Net, legacyVersion);
        }

        return new NuGetFramework(FrameworkConstants.FrameworkIdentifiers.NetCoreApp, new Version(Environment.Version.Major, 0));
    }

    private static OutputKind GetOutputKind(IReadOnlyList<string> sdks, string outputType) =>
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
    private static LanguageVersion ParseLanguageVersion(string text) =>
        LanguageVersionFacts.TryParse(text.Trim(), out var version) && version != LanguageVersion.Default
            ? version
            : LanguageVersion.Latest;

    private static ImmutableArray<string> GetPreprocessorSymbols(string defineConstants, NuGetFramework framework) =>
        [
            .. defineConstants
                .Split([';', ',', ' '], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Concat(["TRACE", "RELEASE"])
                .Concat(framework.GetPreprocessorSymbols())
                .Where(SyntaxFacts.IsValidIdentifier)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
}
