using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>Parses the versions of package references.</summary>
internal static class PackageVersions
{
    /// <summary>Parses a version range. Returns <see cref="VersionRange.All"/> for missing or invalid text and for "*".</summary>
    public static VersionRange ParseRange(string? text) =>
        text?.Trim() is { } written and not ("*" or "*-*") && VersionRange.TryParse(written, allowFloating: true, out var range)
            ? range
            : VersionRange.All;

    public static NuGetVersion? Parse(string text) => NuGetVersion.TryParse(text, out var version) ? version : null;

    /// <summary>
    /// Returns the inclusive lower bound, which a restore requests first. Returns null for a floating or open range, which the
    /// feed resolves. Using any other version would make the result depend on what other projects left on the machine.
    /// </summary>
    public static NuGetVersion? GetExactVersion(this VersionRange range) =>
        range is { IsFloating: false, IsMinInclusive: true } ? range.MinVersion : null;
}
