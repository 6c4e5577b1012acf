using NuGet.Frameworks;

namespace Spof.Code.Projects;

/// <summary>Determines the kind of a project from its SDK, output type and references.</summary>
internal static class ProjectClassifier
{
    private static readonly string[] ClientPlatforms = ["android", "ios", "maccatalyst", "macos", "tvos", "tizen", "browser"];
    private static readonly string[] ToolPackagePrefixes =
    [
        "Amazon.CDK",
        "Pulumi",
        "HashiCorp.Cdktf",
        "Nuke.Common",
        "Cake.Frosting",
        "Bullseye",
    ];

    public static ProjectKind Classify(
        IReadOnlyList<string> sdks,
        MSBuildPropertyTable properties,
        NuGetFramework framework,
        IReadOnlyList<PackageReference> packages,
        IReadOnlySet<string> frameworkReferences
    )
    {
        bool HasSdk(string name) => sdks.Contains(name, StringComparer.OrdinalIgnoreCase);
        bool HasPackage(string id) => packages.Any(p => p.Id.Equals(id, StringComparison.OrdinalIgnoreCase));
        bool HasPackagePrefix(string prefix) => packages.Any(p => p.Id.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
        bool UsesDesktopUI() =>
            properties.IsTrue("UseWPF") || properties.IsTrue("UseWindowsForms") || HasPackagePrefix("Avalonia");

        var isTestOrBenchmark =
            properties.IsTrue("IsTestProject")
            || HasSdk("MSTest.Sdk")
            || HasPackage("Microsoft.NET.Test.Sdk")
            || HasPackage("xunit")
            || HasPackagePrefix("xunit.")
            || HasPackage("NUnit")
            || HasPackagePrefix("NUnit3")
            || HasPackagePrefix("MSTest")
            || HasPackage("TUnit")
            || HasPackage("BenchmarkDotNet");
        if (isTestOrBenchmark)
        {
            return ProjectKind.Test;
        }

        if (HasSdk("Aspire.AppHost.Sdk") || properties.IsTrue("IsAspireHost") || HasPackage("Aspire.Hosting.AppHost"))
        {
            return ProjectKind.AppHost;
        }

        var outputType = properties["OutputType"].Text.Trim();
        var isExecutable = outputType.Equals("Exe", StringComparison.OrdinalIgnoreCase);
        if (
            outputType.Equals("WinExe", StringComparison.OrdinalIgnoreCase)
            || HasSdk("Microsoft.NET.Sdk.BlazorWebAssembly")
            || properties.IsTrue("UseMaui")
            || ClientPlatforms.Contains(framework.Platform)
            || (isExecutable && UsesDesktopUI())
        )
        {
            return ProjectKind.Client;
        }

        // Azure Functions and AWS Lambda run the assembly, whatever its output type.
        if (
            properties.IsSet("AzureFunctionsVersion")
            || properties["AWSProjectType"].Text.Equals("Lambda", StringComparison.OrdinalIgnoreCase)
        )
        {
            return ProjectKind.Worker;
        }

        var isLibrary = outputType.Equals("Library", StringComparison.OrdinalIgnoreCase);
        if (HasSdk("Microsoft.NET.Sdk.Web") && !isLibrary)
        {
            return ProjectKind.Web;
        }

        if (HasSdk("Microsoft.NET.Sdk.Worker") && !isLibrary)
        {
            return ProjectKind.Worker;
        }

        if (!isExecutable)
        {
            // A classic ASP.NET project builds a library that the web server loads.
            const string WebApplicationTypeGuid = "349c5851-65df-11da-9384-00065b846f21";
            var isWebApplication = properties["ProjectTypeGuids"]
                .Text.Contains(WebApplicationTypeGuid, StringComparison.OrdinalIgnoreCase);
            return isWebApplication ? ProjectKind.Web : ProjectKind.Library;
        }

        if (frameworkReferences.Contains("Microsoft.AspNetCore.App"))
        {
            return ProjectKind.Web;
        }

        if (HasPackage("Microsoft.Extensions.Hosting") || HasPackagePrefix("Microsoft.Azure.WebJobs"))
        {
            return ProjectKind.Worker;
        }

        return Array.Exists(ToolPackagePrefixes, HasPackagePrefix) ? ProjectKind.Tool : ProjectKind.Console;
    }
}
