using Spof.Analysis;
using Spof.Files;
using Spof.Manifests.Owners;
using Spof.Model.Json;
using Spof.Tool.Output;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Fleets;

/// <summary>Scans one repository into a fragment, which can be merged with those of other repositories.</summary>
internal static class FragmentScan
{
    /// <summary>The size limit for ownership files. GitHub ignores a CODEOWNERS file larger than 3 MB.</summary>
    private const int MaxOwnerFileBytes = 3 * 1024 * 1024;

    /// <summary>Scans a repository and returns its serialized fragment.</summary>
    /// <param name="request">The repository and settings to scan.</param>
    /// <param name="name">The unique name of the repository in the merged system.</param>
    /// <param name="options">The options that affect the result. They are part of the fragment's key.</param>
    /// <param name="progress">Receives a report after each project; may be null.</param>
    /// <param name="cancellationToken">Cancels the scan.</param>
    public static async Task<StoredFragment> RunAsync(
        ScanRequest request,
        string name,
        IEnumerable<string> options,
        ProgressLine? progress,
        CancellationToken cancellationToken
    )
    {
        var content = new RepositoryContent(request.Root, cancellationToken);
        var head = new FragmentHeader(name, content.ComputeCacheKey(options), CommandLine.Version)
        {
            FragmentVersion = FragmentHeader.CurrentFormatVersion,
            Commit = content.Commit,
        };
        var budget = request.CreateBudget();
        var partialSystem = await ScanPipeline.ReadPartialSystemAsync(request, budget, progress, cancellationToken);
        var rawAssessment = budget.Run("analyzing the system", () =>
            SystemAnalyzer.Analyze(
                partialSystem.System,
                new AnalysisOptions { ShouldEstimateAvailability = false, ShouldRecommendFixes = false },
                cancellationToken
            )
        );
        var assessment = SystemAnalyzer.ApplySettings(rawAssessment, request.Settings, request.Risks, request.Today);

        var ownerFiles = content
            .Files.Where(file =>
                (BackstageCatalog.IsCatalogFile(file) || Path.GetFileName(file) == "CODEOWNERS")
                && new FileInfo(file).Length <= MaxOwnerFileBytes
            )
            .ToArray();
        var catalogs = (
            from file in ownerFiles
            let path = SettingsFile.GetDisplayPath(file, request.Folder)
            where
                BackstageCatalog.IsCatalogFile(file)
                && ScanRoot.IsSameOrUnder(request.Folder, file)
                && NonProductFolders.GetPurpose(path) is FolderPurpose.Product or FolderPurpose.Tool
            select BackstageCatalog.Read(path, SettingsFile.Read(file, request.Root))
        ).ToArray();
        var codeOwnersFile = CodeOwners
            .SearchPaths.Select(searchPath => Path.GetFullPath(searchPath, request.Root))
            .FirstOrDefault(ownerFiles.Contains);
        var owners = new CodeOwners(codeOwnersFile is null ? "" : SettingsFile.Read(codeOwnersFile, request.Root));
        var fragment = partialSystem
            .WithSystem(rawAssessment.System)
            .ToFragment(
                head,
                rawAssessment.AnalyzedFindings.Where(finding => finding.Level >= FindingLevel.Warning),
                assessment.Findings,
                request.Settings,
                [.. catalogs.SelectMany(c => c.Entities)],
                path => owners.GetOwners(new SourcePosition(path, 1).ToRepositoryRelative(request.FolderPathPrefix).Path)
            );
        var system = fragment.Body.System;
        var completedSystem = system with
        {
            Gaps = [.. system.Gaps, .. catalogs.SelectMany(c => c.Gaps)],
            Remarks = assessment.System.Remarks.RemoveAll(r => r.IsStale),
        };
        var body = fragment.Body with { System = completedSystem };
        return FragmentFile.Serialize(fragment with { Body = body });
    }
}
