using System.Text.Json;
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

    /// <exception cref="UserError">It is not there, or neither a baseline nor a result.</exception>
    public static Baseline FromFile(string path)
    {
        try
        {
            var text = File.Exists(path)
                ? File.ReadAllBytes(NamedPath.Check(path))
                : throw new UserError($"'{path}' does not exist. Run 'spof baseline create' to create a baseline.");
            return BaselineJson.Read(text) ?? Baseline.FromAssessment(SpofJson.Read(new MemoryStream(text)));
        }
        catch (JsonException problem)
        {
            throw new UserError($"'{path}' is not a baseline or a result of 'spof scan': {problem.Message}");
        }
    }

    public async Task<Baseline> FromFileOrCommitAsync(string name) =>
        File.Exists(name) || name.EndsWith(".json", StringComparison.OrdinalIgnoreCase)
            ? FromFile(name)
            : await FromCommitAsync(name, fromMergeBase: false);

    /// <inheritdoc cref="GitCopy.Create"/>
    public async Task<Baseline> FromCommitAsync(string reference, bool fromMergeBase)
    {
        using var copy = GitCopy.Create(root, reference, fromMergeBase, cancellationToken);
        try
        {
            var request = requestIn(copy.Root);
            return Directory.Exists(request.Folder)
                ? Baseline.FromAssessment(await Scan.RunAsync(request, null, cancellationToken))
                : Baseline.Empty;
        }
        catch (Exception problem) when (problem is UserError or SettingsException)
        {
            throw new UserError($"In '{reference}': {problem.Message}");
        }
    }
}
