using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Spof.Code;
using Spof.Code.Projects;
using Spof.Files;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;

namespace Spof.Fixing.Code;

/// <summary>Runs the code fixes of the analyzer package on scanned projects. It writes no files.</summary>
/// <param name="options">The options of the scan. Its <see cref="CodeReaderOptions.Compilations"/> avoids repeated work.</param>
/// <param name="readText">Returns the text of a file by its path relative to the scanned folder, or null.</param>
internal sealed partial class CodeFixer(CodeReaderOptions options, Func<string, string?> readText)
{
    private readonly ScanRoot _root = new(options.RootPath, options.FolderPath);

    /// <summary>Returns true if a rule has a code fix that can be written without further work.</summary>
    public static bool HasCompleteFix(string? ruleId) =>
        ruleId is not null && CodeFixCatalog.Find(ruleId).Any(entry => entry.RemainingWork is null);

    /// <summary>Returns the edit that fixes a finding, with the package reference that it needs; null if there is none.</summary>
    /// <param name="ruleId">The code rule.</param>
    /// <param name="at">The location of the finding.</param>
    /// <param name="cancellationToken">Cancels the work.</param>
    public async Task<ProposedEdit?> ProposeAsync(string ruleId, SourcePosition at, CancellationToken cancellationToken)
    {
        foreach (var entry in CodeFixCatalog.Find(ruleId))
        {
            if (await LoadFindingAsync(ruleId, at, cancellationToken) is not var (project, finding))
            {
                return null;
            }

            var edit = await CreateEditAsync(entry, project, finding, cancellationToken)
                ?? await ProposeWithPackageAsync(entry, project.File, ruleId, at, cancellationToken);
            if (edit is not null)
            {
                return edit;
            }
        }

        return null;
    }

    [GeneratedRegex("""GetConnectionString\("(?<name>\w+)"\)""")]
    private static partial Regex GetConnectionStringReadRegex();

    /// <summary>Returns a connection string that the fixed code reads, but that the project has not used so far; or null.</summary>
    private static string? FindNewConnectionString(ImmutableArray<FileChange> changes, ProjectAnalysisState project)
    {
        var configuredKeys = project.Configuration.Files.SelectMany(file => file.Settings).Select(setting => setting.Key);
        var names =
            from change in changes
            from read in GetConnectionStringReadRegex().Matches(change.After)
            let name = read.Groups["name"].Value
            where !change.Before.Contains($"\"{name}\"", StringComparison.Ordinal)
            select name;
        return names.FirstOrDefault(name =>
            !configuredKeys.Contains($"ConnectionStrings:{name}", StringComparer.OrdinalIgnoreCase)
        );
    }

    private Task<(ProjectAnalysisState Project, RuleFinding Finding)?> LoadFindingAsync(
        string ruleId,
        SourcePosition at,
        CancellationToken cancellationToken
    ) => new CodeAnalysisRun(_root, options, progress: null, cancellationToken).LoadFindingAsync(ruleId, at);

    private async Task<ProposedEdit?> ProposeWithPackageAsync(
        CodeFixEntry entry,
        ProjectFile project,
        string ruleId,
        SourcePosition at,
        CancellationToken cancellationToken
    )
    {
        if (entry.Package is not { } id || new PackageReferenceEditor(_root, project, readText).Add(id) is not [_, ..] changes)
        {
            return null;
        }

        var texts = changes.Select(change => KeyValuePair.Create(Path.GetFullPath(change.Path, _root.Folder), change.After));
        if (
            await UnsavedFiles.Extend(texts).RunAsync(() => LoadFindingAsync(ruleId, at, cancellationToken))
            is not var (reloaded, finding)
        )
        {
            return null;
        }

        return await CreateEditAsync(entry, reloaded, finding, cancellationToken) is { } edit
            ? edit with
            {
                Changes = edit.Changes.AddRange(changes),
            }
            : null;
    }

    private async Task<ProposedEdit?> CreateEditAsync(
        CodeFixEntry entry,
        ProjectAnalysisState project,
        RuleFinding finding,
        CancellationToken cancellationToken
    )
    {
        using var workspace = new CodeFixWorkspace(project);
        if (await workspace.ApplyFirstActionAsync(entry.Provider, finding, cancellationToken) is not var (action, texts))
        {
            return null;
        }

        var changes = new List<FileChange>();
        foreach (var (path, before, after) in texts)
        {
            // The text that was analyzed differs from the file if it was generated, as it is for a Razor file.
            if (
                FileChange.Create(path, readText(path), text => text == before ? KeepLineEndings(before, after) : null)
                is not { } change
            )
            {
                return null;
            }

            changes.Add(change);
        }

        var missingName = FindNewConnectionString([.. changes], project);
        var review = SpofCodeFix.NeedsReview(action) ? action.Title + "." : null;
        return new ProposedEdit(Phrases.Uncapitalize(action.Title))
        {
            Changes = [.. changes],
            ChangesCode = true,
            Caution = entry.Caution,
            UnsafeReason = entry.UnsafeReason,
            RemainingWork = missingName is null
                ? entry.RemainingWork ?? review
                : $"Configure the connection string '{missingName}'.",
        };
    }

    /// <summary>The formatter uses the line ending of the platform. A file with mixed line endings is left as it is.</summary>
    private static string KeepLineEndings(string before, string after)
    {
        var unixText = after.Replace("\r\n", "\n", StringComparison.Ordinal);
        if (!before.Contains('\r'))
        {
            return unixText;
        }

        return before.Count('\r') == before.Count('\n') ? unixText.Replace("\n", "\r\n", StringComparison.Ordinal) : after;
    }
}
