using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Containers;
using Spof.Shared;

namespace Spof.Manifests.Clouds;

/// <summary>Provides built-in models of well-known modules from the public Terraform and Bicep registries.</summary>
internal static partial class PublicModuleCatalog
{
    private static readonly Lazy<HclBlock> TerraformModules = new(() => ResourceCatalog.ParseEmbeddedFiles("modules.hcl"));

    private static readonly Lazy<List<(string[] Names, ArmTemplate Template)>> BicepModules = new(() =>
        [
            .. ResourceCatalog
                .ReadEmbeddedFile("modules.avm")
                .Split("// module ")
                .Skip(1)
                .Select(part => part.Split('\n', 2))
                .Select(part => (part[0].Trim().Split(' '), new BicepParser(part[1], null).ReadFile())),
        ]
    );

    /// <summary>Returns the model of the module with the specified source, or null if there is none.</summary>
    public static HclBlock? FindTerraformModule(string source) =>
        TerraformModules.Value.Blocks.Find(module => MatchesAnyPattern(GetHostPrefixRegex().Replace(source, ""), module.Labels));

    /// <inheritdoc cref="FindTerraformModule"/>
    public static ArmTemplate? FindBicepModule(string source) =>
        source.Split(':') is ["br/public", var name, _]
            ? BicepModules.Value.Find(module => MatchesAnyPattern(name, module.Names)).Template
            : null;

    /// <summary>Formats a module source for display, without its host, credentials, query string and download folder.</summary>
    public static string FormatSource(string source)
    {
        var path = Redaction.RedactText(GetHostPrefixRegex().Replace(source, "").Split('?')[0]);
        if (!GetDownloadUrlRegex().IsMatch(source))
        {
            return path;
        }

        // Package servers accept an access token as a folder of the URL.
        var package = path.Split("//")[0].TrimEnd('/');
        return RepositoryPath.GetFileName(package) + path[package.Length..];
    }

    private static bool MatchesAnyPattern(string name, IEnumerable<string> patterns) =>
        patterns.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name));

    [GeneratedRegex(@"^(.*@|.*://)?(\w[\w-]*\.[\w.-]+[/:])?")]
    private static partial Regex GetHostPrefixRegex();

    [GeneratedRegex(@"^(?!git::)(\w+::)?https?://(?!raw\.githubusercontent\.com/)", RegexOptions.IgnoreCase)]
    private static partial Regex GetDownloadUrlRegex();
}
