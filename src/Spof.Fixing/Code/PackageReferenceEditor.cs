using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using NuGet.Versioning;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Files;

namespace Spof.Fixing.Code;

/// <summary>Adds a package reference to a project file and, with central package management, its version.</summary>
/// <param name="root">The scanned root.</param>
/// <param name="project">The project.</param>
/// <param name="readText">Returns the text of a file by its path relative to the scanned folder, or null.</param>
internal sealed partial class PackageReferenceEditor(ScanRoot root, ProjectFile project, Func<string, string?> readText)
{
    private const int OldestSupportedMajorVersion = 8;
    private const string PostgresCache = "Microsoft.Extensions.Caching.Postgres";

    /// <summary>The dependencies in the manifests of the packages that the fixes add.</summary>
    private static readonly (string Package, string Id, string MinVersion, int SinceDotNet)[] PackageDependencies =
    [
        ("DistributedLock.Postgres", "Npgsql", "8.0.6", 8),
        (PostgresCache, "Npgsql", "8.0.7", 8),
        (PostgresCache, "Npgsql", "9.0.3", 9),
        (PostgresCache, "Npgsql", "10.0.2", 10),
        (PostgresCache, "Npgsql.EntityFrameworkCore.PostgreSQL", "8.0.0", 8),
        (PostgresCache, "Npgsql.EntityFrameworkCore.PostgreSQL", "9.0.0", 9),
        (PostgresCache, "Npgsql.EntityFrameworkCore.PostgreSQL", "10.0.0", 10),
        (PostgresCache, "Microsoft.Extensions.Options", "10.0.5", 8),
        (PostgresCache, "Microsoft.Extensions.Caching.Abstractions", "10.0.5", 8),
        ("Microsoft.AspNetCore.DataProtection.StackExchangeRedis", "StackExchange.Redis", "2.7.27", 8),
        ("Microsoft.AspNetCore.SignalR.StackExchangeRedis", "StackExchange.Redis", "2.7.27", 8),
        ("Microsoft.Extensions.Caching.StackExchangeRedis", "StackExchange.Redis", "2.7.27", 8),
    ];

    /// <summary>Returns the changes; none if the project has the package, or if the package does not support its framework.</summary>
    /// <param name="id">The package.</param>
    /// <param name="existing">The references of all projects. None may be older than the package requires, or the restore fails.</param>
    public ImmutableArray<FileChange> Add(string id, IEnumerable<PackageReference> existing)
    {
        var isSupported =
            project is { Framework.Version.Major: >= OldestSupportedMajorVersion, UnselectedFrameworks.IsEmpty: true };
        var isReferenced = project.Packages.Any(package => package.Id.Equals(id, StringComparison.OrdinalIgnoreCase));
        if (
            !isSupported
            || isReferenced
            || existing.Any(package => IsDowngrade(id, package))
            || ChooseVersion(id) is not { } version
        )
        {
            return [];
        }

        var projectPath = root.GetRelativePath(project.Path);
        var versionAttribute = $" Version=\"{version}\"";
        FileChange?[] changes = FindCentralFile(projectPath) is { } central
            ? [AddItem(projectPath, "PackageReference", id, ""), AddItem(central, "PackageVersion", id, versionAttribute)]
            : [AddItem(projectPath, "PackageReference", id, versionAttribute)];
        return changes.Contains(null) ? [] : FileChange.Combine(changes.OfType<FileChange>());
    }

    /// <summary>Matches an item group without a condition whose tags are on their own lines.</summary>
    [GeneratedRegex(@"^[ \t]*<ItemGroup( Label=""[^""]*"")?>\r?\n(?<items>(?:.*\n)*?)[ \t]*</ItemGroup>", RegexOptions.Multiline)]
    private static partial Regex GetItemGroupRegex();

    [GeneratedRegex(@"<ManagePackageVersionsCentrally>\s*false", RegexOptions.IgnoreCase)]
    private static partial Regex GetCentralManagementOffRegex();

    private bool IsDowngrade(string id, PackageReference existing) =>
        NuGetVersion.TryParse(existing.Version, out var used)
        && PackageDependencies.Any(dependency =>
            (dependency.Package, dependency.Id) == (id, existing.Id)
            && dependency.SinceDotNet <= project.Framework.Version.Major
            && used < NuGetVersion.Parse(dependency.MinVersion)
        );

    private static string? InsertItem(string text, string itemType, string id, string attributes)
    {
        if (Regex.IsMatch(text, $@"<{itemType} +Include=""{Regex.Escape(id)}""", RegexOptions.IgnoreCase))
        {
            return text;
        }

        var newLine = text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        var item = $"<{itemType} Include=\"{id}\"{attributes} />{newLine}";
        foreach (var items in GetItemGroupRegex().Matches(text).Select(group => group.Groups["items"]))
        {
            var siblings = Regex.Matches(
                items.Value,
                $@"^(?<indent>[ \t]*)<{itemType} +Include=""(?<id>[^""]*)""",
                RegexOptions.Multiline
            );
            if (siblings.Count > 0)
            {
                var next = siblings.FirstOrDefault(other =>
                    StringComparer.OrdinalIgnoreCase.Compare(other.Groups["id"].Value, id) > 0
                );
                return text.Insert(items.Index + (next?.Index ?? items.Length), siblings[0].Groups["indent"].Value + item);
            }
        }

        var end = text.LastIndexOf("</Project>", StringComparison.Ordinal);
        return end < 0 ? null : text.Insert(end, $"  <ItemGroup>{newLine}    {item}  </ItemGroup>{newLine}{newLine}");
    }

    /// <summary>
    /// Returns the version that the tool was tested with. A package that is released with .NET must have the major version of the
    /// project's framework instead, because a later one does not support that framework or upgrades its libraries.
    /// </summary>
    private string? ChooseVersion(string id)
    {
        var tested = BundledLibraries.FindLatestVersion(id);

        var major = project.Framework.Version.Major;
        return tested?.Major >= OldestSupportedMajorVersion && tested.Major != major
            ? $"{major}.0.0"
            : tested?.ToNormalizedString();
    }

    /// <summary>Returns the file that manages the package versions of the project; null if it states them itself.</summary>
    private string? FindCentralFile(string projectPath)
    {
        if (root.FindFileAbove("Directory.Packages.props", project.Directory) is not { } file)
        {
            return null;
        }

        var path = root.GetRelativePath(file);
        var texts = readText(path) + readText(projectPath);
        return texts.Contains("<PackageVersion ", StringComparison.Ordinal) && !GetCentralManagementOffRegex().IsMatch(texts)
            ? path
            : null;
    }

    private FileChange? AddItem(string path, string itemType, string id, string attributes) =>
        FileChange.Create(path, readText(path), text => InsertItem(text, itemType, id, attributes));
}
