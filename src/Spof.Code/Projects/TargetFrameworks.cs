using NuGet.Frameworks;
using static NuGet.Frameworks.FrameworkConstants;

namespace Spof.Code.Projects;

/// <summary>Parses and compares target frameworks such as <c>net10.0</c> or <c>net8.0-windows</c>, as the SDK does.</summary>
internal static class TargetFrameworks
{
    /// <summary>The highest accepted major version. It bounds the number of <c>_OR_GREATER</c> preprocessor symbols.</summary>
    private const int HighestMajorVersion = 99;

    private static readonly FrameworkReducer Reducer = new();

    /// <summary>The frameworks whose assemblies the SDK accepts, with a warning, if a package has no compatible ones.</summary>
    private static readonly NuGetFramework[] AssetTargetFallbacks = [CommonFrameworks.Net481];

    /// <summary>The versions that have an <c>_OR_GREATER</c> symbol. The symbols of .NET 5 and later are computed.</summary>
    private static readonly Dictionary<string, (string Prefix, string[] Versions)> SymbolVersionsByFramework = new(
        StringComparer.Ordinal
    )
    {
        [FrameworkIdentifiers.NetStandard] = ("NETSTANDARD", ["1.0", "1.1", "1.2", "1.3", "1.4", "1.5", "1.6", "2.0", "2.1"]),
        [FrameworkIdentifiers.Net] = (
            "NET",
            ["2.0", "3.5", "4.0", "4.5", "4.5.1", "4.5.2", "4.6", "4.6.1", "4.6.2", "4.7", "4.7.1", "4.7.2", "4.8", "4.8.1"]
        ),
        [FrameworkIdentifiers.NetCoreApp] = ("NETCOREAPP", ["1.0", "1.1", "2.0", "2.1", "2.2", "3.0", "3.1"]),
    };

    /// <summary>Parses a moniker. Returns null unless it denotes .NET, .NET Standard or .NET Framework.</summary>
    public static NuGetFramework? Parse(string? moniker)
    {
        if (string.IsNullOrWhiteSpace(moniker))
        {
            return null;
        }

        try
        {
            var framework = NuGetFramework.Parse(moniker.Trim());
            return SymbolVersionsByFramework.ContainsKey(framework.Framework) && framework.Version.Major <= HighestMajorVersion
                ? framework
                : null;
        }
        catch (Exception problem) when (problem is ArgumentException or IndexOutOfRangeException or FrameworkException)
        {
            // For some malformed names, NuGet throws instead of returning the unsupported framework.
            return null;
        }
    }

    public static bool CanReference(this NuGetFramework framework, NuGetFramework other) =>
        DefaultCompatibilityProvider.Instance.IsCompatible(framework, other);

    /// <summary>Returns the nearest candidate whose assemblies the framework can reference, or null if there is none.</summary>
    public static NuGetFramework? FindNearestCompatible(this NuGetFramework framework, IEnumerable<NuGetFramework> candidates) =>
        Reducer.GetNearest(new AssetTargetFallbackFramework(framework, AssetTargetFallbacks), candidates);

    /// <summary>
    /// Selects the framework to analyze in a multi-targeted project. Prefers .NET over .NET Standard over .NET Framework, then
    /// the highest version, then a framework without a platform. Returns null for an empty sequence.
    /// </summary>
    public static NuGetFramework? SelectPreferredFramework(IEnumerable<NuGetFramework> frameworks) =>
        frameworks
            .OrderByDescending(f =>
                f.Framework switch
                {
                    FrameworkIdentifiers.NetCoreApp => 2,
                    FrameworkIdentifiers.NetStandard => 1,
                    _ => 0,
                }
            )
            .ThenByDescending(f => f.Version)
            .ThenBy(f => f.Platform, StringComparer.Ordinal)
            .FirstOrDefault();

    /// <summary>Returns the preprocessor symbols that the SDK defines for the framework.</summary>
    public static IEnumerable<string> GetPreprocessorSymbols(this NuGetFramework framework)
    {
        var (prefix, versions) = SymbolVersionsByFramework[framework.Framework];
        var isNetCoreOrLater = framework.Framework == FrameworkIdentifiers.NetCoreApp;
        var separator = framework.Framework == FrameworkIdentifiers.Net ? "" : "_";
        string FormatSymbol(string version) => prefix + version.Replace(".", separator);

        yield return prefix == "NET" ? "NETFRAMEWORK" : prefix;
        var versionFieldCount = framework.Version.Build > 0 ? 3 : 2;
        yield return isNetCoreOrLater && framework.Version.Major >= 5
            ? $"NET{framework.Version.Major}_{framework.Version.Minor}"
            : FormatSymbol(framework.Version.ToString(versionFieldCount));
        foreach (var version in versions.Where(v => ParseFrameworkVersion(v) <= framework.Version))
        {
            yield return FormatSymbol(version) + "_OR_GREATER";
        }

        for (var major = 5; isNetCoreOrLater && major <= framework.Version.Major; major++)
        {
            yield return $"NET{major}_0_OR_GREATER";
        }

        if (isNetCoreOrLater && framework.Version.Major >= 5)
        {
            yield return "NET";
        }

        if (framework.HasPlatform)
        {
            yield return framework.Platform.ToUpperInvariant();
        }
    }

    private static Version ParseFrameworkVersion(string version) => NuGetFramework.Parse("net" + version).Version;
}
