using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>Chooses packages among those that lie on this machine.</summary>
internal static class PackageVersions
{
    /// <summary>What a reference asks for; any version where it names none, the newest ("*"), or none that is one.</summary>
    public static VersionRange ParseRange(string? text) =>
        text?.Trim() is { } written and not ("*" or "*-*") && VersionRange.TryParse(written, allowFloating: true, out var range)
            ? range
            : VersionRange.All;

    public static NuGetVersion? Parse(string text) => NuGetVersion.TryParse(text, out var version) ? version : null;

    /// <summary>
    /// The version to read out of those at hand: the lowest that satisfies the range, else the highest of the same major version,
    /// else none. Another major version may have another API.
    /// </summary>
    public static NuGetVersion? Choose(this VersionRange range, IEnumerable<NuGetVersion> available)
    {
        var readable = available.Where(v => range.MinVersion is null || v.Major == range.MinVersion.Major).Order().ToArray();
        return range.MinVersion is not { } min
            ? readable.LastOrDefault()
            : Array.Find(readable, v => range.Satisfies(v) && (!v.IsPrerelease || min.IsPrerelease)) ?? readable.LastOrDefault();
    }
}
