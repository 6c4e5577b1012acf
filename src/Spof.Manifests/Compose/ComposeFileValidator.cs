using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>Determines why a file that is named like a Compose file cannot be used as one.</summary>
internal static class ComposeFileValidator
{
    /// <summary>Returns the gap to report for the file, or null if it defines services or includes other files.</summary>
    public static Gap? Validate(ManifestFile file)
    {
        if (file.Yaml.Documents.FirstOrDefault() is not { } root)
        {
            return GetSyntaxErrorGap(file) ?? new Gap(file.Start, "Compose: the file is empty", GapKind.Error);
        }

        if (root is not YamlMapping)
        {
            return GetSyntaxErrorGap(file)
                ?? new Gap(root.At, "Compose: the file is not a mapping with 'services'", GapKind.Error);
        }

        if (root.Entries.FirstOrDefault(e => e.Key == "services") is { Key: not null } services)
        {
            return services.Value switch
            {
                YamlMapping { Entries.Count: > 0 } => null,
                YamlMapping or { IsNull: true } when root["include"] is null => new Gap(
                    services.KeyPosition,
                    "Compose: no service is defined",
                    GapKind.Error
                ),
                YamlMapping or { IsNull: true } => null,
                _ => new Gap(services.KeyPosition, "Compose: 'services' is not a mapping of names to services", GapKind.Error),
            };
        }

        return root["include"] is YamlSequence ? null : CreateMissingServicesGap(file, root);
    }

    private static Gap? GetSyntaxErrorGap(ManifestFile file)
    {
        if (file.Yaml.FirstFatalError is not { } syntaxError)
        {
            return null;
        }

        return TemplateMarkup.HasTemplateActionLine(file.Text)
            ? UnsupportedFormat.ComposeTemplate.CreateGap(file.Start, 1)
            : syntaxError.ToGap();
    }

    private static Gap CreateMissingServicesGap(ManifestFile file, YamlNode root)
    {
        if (GetSyntaxErrorGap(file) is { } syntaxErrorGap)
        {
            return syntaxErrorGap;
        }

        if (root.Entries.Count > 0 && root.Entries.All(e => e.Value["image"] is not null || e.Value["build"] is not null))
        {
            return new Gap(file.Start, "Compose: version 1 files (without 'services') are not read") { Deploys = "Compose" };
        }

        // The file either only adds volumes or networks to another file, or is a CI workflow that is named after Compose.
        return root.Entries.All(e => ComposeContentDetector.IsAllowedTopLevelKey(e.Key))
            ? new Gap(file.Start, "Compose: not used, because the file defines no services")
            : new Gap(file.Start, "Compose: not read, because the file is named like a Compose file but has no 'services'");
    }
}
