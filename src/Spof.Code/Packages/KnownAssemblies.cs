using Spof.Libraries;

namespace Spof.Code.Packages;

/// <summary>Recognizes the assemblies whose behavior is known without reading their IL.</summary>
internal static class KnownAssemblies
{
    private static readonly string[] FrameworkPrefixes =
    [
        "System",
        "mscorlib",
        "netstandard",
        "Microsoft.AspNetCore",
        "Microsoft.Bcl",
        "Microsoft.CSharp",
        "Microsoft.Extensions",
        "Microsoft.JSInterop",
        "Microsoft.Net",
        "Microsoft.NETCore",
        "Microsoft.VisualBasic",
        "Microsoft.Win32",
        "WindowsBase",
    ];

    /// <summary>The packages that have the prefix of the framework, but are the transport of an SDK.</summary>
    private static readonly string[] SdkPrefixes = ["System.ClientModel", "Microsoft.Extensions.AI"];

    /// <summary>The libraries that the interpreter and the rules recognize by their API, instead of by a model.</summary>
    private static readonly string[] InterpretedPrefixes =
    [
        "Aspire",
        "Autofac",
        "Carter",
        "CommunityToolkit.Aspire",
        "Dapper",
        "Dapr",
        "FastEndpoints",
        "HealthChecks",
        "HotChocolate",
        "LazyCache",
        "Polly",
        "Scrutor",
        "Yarp",
    ];

    /// <summary>The publishers whose packages are either modeled or SDKs.</summary>
    private static readonly string[] PlatformPrefixes = ["Microsoft", "System", "Azure", "Amazon", "Google"];

    public static bool IsFramework(string name) => HasPrefix(name, FrameworkPrefixes) && !HasPrefix(name, SdkPrefixes);

    public static bool IsInterpreted(string name) => HasPrefix(name, InterpretedPrefixes);

    /// <summary>Returns true for an assembly whose source would replace better knowledge.</summary>
    public static bool IsKnown(string name, LibraryModels models) =>
        IsInterpreted(name) || HasPrefix(name, PlatformPrefixes) || models.IsLocalPackage(name) || FindModels(name, models).Any();

    /// <summary>Returns the models of an assembly. <c>Contoso.Redis</c> has none, although its name contains that of a library.</summary>
    private static IEnumerable<Library> FindModels(string name, LibraryModels models) =>
        models
            .Libraries.Concat(models.VolatileStores.Select(store => store.Library))
            .Where(library =>
                library.MatchesPackage(name)
                    ? HasPrefix(name, library.Namespaces.Concat(library.Packages).Select(known => known.Split('.')[0]))
                    : HasPrefix(name, library.Namespaces)
            );

    /// <summary>Returns true if a dotted name equals one of the prefixes, or extends it after a dot.</summary>
    public static bool HasPrefix(string name, IEnumerable<string> prefixes) =>
        prefixes.Any(prefix =>
            name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)
            && (name.Length == prefix.Length || name[prefix.Length] == '.')
        );
}
