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

    /// <summary>
    /// Returns the inclusive lower bound of a range, which is the version that NuGet restore tries first. Returns null for a
    /// floating range or one without such a bound, because only the feed can resolve those. Choosing some other installed
    /// version would make the scan result depend on the contents of this machine's package folder.
    /// </summary>
    public static NuGetVersion? GetExactVersion(this VersionRange range) =>
        range is { IsFloating: false, IsMinInclusive: true } ? range.MinVersion : null;
}
