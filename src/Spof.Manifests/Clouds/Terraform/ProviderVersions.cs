using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Reads which versions of a provider, such as <c>azurerm</c>, Terraform may use.</summary>
internal static class ProviderVersions
{
    /// <summary>Returns the version in the lock file of a root module; null if there is none.</summary>
    public static Version? FindLocked(ScannedFiles files, string folder, string provider)
    {
        if (files.Open(RepositoryPath.Join(folder, ".terraform.lock.hcl")) is not { } file)
        {
            return null;
        }

        var entry = new HclParser(file.Text, file.Start)
            .ReadFile()
            .GetBlocks("provider")
            .FirstOrDefault(block => block.Name.EndsWith("/" + provider, StringComparison.Ordinal));
        return Parse(entry?.GetConstantText("version") ?? "");
    }

    /// <summary>Returns the lower bounds among the constraints in the <c>required_providers</c> of a module.</summary>
    public static IEnumerable<Version?> FindLowerBounds(HclBlock module, string provider) =>
        from settings in module.GetBlocks("terraform")
        from required in settings.GetBlocks("required_providers")
        let requirement = required.Attributes.GetValueOrDefault(provider)?.Value
        let version = requirement is ObjectExpression fields ? fields["version"]?.Value : requirement
        from constraint in (version as LiteralExpression)?.Value.Text?.Split(',') ?? []
        select Parse(constraint.Trim('~', '>', '=', ' '));

    /// <summary>Returns null for an upper bound or an exclusion. Missing parts are zero.</summary>
    private static Version? Parse(string text) =>
        NuGet.Versioning.NuGetVersion.TryParse(text, out var version) ? version.Version : null;
}
