using System.Collections.Concurrent;
using System.Reflection;
using NuGet.Frameworks;
using NuGet.Versioning;
using Spof.Code.Packages;
using Spof.Code.Projects;

namespace Spof.Code.References;

/// <summary>Represents a direct or transitive dependency of a project on a package.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="Version">The requested version range.</param>
/// <param name="IsDirect">Whether the project file references the package directly.</param>
internal sealed record PackageRequest(string Id, VersionRange Version, bool IsDirect);

/// <summary>Identifies the local folder of a package.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="Path">The full path of the package folder.</param>
internal readonly record struct PackageFolder(string Id, string Path);

/// <summary>Represents the framework, package and assembly references of a project, excluding project references.</summary>
internal sealed record ResolvedReferences
{
    public ImmutableArray<MetadataReference> References { get; init; } = [];

    /// <summary>The IDs of all packages that the project references, directly or through a project reference.</summary>
    public ImmutableArray<string> ReferencedPackageIds { get; init; } = [];

    /// <summary>
    /// The requested major version of each package that was not found locally. The bundled library that replaces such a
    /// package may have a different version.
    /// </summary>
    public ImmutableArray<(string Id, int Major)> RequestedMajorVersions { get; init; } = [];

    /// <summary>The restored or else the requested version of each package whose version is known, ordered by ID.</summary>
    public IReadOnlyDictionary<string, Version> VersionsById { get; init; } = ImmutableDictionary<string, Version>.Empty;

    /// <summary>The packages that were found locally. Empty if the build supplied the references.</summary>
    public ImmutableArray<PackageFolder> Packages { get; init; } = [];

    /// <summary>The restored packages to which no project file leads, as after a reference was removed without a new restore.</summary>
    public ImmutableArray<string> UnrequestedPackageIds { get; init; } = [];

    /// <summary>The number of packages whose assemblies were found.</summary>
    public int ResolvedPackageCount { get; init; }

    /// <inheritdoc cref="LoadQuality.PackagesRestored"/>
    public ImmutableArray<string> PackagesRestored { get; init; } = [];

    /// <summary>The IDs of the packages that were not found and were replaced by libraries bundled with the tool.</summary>
    public ImmutableArray<string> PackagesStubbed { get; init; } = [];

    /// <summary>The IDs of the referenced packages that were not found and have no bundled replacement.</summary>
    public ImmutableArray<string> PackagesMissing { get; init; } = [];

    /// <summary>The IDs of all packages that were not found, including indirect and replaced ones.</summary>
    public ImmutableArray<string> AllMissingPackageIds { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];
}

/// <summary>
/// Resolves the framework and package references of a project. A package that is not restored is replaced by the
/// library that is bundled with the tool, if there is one. All projects share the metadata references.
/// </summary>
internal sealed class ReferenceResolver(ScanRoot root, FrameworkAssemblyLocator frameworks, RestoredPackages restoredPackages)
{
    private readonly ConcurrentDictionary<string, MetadataReference> _referencesByPath = new(ScanRoot.PathComparer);
    private readonly ConcurrentDictionary<string, Version?> _assemblyVersionsByPath = new(ScanRoot.PathComparer);

    /// <inheritdoc cref="CodeReaderOptions.IgnoredPackages"/>
    public IReadOnlyList<ProjectPackages> IgnoredPackages { get; init; } = [];

