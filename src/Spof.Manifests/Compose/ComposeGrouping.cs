using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>Groups Compose files that are started together.</summary>
/// <remarks>
/// A folder's base file and its override, or the files listed in COMPOSE_FILE, form one group, together with the files in the
/// folder whose services they call. Every other file is a variant. A variant forms its own group if it is complete and is merged
/// over the base file otherwise. If it is still incomplete, it is skipped and reported as a gap.
/// </remarks>
internal sealed class ComposeGrouping(ManifestReading reading)
{
    private readonly ComposeCommands _commands = new(reading.Files);
    private readonly HashSet<string> _consumed = new(StringComparer.Ordinal);

    public List<ComposeGroup> Groups(IReadOnlyList<ManifestFile> files)
    {
        var folders = files
            .Select(f => (File: f, Name: ComposeFileName.Parse(f.Name) ?? ComposeFileName.OfContent(f.Name)))
            .GroupBy(f => f.File.Folder, StringComparer.Ordinal)
            .OrderBy(g => g.Key, StringComparer.Ordinal);
        var across = files.Select(f => f.Folder).Distinct(StringComparer.Ordinal).Skip(1).Any() ? AcrossFolders() : [];
        var groups = new List<ComposeGroup>();
        foreach (var folder in folders)
        {
            var ordered = folder.OrderBy(f => f.Name.Rank).ThenBy(f => f.File.Path, StringComparer.Ordinal).ToList();
            reading.Isolate(ordered[0].File.Start, "merging the Compose files of a folder", () =>
                Folder(folder.Key, ordered, groups)
            );
        }

        // A file that another file includes or extends belongs to that file's project.
        groups.RemoveAll(g => _consumed.Contains(g.Files[^1]) || _consumed.Contains(g.Files[0]));
        return [.. across, .. groups];
    }

    /// <summary>
    /// Creates groups for commands that merge files from several folders. The first file determines the project. Further commands
    /// for the same folder become variants.
    /// </summary>
    private List<ComposeGroup> AcrossFolders()
    {
        var groups = new List<ComposeGroup>();
        foreach (var files in _commands.AcrossFolders())
        {
            var folder = RootedPath.Folder(files[0]);
            var variant = groups.Exists(g => g.Folder == folder) ? RootedPath.Folder(files[^1]).Replace('/', '-') : null;
            var group = Load(folder, variant, files, report: false);
            if (!group.Document.Incomplete().Any() && !group.Document.Undefined().Any())
            {
                groups.Add(Load(folder, variant, files, report: true));
                _consumed.UnionWith(files);
            }
        }

        return groups;
    }

    private void Folder(string folder, List<(ManifestFile File, ComposeFileName Name)> files, List<ComposeGroup> groups)
    {
        var stated = StatedFiles(folder);
        var basePath = stated.FirstOrDefault()
            ?? files.Where(f => f.Name is { Variant: null, IsOverride: false }).Select(f => f.File.Path).FirstOrDefault();
        foreach (
            var (file, _) in files.Where(f =>
                f.Name is { Variant: null, IsOverride: false } && f.File.Path != basePath && !stated.Contains(f.File.Path)
            )
        )
        {
            reading.AddGap(
                new Gap(file.Start, $"Compose: not used, because Compose prefers '{basePath}' in the same folder", GapKind.Note)
            );
        }

        var pieces = files
            .Where(f => f.Name is { Variant: not null, IsOverride: false } && !stated.Contains(f.File.Path))
            .Select(f => Piece(folder, f.Name, [f.File.Path, .. Override(files, f.Name.Variant)]))
            .OrderBy(p => p.Name.Variant!.Length)
            .ThenBy(p => p.Files[0], StringComparer.Ordinal)
            .ToList();
        List<string> below = basePath is null ? [] : [basePath];
        if (basePath is not null)
        {
            var start = Piece(folder, default, stated.Count > 0 ? stated : [basePath, .. Override(files, null)]);
            var siblings = Take(start, pieces, isBase: true);
            groups.Add(Load(folder, null, [.. start.Files, .. siblings.SelectMany(s => s.Files)], report: true));
            below.AddRange(siblings.SelectMany(s => s.Files));
        }
        else
        {
            foreach (var path in Override(files, null))
            {
                reading.AddGap(
                    new Gap(
                        new SourcePosition(path, 1),
                        "Compose: not used, because there is no readable file that it could override",
                        GapKind.Note
                    )
                );
            }

            below.AddRange(Main(folder, pieces, groups));
        }

        foreach (var piece in pieces.OrderBy(p => p.Files[0], StringComparer.Ordinal))
        {
            Variant(folder, piece, below, groups);
        }

        ReportOrphanedOverrides(files);
    }

