using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>Parses the versions of package references.</summary>
internal static class PackageVersions
{
    /// <summary>Parses a version range. Returns <see cref="VersionRange.All"/> for missing or invalid text and for "*".</summary>
    public static VersionRange ParseRange(string? text) =>
        text?.Trim() is { } trimmed and not ("*" or "*-*") && VersionRange.TryParse(trimmed, allowFloating: true, out var range)
            ? range
            : VersionRange.All;

    public static NuGetVersion? Parse(string text) => NuGetVersion.TryParse(text, out var version) ? version : null;
}