    /// <summary>Resolves the references of a project.</summary>
    /// <param name="project">The project.</param>
    /// <param name="referenced">The directly and indirectly referenced projects, whose packages flow to the project.</param>
    public ResolvedReferences Resolve(ProjectFile project, IReadOnlyList<ProjectFile> referenced)
    {
        if (project.CompilerReferences is { } compilerReferences)
        {
            return ResolveFromCompilerReferences(compilerReferences, project, referenced);
        }

        var gaps = new List<Gap>();
        var netCoreAssemblies = frameworks.GetAssemblyPaths(FrameworkAssemblyLocator.NetCoreFrameworkName, project.Framework);
        var aspNetCoreAssemblies = frameworks.GetAssemblyPaths(
            FrameworkAssemblyLocator.AspNetCoreFrameworkName,
            project.Framework
        );
        ReportFrameworkGaps(project, netCoreAssemblies, gaps);

        var assemblies = new AssemblySet(GetAssemblyVersion);
        assemblies.AddRange(netCoreAssemblies);
        if (project.UsesAspNetCore || referenced.Any(r => r.UsesAspNetCore))
        {
            assemblies.AddRange(aspNetCoreAssemblies);
        }

        var requests = GetPackageRequests(project, referenced);
        var ignoredIds = ProjectPackages.GetIds(IgnoredPackages, project.AssemblyName);
        var restore = restoredPackages.Get(project);
        if (restore.Gap is { } unreadable)
        {
            gaps.Add(unreadable);
        }

        var (reached, ignoredRequests) = FollowRequests(restore.Packages, requests, ignoredIds);
        var restored = ignoredIds.Count == 0 ? restore.Packages : reached;
        var foundIds = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var packages = new List<PackageFolder>();
        foreach (var (id, package) in restored)
        {
            foundIds.Add(id);
            assemblies.AddRange(package.Assemblies);
            if (package.Folder is { } folder)
            {
                packages.Add(new PackageFolder(id, folder));
            }
        }

        if (restored.Values.Any(package => package.UsesAspNetCore))
        {
            assemblies.AddRange(aspNetCoreAssemblies);
        }

        assemblies.AddRange(project.AssemblyReferences);
        var missing = requests
            .UnionBy(ignoredRequests, r => r.Id, StringComparer.OrdinalIgnoreCase)
            .OrderBy(r => r.Id, StringComparer.OrdinalIgnoreCase)
            .Where(r =>
                !foundIds.Contains(r.Id)
                && !TryResolveFromSharedFramework(r.Id, netCoreAssemblies, aspNetCoreAssemblies, assemblies)
            )
            .ToArray();

        // System.Data.SqlClient is part of .NET Framework, so those projects use it without a package reference.
        PackageRequest[] implicitRequests =
            project.Framework.Framework == FrameworkConstants.FrameworkIdentifiers.Net
                ? [new PackageRequest("System.Data.SqlClient", VersionRange.All, IsDirect: false)]
                : [];
        var libraries = BundledLibraries.FindFallbacks(missing.Concat(implicitRequests), foundIds.Contains);
        if (libraries.Count > 0)
        {
            // The types that the libraries extend (IServiceCollection, IHttpClientBuilder, IDistributedCache) are in ASP.NET
            // Core.
            AddExtensionsAssemblies(aspNetCoreAssemblies, assemblies);
            assemblies.AddMissing(libraries.SelectMany(l => l.Assemblies));
        }

        var idsWithFallback = libraries
            .Where(l => l.Version is not null)
            .Select(l => l.Id)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var missingIdsByHasFallback = missing.Select(r => r.Id).ToLookup(idsWithFallback.Contains);
        var privateOnly = project.Packages.Where(p => p.IsPrivate).Select(p => p.Id).ToHashSet(StringComparer.OrdinalIgnoreCase);

        // Only packages that a project references itself are listed as missing, not the dependencies of those packages.
        // Otherwise, installing a package without its dependencies would make the scan report more missing packages.
        var requested = requests.Select(r => r.Id).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var unresolvedIds = missingIdsByHasFallback[false]
            .Where(id => requested.Contains(id) && !privateOnly.Contains(id))
            .ToImmutableArray();
        ReportUnspecifiedVersions(project, unresolvedIds, gaps);
        var substitutedIds = referenced.Append(project).SelectMany(p => p.SubstitutedPackageIds);

        return new ResolvedReferences
        {
            References = [.. assemblies.Paths.Select(GetMetadataReference)],
            ReferencedPackageIds = [.. requests.Select(r => r.Id)],
            RequestedMajorVersions =
            [
                .. missing
                    .Where(r => r.Version.MinVersion is { Major: > 0 } or { Minor: > 0 })
                    .Select(r => (r.Id, r.Version.MinVersion!.Major)),
            ],
            VersionsById = GetVersions(requests, restored),
            Packages = [.. packages],
            UnrequestedPackageIds = [.. restored.Keys.Where(id => !reached.ContainsKey(id))],
            ResolvedPackageCount = foundIds.Count,
            PackagesRestored =
            [
                .. requests.Where(r => restored.ContainsKey(r.Id)).Select(r => $"{r.Id}/{restored[r.Id].Version}"),
            ],
            PackagesStubbed = [.. missingIdsByHasFallback[true]],
            PackagesMissing = unresolvedIds,
            AllMissingPackageIds = [.. missing.Select(r => r.Id), .. substitutedIds],
            Gaps = [.. gaps],
        };
    }