    private void ReportOrphanedOverrides(List<(ManifestFile File, ComposeFileName Name)> files)
    {
        var variants = files.Where(f => !f.Name.IsOverride).Select(f => f.Name.Variant).ToHashSet();
        var orphans = files.Where(f => f.Name is { Variant: not null, IsOverride: true } && !variants.Contains(f.Name.Variant));
        foreach (var (file, name) in orphans)
        {
            reading.AddGap(
                new Gap(
                    file.Start,
                    $"Compose: not used, because there is no variant '{name.Variant}' that it could override",
                    GapKind.Note
                )
            );
        }
    }

    /// <summary>
    /// Adds the groups of a folder that has no default Compose file. The main group is the first file that has related files, or
    /// for which all other files are alternatives.
    /// </summary>
    /// <returns>The files of the main group, or an empty list if there is no main group.</returns>
    private IReadOnlyList<string> Main(string folder, List<ComposePiece> pieces, List<ComposeGroup> groups)
    {
        IReadOnlyList<string> main = [];
        foreach (var start in pieces.Where(p => p.IsComplete).ToList())
        {
            if (!pieces.Contains(start))
            {
                continue;
            }

            var siblings = Take(start, pieces, isBase: false);
            var isAlone =
                ComposeFileName.Parse(RootedPath.FileName(start.Files[0])) is null
                && pieces.TrueForAll(p => p == start || p.IsAlternativeOf(start) || !p.IsComplete);
            if (siblings.Count == 0 && (!isAlone || main.Count > 0))
            {
                continue;
            }

            pieces.Remove(start);
            string[] files = [.. start.Files, .. siblings.SelectMany(s => s.Files)];
            groups.Add(Load(folder, main.Count == 0 ? null : start.Name.Variant, files, report: true));
            main = main.Count == 0 ? files : main;
        }

        return main;
    }

    private List<ComposePiece> Take(ComposePiece start, List<ComposePiece> pieces, bool isBase)
    {
        var siblings = ComposeSiblings.FilesReadTogether(
            start,
            [.. pieces.Where(p => p.IsComplete && p != start)],
            isBase,
            _commands
        );
        pieces.RemoveAll(siblings.Contains);
        return siblings;
    }

    private ComposePiece Piece(string folder, ComposeFileName name, IReadOnlyList<string> paths) =>
        new(name, paths, Load(folder, name.Variant, paths, report: false).Document);

    /// <summary>Returns the files listed in COMPOSE_FILE, or an empty list if it is unset or lists a missing file.</summary>
    private List<string> StatedFiles(string folder)
    {
        var variables = new ComposeVariables(reading);
        variables.SetProject(folder);
        if (variables.Find("COMPOSE_FILE", folder) is not { IsKnown: true, Text: { Length: > 0 } text })
        {
            return [];
        }

        var paths = text.Split([':', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(p => RootedPath.Resolve(folder, p))
            .ToList();
        return paths.TrueForAll(p => p is not null && reading.Files.Contains(p)) ? [.. paths.OfType<string>()] : [];
    }

    private void Variant(string folder, ComposePiece piece, List<string> below, List<ComposeGroup> groups)
    {
        var variant = piece.Name.Variant;
        var at = new SourcePosition(piece.Files[0], 1);
        var alone = Load(folder, variant, _commands.EndingIn(piece.Files[0]) ?? piece.Files, report: false);
        if (!alone.Document.Incomplete().Any() && !alone.Document.Undefined().Any())
        {
            groups.Add(Load(folder, variant, alone.Files, report: true));
            return;
        }

        if (below.Count == 0)
        {
            reading.AddGap(
                new Gap(
                    at,
                    $"Compose: not used; {Missing(alone.Document)}, and the folder has no readable base file",
                    GapKind.Note
                )
            );
            return;
        }

        var together = Load(folder, variant, [.. below, .. piece.Files], report: false);
        if (together.Document.Incomplete().Any() || together.Document.Undefined().Any())
        {
            reading.AddGap(
                new Gap(at, $"Compose: not used; merged with '{below[0]}', {Missing(together.Document)}", GapKind.Note)
            );
            return;
        }

        groups.Add(Load(folder, variant, together.Files, report: true));
    }

    private ComposeGroup Load(string folder, string? variant, IReadOnlyList<string> paths, bool report)
    {
        var variables = new ComposeVariables(reading);
        var loader = new ComposeLoader(reading, variables, report ? reading.AddGap : _ => { });
        var document = loader.Load(paths);
        if (report)
        {
            _consumed.UnionWith(loader.Consumed);
        }

        return new ComposeGroup(folder, variant, paths, document) { Variables = variables };
    }

    private static IReadOnlyList<string> Override(List<(ManifestFile File, ComposeFileName Name)> files, string? variant) =>
        [.. files.Where(f => f.Name.IsOverride && f.Name.Variant == variant).Select(f => f.File.Path).Take(1)];

    private static string Missing(ComposeDocument document)
    {
        var incomplete = document.Incomplete().ToList();
        return incomplete.Count > 0
            ? $"service '{incomplete[0]}' has neither image nor build"
            : $"service '{document.Undefined().First()}' is required but not defined";
    }
}
