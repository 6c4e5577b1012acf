using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>Groups Compose files that are started together.</summary>
/// <remarks>
/// A folder's base file and its override, or the files listed in COMPOSE_FILE, form one group, together with the files in the
/// folder whose services they call. Every other file is a variant. A variant forms its own group if it is complete and is merged
/// over the base file otherwise. If it is still incomplete, it is skipped and reported as a gap.
/// </remarks>
internal sealed class ComposeFileGrouper(ManifestScanContext scanContext, IReadOnlySet<string> deployedFiles)
{
    private readonly ComposeCommandIndex _commands = new(scanContext.Files);
    private readonly HashSet<string> _consumedFiles = new(StringComparer.Ordinal);

    public List<ComposeGroup> CreateGroups(IReadOnlyList<ManifestFile> files)
    {
        var folders = files
            .Select(f => (File: f, Name: ComposeFileName.Parse(f.Name) ?? ComposeFileName.ParseNonstandardName(f.Name)))
            .GroupBy(f => f.File.Folder, StringComparer.Ordinal)
            .OrderBy(g => g.Key, StringComparer.Ordinal);
        var crossFolderGroups = files.Select(f => f.Folder).Distinct(StringComparer.Ordinal).Skip(1).Any()
            ? CreateCrossFolderGroups()
            : [];
        var groups = new List<ComposeGroup>();
        foreach (var folder in folders)
        {
            var ordered = folder.OrderBy(f => f.Name.Rank).ThenBy(f => f.File.Path, StringComparer.Ordinal).ToList();
            scanContext.RunIsolated(ordered[0].File.Start, "merging the Compose files of a folder", () =>
                AddGroupsForFolder(folder.Key, ordered, groups)
            );
        }

        // A file that another file includes or extends belongs to that file's project.
        groups.RemoveAll(g => _consumedFiles.Contains(g.Files[^1]) || _consumedFiles.Contains(g.Files[0]));
        return [.. crossFolderGroups, .. groups];
    }

    /// <summary>
    /// Creates groups for commands that merge files from several folders. The first file determines the project. Further commands
    /// for the same folder become variants.
    /// </summary>
    private List<ComposeGroup> CreateCrossFolderGroups()
    {
        var groups = new List<ComposeGroup>();
        foreach (var files in _commands.GetCrossFolderFileLists())
        {
            var folder = RepositoryPath.GetFolder(files[0]);
            var variant = groups.Exists(g => g.Folder == folder) ? RepositoryPath.GetFolder(files[^1]).Replace('/', '-') : null;
            var group = LoadGroup(folder, variant, files, reportGaps: false);
            if (!group.Document.GetIncompleteServices().Any() && !group.Document.GetUndefinedServices().Any())
            {
                groups.Add(LoadGroup(folder, variant, files, reportGaps: true));
                _consumedFiles.UnionWith(files);
            }
        }

        return groups;
    }

