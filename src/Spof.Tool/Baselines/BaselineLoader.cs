using System.Text.Json;
using Spof.Analysis.Changes;
using Spof.Model.Json;
using Spof.Tool.Scanning;

namespace Spof.Tool.Baselines;

/// <summary>
/// Loads a baseline from a baseline file, from a scan result, or by scanning a commit with the current options.
/// </summary>
/// <param name="root">The root of the repository.</param>
/// <param name="createScanRequest">Creates the scan request for a copy of that root.</param>
/// <param name="cancellationToken">Cancels the copy and the scan.</param>
internal sealed class BaselineLoader(
    string root,
    Func<string, ScanRequest> createScanRequest,
    CancellationToken cancellationToken
)
{
    /// <summary>The file that <c>spof baseline create</c> writes by default, relative to the scanned folder.</summary>
    public const string DefaultBaselineFile = ".spof/baseline.json";

    /// <summary>The prefix that marks a name as a Git ref, even if a file has the same name.</summary>
    public const string RefPrefix = "git:";

    /// <summary>Reads a baseline file or the result of a scan.</summary>
    /// <exception cref="UserError">The file does not exist, or is neither a baseline nor a scan result.</exception>
    public static Baseline LoadFile(string path)
    {
        try
        {
            var text = File.Exists(path)
                ? StoredFile.ReadUtf8(path)
                : throw new UserError($"'{path}' does not exist. Run 'spof baseline create' to create a baseline.");
            return BaselineJson.Read(text)
                ?? BaselineBuilder.Build(Analysis.Findings.OmittedPartsMigration.RestoreParts(SpofJson.Read(text)));
        }
        catch (JsonException problem)
        {
            throw new UserError($"'{path}' is not a baseline or a result of 'spof scan': {problem.Message}");
        }
    }

    /// <summary>
    /// Returns true for a name that has no <see cref="RefPrefix"/> and is not written as a file: with the extension .json, a
    /// leading dot or a root. Whether a file exists does not matter, because a pull request could add one.
    /// </summary>
    public static bool IsPlainRef(string name) =>
        !name.StartsWith(RefPrefix, StringComparison.Ordinal)
        && !name.EndsWith(".json", StringComparison.OrdinalIgnoreCase)
        && !name.StartsWith('.')
        && !Path.IsPathRooted(name);

    /// <summary>Reads a baseline or result file, or scans a commit.</summary>
    /// <param name="name">A path or a Git ref. With <see cref="RefPrefix"/>, it is always a ref.</param>
    /// <param name="fromMergeBase">True to load the commit at which the current branch diverged from a Git ref.</param>
    /// <exception cref="UserError">The name is both a file and a ref, or cannot be read as either.</exception>
    public async Task<BaselineVersion> LoadFileOrCommitAsync(string name, bool fromMergeBase = false)
    {
        if (name.StartsWith(RefPrefix, StringComparison.Ordinal) || IsPlainRef(name))
        {
            return await LoadCommitAsync(name, fromMergeBase);
        }

        // A pull request could add a file that is named like its base branch.
        if (File.Exists(name) && Git.IsCommitName(root, name))
        {
            throw new UserError(
                $"'{name}' is both a file and a Git ref. Write {RefPrefix}{name} for the commit, or ./{name} for the file."
            );
        }

        return new(LoadFile(name));
    }

    /// <summary>
    /// Loads the base of a gate. A baseline file loses the findings that were resolved before the change, so that they fail the
    /// gate if they return.
    /// </summary>
    /// <inheritdoc cref="LoadFileOrCommitAsync"/>
    public async Task<BaselineVersion> LoadForGateAsync(string name)
    {
        var version = await LoadFileOrCommitAsync(name, fromMergeBase: IsPlainRef(name));
        var coversRisks =
            version is { Commit: null, Baseline.Source: null }
            && version.Baseline.Findings.Any(f => f.Level >= FindingLevel.Warning);
        if (!coversRisks || PreviousCommit.FindAfter(root, name) is not { } commit)
        {
            return version;
        }

        try
        {
            return new(await RemoveResolvedAsync(version.Baseline, await LoadCommitAsync(commit, fromMergeBase: false)));
        }
        catch (UserError)
        {
            // The file must work without the history, as in a partial clone.
            return version;
        }
    }

    /// <inheritdoc cref="GitCommitCopy.Create"/>
    public Task<BaselineVersion> LoadCommitAsync(string reference, bool fromMergeBase) =>
        LoadCommitAsync(reference, fromMergeBase, ignoredPackages: []);

    /// <summary>Only a scan with the packages of a baseline shows that one of its findings is resolved.</summary>
    private static async Task<Baseline> RemoveResolvedAsync(Baseline baseline, BaselineVersion later)
    {
        if (later.Baseline.Source is null)
        {
            return baseline;
        }

        if (!baseline.Packages.FindMissingOnlyIn(later.Baseline.Packages).IsEmpty)
        {
            return baseline with
            {
                WithoutPackages = baseline.WithoutPackages is { } reduced ? await RemoveResolvedAsync(reduced, later) : null,
            };
        }

        var missingBefore = later.Baseline.Packages.FindMissingOnlyIn(baseline.Packages);
        var comparable = missingBefore.IsEmpty ? later : await later.RescanWithoutPackages!(missingBefore);
        return BaselineComparison.RemoveResolved(baseline, comparable.Baseline.Source!);
    }

    private async Task<BaselineVersion> LoadCommitAsync(
        string reference,
        bool fromMergeBase,
        IReadOnlyList<ProjectPackages> ignoredPackages
    )
    {
        reference = reference.StartsWith(RefPrefix, StringComparison.Ordinal) ? reference[RefPrefix.Length..] : reference;
        using var copy = GitCommitCopy.Create(root, reference, fromMergeBase, cancellationToken);
        try
        {
            var request = createScanRequest(copy.Root) with { IgnoredPackages = ignoredPackages, IncludesAlternatives = true };
            if (!Directory.Exists(request.Folder))
            {
                return new(Baseline.Empty);
            }

            request = request with
            {
                WorkingTree = request.WorkingTree with { Missing = [.. copy.ListEmptySubmodules(request.Folder)] },
            };
            if (request.ShouldEvaluateWithSdk || request.ShouldRestorePackages)
            {
                copy.WriteAllFiles();
            }

            var assessment = await ScanPipeline.RunAsync(request, null, cancellationToken);
            copy.ThrowIfIncomplete();
            return new(BaselineBuilder.Build(assessment), copy.Commit, request.Settings)
            {
                RescanWithoutPackages = packages => LoadCommitAsync(reference, fromMergeBase, packages),
            };
        }
        catch (Exception problem) when (problem is UserError or SettingsException)
        {
            copy.ThrowIfIncomplete();
            throw new UserError($"In '{reference}': {problem.Message}");
        }
    }
}
