using Spof.Files;
using Spof.Tool.Output;

namespace Spof.Tool.Scanning;

/// <summary>
/// Decides whether a scan covers everything that a stored file describes. A command must not remove an entry only because its
/// scan did not look there.
/// </summary>
/// <param name="request">The scan.</param>
/// <param name="narrowingOption">An option that can change which findings the scan has; null if there is none.</param>
internal sealed class ScanScope(ScanRequest request, string? narrowingOption)
{
    /// <summary>Returns the folder that <c>spof.yml</c>, or a file in <c>.spof</c> or <c>.config</c>, describes.</summary>
    public static string GetDescribedFolder(string file)
    {
        var folder = Path.GetDirectoryName(file)!;
        return Path.GetFileName(folder).ToLowerInvariant() is ".spof" or ".config" ? Path.GetDirectoryName(folder)! : folder;
    }

    /// <summary>Returns true if a file also describes folders that the scan does not read. A file of null describes the root.</summary>
    public static bool IsForLargerFolder(string? file, string folder, string root) =>
        folder != root && (file is null || !ScanRoot.IsSameOrUnder(folder, GetDescribedFolder(file)));

    /// <summary>Returns why the scan is for another scope than a file, and the remedy; null if it has the same one.</summary>
    /// <param name="file">The full path of the file; null for the acceptances in a repository without settings.</param>
    /// <param name="assessment">The result of the scan.</param>
    /// <param name="cancellationToken">Cancels the scan of the projects outside a solution.</param>
    public async Task<string?> FindLimitAsync(string? file, Assessment assessment, CancellationToken cancellationToken)
    {
        if (narrowingOption is not null)
        {
            return $"{narrowingOption} can hide findings. Omit {narrowingOption}";
        }

        if (IsForLargerFolder(file, request.Folder, request.Root))
        {
            var described = file is null ? request.Root : GetDescribedFolder(file);
            var folder = ScanRoot.IsSameOrUnder(described, request.Folder) ? described : request.Root;
            return $"the scan covers only a part of '{folder}'. Run the command on that folder";
        }

        if (request.ProjectFile is not null)
        {
            var whole = request with { ProjectFile = null, ShouldRestorePackages = false };
            var projects = (await ScanPipeline.RunAsync(whole, null, cancellationToken)).System.Projects;
            if (projects.ExceptBy(assessment.System.Projects.Select(p => p.Path), p => p.Path).FirstOrDefault() is { } other)
            {
                var name = RepositoryFile.GetDisplayPath(request.ProjectFile);
                return $"'{name}' does not include {other.Path}. Run the command on its folder";
            }
        }

        return null;
    }

    /// <summary>Returns the remarks on acceptances that match nothing, also in the deployments that the scan did not analyze.</summary>
    public async Task<List<SettingRemark>> FindStaleAcceptancesAsync(SystemModel system, CancellationToken cancellationToken)
    {
        var stale = system.Remarks.Where(remark => remark.IsStale).ToList();
        foreach (var target in system.GetOtherTargetIds().TakeWhile(_ => stale.Count > 0))
        {
            var other = request with { Target = target, ShouldRestorePackages = false };
            var remarks = (await ScanPipeline.RunAsync(other, null, cancellationToken)).System.Remarks;
            stale.RemoveAll(remark => !remarks.Any(same => same.IsStale && same.At == remark.At));
        }

        return stale;
    }

    /// <summary>Returns why a scan may lack findings that another checkout has, and the remedy; null if it is complete.</summary>
    public string? FindMissingInput(Assessment assessment)
    {
        if (request.WorkingTree.Refusal is not null)
        {
            return "Git cannot tell whether the checkout is complete. Make Git accept it";
        }

        if (assessment.System.Gaps.FirstOrDefault(g => g.Kind != GapKind.Note && g.FetchCommand is not null) is { } gap)
        {
            return $"{gap.At.Path} is not complete. Run '{gap.FetchCommand}'";
        }

        var isIncomplete =
            assessment.Basis == AssessmentBasis.Inconclusive
            || assessment.System.Inputs.IsEmpty
            || assessment.System.Gaps.Any(g => g.IsError || g.IsOverLimit);
        return isIncomplete ? "some inputs are invalid or were not read. Run 'spof doctor'" : null;
    }
}