    private void AddGroupsForFolder(
        string folder,
        List<(ManifestFile File, ComposeFileName Name)> files,
        List<ComposeGroup> groups
    )
    {
        var configuredFiles = ReadComposeFileVariable(folder);
        var defaultFiles = files.Where(f => f.Name is { Variant: null, IsOverride: false }).Select(f => f.File);
        var basePath = configuredFiles.FirstOrDefault() ?? defaultFiles.FirstOrDefault()?.Path;
        foreach (var file in defaultFiles.Where(f => f.Path != basePath && !configuredFiles.Contains(f.Path)))
        {
            scanContext.AddGap(
                new Gap(file.Start, $"Compose: not used, because Compose prefers '{basePath}' in the same folder", GapKind.Note)
            );
        }

        var variantFiles = files.Where(f =>
            f.Name is { Variant: not null, IsOverride: false } && !configuredFiles.Contains(f.File.Path)
        );
        var fragments = variantFiles
            .Select(f => LoadFragment(folder, f.Name, [f.File.Path, .. FindOverrideFile(files, f.Name.Variant)]))
            .OrderBy(p => p.Name.Variant!.Length)
            .ThenBy(p => p.Files[0], StringComparer.Ordinal)
            .ToList();
        List<string> baseFiles = basePath is null ? [] : [basePath];
        if (basePath is not null)
        {
            // A command that names its file does not merge the override.
            var overrides = deployedFiles.Contains(basePath) ? [] : FindOverrideFile(files, variant: null);
            var startPaths = configuredFiles.Count > 0 ? configuredFiles : [basePath, .. overrides];
            var baseFragment = LoadFragment(folder, name: default, startPaths);
            var siblings = ExtractSiblings(baseFragment, fragments, isBase: true);
            groups.Add(
                LoadGroup(folder, variant: null, [.. baseFragment.Files, .. siblings.SelectMany(s => s.Files)], reportGaps: true)
            );
            baseFiles.AddRange(siblings.SelectMany(s => s.Files));
        }
        else
        {
            foreach (var path in FindOverrideFile(files, variant: null))
            {
                scanContext.AddGap(
                    new Gap(
                        new SourcePosition(path, 1),
                        "Compose: not used, because there is no readable file that it could override",
                        GapKind.Note
                    )
                );
            }

            baseFiles.AddRange(AddGroupsWithoutBaseFile(folder, fragments, groups));
        }

        foreach (var fragment in fragments.OrderBy(p => p.Files[0], StringComparer.Ordinal))
        {
            AddVariantGroup(folder, fragment, baseFiles, groups);
        }

        ReportOrphanedOverrides(files);
    }

    private void ReportOrphanedOverrides(List<(ManifestFile File, ComposeFileName Name)> files)
    {
        var variants = files.Where(f => !f.Name.IsOverride).Select(f => f.Name.Variant).ToHashSet();
        var orphans = files.Where(f => f.Name is { Variant: not null, IsOverride: true } && !variants.Contains(f.Name.Variant));
        foreach (var (file, name) in orphans)
        {
            scanContext.AddGap(
                new Gap(
                    file.Start,
                    $"Compose: not used, because there is no variant '{name.Variant}' that it could override",
                    GapKind.Note
                )
            );
        }
    }

    /// <summary>
    /// Adds the groups of a folder that has no default Compose file. The main group starts with the first file that is started
    /// together with other files, or whose services every other complete file redefines in part.
    /// </summary>
    /// <returns>The files of the main group, or an empty list if there is no main group.</returns>
    private IReadOnlyList<string> AddGroupsWithoutBaseFile(
        string folder,
        List<ComposeFragment> fragments,
        List<ComposeGroup> groups
    )
    {
        IReadOnlyList<string> mainFiles = [];
        foreach (var candidate in fragments.Where(p => p.IsComplete).ToList())
        {
            if (!fragments.Contains(candidate))
            {
                continue;
            }

            var siblings = ExtractSiblings(candidate, fragments, isBase: false);
            var hasOnlyAlternatives =
                ComposeFileName.Parse(RepositoryPath.GetFileName(candidate.Files[0])) is null
                && fragments.TrueForAll(p => p == candidate || p.IsAlternativeOf(candidate) || !p.IsComplete);
            if (siblings.Count == 0 && (!hasOnlyAlternatives || mainFiles.Count > 0))
            {
                continue;
            }

            fragments.Remove(candidate);
            string[] files = [.. candidate.Files, .. siblings.SelectMany(s => s.Files)];
            groups.Add(LoadGroup(folder, mainFiles.Count == 0 ? null : candidate.Name.Variant, files, reportGaps: true));
            mainFiles = mainFiles.Count == 0 ? files : mainFiles;
        }

        return mainFiles;
    }

