namespace SpofAnalyzers.Rules;

/// <summary>Determines the kind of a project from its references and build properties.</summary>
internal static class ProjectKindDetector
{
    private static readonly HashSet<string> TestFrameworkAssemblyNames = new(StringComparer.OrdinalIgnoreCase)
    {
        "xunit.core",
        "xunit.v3.core",
        "nunit.framework",
        "Microsoft.VisualStudio.TestPlatform.TestFramework",
        "MSTest.TestFramework",
        "Microsoft.VisualStudio.UnitTesting",
        "TUnit.Core",
        "Microsoft.TestPlatform.CoreUtilities",
        "BenchmarkDotNet",
        "testhost",
    };

    private static readonly HashSet<string> UIFrameworkAssemblyNames = new(StringComparer.OrdinalIgnoreCase)
    {
        "Microsoft.Maui",
        "Microsoft.Maui.Controls",
        "System.Windows.Forms",
        "PresentationFramework",
        "Avalonia.Base",
        "UnityEngine",
        "Microsoft.AspNetCore.Components.WebAssembly",
        "Xamarin.Forms.Core",
        "Uno.UI",
        "Microsoft.WinUI",
    };

    private static readonly string[] TestProjectNameSuffixes =
    [
        ".Tests",
        ".Test",
        "UnitTests",
        "IntegrationTests",
        "FunctionalTests",
        ".Benchmarks",
        ".Benchmark",
    ];

    public static bool IsTestProject(Compilation compilation, OptionReader options) =>
        options.IsBuildPropertyTrue("IsTestProject")
        || TestProjectNameSuffixes.Any(n => compilation.AssemblyName?.EndsWith(n, StringComparison.OrdinalIgnoreCase) == true)
        || compilation.ReferencedAssemblyNames.Any(r => TestFrameworkAssemblyNames.Contains(r.Name));

    public static ApplicationKind GetApplicationKind(Compilation compilation, OptionReader options)
    {
        if (options.GetEnum<ApplicationKind>(OptionKeys.ApplicationKind) is { } configuredKind)
        {
            return configuredKind;
        }

        if (HasUserInterface(compilation, options))
        {
            return ApplicationKind.Client;
        }

        if (compilation.Options.OutputKind != OutputKind.ConsoleApplication)
        {
            return ApplicationKind.Library;
        }

        var isHosted = compilation.ReferencedAssemblyNames.Any(r =>
            r.Name
                is "Microsoft.Extensions.Hosting"
                    or "Microsoft.AspNetCore"
                    or "Microsoft.AspNetCore.Hosting"
                    or "Microsoft.Azure.Functions.Worker"
        );
        return isHosted ? ApplicationKind.Server : ApplicationKind.Tool;
    }

    private static bool HasUserInterface(Compilation compilation, OptionReader options)
    {
        var outputType = options.GetBuildProperty("OutputType");
        if (
            compilation.Options.OutputKind == OutputKind.WindowsApplication
            || string.Equals(outputType, "WinExe", StringComparison.OrdinalIgnoreCase)
        )
        {
            return true;
        }

        return options.IsBuildPropertyTrue("UseMaui")
            || options.IsBuildPropertyTrue("UseWPF")
            || options.IsBuildPropertyTrue("UseWindowsForms")
            || compilation.ReferencedAssemblyNames.Any(r => UIFrameworkAssemblyNames.Contains(r.Name));
    }

    /// <summary>
    /// Returns true if a library is probably a layer of a server application. A compilation cannot see the projects that
    /// reference it, so this checks whether the library uses dependency injection or a data store client. A library that is
    /// packed as a NuGet package is not a layer.
    /// </summary>
    public static bool IsServerLayerLibrary(Compilation compilation, OptionReader options, LibraryModels models)
    {
        var isKindConfigured = options.GetEnum<ApplicationKind>(OptionKeys.ApplicationKind) is not null;
        if (isKindConfigured || options.IsBuildPropertyTrue("GeneratePackageOnBuild"))
        {
            return false;
        }

        return compilation.ReferencedAssemblyNames.Any(r => IsClientLibrary(r.Name, models))
            || ExtensionsUsage.UsesContainer(compilation);
    }

    private static bool IsClientLibrary(string assemblyName, LibraryModels models) =>
        !assemblyName.StartsWith("System.", StringComparison.Ordinal)
        && models.Libraries.Any(l => l.MatchesPackage(assemblyName) && l.HasClients);
}
