using System.Text.Json;
using Spof.Analysis.Changes;
using Spof.Model.Json;
using Spof.Tool.Scanning;

namespace Spof.Tool.Baselines;

/// <summary>Finds what a system was: in a baseline file, in the result of a scan, or by scanning a commit with the options of today.</summary>
/// <param name="root">Root of the repository.</param>
/// <param name="requestIn">What to scan in a copy of that root.</param>
/// <param name="cancellationToken">Stops it.</param>
internal sealed class EarlierState(string root, Func<string, ScanRequest> requestIn, CancellationToken cancellationToken)
{
    /// <summary>Where <c>spof baseline create</c> writes, from the scanned folder.</summary>
    public const string UsualFile = ".spof/baseline.json";

    /// <summary>Marks a name as a Git ref, whatever files exist.</summary>
    public const string RefPrefix = "git:";

    /// <exception cref="UserError">It is not there, or neither a baseline nor a result.</exception>
    public static Baseline FromFile(string path)
    {
        try
        {
            var text = File.Exists(path)
                ? File.ReadAllBytes(NamedPath.Check(path))
                : throw new UserError($"'{path}' does not exist. Run 'spof baseline create' to create a baseline.");
            return BaselineJson.Read(text) ?? BaselineBuilder.Build(SpofJson.Read(new MemoryStream(text)));
        }
        catch (JsonException problem)
        {
            throw new UserError($"'{path}' is not a baseline or a result of 'spof scan': {problem.Message}");
        }
    }

    /// <summary>Reads a baseline or result file, or scans a commit.</summary>
    /// <param name="name">A path or a Git ref. With <see cref="RefPrefix"/>, it is always a ref.</param>
    /// <exception cref="UserError">The name is both a file and a ref, or cannot be read as either.</exception>
    public async Task<EarlierVersion> FromFileOrCommitAsync(string name)
    {
        var isFile =
            !name.StartsWith(RefPrefix, StringComparison.Ordinal)
            && (File.Exists(name) || name.EndsWith(".json", StringComparison.OrdinalIgnoreCase));
        if (!isFile)
        {
            return await FromCommitAsync(name, fromMergeBase: false);
        }

        // A pull request can add a file that has the name of its base.
        if (File.Exists(name) && Git.IsCommitName(root, name))
        {
            throw new UserError(
                $"'{name}' is both a file and a Git ref. Write {RefPrefix}{name} for the commit, or ./{name} for the file."
            );
        }

        return new(FromFile(name));
    }

    /// <inheritdoc cref="GitCopy.Create"/>
    public async Task<EarlierVersion> FromCommitAsync(string reference, bool fromMergeBase)
    {
        reference = reference.StartsWith(RefPrefix, StringComparison.Ordinal) ? reference[RefPrefix.Length..] : reference;
        using var copy = GitCopy.Create(root, reference, fromMergeBase, cancellationToken);
        try
        {
            var request = requestIn(copy.Root);
            return Directory.Exists(request.Folder)
                ? new(BaselineBuilder.Build(await Scan.RunAsync(request, null, cancellationToken)), copy.Commit, request.Settings)
                : new(Baseline.Empty);
        }
        catch (Exception problem) when (problem is UserError or SettingsException)
        {
            throw new UserError($"In '{reference}': {problem.Message}");
        }
    }
}
