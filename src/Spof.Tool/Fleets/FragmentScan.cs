using Spof.Analysis;
using Spof.Code;
using Spof.Files;
using Spof.Manifests.Owners;
using Spof.Model.Json;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Fleets;

/// <summary>Scans one repository into a fragment, which can be merged with those of other repositories.</summary>
internal static class FragmentScan
{
    /// <summary>The size limit for ownership files. GitHub ignores a CODEOWNERS file larger than 3 MB.</summary>
    private const int LargestOwnerFile = 3 * 1024 * 1024;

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
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        var content = new RepositoryContent(request.Root, cancellationToken);
        var head = new FragmentHead(name, content.KeyOf(options), CommandLine.Version)
        {
            FragmentVersion = FragmentHead.Layout,
            Commit = content.Commit,
        };
        var budget = request.CreateBudget();
        var open = await Scan.ReadOpenAsync(request, budget, progress, cancellationToken);
        var found = budget.Run("analyzing the system", () =>
            SystemAnalyzer.Analyse(open.System, new AnalysisOptions { Availability = false, Advice = false }, cancellationToken)
        );
        var judged = SystemAnalyzer.JudgeBySettings(found, request.Settings, request.Risks, request.Today);

        var readable = content
            .Files.Where(file =>
                (BackstageCatalog.IsFile(file) || Path.GetFileName(file) == "CODEOWNERS")
                && new FileInfo(file).Length <= LargestOwnerFile
            )
            .ToArray();
        var catalogs = (
            from file in readable
            let path = SettingsFile.Shown(file, request.Folder)
            where
                BackstageCatalog.IsFile(file)
                && ScanRoot.IsBelow(request.Folder, file)
                && SideFolders.PurposeOf(path) is Purpose.Product or Purpose.Tool
            select BackstageCatalog.Read(path, SettingsFile.Read(file, request.Root))
        ).ToArray();
        var codeOwnersFile = CodeOwners
            .Places.Select(place => Path.GetFullPath(place, request.Root))
            .FirstOrDefault(readable.Contains);
        var owners = new CodeOwners(codeOwnersFile is null ? "" : SettingsFile.Read(codeOwnersFile, request.Root));
        var fragment = open.ToFragment(
            head,
            found.Findings,
            judged.Findings,
            request.Settings,
            [.. catalogs.SelectMany(c => c.Entities)],
            path => owners.OwnersOf(new SourcePosition(path, 1).FromRoot(request.Prefix).Path)
        );
        var system = fragment.Body.System;
        return FragmentFile.Store(
            fragment with
            {
                Body = fragment.Body with
                {
                    System = system with
                    {
                        Gaps = [.. system.Gaps, .. catalogs.SelectMany(c => c.Gaps)],
                        Remarks = judged.System.Remarks.RemoveAll(r => r.IsStale),
                    },
                },
            }
        );
    }
}
