namespace Spof.Code.Projects;

/// <summary>Lists the supported project SDKs. Any other SDK may add sources, packages and usings that are not read.</summary>
internal static class KnownProjectSdks
{
    private const string NetSdkName = "Microsoft.NET.Sdk";

    private static readonly string[] OtherSdkNames =
    [
        "Aspire.AppHost.Sdk",
        "MSTest.Sdk",
        "MSBuild.Sdk.Extras",
        "Microsoft.Build.NoTargets",
        "Microsoft.Build.Traversal",
        "Microsoft.Docker.Sdk",
    ];

    public static bool IsKnown(string name) =>
        name.Equals(NetSdkName, StringComparison.OrdinalIgnoreCase)
        || name.StartsWith(NetSdkName + ".", StringComparison.OrdinalIgnoreCase)
        || OtherSdkNames.Contains(name, StringComparer.OrdinalIgnoreCase);
}
