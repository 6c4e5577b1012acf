using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Baselines;

/// <summary>Keeps a new baseline from dropping the entries of an existing one that its scan did not cover.</summary>
internal static class BaselineReplacement
{
    /// <summary>Verifies that a baseline may replace the content of a file, which need not exist.</summary>
    /// <param name="file">The full path of the file.</param>
    /// <param name="created">The new baseline, with its <see cref="Baseline.Source"/>.</param>
    /// <param name="request">The scan that it comes from.</param>
    /// <param name="scope">The scope of that scan.</param>
    /// <param name="cancellationToken">Cancels an additional scan.</param>
    /// <exception cref="UserError">Entries would be lost.</exception>
    public static async Task VerifyAsync(
        string file,
        Baseline created,
        ScanRequest request,
        ScanScope scope,
        CancellationToken cancellationToken
    )
    {
        if (ReadOrNull(file) is not { } existing)
        {
            return;
        }

        var assessment = created.Source!;
        var components = created.Components.Select(component => ((string?)component.TargetId, component.Id)).ToHashSet();
        var losesComponents = existing.Components.Any(component => !components.Contains((component.TargetId, component.Id)));
        var lostFindings = existing.Findings.ExceptBy(created.Findings.Select(f => f.Fingerprint), f => f.Fingerprint).ToList();
        string? reason = null;
        if (losesComponents || lostFindings.Count > 0)
        {
            reason = FindNewGap(existing, created, scope);
        }

        if (losesComponents || !lostFindings.TrueForAll(IsCovered))
        {
            reason ??= await scope.FindLimitAsync(file, assessment, cancellationToken);
        }

        if (reason is not null)
        {
            throw new UserError(
                $"Nothing was written, because {RepositoryFile.GetDisplayPath(file)} would lose entries: {reason}, or delete that file to start anew."
            );
        }

        bool IsCovered(BaselineFinding finding) =>
            finding.TargetId is not null
                ? !existing.Components.IsEmpty || components.Contains((finding.TargetId, finding.NodeId))
                : finding.Path is { } path
                    && File.Exists(Path.Join(request.Folder, path))
                    && assessment.System.Projects.Any(project =>
                        path.StartsWith(project.Path[..(project.Path.LastIndexOf('/') + 1)], StringComparison.Ordinal)
                    );
    }

    /// <summary>Returns why the new scan read less than the earlier one; null if it did not.</summary>
    private static string? FindNewGap(Baseline existing, Baseline created, ScanScope scope)
    {
        if (existing.WithoutPackages is not null && !existing.Packages.FindMissingOnlyIn(created.Packages).IsEmpty)
        {
            return "its packages are missing. Run 'dotnet restore'";
        }

        var hasNewGap =
            created.Broken.Except(existing.Broken).Any()
            || Analysis.Changes.BaselineBuilder.FindNewUnreadInputs(existing, created.Source!.System).Count > 0
            || created.Source.System.Inputs.IsEmpty;
        return hasNewGap ? scope.FindMissingInput(created.Source!) : null;
    }

    /// <summary>Returns null for a file that is missing or damaged, as after a merge conflict. It has no entries to keep.</summary>
    private static Baseline? ReadOrNull(string file)
    {
        try
        {
            return BaselineLoader.LoadFile(file);
        }
        catch (UserError)
        {
            return null;
        }
    }
}
