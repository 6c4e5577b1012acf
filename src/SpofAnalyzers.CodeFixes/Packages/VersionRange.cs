namespace SpofAnalyzers.CodeFixes;

/// <summary>A version or a version range of NuGet, such as <c>8.0.1</c>, <c>8.*</c> or <c>[8.0.0, 9.0.0)</c>.</summary>
/// <remarks>The compiler cannot load the library of NuGet. Prereleases of one version count as equal.</remarks>
/// <param name="Text">The range as written; empty if it is not known.</param>
internal sealed record VersionRange(string Text)
{
    /// <summary>Stands for the latest version, which NuGet selects for a <c>*</c>.</summary>
    private const string Latest = "9999";

    /// <summary>The lower bound as written.</summary>
    public string LowestText => Bounds[0];

    /// <summary>The version that NuGet selects if nothing else requests the package; null if it is not known.</summary>
    public Version? Lowest => Parse(LowestText);

    private string[] Bounds => [.. Text.Trim(' ', '[', ']', '(', ')').Split(',').Select(bound => bound.Trim())];

    /// <summary>Returns a version that compares as in NuGet, by a revision of 0 for a prerelease; null for other text.</summary>
    public static Version? Parse(string text)
    {
        var parts = text.Split('+')[0].Split('-');
        var numbers = (parts[0].Replace("*", Latest) + ".0.0").Split('.').Take(3);
        var isPrerelease = parts.Length > 1;
        var revision = isPrerelease ? 0 : 1;
        return Version.TryParse($"{string.Join(".", numbers)}.{revision}", out var version) ? version : null;
    }

    /// <summary>Returns true if <see cref="Lowest"/> and another version are known, and the first is earlier.</summary>
    public bool IsBelow(string version) => Lowest is { } lowest && lowest < Parse(version);

    /// <summary>Returns true if the range has an upper bound that excludes a version.</summary>
    public bool EndsBefore(string version) =>
        Text.TrimEnd().LastOrDefault() is var end and (']' or ')')
        && Parse(Bounds.Last()) is { } bound
        && (end == ']' ? bound < Parse(version) : bound <= Parse(version));
}
