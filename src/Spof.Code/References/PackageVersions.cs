using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>Parses the versions of package references.</summary>
internal static class PackageVersions
{
    /// <summary>What a reference asks for; any version where it names none, the newest ("*"), or none that is one.</summary>
    public static VersionRange ParseRange(string? text) =>
        text?.Trim() is { } written and not ("*" or "*-*") && VersionRange.TryParse(written, allowFloating: true, out var range)
            ? range
            : VersionRange.All;

    public static NuGetVersion? Parse(string text) => NuGetVersion.TryParse(text, out var version) ? version : null;

    /// <summary>
    /// Returns the version that a restore asks for first: the inclusive lower bound. Null for a floating or open range, where the
    /// feed decides. No other version may be read, or the result would depend on what other projects left on the machine.
    /// </summary>
    public static NuGetVersion? GetExactVersion(this VersionRange range) =>
        range is { IsFloating: false, IsMinInclusive: true } ? range.MinVersion : null;
}
