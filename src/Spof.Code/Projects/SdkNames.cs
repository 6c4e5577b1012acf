namespace Spof.Code.Projects;

/// <summary>Lists the supported project SDKs. Any other SDK may add sources, packages and usings that are not read.</summary>
internal static class SdkNames
{
    private const string OfNet = "Microsoft.NET.Sdk";

    private static readonly string[] Others =
    [
        "Aspire.AppHost.Sdk",
        "MSTest.Sdk",
        "MSBuild.Sdk.Extras",
        "Microsoft.Build.NoTargets",
        "Microsoft.Build.Traversal",
        "Microsoft.Docker.Sdk",
    ];

    public static bool IsKnown(string name) =>
        name.Equals(OfNet, StringComparison.OrdinalIgnoreCase)
        || name.StartsWith(OfNet + ".", StringComparison.OrdinalIgnoreCase)
        || Others.Contains(name, StringComparer.OrdinalIgnoreCase);
}
