using NuGet.Frameworks;

namespace Spof.Code.Projects;

/// <summary>Provides the usings that the props files of each SDK add when <c>ImplicitUsings</c> is enabled.</summary>
internal static class SdkUsings
{
    private static readonly string[] BaseNamespaces =
    [
        "System",
        "System.Collections.Generic",
        "System.IO",
        "System.Linq",
        "System.Net.Http",
        "System.Threading",
        "System.Threading.Tasks",
    ];

    private static readonly string[] WebNamespaces =
    [
        "System.Net.Http.Json",
        "Microsoft.AspNetCore.Builder",
        "Microsoft.AspNetCore.Hosting",
        "Microsoft.AspNetCore.Http",
        "Microsoft.AspNetCore.Routing",
        "Microsoft.Extensions.Configuration",
        "Microsoft.Extensions.DependencyInjection",
        "Microsoft.Extensions.Hosting",
        "Microsoft.Extensions.Logging",
    ];

    private static readonly string[] WorkerNamespaces =
    [
        "Microsoft.Extensions.Configuration",
        "Microsoft.Extensions.DependencyInjection",
        "Microsoft.Extensions.Hosting",
        "Microsoft.Extensions.Logging",
    ];

    private static readonly string[] BlazorWebAssemblyNamespaces =
    [
        "Microsoft.Extensions.Configuration",
        "Microsoft.Extensions.DependencyInjection",
        "Microsoft.Extensions.Logging",
    ];

    public static IEnumerable<GlobalUsing> GetImplicitUsings(
        IReadOnlyList<string> sdks,
        MSBuildPropertyTable properties,
        NuGetFramework framework
    )
    {
        if (properties["ImplicitUsings"].Text.Trim().ToUpperInvariant() is not ("TRUE" or "ENABLE") || sdks.Count == 0)
        {
            return [];
        }

        var names = BaseNamespaces.Where(n =>
            n != "System.Net.Http" || framework.Framework != FrameworkConstants.FrameworkIdentifiers.Net
        );
        foreach (var sdk in sdks)
        {
            names = names.Concat(
                sdk.ToUpperInvariant() switch
                {
                    "MICROSOFT.NET.SDK.WEB" => WebNamespaces,
                    "MICROSOFT.NET.SDK.WORKER" => WorkerNamespaces,
                    "MICROSOFT.NET.SDK.BLAZORWEBASSEMBLY" => BlazorWebAssemblyNamespaces,
                    _ => [],
                }
            );
        }

        return names.Distinct().Select(n => new GlobalUsing(n, Alias: null, IsStatic: false));
    }
}