    /// <summary>Returns the restored packages to which the requests lead, and the ignored ones at which the search stops.</summary>
    private static (IReadOnlyDictionary<string, RestoredPackage> Kept, List<PackageRequest> Ignored) FollowRequests(
        IReadOnlyDictionary<string, RestoredPackage> restored,
        List<PackageRequest> requests,
        HashSet<string> ignoredIds
    )
    {
        var kept = new Dictionary<string, RestoredPackage>(StringComparer.OrdinalIgnoreCase);
        var ignored = new List<PackageRequest>();
        var pending = new Queue<PackageRequest>(requests);
        while (pending.TryDequeue(out var request))
        {
            if (ignoredIds.Contains(request.Id))
            {
                ignored.Add(request);
            }
            else if (restored.TryGetValue(request.Id, out var package) && kept.TryAdd(request.Id, package))
            {
                foreach (var (id, range) in package.Dependencies)
                {
                    pending.Enqueue(new(id, PackageVersions.ParseRange(range), IsDirect: false));
                }
            }
        }

        return (kept, ignored);
    }

    private static SortedDictionary<string, Version> GetVersions(
        List<PackageRequest> requests,
        IEnumerable<KeyValuePair<string, RestoredPackage>> restored
    )
    {
        var versions = new SortedDictionary<string, Version>(StringComparer.OrdinalIgnoreCase);
        foreach (var request in requests)
        {
            if (request.Version is { IsFloating: false, MinVersion: { } requested })
            {
                versions[request.Id] = requested.Version;
            }
        }

        foreach (var (id, package) in restored)
        {
            if (PackageVersions.Parse(package.Version) is { } selected)
            {
                versions[id] = selected.Version;
            }
        }

        return versions;
    }

    private void ReportFrameworkGaps(ProjectFile project, ImmutableArray<string> frameworkAssemblies, List<Gap> gaps)
    {
        if (frameworkAssemblies.IsEmpty)
        {
            gaps.Add(
                new Gap(
                    root.CreatePosition(project.Path),
                    "No .NET reference assemblies were found; the project is read without them.",
                    GapKind.Error
                )
            );
        }
        else if (project.Framework.Framework == FrameworkConstants.FrameworkIdentifiers.Net)
        {
            gaps.Add(
                new Gap(
                    root.CreatePosition(project.Path),
                    $"Reference assemblies of {project.Framework.GetShortFolderName()} are not used; the project is read against .NET.",
                    GapKind.Note
                )
            );
        }
    }

    private void ReportUnspecifiedVersions(ProjectFile project, ImmutableArray<string> missingPackageIds, List<Gap> gaps)
    {
        string[] idsWithoutVersion =
        [
            .. project
                .Packages.Where(p =>
                    string.IsNullOrWhiteSpace(p.Version)
                    && !p.IsMissingCentralVersion
                    && !p.IsPrivate
                    && !missingPackageIds.Contains(p.Id)
                )
                .Select(p => p.Id),
        ];
        if (idsWithoutVersion.Length > 0)
        {
            gaps.Add(
                new Gap(
                    root.CreatePosition(project.Path),
                    $"No scanned file specifies a version for {string.Join(", ", idsWithoutVersion)}; only a restore can choose one.",
                    GapKind.Note
                )
            );
        }
    }

    /// <summary>
    /// Uses the references that the build passes to the compiler. Outputs of referenced projects are skipped, because they may
    /// not exist yet and those projects are referenced as compilations.
    /// </summary>
    private ResolvedReferences ResolveFromCompilerReferences(
        ImmutableArray<string> paths,
        ProjectFile project,
        IReadOnlyList<ProjectFile> referenced
    )
    {
        var projects = referenced.Select(r => r.AssemblyName).ToHashSet(StringComparer.OrdinalIgnoreCase);
        string[] assemblies = [.. paths.Where(p => !projects.Contains(Path.GetFileNameWithoutExtension(p)) && File.Exists(p))];
        return new ResolvedReferences
        {
            References = [.. assemblies.Select(GetMetadataReference)],
            ReferencedPackageIds = [.. GetPackageRequests(project, referenced).Select(r => r.Id)],
            VersionsById = GetVersions(GetPackageRequests(project, referenced), restored: []),
            ResolvedPackageCount = assemblies.SelectMany(PackageFile.FindContainingPackage).DistinctBy(p => p.Path).Count(),
        };
    }

