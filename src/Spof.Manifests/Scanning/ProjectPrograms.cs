using System.Text.RegularExpressions;
using System.Xml;

namespace Spof.Manifests.Scanning;

/// <summary>Detects C# programs that deploy a system: Aspire AppHosts, AWS CDK apps and Pulumi programs.</summary>
internal static partial class ProjectPrograms
{
    private static readonly string[] TestPackages = ["Aspire.Hosting.Testing", "Microsoft.NET.Test.Sdk", "\"xunit", "MSTest"];

    public static readonly XmlReaderSettings Safe = new() { DtdProcessing = DtdProcessing.Prohibit, XmlResolver = null };

    /// <summary>Returns whether a file name can belong to a deployment program.</summary>
    public static bool IsCandidate(ReadOnlySpan<char> name) =>
        name.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".fsproj", StringComparison.OrdinalIgnoreCase)
        || (
            name.EndsWith(".cs", StringComparison.OrdinalIgnoreCase)
            && name.Contains("apphost", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Returns whether a file is a C# AppHost.</summary>
    public static bool IsAppHost(string path, FileSet files) =>
        IsCandidate(Containers.RootedPath.FileName(path))
        && !path.EndsWith(".fsproj", StringComparison.OrdinalIgnoreCase)
        && files.Open(path) is { } file
        && RecognizeProgram(file, files) == UnreadFormat.AspireHost;

    public static UnreadFormat? RecognizeProgram(ManifestFile file, FileSet files)
    {
        if (file.Name.EndsWith(".cs", StringComparison.OrdinalIgnoreCase))
        {
            // A file-based app specifies its SDK and packages in directives instead of a project file.
            return AppHostDirective().IsMatch(file.Text) ? UnreadFormat.AspireHost : null;
        }

        // The test projects of an AppHost reference the same packages.
        if (Array.Exists(TestPackages, file.Text.Contains))
        {
            return null;
        }

        if (Named(file) is { } format)
        {
            return format;
        }

        return file.Name.Contains("apphost", StringComparison.OrdinalIgnoreCase) && BuildsDistributedApplication(file, files)
            ? UnreadFormat.AspireHost
            : null;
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
            // Code analysis reports the invalid project file.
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
        if (package is null)
        {
            return null;
        }

        if (package.Equals("Aspire.Hosting.AppHost", StringComparison.OrdinalIgnoreCase))
        {
            return UnreadFormat.AspireHost;
        }

        if (package.StartsWith("Amazon.CDK", StringComparison.OrdinalIgnoreCase))
        {
            return UnreadFormat.Cdk;
        }

        var isPulumi =
            package.Equals("Pulumi", StringComparison.OrdinalIgnoreCase)
            || package.StartsWith("Pulumi.", StringComparison.OrdinalIgnoreCase);
        return isPulumi ? UnreadFormat.Pulumi : null;
    }

    /// <summary>Checks the program's source, because build files in parent folders can supply the package references.</summary>
    private static bool BuildsDistributedApplication(ManifestFile project, FileSet files) =>
        ((string[])["Program.cs", "AppHost.cs"]).Any(name =>
            files
                .Open(project.Folder.Length == 0 ? name : $"{project.Folder}/{name}")
                ?.Text.Contains("DistributedApplication.CreateBuilder", StringComparison.Ordinal) == true
        );
}
