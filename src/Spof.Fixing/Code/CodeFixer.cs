using Microsoft.CodeAnalysis;
using Spof.Code;
using Spof.Files;
using SpofAnalyzers.CodeFixes;

namespace Spof.Fixing.Code;

/// <summary>Runs the code fixes of the analyzer package on scanned projects. It writes no files.</summary>
/// <param name="options">The options of the scan. Its <see cref="CodeReaderOptions.Compilations"/> avoids repeated work.</param>
/// <param name="readText">Returns the text of a file by its path relative to the scanned folder, or null.</param>
internal sealed class CodeFixer(CodeReaderOptions options, Func<string, string?> readText)
{
    private readonly ScanRoot _root = new(options.RootPath, options.FolderPath);

    /// <summary>Returns true if a rule has a code fix.</summary>
    public static bool HasFix(string? ruleId) => CodeFixCatalog.Find(ruleId) is not null;

    /// <summary>Returns the edit that fixes a finding, with the package reference that it needs; null if there is none.</summary>
    public async Task<ProposedEdit?> ProposeAsync(CodeFindingKey key, CancellationToken cancellationToken)
    {
        if (CodeFixCatalog.Find(key.RuleId) is not { } entry)
        {
            return null;
        }

        var run = new CodeAnalysisRun(_root, options, progress: null, cancellationToken);
        if (await run.LoadFindingAsync(key.RuleId, key.At, key.ClientName) is not var (project, finding))
        {
            return null;
        }

        if (entry.FindRequiredUpdate(project.File.Packages) is { } update)
        {
            return ProposedEdit.Refuse(update, key.At);
        }

        using var workspace = new CodeFixWorkspace(run.Projects, _root, readText);
        if (await workspace.FindEditAsync(entry.Provider, project, finding, cancellationToken) is not var (edit, texts))
        {
            return null;
        }

        return edit.Refusal is null ? Convert(edit, texts, run.Projects) : ProposedEdit.Refuse(edit.Refusal, key.At);
    }

    private ProposedEdit? Convert(CodeEdit edit, List<FileChange> texts, IEnumerable<ProjectAnalysisState> projects)
    {
        var changes = texts.ConvertAll(text => text.IsNewFile ? text : ReadChange(text));
        if (changes.Contains(null))
        {
            return null;
        }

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
            Changes = [.. changes!],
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
}