    /// <summary>Returns the packages of the project and the non-private packages of the projects that it references.</summary>
    private static List<PackageRequest> GetPackageRequests(ProjectFile project, IReadOnlyList<ProjectFile> referenced)
    {
        var requests = new Dictionary<string, PackageRequest>(StringComparer.OrdinalIgnoreCase);
        foreach (var package in project.Packages)
        {
            requests[package.Id] = new PackageRequest(package.Id, PackageVersions.ParseRange(package.Version), IsDirect: true);
        }

        foreach (var package in referenced.SelectMany(r => r.Packages).Where(p => !p.IsPrivate))
        {
            var range = PackageVersions.ParseRange(package.Version);
            if (!requests.TryGetValue(package.Id, out var existing))
            {
                requests.Add(package.Id, new PackageRequest(package.Id, range, IsDirect: false));
            }
            else if (
                !existing.IsDirect
                && range.MinVersion is { } min
                && (existing.Version.MinVersion is null || min.CompareTo(existing.Version.MinVersion) > 0)
            )
            {
                requests[package.Id] = existing with { Version = range };
            }
        }

        return [.. requests.Values.OrderBy(r => r.Id, StringComparer.OrdinalIgnoreCase)];
    }

    /// <summary>
    /// Returns true if .NET or ASP.NET Core contains the assembly of a missing package, and adds the ASP.NET Core assemblies if
    /// needed. Worker and console projects reference those assemblies as packages.
    /// </summary>
    private static bool TryResolveFromSharedFramework(
        string id,
        ImmutableArray<string> framework,
        ImmutableArray<string> aspNetCore,
        AssemblySet assemblies
    )
    {
        if (assemblies.Contains(id) || framework.Any(p => HasAssemblyName(p, id)))
        {
            return true;
        }

        if (!aspNetCore.Any(p => HasAssemblyName(p, id)))
        {
            return false;
        }

        if (id.StartsWith("Microsoft.Extensions.", StringComparison.OrdinalIgnoreCase))
        {
            AddExtensionsAssemblies(aspNetCore, assemblies);
        }
        else
        {
            assemblies.AddRange(aspNetCore);
        }

        return true;
    }

    /// <remarks>They replace older restored ones, because a call does not bind if its assembly needs a newer version of another.</remarks>
    private static void AddExtensionsAssemblies(ImmutableArray<string> aspNetCore, AssemblySet assemblies) =>
        assemblies.AddRange(
            aspNetCore.Where(p =>
                Path.GetFileName(p).StartsWith("Microsoft.Extensions.", StringComparison.OrdinalIgnoreCase)
                || HasAssemblyName(p, "System.Threading.RateLimiting")
            )
        );

    private static bool HasAssemblyName(string path, string assembly) =>
        Path.GetFileNameWithoutExtension(path.AsSpan()).Equals(assembly, StringComparison.OrdinalIgnoreCase);

    private MetadataReference GetMetadataReference(string path) => _referencesByPath.GetOrAdd(path, MetadataReferenceCache.Load);

    private Version? GetAssemblyVersion(string path) => _assemblyVersionsByPath.GetOrAdd(path, static p =>
        {
            try
            {
                return AssemblyName.GetAssemblyName(p).Version;
            }
            catch (Exception e) when (e is BadImageFormatException or IOException or UnauthorizedAccessException)
            {
                // A null version never replaces the version of a valid assembly.
                return null;
            }
        });

    /// <summary>Holds assembly paths by simple name. As in MSBuild, the higher version wins a name conflict.</summary>
    private sealed class AssemblySet(Func<string, Version?> getVersion)
    {
        private readonly SortedDictionary<string, string> _paths = new(StringComparer.OrdinalIgnoreCase);

        public IEnumerable<string> Paths => _paths.Values;

        public bool Contains(string name) => _paths.ContainsKey(name);

        public void AddRange(IEnumerable<string> paths)
        {
            foreach (var path in paths)
            {
                var name = Path.GetFileNameWithoutExtension(path);
                if (!_paths.TryGetValue(name, out var present) || (present != path && getVersion(path) > getVersion(present)))
                {
                    _paths[name] = path;
                }
            }
        }

        public void AddMissing(IEnumerable<string> paths)
        {
            foreach (var path in paths)
            {
                _paths.TryAdd(Path.GetFileNameWithoutExtension(path), path);
            }
        }
    }
}
