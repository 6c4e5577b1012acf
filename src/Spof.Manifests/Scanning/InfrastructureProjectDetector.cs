using System.Text.RegularExpressions;
using System.Xml;

namespace Spof.Manifests.Scanning;

/// <summary>Detects C# programs that deploy a system: Aspire AppHosts, AWS CDK apps and Pulumi programs.</summary>
internal static partial class InfrastructureProjectDetector
{
    private static readonly string[] TestPackages = ["Aspire.Hosting.Testing", "Microsoft.NET.Test.Sdk", "\"xunit", "MSTest"];

    public static readonly XmlReaderSettings SafeXmlReaderSettings = new()
    {
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
    };

    /// <summary>Returns whether a file name can belong to a deployment program.</summary>
    public static bool IsCandidate(ReadOnlySpan<char> name) =>
        name.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".fsproj", StringComparison.OrdinalIgnoreCase)
        || (
            name.EndsWith(".cs", StringComparison.OrdinalIgnoreCase)
            && name.Contains("apphost", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Returns whether a file is a C# AppHost.</summary>
    public static bool IsAppHost(string path, ScannedFiles files) =>
        IsCandidate(Containers.RepositoryPath.GetFileName(path))
        && !path.EndsWith(".fsproj", StringComparison.OrdinalIgnoreCase)
        && files.Open(path) is { } file
        && RecognizeProgram(file, files) == UnsupportedFormat.AspireAppHost;

    public static UnsupportedFormat? RecognizeProgram(ManifestFile file, ScannedFiles files)
    {
        if (file.Name.EndsWith(".cs", StringComparison.OrdinalIgnoreCase))
        {
            // A file-based app specifies its SDK and packages in directives instead of a project file.
            return AppHostDirectiveRegex().IsMatch(file.Text) ? UnsupportedFormat.AspireAppHost : null;
        }

        // The test projects of an AppHost reference the same packages.
        if (Array.Exists(TestPackages, file.Text.Contains))
        {
            return null;
        }

        if (RecognizeByReferences(file) is { } format)
        {
            return format == UnsupportedFormat.AspireAppHost && IsHostingLibrary(file, files) ? null : format;
        }

        return file.Name.Contains("apphost", StringComparison.OrdinalIgnoreCase) && HasDistributedApplicationBuilder(file, files)
            ? UnsupportedFormat.AspireAppHost
            : null;
    }

    /// <summary>
    /// Matches the directive that makes a file-based app an AppHost: the AppHost SDK, or the package that replaces it in
    /// Aspire 17.
    /// </summary>
    [GeneratedRegex(
        @"^[ \t]*#:(sdk[ \t]+Aspire\.AppHost\.Sdk|package[ \t]+Aspire\.Hosting\.AppHost)(@|\s|$)",
        RegexOptions.Multiline | RegexOptions.IgnoreCase
    )]
    private static partial Regex AppHostDirectiveRegex();

    private static UnsupportedFormat? RecognizeByReferences(ManifestFile project)
    {
        if (!ContainsText("Aspire") && !ContainsText("Amazon.CDK") && !ContainsText("Pulumi"))
        {
            return null;
        }

        try
        {
            using var reader = XmlReader.Create(new StringReader(project.Text), SafeXmlReaderSettings);
            while (reader.Read())
            {
                if (reader.NodeType == XmlNodeType.Element && RecognizeSdkOrPackageElement(reader) is { } format)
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

        bool ContainsText(string word) => project.Text.Contains(word, StringComparison.OrdinalIgnoreCase);
    }

    private static UnsupportedFormat? RecognizeSdkOrPackageElement(XmlReader element)
    {
        var sdk = element.LocalName switch
        {
            "Project" => element.GetAttribute("Sdk"),
            "Sdk" => element.GetAttribute("Name"),
            _ => null,
        };
        if (sdk?.Contains("Aspire.AppHost.Sdk", StringComparison.OrdinalIgnoreCase) == true)
        {
            return UnsupportedFormat.AspireAppHost;
        }

        var package = element.LocalName == "PackageReference" ? element.GetAttribute("Include") : null;
        if (package is null)
        {
            return null;
        }

        if (package.Equals("Aspire.Hosting.AppHost", StringComparison.OrdinalIgnoreCase))
        {
            return UnsupportedFormat.AspireAppHost;
        }

        if (package.StartsWith("Amazon.CDK", StringComparison.OrdinalIgnoreCase))
        {
            return UnsupportedFormat.Cdk;
        }

        var isPulumi =
            package.Equals("Pulumi", StringComparison.OrdinalIgnoreCase)
            || package.StartsWith("Pulumi.", StringComparison.OrdinalIgnoreCase);
        return isPulumi ? UnsupportedFormat.Pulumi : null;
    }

    /// <summary>Returns true for a library of extension methods, which references the same package as an AppHost.</summary>
    private static bool IsHostingLibrary(ManifestFile project, ScannedFiles files)
    {
        if (
            project.Text.Contains("Aspire.AppHost.Sdk", StringComparison.OrdinalIgnoreCase)
            || project.Text.Contains("<OutputType", StringComparison.Ordinal)
        )
        {
            return false;
        }

        var sources = files
            .GetPathsInFolder(project.Folder)
            .Where(path => path.EndsWith(".cs", StringComparison.OrdinalIgnoreCase))
            .ToList();
        return sources.Count > 0
            && !sources.Exists(path =>
                files.Open(path)?.Text.Contains("DistributedApplication.Create", StringComparison.Ordinal) == true
            );
    }

    /// <summary>Checks the program's source, because build files in parent folders can supply the package references.</summary>
    private static bool HasDistributedApplicationBuilder(ManifestFile project, ScannedFiles files) =>
        ((string[])["Program.cs", "AppHost.cs"]).Any(name =>
            files
                .Open(project.Folder.Length == 0 ? name : $"{project.Folder}/{name}")
                ?.Text.Contains("DistributedApplication.CreateBuilder", StringComparison.Ordinal) == true
        );
}