    /// <summary>Finds the fragments that are started together with the given one, and removes them from the list.</summary>
    private List<ComposeFragment> ExtractSiblings(ComposeFragment mainFragment, List<ComposeFragment> fragments, bool isBase)
    {
        var siblings = ComposeSiblingFinder.FindSiblings(
            mainFragment,
            [.. fragments.Where(p => p.IsComplete && p != mainFragment)],
            isBase,
            _commands
        );
        fragments.RemoveAll(siblings.Contains);
        return siblings;
    }

    private ComposeFragment LoadFragment(string folder, ComposeFileName name, IReadOnlyList<string> paths) =>
        new(name, paths, LoadGroup(folder, name.Variant, paths, reportGaps: false).Document);

    /// <summary>Returns the files listed in COMPOSE_FILE, or an empty list if it is unset or lists a missing file.</summary>
    private List<string> ReadComposeFileVariable(string folder)
    {
        var variables = new ComposeVariables(scanContext);
        variables.LoadProjectVariables(folder);
        if (variables.Find("COMPOSE_FILE", folder) is not { IsKnown: true, Text: { Length: > 0 } text })
        {
            return [];
        }

        var paths = text.Split([':', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(p => scanContext.Files.Resolve(folder, p))
            .ToList();
        return paths.TrueForAll(p => p is not null && scanContext.Files.Contains(p)) ? [.. paths.OfType<string>()] : [];
    }

    private void AddVariantGroup(string folder, ComposeFragment fragment, List<string> baseFiles, List<ComposeGroup> groups)
    {
        var variant = fragment.Name.Variant;
        var location = new SourcePosition(fragment.Files[0], 1);
        var standalone = LoadGroup(
            folder,
            variant,
            _commands.FindFileListEndingWith(fragment.Files[0]) ?? fragment.Files,
            reportGaps: false
        );
        if (!standalone.Document.GetIncompleteServices().Any() && !standalone.Document.GetUndefinedServices().Any())
        {
            groups.Add(LoadGroup(folder, variant, standalone.Files, reportGaps: true));
            return;
        }

        if (baseFiles.Count == 0)
        {
            scanContext.AddGap(
                new Gap(
                    location,
                    $"Compose: not used; {DescribeMissingService(standalone.Document)}, and the folder has no readable base file",
                    GapKind.Note
                )
            );
            return;
        }

        var merged = LoadGroup(folder, variant, [.. baseFiles, .. fragment.Files], reportGaps: false);
        if (merged.Document.GetIncompleteServices().Any() || merged.Document.GetUndefinedServices().Any())
        {
            scanContext.AddGap(
                new Gap(
                    location,
                    $"Compose: not used; merged with '{baseFiles[0]}', {DescribeMissingService(merged.Document)}",
                    GapKind.Note
                )
            );
            return;
        }

        groups.Add(LoadGroup(folder, variant, merged.Files, reportGaps: true));
    }

    private ComposeGroup LoadGroup(string folder, string? variant, IReadOnlyList<string> paths, bool reportGaps)
    {
        var variables = new ComposeVariables(scanContext);
        var loader = new ComposeLoader(scanContext, variables, reportGaps ? scanContext.AddGap : _ => { });
        var document = loader.Load(paths);
        if (reportGaps)
        {
            _consumedFiles.UnionWith(loader.ReferencedFiles);
        }

        return new ComposeGroup(folder, variant, paths, document) { Variables = variables };
    }

    private static IReadOnlyList<string> FindOverrideFile(
        List<(ManifestFile File, ComposeFileName Name)> files,
        string? variant
    ) => [.. files.Where(f => f.Name.IsOverride && f.Name.Variant == variant).Select(f => f.File.Path).Take(1)];

    private static string DescribeMissingService(ComposeDocument document)
    {
        var incomplete = document.GetIncompleteServices().ToList();
        return incomplete.Count > 0
            ? $"service '{incomplete[0]}' has neither image nor build"
            : $"service '{document.GetUndefinedServices().First()}' is required but not defined";
    }
}
