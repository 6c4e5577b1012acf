using Microsoft.CodeAnalysis;
using Spof.Code;
using Spof.Files;
using SpofAnalyzers.CodeFixes;

namespace Spof.Fixing.Code;

/// <summary>Runs the code fixes of the analyzer package on one version of the projects, which it loads once. It writes no files.</summary>
/// <param name="options">The options of the scan. Its <see cref="CodeReaderOptions.Compilations"/> avoids repeated work.</param>
/// <param name="readText">Returns the text of a file by its path relative to the scanned folder, or null.</param>
internal sealed class CodeFixer(CodeReaderOptions options, Func<string, string?> readText)
{
    private readonly ScanRoot _root = new(options.RootPath, options.FolderPath);
    private readonly Dictionary<(CodeFindingKey Key, Proposal? Earlier), Proposal?> _proposals = [];
    private RuleFindingLocator? _locator;
    private ScannedPackageGraphs? _packages;
    private CodeFixWorkspace? _workspace;

    /// <summary>Returns true if a rule has a code fix.</summary>
    public static bool HasFix(string? ruleId) => CodeFixCatalog.Find(ruleId) is not null;

    /// <summary>
    /// Returns the edit that fixes some findings, with the package references that it needs. Returns null if there is none, or if
    /// their edits cannot be combined.
    /// </summary>
    /// <param name="keys">The findings.</param>
    /// <param name="earlier">The findings whose edits come first. The new edit reuses their helper classes.</param>
    /// <param name="cancellationToken">Cancels the code fixes.</param>
    public async Task<ProposedEdit?> ProposeAsync(
        IReadOnlyList<CodeFindingKey> keys,
        IReadOnlyList<CodeFindingKey> earlier,
        CancellationToken cancellationToken
    )
    {
        var proposals = new List<Proposal>();
        foreach (var key in earlier.Concat(keys))
        {
            var last = proposals.LastOrDefault();
            if (!_proposals.TryGetValue((key, last), out var next))
            {
                next = _proposals[(key, last)] = await CreateProposalAsync(key, last, cancellationToken);
            }

            if (next is null)
            {
                return null;
            }

            proposals.Add(next);
        }

        return Combine(proposals[earlier.Count..].ConvertAll(proposal => proposal.Edit));
    }

    /// <summary>Returns consecutive edits as one; null if one description does not fit them all.</summary>
    private static ProposedEdit? Combine(List<ProposedEdit> edits)
    {
        if (edits is [var only])
        {
            return only;
        }

        var areAlike = edits.DistinctBy(edit => (edit.Summary, edit.Caution, edit.UnsafeReason)).Count() == 1;
        return areAlike && edits.TrueForAll(edit => !edit.BulkFixOf.IsEmpty)
            ? edits[0] with
            {
                Changes = FileChange.Combine(edits.SelectMany(edit => edit.Changes)),
                ObjectNames = [.. edits.SelectMany(edit => edit.ObjectNames).Distinct()],
                BulkFixOf = [.. edits.SelectMany(edit => edit.BulkFixOf)],
            }
            : null;
    }

    private async Task<Proposal?> CreateProposalAsync(CodeFindingKey key, Proposal? earlier, CancellationToken cancellationToken)
    {
        if (CodeFixCatalog.Find(key.RuleId) is not { } entry)
        {
            return null;
        }

        if (_locator is null || _packages is null)
        {
            var run = new CodeAnalysisRun(_root, options, progress: null, cancellationToken);
            _locator = await run.LoadForFixesAsync();
            _packages = new(run.Projects, _root, readText);
        }

        if (_locator.Find(key, cancellationToken) is not var (project, finding))
        {
            return null;
        }

        if (entry.FindRequiredUpdate(_packages.Get(project)) is { } update)
        {
            return new(ProposedEdit.Refuse(update, key.At));
        }

        _workspace ??= new(_locator.Projects, _packages, _root, readText);
        var planned = earlier?.Changes ?? [];
        var edit = await _workspace.FindEditAsync(entry.Provider, project, finding, planned, cancellationToken);
        if (edit is null)
        {
            return null;
        }

        if (edit.Refusal is not null)
        {
            return new(ProposedEdit.Refuse(edit.Refusal, key.At));
        }

        List<SourceChange> changes = [.. planned, .. edit.Changes];
        var analyzed = await _workspace.ListTextsAsync(changes, cancellationToken);
        var files = analyzed.Select(text => text.IsNewFile ? text : ReadChange(text)).OfType<FileChange>().ToList();
        var ownFiles = Subtract(files, earlier?.Files ?? []);
        return files.Count < analyzed.Count || ownFiles.Count == 0
            ? null
            : new(Describe(edit, ownFiles, _locator.Projects) with { BulkFixOf = entry.IsBulk ? [key] : [] })
            {
                Changes = changes,
                Files = files,
            };
    }

    /// <summary>Returns the changes that lead from the result of earlier changes to that of all changes.</summary>
    private static List<FileChange> Subtract(List<FileChange> all, List<FileChange> earlier) =>
        [
            .. all.LeftJoin(
                    earlier,
                    file => file.Path,
                    file => file.Path,
                    (file, previous) => previous is null ? file : new(file.Path, previous.After, file.After)
                )
                .Where(file => file.Before != file.After),
        ];

    private ProposedEdit Describe(CodeEdit edit, List<FileChange> texts, IEnumerable<ProjectAnalysisState> projects)
    {
        var edited = projects
            .Where(project =>
                texts.Exists(text =>
                    Path.GetFullPath(text.Path, _root.Folder)
                        .StartsWith(project.File.Directory + Path.DirectorySeparatorChar, StringComparison.Ordinal)
                )
            )
            .ToList();
        var multiTargeted = edited.Find(project => !project.File.UnselectedFrameworks.IsEmpty)?.File;
        var frameworkReason = multiTargeted is null
            ? null
            : $"The edit was compiled for only one target framework of {multiTargeted.AssemblyName}.";

        // A later fix in a project that references an edited one can use its new package and helpers.
        var affected = projects.Where(project => edited.Exists(other => other == project || References(project, other)));
        return new(Phrases.Uncapitalize(edit.Title))
        {
            Changes = [.. texts],
            ObjectNames = [.. affected.Select(project => project.File.Path)],
            ChangesCode = true,
            Caution = edit.Caution,
            UnsafeReason = edit.UnsafeReason ?? frameworkReason,
        };
    }

    private static bool References(ProjectAnalysisState project, ProjectAnalysisState library) =>
        project
            .Compilation?.References.OfType<CompilationReference>()
            .Any(reference => reference.Compilation == library.Compilation) == true;

    /// <summary>Returns null if the analyzed text differs from the file because it was generated, as it is for a Razor file.</summary>
    private FileChange? ReadChange(FileChange analyzed) =>
        FileChange.Create(analyzed.Path, readText(analyzed.Path), text => text == analyzed.Before ? analyzed.After : null);

    /// <summary>An edit, and what it changes together with those before it.</summary>
    private sealed class Proposal(ProposedEdit edit)
    {
        public ProposedEdit Edit => edit;

        public List<SourceChange> Changes { get; init; } = [];

        public List<FileChange> Files { get; init; } = [];
    }
}
