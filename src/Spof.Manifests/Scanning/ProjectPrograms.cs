using System.Text.RegularExpressions;
using System.Xml;

namespace Spof.Manifests.Scanning;

/// <summary>C# programs that deploy a system instead of being a part of it: app hosts of Aspire, and apps of the AWS CDK and of Pulumi.</summary>
internal static partial class ProjectPrograms
{
    private static readonly string[] TestPackages = ["Aspire.Hosting.Testing", "Microsoft.NET.Test.Sdk", "\"xunit", "MSTest"];

    public static readonly XmlReaderSettings Safe = new() { DtdProcessing = DtdProcessing.Prohibit, XmlResolver = null };

    /// <summary>True for a file that may be one by its name.</summary>
    public static bool IsCandidate(ReadOnlySpan<char> name) =>
        name.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".fsproj", StringComparison.OrdinalIgnoreCase)
        || (
            name.EndsWith(".cs", StringComparison.OrdinalIgnoreCase)
            && name.Contains("apphost", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>True for an app host in C#.</summary>
    public static bool IsAppHost(string path, FileSet files) =>
        IsCandidate(Containers.RootedPath.FileName(path))
        && !path.EndsWith(".fsproj", StringComparison.OrdinalIgnoreCase)
        && files.Open(path) is { } file
        && RecognizeProgram(file, files) == UnreadFormat.AspireHost;

    public static UnreadFormat? RecognizeProgram(ManifestFile file, FileSet files)
    {
        if (file.Name.EndsWith(".cs", StringComparison.OrdinalIgnoreCase))
        {
            // A program in one file says in its first lines what a project file would say.
            return AppHostDirective().IsMatch(file.Text) ? UnreadFormat.AspireHost : null;
        }

        // The tests of an app host refer to its packages too.
        return Array.Exists(TestPackages, file.Text.Contains)
            ? null
            : Named(file)
                ?? (
                    file.Name.Contains("apphost", StringComparison.OrdinalIgnoreCase) && BuildsDistributedApplication(file, files)
                        ? UnreadFormat.AspireHost
                        : null
                );
    }

    /// <summary>Aspire 17 replaces the SDK with a package.</summary>
    [GeneratedRegex(
        @"^[ \t]*#:(sdk[ \t]+Aspire\.AppHost\.Sdk|package[ \t]+Aspire\.Hosting\.AppHost)(@|\s|$)",
        RegexOptions.Multiline | RegexOptions.IgnoreCase
    )]
    private static partial Regex AppHostDirective();

    private static UnreadFormat? Named(ManifestFile project)
    {
        if (!Has("Aspire") && !Has("Amazon.CDK") && !Has("Pulumi"))
        {
            return null;
        }

        try
        {
            using var reader = XmlReader.Create(new StringReader(project.Text), Safe);
            while (reader.Read())
            {
                if (reader.NodeType == XmlNodeType.Element && OfElement(reader) is { } format)
                {
                    return format;
                }
            }
        }
        catch (XmlException)
        {
            // The reader of code tells that the project is broken.
        }

        return null;

        bool Has(string word) => project.Text.Contains(word, StringComparison.OrdinalIgnoreCase);
    }

    private static UnreadFormat? OfElement(XmlReader element)
    {
        var sdk = element.LocalName switch
        {
            "Project" => element.GetAttribute("Sdk"),
            "Sdk" => element.GetAttribute("Name"),
            _ => null,
        };
        if (sdk?.Contains("Aspire.AppHost.Sdk", StringComparison.OrdinalIgnoreCase) == true)
        {
            return UnreadFormat.AspireHost;
        }

        var package = element.LocalName == "PackageReference" ? element.GetAttribute("Include") : null;
        return package is null ? null
            : package.Equals("Aspire.Hosting.AppHost", StringComparison.OrdinalIgnoreCase) ? UnreadFormat.AspireHost
            : package.StartsWith("Amazon.CDK", StringComparison.OrdinalIgnoreCase) ? UnreadFormat.Cdk
            : package.Equals("Pulumi", StringComparison.OrdinalIgnoreCase)
            || package.StartsWith("Pulumi.", StringComparison.OrdinalIgnoreCase)
                ? UnreadFormat.Pulumi
            : null;
    }

    /// <summary>Build files above the project may bring the packages; then its program tells.</summary>
    private static bool BuildsDistributedApplication(ManifestFile project, FileSet files) =>
        ((string[])["Program.cs", "AppHost.cs"]).Any(name =>
            files
                .Open(project.Folder.Length == 0 ? name : $"{project.Folder}/{name}")
                ?.Text.Contains("DistributedApplication.CreateBuilder", StringComparison.Ordinal) == true
        );
}
